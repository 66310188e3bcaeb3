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
 * A call over HTTP from one service of AION to another. It uses no proxy and follows no redirect, so the token goes nowhere else. It is
 * built on {@link HttpURLConnection}, because the JDK's {@code HttpClient} keeps a thread and buffers while nobody calls.
 *
 * <p>To end a call early, interrupt the virtual thread that waits for it.
 */
public final class ServiceRequest {

    private final String method;
    private final String url;
    private final Duration within;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private Duration connectWithin;
    private Duration silence;
    private byte[] body = {};
    private @Nullable SSLSocketFactory tls;

    /**
     * Sends nothing yet.
     *
     * @param url with path and query, escaped
     * @param within longest wait for the connection, for the answer to begin, and for each piece of it
     */
    public ServiceRequest(String method, String url, Duration within) {
        this.method = method;
        this.url = url;
        this.within = within;
        connectWithin = within;
        silence = within;
        headers.put("Accept", "*/*");
    }

    /** Sets a header, or replaces it. */
    public ServiceRequest header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    /** Shows the token, which a call needs to change something. */
    public ServiceRequest token(ApiToken token) {
        headers.putIfAbsent(CallerHeaders.CLIENT, CallerHeaders.AION);
        return header("Authorization", token.authorization());
    }

    /** GET and HEAD send no body. */
    public ServiceRequest body(byte[] content) {
        body = content;
        return this;
    }

    /** Sends this value as JSON. */
    public ServiceRequest json(Object value) {
        return header("Content-Type", "application/json")
                .body(JsonMapper.shared().writeValueAsBytes(value));
    }

    /** For a server over HTTPS whose authority the JDK does not know. */
    public ServiceRequest tls(SSLSocketFactory sockets) {
        tls = sockets;
        return this;
    }

    /** Another limit for the connection. */
    public ServiceRequest connectWithin(Duration limit) {
        connectWithin = limit;
        return this;
    }

    /** Another limit for each piece of the answer, as for events. */
    public ServiceRequest silence(Duration limit) {
        silence = limit;
        return this;
    }

    /**
     * Makes the call, and returns when the answer begins, whatever its status. Only GET and HEAD are ever sent twice.
     *
     * @throws SocketTimeoutException if the service does not answer in time
     * @throws IOException if it does not answer at all
     * @throws IllegalArgumentException if HTTP can't carry the method, the URL or a header
     */
    public ServiceAnswer send() throws IOException {
        HttpURLConnection connection = open();
        // The socket has only one limit for all reads, and none for writes.
        CompletableFuture<Boolean> inTime =
                new CompletableFuture<Boolean>().completeOnTimeout(false, within.toMillis(), TimeUnit.MILLISECONDS);
        var _ = inTime.thenAccept(answered -> {
            if (!answered) {
                Thread.startVirtualThread(connection::disconnect);
            }
        });
        try {
            writeBody(connection);
            int status = connection.getResponseCode();
            if (!inTime.complete(true)) {
                throw new SocketTimeoutException();
            }
            return new ServiceAnswer(connection, status);
        } catch (IOException | RuntimeException e) {
            inTime.complete(true);
            connection.disconnect();
            if (!inTime.join()) {
                throw new SocketTimeoutException("no answer within " + within.toSeconds() + " s");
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
            throw new IllegalArgumentException("no call of AION has the method " + method, e);
        }
        if (tls != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls);
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(millis(connectWithin));
        connection.setReadTimeout(millis(silence));
        headers.forEach(connection::setRequestProperty);
        return connection;
    }

    private void writeBody(HttpURLConnection connection) throws IOException {
        if (method.equals("GET") || method.equals("HEAD")) {
            return;
        }
        // With a fixed length, the JDK does not send the call a second time if the answer is lost.
        connection.setFixedLengthStreamingMode(body.length);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    private static int millis(Duration limit) {
        return Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE);
    }
}
