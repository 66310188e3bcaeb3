package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.avis.userpages.UserPages;
import io.aion.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what the server of a user-defined web page serves, and to whom; UserPagesTest in system-tests covers its
 * messages. Each page in {@code writeServices} has its own port: "kiosk" is open, and "staff", "office" and "admin"
 * need the roles viewer, screen (the default) and operator. {@code assertProblem} checks a response's status and a part
 * of its error message.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UserPageServingTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PASSWORD = "long-enough-1";

    private final int kiosk = FreePorts.next();
    private final int staff = FreePorts.next();
    private final int office = FreePorts.next();
    private final int admin = FreePorts.next();
    private final int secure = FreePorts.next();
    private Path home;
    private Service service;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        home = folder;
        write("config/web/index.html", "<h1>Desk</h1>");
        write("config/web/sub/app.mjs", "let a");
        write("config/web/.env", "secret");
        Files.createSymbolicLink(home.resolve("config/web/out.txt"), home.resolve("config/services.yml"));
        writeServices("");
        service =
                new Service(Composed.class, home, "--aion.rabbitmq.url=amqp://127.0.0.1:" + FreePorts.next() + "/none");
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> send(requestTo(kiosk, "/")).statusCode() == 200
                        && send(requestTo(staff, "/")).statusCode() == 200
                        && send(requestTo(admin, "/")).statusCode() == 200
                        && send(requestTo(office, "/")).statusCode() == 200);
    }

    @AfterAll
    void stop() {
        service.close();
    }

    @Test
    void servesItsFolderAndNothingElse() throws Exception {
        HttpResponse<String> index = send(requestTo(kiosk, "/"));
        assertThat(index.body()).isEqualTo("<h1>Desk</h1>");
        assertThat(header(index, "Content-Type")).startsWith("text/html");
        assertThat(send(requestTo(kiosk, "/").header("If-None-Match", header(index, "ETag")))
                        .statusCode())
                .isEqualTo(304);
        assertThat(header(send(requestTo(kiosk, "/sub/app.mjs")), "Content-Type"))
                .contains("javascript");
        assertThat(header(send(requestTo(kiosk, "/sub")), "Location")).endsWith("/sub/");
        // AION adds its own client library, as a classic script rather than a module.
        assertThat(send(requestTo(kiosk, "/aion/page.js")).body())
                .contains("globalThis.aion = {")
                .doesNotContain("\nexport ");
        // A hidden file, a link out of the folder, a folder without an index, AION's API, and the parent folder.
        for (String path :
                List.of("/.env", "/out.txt", "/sub/", "/api/file", "/../services.yml", "/%2e%2e/services.yml")) {
            assertThat(send(requestTo(kiosk, path)).statusCode()).as(path).isIn(400, 404);
        }
    }

    @Test
    void servesRedirectsRouteFallbacksAndContentTypes() throws Exception {
        assertThat(header(send(requestTo(kiosk, "/sub?line=3")), "Location")).endsWith("/sub/?line=3");
        // A browser that navigates to an unknown route gets index.html, as single-page apps need. A missing file does
        // not.
        String navigation = "text/html,*/*;q=0.8";
        for (String route : List.of("/orders/17", "/orders/", "/people/kim.sato")) {
            assertThat(send(requestTo(kiosk, route).header("Accept", navigation))
                            .body())
                    .as(route)
                    .isEqualTo("<h1>Desk</h1>");
        }
        for (String file : List.of("/gone.js", "/gone.html", "/.env", "/aion/other")) {
            assertThat(send(requestTo(kiosk, file).header("Accept", navigation)).statusCode())
                    .as(file)
                    .isEqualTo(404);
        }
        // Each entry is "EXTENSION CONTENT-TYPE".
        for (String one : List.of(
                "wasm application/wasm",
                "webmanifest application/manifest+json",
                "JPG image/jpeg",
                "avif image/avif",
                "webp image/webp",
                "svg image/svg+xml",
                "woff2 font/woff2",
                "mp4 video/mp4",
                "vtt text/vtt",
                "csv text/csv",
                "json application/json",
                "onnx application/octet-stream")) {
            String name = "a." + one.split(" ")[0];
            write("config/web/" + name, "x");
            assertThat(header(send(requestTo(kiosk, "/" + name + "?v=2")), "Content-Type"))
                    .startsWith(one.split(" ")[1]);
        }
    }

    /**
     * {@code show} lists the items of a generated dashboard. A "span" is in milliseconds, and may be at most seven
     * days.
     */
    @Test
    void showGrantsAccessOnlyToTheFieldsItLists() throws Exception {
        assertThat(send(requestTo(kiosk, "/aion/history/vault?field=bar&span=60000"))
                        .body())
                .contains("\"points\":[]");
        // "code" is listed only as a value, so its history is not available.
        assertProblem(
                send(requestTo(kiosk, "/aion/history/vault?field=code&span=60000")),
                403,
                "no entry {curve: vault.code}");
        assertProblem(send(requestTo(kiosk, "/aion/history/vault?field=bar&span=604800001")), 400, "7 days");
        // Trends and lists of fields need an entry {tags: SERVICE}, which no page has.
        for (String call : List.of("trend/vault?field=code", "trend/vault?field=bar&by=code&thing=1", "tags/desk")) {
            assertProblem(send(requestTo(kiosk, "/aion/" + call)), 403, "is not allowed to read");
            assertProblem(send(requestTo(staff, "/aion/" + call)), 401, "sign-in");
        }
        assertProblem(send(requestTo(staff, "/aion/history/vault?field=bar&span=60000")), 401, "sign-in");
        // The input (item 2) refuses a value from a browser that shows an outdated revision of the dashboard.
        assertProblem(send(post(kiosk, "/aion/show/2", "{\"revision\":\"old\",\"value\":\"1\"}")), 400, "has changed");
    }

    @Test
    void refusesInvalidMessagesAndCallsThatServicesYmlDoesNotAllow() throws Exception {
        assertProblem(send(post(kiosk, "/aion/send/vault", "{}")), 403, "'vault' is not in 'sends' of the page kiosk");
        assertProblem(send(requestTo(kiosk, "/aion/static/keys")), 403, "'keys' is not in 'reads'");
        assertProblem(send(post(kiosk, "/aion/static/news", "{}")), 403, "'news' is not in 'writes'");
        assertProblem(
                send(post(kiosk, "/aion/send/desk", "x".repeat(2001))), 413, "'maxSize' of the page kiosk allows 2000");
        // "desk" has only one instance.
        assertProblem(send(post(kiosk, "/aion/send/desk?number=2", "{}")), 400, "numbered 1 to 1");
        assertProblem(send(post(kiosk, "/aion/send/desk", "{")), 400, "not JSON");
        assertProblem(send(post(kiosk, "/aion/send/desk", "{\"a\": NaN}")), 400, "token 'NaN' (line 1");
        // Keys that start with "aion-" are reserved.
        assertProblem(send(post(kiosk, "/aion/send/desk", "{\"metadata\":{\"aion-payloads\":{}}}")), 400, "'aion-'");
        // The attached file has 3 bytes instead of 9, and must not be left on disk.
        assertProblem(
                send(post(kiosk, "/aion/send/desk", "{\"metadata\":{},\"files\":[{\"size\":9}]}\nabc")), 400, "'size'");
        assertThat(home.resolve("Data/desk_1/received")).isEmptyDirectory();
    }

    @Test
    void crossOriginRequestsAreRefused() throws Exception {
        String origin = "http://127.0.0.1:" + kiosk;
        assertProblem(
                send(requestTo(staff, "/aion/static/news").header("Origin", origin)), 403, "cross-origin requests");
        assertProblem(send(service.post("/api/static/keys", "{}").header("Origin", origin)), 403, "another origin");
        assertProblem(
                send(service.request("/api/users")
                        .header("Origin", "https://localhost")
                        .header("Sec-Fetch-Site", "same-site")),
                403,
                "another origin");
        // A request from the API's own origin is accepted.
        assertThat(send(service.request("/api/users")
                                .header("Origin", service.uri("").toString()))
                        .statusCode())
                .isEqualTo(200);
        // An unknown Host header, as in DNS rebinding, gets 421 Misdirected Request.
        try (Socket socket = new Socket("127.0.0.1", kiosk)) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.0\r\nHost: other.example\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 421");
        }
    }

    @Test
    void sessionIsValidForOnePageAndEndsWhenItsUserIsRemoved() throws Exception {
        assertThat(send(user("anna")
                                .PUT(BodyPublishers.ofString(
                                        "{\"role\":\"viewer\",\"password\":\"" + PASSWORD + "\"}")))
                        .statusCode())
                .isEqualTo(200);
        // The page's scripts must not reach the sign-in form, so it is sandboxed and service workers are refused.
        assertThat(header(send(requestTo(staff, "/aion/sign-in")), "Content-Security-Policy"))
                .startsWith("sandbox allow-forms;");
        assertProblem(send(requestTo(staff, "/sub/app.mjs").header("Service-Worker", "script")), 403, "service worker");
        // Sign-in fails with a wrong password, with too low a role, and through an unencrypted proxy.
        assertThat(send(signIn(staff, "wrong")).body()).contains("Name or password is wrong.");
        assertThat(send(signIn(office, PASSWORD)).body()).contains("requires the role");
        assertThat(send(signIn(staff, PASSWORD).header("X-Forwarded-For", "192.0.2.1"))
                        .body())
                .contains("not encrypted");

        HttpResponse<String> signedIn = send(signIn(staff, PASSWORD));
        assertThat(header(signedIn, "Set-Cookie")).isEmpty();
        assertThat(header(signedIn, "Location")).as("ignores the other host").startsWith("/#aion-session=");
        String session = header(signedIn, "Location").substring("/#aion-session=".length());
        String bearer = "Bearer " + session;
        // 401 means no valid session, and 403 that the session was accepted. Neither "office" nor AION's API accepts
        // it.
        assertProblem(send(requestTo(staff, "/aion/static/keys")), 401, "sign-in");
        assertProblem(
                send(requestTo(staff, "/aion/static/keys").header("Authorization", bearer)), 403, "not in 'reads'");
        assertProblem(send(requestTo(office, "/aion/static/keys").header("Authorization", bearer)), 401, "sign-in");
        assertProblem(
                send(service.request("/api/users")
                        .header("X-Forwarded-For", "192.0.2.1")
                        .header("Cookie", "aion-session=" + session)),
                401,
                "sign-in");

        assertThat(send(user("anna").DELETE()).statusCode()).isEqualTo(204);
        assertProblem(send(requestTo(staff, "/aion/static/keys").header("Authorization", bearer)), 401, "sign-in");
    }

    @Test
    void signInFormSupportsJapaneseAndNonAsciiCredentials() throws Exception {
        String name = URLEncoder.encode("夜勤", StandardCharsets.UTF_8);
        send(user(name).PUT(BodyPublishers.ofString("{\"role\":\"viewer\",\"password\":\"grüne-wiese-1234\"}")));
        HttpRequest.Builder form = signIn(staff, "wrong").header("Accept-Language", "de,ja;q=0.9,en;q=0.8");
        assertThat(send(form).body()).contains("lang=\"ja\"", "staff にサインイン", "名前またはパスワードが違います。");
        form.POST(BodyPublishers.ofString("name=" + name + "&password=gr%C3%BCne-wiese-1234"));
        assertThat(send(form).statusCode()).isEqualTo(303);
        assertThat(send(user(name).DELETE()).statusCode()).isEqualTo(204);
    }

    /** To shelve is to suppress an alarm for a time. Forget removes a machine and its alarms from a dashboard. */
    @Test
    void screenRoleMayShelveAlarmsButMayNotUseForget() throws Exception {
        // The form explains how to add a user only until a suitable one exists.
        assertThat(send(requestTo(office, "/aion/sign-in")).body()).contains("aionctl web user add NAME --role screen");
        send(user("anna").PUT(BodyPublishers.ofString("{\"role\":\"screen\",\"password\":\"" + PASSWORD + "\"}")));
        assertThat(send(requestTo(office, "/aion/sign-in")).body()).doesNotContain("web user add");
        assertThat(send(signIn(admin, PASSWORD)).body()).contains("for operators only", "--role operator");

        String bearer = header(send(signIn(office, PASSWORD)), "Location").replace("/#aion-session=", "Bearer ");
        // 404 shows that the call was permitted.
        assertProblem(send(post(office, "/aion/shelve", "{}").header("Authorization", bearer)), 404, "no such alarm");
        assertProblem(
                send(post(kiosk, "/aion/shelve", "{}")), 403, "to shelve (temporarily suppress) an alarm, sign in");
        assertProblem(
                send(post(office, "/aion/forget/0", "{}").header("Authorization", bearer)),
                403,
                "only a signed-in operator");
        assertThat(service.audit()).contains("forget, anna, POST /aion/forget/0, refused: status 403");
        assertThat(send(user("anna").DELETE()).statusCode()).isEqualTo(204);
    }

    @Test
    void httpsPageStartsOnceItsCertificateIsValidAndStopsWhenItsEntryIsRemoved() throws Exception {
        UserPages pages = service.bean(UserPages.class);
        write("secrets/shop.pem", "no certificate");
        writeServices("  secure: {folder: web, port: %d, certificate: shop.pem}".formatted(secure));
        await().atMost(LIMIT).until(() -> pages.problem().contains("the secret shop.pem must hold"));
        assertThat(send(service.request("/api/pages")).body())
                .contains("\"name\":\"secure\"", "the secret shop.pem must hold");

        try (HttpClient https =
                HttpClient.newBuilder().sslContext(certificate()).build()) {
            HttpRequest index = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + secure + "/"))
                    .timeout(LIMIT)
                    .build();
            await().atMost(LIMIT).until(() -> pages.problem().isEmpty());
            assertThat(https.send(index, BodyHandlers.ofString()).body()).isEqualTo("<h1>Desk</h1>");
        }
        writeServices("");
        // The port can be bound once the page has stopped.
        await().atMost(LIMIT).ignoreExceptions().until(() -> {
            try (ServerSocket free = new ServerSocket(secure, 1, InetAddress.getLoopbackAddress())) {
                return free.isBound();
            }
        });
    }

    /** Writes a certificate and its key as a secret, and returns an SSL context that trusts the certificate. */
    private SSLContext certificate() throws Exception {
        Path file = home.resolve("key.p12");
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        keytool.addAll(List.of(
                "-J-XX:TieredStopAtLevel=1 -genkeypair -alias a -keyalg EC -dname CN=a -ext san=ip:127.0.0.1 -storepass"
                        .split(" ")));
        keytool.addAll(List.of(PASSWORD, "-keystore", file.toString()));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        write(
                "secrets/shop.pem",
                pem("CERTIFICATE", store.getCertificate("a").getEncoded())
                        + pem(
                                "PRIVATE KEY",
                                store.getKey("a", PASSWORD.toCharArray()).getEncoded()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static String pem(String kind, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(content));
    }

    private void writeServices(String more) throws IOException {
        write("config/services.yml", """
                microservices: {desk: {}, vault: {}}
                pages:
                  kiosk: {folder: web, port: %d, access: open, sends: [desk], reads: [news], maxSize: 2K,
                    show: [{curve: vault.bar}, {value: vault.code}, {input: vault.speed}]}
                  staff: {folder: web, port: %d, access: viewer}
                  office: {folder: web, port: %d}
                  admin: {folder: web, port: %d, access: operator}
                %s
                """.formatted(kiosk, staff, office, admin, more));
    }

    /** Writes atomically, because AION may read the file at any moment. */
    private void write(String path, String text) throws IOException {
        Files.createDirectories(home.resolve(path).getParent());
        Files.move(Files.writeString(home.resolve("new"), text), home.resolve(path), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Builds a request that manages a user, with AION's API token. */
    private HttpRequest.Builder user(String name) throws IOException {
        return service.request("/api/users/" + name)
                .header("Authorization", "Bearer " + service.token())
                .header("Content-Type", "application/json");
    }

    /** Builds the sign-in form of "anna". It asks for a redirect to another host, which the server must ignore. */
    private static HttpRequest.Builder signIn(int port, String password) {
        return post(port, "/aion/sign-in?back=//other.example", "name=anna&password=" + password)
                .header("Origin", "null")
                .header("Content-Type", "application/x-www-form-urlencoded");
    }

    private static HttpRequest.Builder post(int port, String path, String body) {
        return requestTo(port, path).POST(BodyPublishers.ofString(body));
    }

    private static HttpRequest.Builder requestTo(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(LIMIT);
    }

    /**
     * Uses a new connection, because the server closes one after 5 idle seconds and the client does not retry a POST.
     */
    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }
}
