package io.aion.ctl.api;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import java.util.stream.Stream;

/** The status and body of an HTTP response. */
public record ApiResponse(int status, String body) {

    /**
     * Returns the error message: the {@code detail} or {@code title} of an RFC 9457 problem, or else the status with
     * the body's {@code error} field, if any. For a body that is not JSON, returns its first line, or only the status
     * if the body is empty or HTML.
     */
    public String errorMessage() {
        try {
            Json problem = JsonReader.read(body);
            String detail = problem.text("detail");
            String title = problem.text("title");
            String error = problem.text("error");
            return Stream.of(detail, title, error.isEmpty() ? "" : "status " + status + ", " + error)
                    .filter(reason -> !reason.isEmpty())
                    .findFirst()
                    .orElse("status " + status);
        } catch (IllegalArgumentException e) {
            String firstLine = body.strip().lines().findFirst().orElse("");
            return firstLine.isEmpty() || firstLine.startsWith("<") ? "status " + status : firstLine;
        }
    }
}
