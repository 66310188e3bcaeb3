package io.aion.spring;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP request from one AION service to another. It uses no proxy and follows no redirect, so the token cannot leak.
 * It uses {@link HttpURLConnection}, because the JDK's {@code HttpClient} keeps a thread and buffers while idle.
 *
 * <p>To abort a request, interrupt the virtual thread that waits for it.
 */
public final class ServiceRequest {

    private final String method;
    private final String url;
    private final Duration timeout;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private Duration connectTimeout;
    private Duration readTimeout;
    private byte[] body = {};
    private @Nullable SSLSocketFactory sslSocketFactory;

    /**
     * Prepares a request.
     *
     * @param url the encoded URL, with path and query
     * @param timeout the timeout for connecting, for the start of the response, and for each read
     */
    public ServiceRequest(String method, String url, Duration timeout) {
        this.method = method;
        this.url = url;
        this.timeout = timeout;
        connectTimeout = timeout;
        readTimeout = timeout;
        headers.put("Accept", "*/*");
    }

    /** Sets a header, or replaces it. */
    public ServiceRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Adds the API token, which modifying requests need. Also names AION as the client, unless a client is set. */
    public ServiceRequest token(ApiToken token) {
        headers.putIfAbsent(CallerHeaders.CLIENT, CallerHeaders.AION_CLIENT);
        return header("Authorization", token.authorization());
    }

    /** Sets the body, which is ignored for GET and HEAD. */
    public ServiceRequest body(byte[] content) {
        body = content;
        return this;
    }

    /** Sets the body to this value as JSON. */
    public ServiceRequest json(Object value) {
        return header("Content-Type", "application/json")
                .body(JsonMapper.shared().writeValueAsBytes(value));
    }

    /** Sets the socket factory, for an HTTPS server whose certificate authority the JDK does not know. */
    public ServiceRequest tls(SSLSocketFactory socketFactory) {
        sslSocketFactory = socketFactory;
        return this;
    }

    /** Overrides the connection timeout. */
    public ServiceRequest connectTimeout(Duration limit) {
        connectTimeout = limit;
        return this;
    }

    /** Overrides the read timeout, for example for an event stream. */
    public ServiceRequest readTimeout(Duration limit) {
        readTimeout = limit;
        return this;
    }

    /**
     * Sends the request, and returns when the response starts, whatever its status. The JDK may resend a GET or HEAD
     * request by itself, but no other.
     *
     * @throws SocketTimeoutException if the service does not respond in time
     * @throws IOException if the service is unreachable
     * @throws IllegalArgumentException if the method, the URL or a header is invalid
     */
    public ServiceResponse send() throws IOException {
        HttpURLConnection connection = open();
        // Enforce the timeout with a timer, because a socket has one timeout for all reads and none for writes. The
        // future completes with true if the request ends in time, and with false if the timer fires first.
        CompletableFuture<Boolean> endedInTime =
                new CompletableFuture<Boolean>().completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
        var _ = endedInTime.thenAccept(isInTime -> {
            if (!isInTime) {
                Thread.startVirtualThread(connection::disconnect);
            }
        });
        try {
            writeBody(connection);
            int status = connection.getResponseCode();
            if (!endedInTime.complete(true)) {
                throw new SocketTimeoutException();
            }
            return new ServiceResponse(connection, status);
        } catch (IOException | RuntimeException e) {
            endedInTime.complete(true);
            connection.disconnect();
            if (!endedInTime.join()) {
                throw new SocketTimeoutException("no answer within " + timeout.toSeconds() + " s");
            }
            throw e;
        }
    }

    private HttpURLConnection open() throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        try {
            connection.setRequestMethod(method);
        } catch (ProtocolException e) {
            throw new IllegalArgumentException("AION's internal calls do not support the HTTP method " + method, e);
        }
        if (sslSocketFactory != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(sslSocketFactory);
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(toTimeoutMillis(connectTimeout));
        connection.setReadTimeout(toTimeoutMillis(readTimeout));
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    private void writeBody(HttpURLConnection connection) throws IOException {
        if (method.equals("GET") || method.equals("HEAD")) {
            return;
        }
        // With a fixed length, the JDK does not resend the request if the response is lost.
        connection.setFixedLengthStreamingMode(body.length);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    /** Converts a timeout to at least 1 ms, because 0 would mean no timeout. */
    private static int toTimeoutMillis(Duration limit) {
        return Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE);
    }
}
