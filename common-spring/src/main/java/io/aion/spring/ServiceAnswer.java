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

/** The answer to a {@link ServiceRequest}, whose body is read as it comes. The thread that reads it must close it. */
public final class ServiceAnswer implements AutoCloseable {

    /** The JDK drops the body of a 401 if the call had a body, so every 401 gets this one. */
    private static final String WRONG_TOKEN = """
            {"status":401,"detail":"the service that was called wants the token; all services need the same AION_HOME/token"}""";

    private final HttpURLConnection connection;
    private final int status;
    private final InputStream body;

    ServiceAnswer(HttpURLConnection connection, int status) throws IOException {
        this.connection = connection;
        this.status = status;
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            connection.disconnect();
            body = new ByteArrayInputStream(WRONG_TOKEN.getBytes(StandardCharsets.UTF_8));
        } else if (isRefusal()) {
            body = Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream);
        } else {
            body = connection.getInputStream();
        }
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** Whether the status is 400 or above. */
    public boolean isRefusal() {
        return status >= HttpURLConnection.HTTP_BAD_REQUEST;
    }

    /** The last header of this name, in any case. */
    public Optional<String> header(String name) {
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            return Optional.of("application/problem+json").filter(_ -> name.equalsIgnoreCase("Content-Type"));
        }
        return Optional.ofNullable(connection.getHeaderField(name));
    }

    /** Also that of a refusal. */
    public InputStream body() {
        return body;
    }

    /**
     * Returns this answer, unless it is a refusal.
     *
     * @throws IOException with the {@link #problem}
     */
    public ServiceAnswer accepted() throws IOException {
        if (isRefusal()) {
            throw new IOException(problem());
        }
        return this;
    }

    /**
     * Reads the body as JSON.
     *
     * @throws IOException if it breaks off, or is no value of this type
     */
    public <T> T json(Class<T> type) throws IOException {
        try {
            return JsonMapper.shared().readValue(body.readAllBytes(), type);
        } catch (JacksonException e) {
            throw new IOException("its answer can't be read; is it of another version of AION?", e);
        }
    }

    /** Reads the reason of a refusal: its {@code detail} of RFC 9457, or else the status. */
    public String problem() {
        try {
            String detail = JsonMapper.shared().readTree(body).path("detail").asString("");
            return detail.isEmpty() ? "status " + status : detail;
        } catch (JacksonException e) {
            return "status " + status;
        }
    }

    /** The connection serves the next call if the body was read to its end. */
    @Override
    public void close() {
        try {
            body.close();
        } catch (IOException e) {
            connection.disconnect();
        }
    }
}
