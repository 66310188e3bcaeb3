package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import io.aion.spring.audit.AuditLog;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests sign-in and authorization for remote users, who reach avis-backend (the server of the web page) through a local
 * reverse proxy. avis-backend is configured as in a pod, and a fake server stands in for the other services.
 * {@code assertProblem} checks a response's status and a part of its error message.
 */
@Timeout(120)
@Tag("more")
class ElsewhereTest {

    private static final String SESSION = "/api/session";
    private static final String PASSWORD = "correct horse";
    /** Matches a row of the documented table of endpoints, and captures the method and the path. */
    private static final Pattern CALL = Pattern.compile("\\| [\\w-]+ \\| `([A-Z]+) (/api/\\S*)` \\|");

    @TempDir
    static Path home;

    private static EmbeddedStore store;
    private static OtherServices others;
    private static Service service;

    @BeforeAll
    static void start() throws Exception {
        store = EmbeddedStore.open(StoreOptions.inMemory());
        others = new OtherServices();
        String address = others.address();
        service = new Service(
                AvisBackend.class,
                home,
                "--spring.main.cloud-platform=kubernetes",
                "--aion.avis-backend.gateway.status-kanban=" + address,
                "--aion.avis-backend.gateway.service-broker=" + address,
                "--aion.avis-backend.gateway.kanban-replicator=" + address,
                "--aion.avis-backend.gateway.data-sweeper=" + address,
                "--aion.avis-backend.gateway.send-anything=" + address,
                "--aion.mongodb.url=" + store.url() + "/elsewhere",
                "--aion.avis-backend.sign-in.wrong-passwords=3");
    }

    @AfterAll
    static void stop() {
        service.close();
        others.close();
        store.close();
    }

    @BeforeEach
    void deleteUsers() throws IOException {
        Files.deleteIfExists(home.resolve("web/users"));
        Files.deleteIfExists(home.resolve("web/screen-users"));
    }

    /** The legacy open paths are those that needed no token before AION had sign-in, such as {@code /api/services}. */
    @Test
    void withoutUsersRemoteCallersCanReadOnlyTheLegacyOpenPaths() throws Exception {
        assertThat(send(viaProxy("/api/services")).statusCode()).isEqualTo(200);
        assertThat(send(viaProxy("/")).statusCode()).isEqualTo(200);
        // "obstacle" says why nobody can sign in.
        assertThat(json(send(viaProxy(SESSION))).path("obstacle").asString()).isEqualTo("no-users");
        assertProblem(send(viaProxy("/api/logs")), 401, "sign-in");
        assertProblem(send(viaProxy("/api/sweeps")), 401, "sign-in");
        for (String disguised : List.of("/api/services/../sweeps", "/api/services/%2e%2e/sweeps", "/%61pi/sweeps")) {
            assertThat(send(viaProxy(disguised)).statusCode()).as(disguised).isNotEqualTo(200);
        }
        assertThat(service.get("/api/sweeps").statusCode())
                .as("a local caller needs no sign-in")
                .isEqualTo(200);

        // Once a user exists, remote callers need a sign-in or the token for those paths too.
        addUser("anna", "viewer");
        assertProblem(send(viaProxy("/api/services")), 401, "sign-in");
        assertThat(send(viaProxy("/api/services").header("Authorization", "Bearer " + service.token()))
                        .statusCode())
                .isEqualTo(200);
        // The scheme "Viewer" gives read-only access. AION uses it to forward a viewer's call from another device.
        String asViewer = "Viewer " + service.token();
        assertThat(send(viaProxy("/api/services").header("Authorization", asViewer))
                        .statusCode())
                .isEqualTo(200);
        assertProblem(send(viaProxy("/api/services").header("Authorization", "Viewer guessed")), 401, "sign-in");
        assertThat(send(viaProxy("/api/sweeps")
                                .header("Authorization", asViewer)
                                .POST(BodyPublishers.noBody()))
                        .statusCode())
                .isIn(401, 403);
        assertThat(service.get("/api/services").statusCode()).isEqualTo(200);
        // The file of users is private, and has no plain-text password.
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("web/users"))))
                .isEqualTo("rw-------");
        assertThat(Files.readString(home.resolve("web/users"))).doesNotContain(PASSWORD);
    }

    @Test
    void viewerCanOnlyReadAndOperatorCanAlsoChange() throws Exception {
        addUser("anna", "viewer");
        addUser("otto", "operator");
        Visitor viewer = signIn("anna", "198.51.100.1");
        Visitor operator = signIn("otto", "198.51.100.1");
        // The fake server echoes the Authorization header that it gets, or Aion-User for /api/file/diff.
        assertThat(send(viewer.call("GET", "/api/file")).body()).isEqualTo("[null]");
        // A name with an encoded percent sign, a space and Japanese must not be rejected.
        assertThat(send(viewer.call("GET", "/api/services/50%25%20%E6%97%A5%E6%9C%AC/explain"))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(operator.call("GET", "/api/file")).body()).isEqualTo("[Bearer " + service.token() + "]");
        assertThat(send(operator.call("POST", "/api/file/diff").header("Aion-User", "anna"))
                        .body())
                .as("the signed-in name replaces a forged Aion-User")
                .isEqualTo("[otto]");

        // Calls every documented endpoint, except those for sign-in, as an anonymous caller and with both roles.
        List<MatchResult> calls = CALL.matcher(Files.readString(Path.of("../docs/reference/ports.md")))
                .results()
                .filter(call -> !call.group(2).matches("/api/(?:page/.*|session)"))
                .toList();
        assertThat(calls).hasSizeGreaterThan(40);
        for (MatchResult call : calls) {
            String path = call.group(2).replaceAll("\\{\\w+}", "x");
            boolean reads = call.group(1).equals("GET");
            assertThat(status(viaProxy(path).method(call.group(1), BodyPublishers.ofString("{}"))))
                    .as("anonymous " + call.group())
                    .isEqualTo(401);
            int seen = status(viewer.call(call.group(1), path));
            assertThat(seen == 403).as("viewer " + call.group() + seen).isEqualTo(!reads);
            assertThat(status(operator.call(call.group(1), path)))
                    .as("operator " + call.group())
                    .isNotIn(401, 403);
        }
    }

    @Test
    void crossSiteRequestsAndFramingAreRefused() throws Exception {
        addUser("otto", "operator");
        Visitor operator = signIn("otto", "198.51.100.2");
        HttpRequest.Builder forged =
                viaProxy("/api/file").header("Cookie", operator.cookie()).PUT(BodyPublishers.noBody());
        assertProblem(send(forged), 403, "reload the page");
        assertProblem(send(forged.copy().header("X-CSRF-TOKEN", "guessed")), 403, "reload the page");
        assertThat(send(operator.call("GET", "/api/file").header("Origin", "https://elsewhere.example"))
                        .statusCode())
                .isEqualTo(403);
        HttpResponse<String> framed = send(operator.call("GET", "/api/file"));
        assertThat(header(framed, "X-Frame-Options")).isEqualTo("DENY");
        assertThat(header(send(viaProxy("/")), "Content-Security-Policy")).contains("frame-ancestors 'none'");
    }

    @Test
    void eachSignInGetsANewCookieThatSignOutInvalidates() throws Exception {
        addUser("anna", "viewer");
        HttpResponse<String> first = send(
                credentials("anna", PASSWORD, "198.51.100.3").header("Cookie", "aion-session=chosen-by-somebody-else"));
        assertThat(header(first, "Set-Cookie"))
                .contains("HttpOnly", "SameSite=Lax", "Secure")
                .doesNotContain("chosen", "Path");
        Visitor visitor = Visitor.of(first);
        HttpResponse<String> second =
                send(credentials("anna", PASSWORD, "198.51.100.3").header("Cookie", visitor.cookie()));
        assertThat(status(visitor.call("GET", "/api/file")))
                .as("a new sign-in ends the previous session")
                .isEqualTo(401);

        Visitor next = Visitor.of(second);
        assertThat(json(send(next.call("GET", SESSION))).path("name").asString())
                .isEqualTo("anna");
        HttpResponse<String> out = send(next.call("DELETE", SESSION));
        assertThat(out.statusCode()).isEqualTo(204);
        assertThat(header(out, "Set-Cookie")).contains("Max-Age=0");
        assertThat(status(next.call("GET", "/api/file"))).isEqualTo(401);
    }

    @Test
    void removedUserLosesTheSessionAndOpenEventStreams() throws Exception {
        addUser("anna", "viewer");
        Visitor visitor = signIn("anna", "198.51.100.4");
        HttpResponse<InputStream> live =
                Service.HTTP.send(visitor.call("GET", "/api/board/events").build(), BodyHandlers.ofInputStream());
        HttpResponse<InputStream> picks =
                Service.HTTP.send(visitor.call("GET", "/api/picks/events").build(), BodyHandlers.ofInputStream());
        try (InputStream events = live.body();
                InputStream pickEvents = picks.body()) {
            // The first byte of "data: ...".
            assertThat(events.read()).isEqualTo('d');
            assertThat(status(withToken("DELETE", "/api/users/anna", ""))).isEqualTo(204);
            assertThat(status(visitor.call("GET", "/api/file"))).isEqualTo(401);
            assertThat(ends(events)).isTrue();
            assertThat(ends(pickEvents)).isTrue();
        }
        // Removing the last user does not reopen the legacy open paths.
        assertProblem(send(withToken("DELETE", "/api/users/anna", "")), 404, "no user anna");
        assertProblem(send(viaProxy("/api/services")), 401, "sign-in");
    }

    /** The role "screen" gives access only to the dashboards in {@code services.yml}, not to AION's own page. */
    @Test
    void screenUserCannotSignInAndIsNotStoredInTheFileThatOlderReleasesRead() throws Exception {
        addUser("otto", "operator");
        addUser("kim", "operator");
        // Changing the role removes kim from web/users, the file that older releases read.
        addUser("kim", "screen");
        assertProblem(send(credentials("kim", PASSWORD, "198.51.100.21")), 409, "pages defined in services.yml");
        assertThat(Files.readAllLines(home.resolve("web/users")))
                .singleElement()
                .asString()
                .startsWith("otto:operator:");
        assertThat(json(service.get("/api/users")).findValuesAsString("role")).containsExactly("screen", "operator");
    }

    @Test
    void aRefusedChangeIsAudited() throws Exception {
        addUser("vera", "viewer");
        send(signIn("vera", "198.51.100.22").call("PUT", "/api/file"));
        send(viaProxy("/api/users/vera").DELETE());
        // Each entry is "action, user, request, result". The second caller is anonymous.
        assertThat(service.audit())
                .contains(
                        "apply, vera, PUT /api/file, refused: status 403",
                        "change, , DELETE /api/users/vera, refused: status 401");
    }

    @Test
    void wrongPasswordsAreRateLimitedAndAudited() throws Exception {
        addUser("anna", "viewer");
        HttpResponse<String> wrong = send(credentials("anna", "wrong", "198.51.100.5"));
        HttpResponse<String> unknown = send(credentials("nobody", "wrong", "198.51.100.5"));
        assertProblem(wrong, 403, "name or password is wrong");
        assertThat(unknown.body()).isEqualTo(wrong.body());
        assertProblem(send(credentials("a\r\nb", "wrong", "198.51.100.5")), 403, "name or password is wrong");
        // After three failures, the configured limit, this address is refused even with the correct password.
        assertProblem(send(credentials("anna", PASSWORD, "198.51.100.5")), 429, "in 15 minutes");
        assertThat(signIn("anna", "198.51.100.6").csrf())
                .as("from another address")
                .isNotEmpty();
        // The audit log omits a name that belongs to no user.
        List<String> recorded = new ArrayList<>();
        new AuditLog(new AionHome(home), Clock.systemUTC())
                .read(Instant.EPOCH, one -> recorded.add(one.person() + ", " + one.source() + ", " + one.result()));
        assertThat(recorded)
                .contains(
                        "anna, page 198.51.100.5, refused: name or password is wrong",
                        ", page 198.51.100.5, refused: name or password is wrong",
                        "anna, page 198.51.100.6, done");
        // A password needs at least 10 characters, and the role must exist.
        assertProblem(
                send(withToken("PUT", "/api/users/anna", "{\"role\":\"viewer\",\"password\":\"short\"}")), 400, "10");
        assertProblem(
                send(withToken("PUT", "/api/users/anna", "{\"role\":\"boss\",\"password\":\"" + PASSWORD + "\"}")),
                400,
                "viewer");
    }

    @Test
    void forwardedForHeaderDoesNotMakeACallerLocal() throws Exception {
        addUser("anna", "viewer");
        assertProblem(send(service.request("/api/services").header("X-Forwarded-For", "127.0.0.1")), 401, "sign-in");
    }

    @Test
    void aPasswordNeedsAnEncryptedConnection() throws Exception {
        addUser("anna", "viewer");
        HttpRequest.Builder plain = service.post(SESSION, "{\"name\":\"anna\",\"password\":\"" + PASSWORD + "\"}")
                .header("X-Forwarded-For", "198.51.100.7");
        assertProblem(send(plain), 403, "SSH tunnel");
        assertThat(json(send(service.request(SESSION).header("X-Forwarded-Proto", "http")))
                        .path("obstacle")
                        .asString())
                .isEqualTo("plain-text");
        // A local caller signs in with a link from "aionctl web", not with a password.
        assertProblem(send(service.post(SESSION, "{}")), 409, "aionctl web");
    }

    private static void addUser(String name, String role) throws Exception {
        HttpResponse<String> added = send(withToken(
                "PUT", "/api/users/" + name, "{\"role\":\"" + role + "\",\"password\":\"" + PASSWORD + "\"}"));
        assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
    }

    private static HttpRequest.Builder withToken(String method, String path, String body) throws IOException {
        return service.request(path)
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + service.token())
                .method(method, BodyPublishers.ofString(body));
    }

    private static HttpRequest.Builder viaProxy(String path) {
        return service.request(path).header("X-Forwarded-Proto", "https").header("Content-Type", "application/json");
    }

    /** Builds a sign-in request from the given client address. */
    private static HttpRequest.Builder credentials(String name, String password, String address) {
        String body = JsonMapper.shared()
                .createObjectNode()
                .put("name", name)
                .put("password", password)
                .toString();
        return viaProxy(SESSION).header("X-Forwarded-For", address).POST(BodyPublishers.ofString(body));
    }

    private static Visitor signIn(String name, String address) throws Exception {
        return Visitor.of(send(credentials(name, PASSWORD, address)));
    }

    /** The session of a signed-in browser. */
    private record Visitor(String cookie, String csrf) {

        static Visitor of(HttpResponse<String> signedIn) {
            assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
            return new Visitor(
                    header(signedIn, "Set-Cookie").split(";", 2)[0],
                    json(signedIn).path("csrf").asString());
        }

        HttpRequest.Builder call(String method, String path) {
            return viaProxy(path)
                    .header("Cookie", cookie)
                    .header("X-CSRF-TOKEN", csrf)
                    .method(method, method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}"));
        }
    }

    private static JsonNode json(HttpResponse<String> answer) {
        return JsonMapper.shared().readTree(answer.body());
    }

    /** Returns the status without waiting for the end of an event stream. */
    private static int status(HttpRequest.Builder request) throws Exception {
        HttpResponse<InputStream> answer = Service.HTTP.send(request.build(), BodyHandlers.ofInputStream());
        answer.body().close();
        return answer.statusCode();
    }

    /** Blocks until the stream ends. If it never does, the test times out. */
    private static boolean ends(InputStream stream) {
        try {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken connection also ends the stream.
        }
        return true;
    }
}
