package io.aion.avis;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** A minimal OpenID Connect provider. It signs in every caller as Anna, with the groups that the test sets. */
final class SmallProvider implements AutoCloseable {

    private static final String CLIENT = "aion";

    private final HttpServer server;
    private final KeyPair keys;
    private volatile List<String> groups = List.of();

    SmallProvider() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        keys = generator.generateKeyPair();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/.well-known/openid-configuration",
                exchange -> answer(
                        exchange,
                        Map.of(
                                "issuer", address(),
                                "authorization_endpoint", address() + "/authorize",
                                "token_endpoint", address() + "/token",
                                "jwks_uri", address() + "/keys",
                                "response_types_supported", List.of("code"),
                                "subject_types_supported", List.of("public"),
                                "id_token_signing_alg_values_supported", List.of("RS256"))));
        server.createContext("/authorize", this::authorize);
        server.createContext("/token", this::token);
        server.createContext("/keys", this::keys);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void annaIsIn(String... names) {
        groups = List.of(names);
    }

    /** Redirects the browser back at once. The code is the nonce, because the ID token must contain the nonce. */
    private void authorize(HttpExchange exchange) throws IOException {
        Map<String, String> request = parameters(exchange.getRequestURI().getRawQuery());
        exchange.getResponseHeaders()
                .set(
                        "Location",
                        request.get("redirect_uri") + "?code=" + encoded(request.getOrDefault("nonce", "")) + "&state="
                                + encoded(request.getOrDefault("state", "")));
        exchange.sendResponseHeaders(302, -1);
        exchange.close();
    }

    private void token(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        long now = Instant.now().getEpochSecond();
        String unsigned = part(Map.of("alg", "RS256", "kid", "1")) + "."
                + part(Map.of(
                        "iss",
                        address(),
                        "aud",
                        CLIENT,
                        "sub",
                        "4711",
                        "iat",
                        now,
                        "exp",
                        now + 60,
                        "nonce",
                        parameters(body).get("code"),
                        "preferred_username",
                        "anna\n",
                        "groups",
                        groups));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(unsigned.getBytes(StandardCharsets.US_ASCII));
            answer(
                    exchange,
                    Map.of(
                            "access_token",
                            "nothing",
                            "token_type",
                            "Bearer",
                            "expires_in",
                            60,
                            "id_token",
                            unsigned + "." + base64(signature.sign())));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void keys(HttpExchange exchange) throws IOException {
        RSAPublicKey key = (RSAPublicKey) keys.getPublic();
        answer(
                exchange,
                Map.of(
                        "keys",
                        List.of(Map.of(
                                "kty", "RSA",
                                "kid", "1",
                                "use", "sig",
                                "alg", "RS256",
                                "n", base64(key.getModulus().toByteArray()),
                                "e", base64(key.getPublicExponent().toByteArray())))));
    }

    private static void answer(HttpExchange exchange, Map<String, ?> json) throws IOException {
        byte[] bytes = JsonMapper.shared().writeValueAsBytes(json);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static Map<String, String> parameters(String query) {
        return Arrays.stream(query.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }

    private static String part(Map<String, ?> json) {
        return base64(JsonMapper.shared().writeValueAsBytes(json));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
