package io.aion.spring;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.FileCopyUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The response to a call of {@link ServiceClient}. If the client streams, the reading thread must close the response.
 *
 * @param body the body, also for an error status
 */
public record ServiceResponse(int status, HttpHeaders headers, InputStream body) implements AutoCloseable {

    /** The body for every 401 response, because the JDK drops the real one if the request had a body. */
    private static final String UNAUTHORIZED_BODY = """
            {"status":401,"detail":"the called service rejected the API token; all services need the same AION_HOME/token"}""";

    static ServiceResponse of(ClientHttpResponse response, boolean isStreaming) throws IOException {
        int status = response.getStatusCode().value();
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            response.getBody().close();
            HttpHeaders headers = new HttpHeaders();
            headers.set("Content-Type", "application/problem+json");
            return new ServiceResponse(
                    status, headers, new ByteArrayInputStream(UNAUTHORIZED_BODY.getBytes(StandardCharsets.UTF_8)));
        }
        InputStream body = isStreaming
                ? response.getBody()
                : new ByteArrayInputStream(FileCopyUtils.copyToByteArray(response.getBody()));
        return new ServiceResponse(status, response.getHeaders(), body);
    }

    /** Returns whether the status is 400 or above. */
    public boolean isError() {
        return status >= HttpURLConnection.HTTP_BAD_REQUEST;
    }

    /**
     * Returns the first header with this name, ignoring case. A 401 response has only the {@code Content-Type} of its
     * replaced body.
     */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.getFirst(name));
    }

    /**
     * Returns this response if it was successful.
     *
     * @throws IOException with the server's reason, for an error status
     */
    public ServiceResponse orThrow() throws IOException {
        if (isError()) {
            throw new IOException(readErrorDetail());
        }
        return this;
    }

    /**
     * Parses the body as JSON.
     *
     * @throws IOException if the body is incomplete or does not match the type
     */
    public <T> T readJson(Class<T> type) throws IOException {
        try {
            return JsonMapper.shared().readValue(body.readAllBytes(), type);
        } catch (JacksonException e) {
            throw new IOException(
                    "could not read the response; the called service may run a different version of AION", e);
        }
    }

    /**
     * Reads the body as an RFC 9457 error, and returns its {@code detail}. Without one, returns a text with the status.
     */
    private String readErrorDetail() {
        try {
            String detail = JsonMapper.shared().readTree(body).path("detail").asString("");
            return detail.isEmpty() ? "status " + status : detail;
        } catch (JacksonException e) {
            return "status " + status;
        }
    }

    /** Closes the body. The connection is reused if the body was read completely. */
    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException e) {
            // The JDK does not reuse such a connection.
        }
    }
}
