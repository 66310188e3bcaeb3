package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests sign-in to the web page with OpenID Connect, through a reverse proxy that strips a path prefix.
 * {@code SmallProvider} is a fake identity provider with one user, and {@code annaIsIn} sets her groups.
 */
@Timeout(120)
class OpenIdTest {

    private static final String PAGE = "https://device.example/press";
    private static final String CLIENT = "--spring.security.oauth2.client.";

    @TempDir
    Path home;

    @Test
    void providerIdentifiesTheUserAndAionMapsGroupsToRoles() throws Exception {
        try (EmbeddedStore store = EmbeddedStore.open(StoreOptions.inMemory());
                SmallProvider provider = new SmallProvider();
                Service service = new Service(
                        Composed.class,
                        home,
                        "--aion.mongodb.url=" + store.url() + "/openid",
                        CLIENT + "registration.the-Works.client-id=aion",
                        // Spelt as Spring reads it from an environment variable.
                        CLIENT + "registration.theworks.client-secret=secret",
                        CLIENT + "registration.the-Works.client-name=The works",
                        CLIENT + "registration.the-Works.scope=openid,profile",
                        CLIENT + "registration.the-Works.redirect-uri=" + PAGE + "/api/openid-back",
                        CLIENT + "provider.the-Works.issuer-uri=" + provider.address(),
                        "--aion.avis-backend.sign-in.operators=maintenance",
                        "--aion.avis-backend.sign-in.viewers=everybody-here")) {
            assertThat(session(service, "")
                            .path("providers")
                            .path(0)
                            .path("name")
                            .asString())
                    .isEqualTo("The works");
            assertThat(session(service, "").path("providers")).hasSize(1);
            assertProblem(send(viaProxy(service, "/api/services")), 401, "sign-in");

            provider.annaIsIn("/maintenance", "/everybody-here");
            JsonNode operator = session(service, cookie(signIn(service, true)));
            assertThat(operator.path("role").asString()).isEqualTo("operator");
            assertThat(operator.path("name").asString()).isEqualTo("anna");
            provider.annaIsIn("everybody-here");
            assertThat(session(service, cookie(signIn(service, true)))
                            .path("role")
                            .asString())
                    .isEqualTo("viewer");

            provider.annaIsIn("somebody-else");
            // Anna is in no group that has a role.
            assertRefused(signIn(service, true));
            provider.annaIsIn("maintenance");
            // Her group has a role, but another browser completes the sign-in.
            assertRefused(signIn(service, false));
        }
    }

    /**
     * Goes to the provider and back.
     *
     * @param sameBrowser whether the browser that returns is the one that started the sign-in
     */
    private static HttpResponse<String> signIn(Service service, boolean sameBrowser) throws Exception {
        HttpResponse<String> redirectToProvider = send(viaProxy(service, "/api/openid?provider=the-Works"));
        assertThat(redirectToProvider.statusCode())
                .as(redirectToProvider.body())
                .isEqualTo(302);
        HttpResponse<String> providerResponse =
                send(HttpRequest.newBuilder(URI.create(header(redirectToProvider, "Location"))));
        String callback = header(providerResponse, "Location");
        assertThat(callback).startsWith(PAGE);
        return send(viaProxy(service, callback.substring(PAGE.length()))
                .header("Cookie", sameBrowser ? cookie(redirectToProvider) : "a=b"));
    }

    private static void assertRefused(HttpResponse<String> answer) {
        assertThat(header(answer, "Location")).isEqualTo("../#sign-in=refused");
        assertThat(header(answer, "Set-Cookie")).doesNotContain("aion-session");
    }

    private static JsonNode session(Service service, String cookie) throws Exception {
        return JsonMapper.shared()
                .readTree(send(viaProxy(service, "/api/session").header("Cookie", cookie))
                        .body());
    }

    private static HttpRequest.Builder viaProxy(Service service, String path) {
        return service.request(path).header("X-Forwarded-Proto", "https");
    }

    private static String cookie(HttpResponse<?> answer) {
        assertThat(header(answer, "Set-Cookie")).contains("Secure", "HttpOnly");
        return header(answer, "Set-Cookie").split(";", 2)[0];
    }
}
