package io.aion.spring;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The streamed response to a {@link ServiceRequest}. The reading thread must close it. */
public final class ServiceResponse implements AutoCloseable {

    /** The body for every 401 response, because the JDK drops the real one if the request had a body. */
    private static final String UNAUTHORIZED_BODY = """
            {"status":401,"detail":"the called service rejected the API token; all services need the same AION_HOME/token"}""";

    private final HttpURLConnection connection;
    private final int status;
    private final InputStream body;

    ServiceResponse(HttpURLConnection connection, int status) throws IOException {
        this.connection = connection;
        this.status = status;
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            connection.disconnect();
            body = new ByteArrayInputStream(UNAUTHORIZED_BODY.getBytes(StandardCharsets.UTF_8));
        } else if (isError()) {
            body = Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream);
        } else {
            body = connection.getInputStream();
        }
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Returns whether the status is 400 or above. */
    public boolean isError() {
        return status >= HttpURLConnection.HTTP_BAD_REQUEST;
    }

    /**
     * Returns the last header with this name, ignoring case. A 401 response has only the {@code Content-Type} of its
     * replaced body.
     */
    public Optional<String> header(String name) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            return Optional.of("application/problem+json").filter(_ -> name.equalsIgnoreCase("Content-Type"));
        }
        return Optional.ofNullable(connection.getHeaderField(name));
    }

    /** Returns the body, also for an error status. */
    public InputStream body() {
        return body;
    }

    /**
     * Returns this response if it was successful.
     *
     * @throws IOException with the {@link #readErrorDetail}, for an error status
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
    public String readErrorDetail() {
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
            connection.disconnect();
        }
    }
}
