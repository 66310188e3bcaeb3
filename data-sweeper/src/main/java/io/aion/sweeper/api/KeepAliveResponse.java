package io.aion.sweeper.api;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the JSON response of a slow operation, such as a sweep of a million files. Until the result is ready, it sends
 * a space every second to keep the connection alive. JSON allows leading whitespace.
 */
final class KeepAliveResponse {

    private static final Logger log = LoggerFactory.getLogger(KeepAliveResponse.class);
    private static final int KEEPALIVE_SECONDS = 1;

    private KeepAliveResponse() {}

    static void write(Future<?> future, HttpServletResponse response) throws IOException {
        write(future, result -> result, response);
    }

    /**
     * Waits for the result and writes it.
     *
     * @param toBody converts the result to the response body
     */
    static <T> void write(Future<T> future, Function<T, Object> toBody, HttpServletResponse response)
            throws IOException {
        response.setContentType("application/json");
        OutputStream out = response.getOutputStream();
        while (true) {
            try {
                T result = future.get(KEEPALIVE_SECONDS, TimeUnit.SECONDS);
                out.write(JsonMapper.shared().writeValueAsBytes(toBody.apply(result)));
                return;
            } catch (TimeoutException e) {
                out.write(' ');
                out.flush();
            } catch (ExecutionException e) {
                log.error("a file cleanup failed", e.getCause());
                throw new IOException("the file cleanup failed", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
