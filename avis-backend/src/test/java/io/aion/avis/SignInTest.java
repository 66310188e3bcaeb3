package io.aion.avis;

import static io.aion.avis.Service.assertProblem;
import static io.aion.avis.Service.header;
import static io.aion.avis.Service.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests one-time sign-in codes: a caller with the API token creates a code, and the web page exchanges the code for the
 * token. {@code assertProblem} checks a response's status and a part of its error message.
 */
class SignInTest {

    private static final String CODES = "/api/page/codes";
    private static final String SIGN_IN = "/api/page/sign-in";

    @TempDir
    Path home;

    @Test
    void creatingACodeNeedsTheTokenAndTheCodeWorksOnlyOnce() throws Exception {
        try (Service service = new Service(Composed.class, home, "--aion.avis-backend.sign-in.tries-a-minute=3")) {
            assertProblem(send(service.post(CODES, "")), 401, "AION_HOME/token");
            assertProblem(send(service.post(CODES, "").header("Authorization", "Bearer wrong")), 401, "token");
            String code = createCode(service);
            HttpResponse<String> signedIn = send(service.post(SIGN_IN, "{\"code\":\"" + code + "\"}"));
            assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
            assertThat(header(signedIn, "Cache-Control")).isEqualTo("no-store");
            assertThat(JsonMapper.shared()
                            .readTree(signedIn.body())
                            .path("token")
                            .asString())
                    .isEqualTo(service.token());
            assertProblem(send(service.post(SIGN_IN, "{\"code\":\"" + code + "\"}")), 403, "aionctl web");

            badInputAndTooManyTriesAreRefused(service);
        }
    }

    private static void badInputAndTooManyTriesAreRefused(Service service) throws Exception {
        assertThat(send(service.post(SIGN_IN, "{")).statusCode()).isEqualTo(400);
        HttpRequest.Builder crossOrigin =
                service.post(SIGN_IN, "{\"code\":\"x\"}").header("Origin", "https://elsewhere.example");
        assertThat(send(crossOrigin).statusCode()).isEqualTo(403);
        assertProblem(send(service.post(SIGN_IN, "{}")), 403, "this sign-in code");
        assertProblem(send(service.post(SIGN_IN, "{\"code\":\"x\"}")), 403, "this sign-in code");
        // Three wrong codes, including the reused one, have reached the limit. Even a valid code is now refused.
        String validCode = createCode(service);
        assertProblem(send(service.post(SIGN_IN, "{\"code\":\"" + validCode + "\"}")), 429, "in a minute");
    }

    private static String createCode(Service service) throws Exception {
        HttpResponse<String> response =
                send(service.post(CODES, "").header("Authorization", "Bearer " + service.token()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body()).path("code").asString();
    }
}
