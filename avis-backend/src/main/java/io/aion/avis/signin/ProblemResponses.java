package io.aion.avis.signin;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.json.JsonMapper;

/** Writes error responses as problem details, like the rest of the API. */
public final class ProblemResponses {

    private ProblemResponses() {}

    /** Writes the error directly. For filters, where Spring MVC's exception handling does not apply. */
    public static void write(HttpServletResponse response, HttpStatus status, String detail) throws IOException {
        response.setStatus(status.value());
        response.setContentType("application/problem+json");
        response.setHeader("Cache-Control", "no-store");
        response.getOutputStream()
                .write(JsonMapper.shared()
                        .writeValueAsBytes(
                                Map.of("status", status.value(), "title", status.getReasonPhrase(), "detail", detail)));
    }
}
