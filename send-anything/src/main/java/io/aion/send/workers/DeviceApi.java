package io.aion.send.workers;

import io.aion.spring.ApiGuard;
import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The HTTP interface of all services of this device. On {@link HttpURLConnection}, which keeps no thread while nobody calls. */
public final class DeviceApi {

    /** The headers of a call that cross to another device. */
    public static final List<String> ASKED =
            List.of("Accept", "Content-Type", "If-Match", CallerHeaders.USER, CallerHeaders.CLIENT);

    /** The headers of an answer that cross. */
    public static final List<String> ANSWERED =
            List.of("Content-Type", "Content-Disposition", "Cache-Control", "ETag", "Retry-After", "Allow");

    /** Longest time for a call from another device. */
    public static final Duration WITHIN = Duration.ofSeconds(30);

    private final String url;
    private final ApiToken token;

    /** @param url of all-in-one, or of avis-backend, which hands calls on */
    public DeviceApi(String url, ApiToken token) {
        this.url = url.replaceFirst("/+$", "");
        this.token = token;
    }

    /** Makes the call here. Each failure is an answer. */
    LinkAnswer call(LinkCall call, Duration within) {
        String path = call.path().split("\\?", 2)[0];
        if (!path.startsWith("/api/") || ApiGuard.isAmbiguous(path)) {
            return LinkAnswer.failed(400, "a call to another device needs a plain path below /api/");
        }
        try {
            long end = System.nanoTime() + within.toNanos();
            HttpURLConnection connection = send(call, within);
            int status = connection.getResponseCode();
            if (String.valueOf(connection.getContentType()).startsWith("text/event-stream")) {
                connection.disconnect();
                return LinkAnswer.failed(400, "events do not cross to another device; ask again and again instead");
            }
            byte[] body = body(connection, status, call.limit(), end);
            if (body.length > call.limit()) {
                connection.disconnect();
                return LinkAnswer.failed(
                        502, "the answer has more than " + call.limit() + " bytes; ask for less, or on that device");
            }
            Map<String, String> headers = new HashMap<>();
            for (String name : ANSWERED) {
                if (connection.getHeaderField(name) instanceof String value) {
                    headers.put(name, value);
                }
            }
            return new LinkAnswer(status, headers, body);
        } catch (IllegalArgumentException e) {
            return LinkAnswer.failed(400, "this call can't be handed on: " + e.getMessage());
        } catch (SocketTimeoutException e) {
            return LinkAnswer.failed(503, "AION has not answered " + path + " within " + within.toSeconds() + " s");
        } catch (IOException e) {
            return LinkAnswer.failed(503, "no answer from " + url + " (aion.send-anything.api-url): " + e.getMessage());
        }
    }

    private HttpURLConnection send(LinkCall call, Duration within) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url + call.path()).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestMethod(call.method());
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout((int) within.toMillis());
        connection.setReadTimeout((int) within.toMillis());
        connection.setRequestProperty("Accept", "*/*");
        for (String name : ASKED) {
            if (call.headers().get(name) instanceof String value) {
                connection.setRequestProperty(name, value);
            }
        }
        connection.setRequestProperty(
                "Authorization", call.operator() ? token.authorization() : token.viewerAuthorization());
        if (!List.of("GET", "HEAD").contains(call.method())) {
            // With a fixed length it does not send the call a second time if the answer is lost.
            connection.setFixedLengthStreamingMode(call.body().length);
            connection.setDoOutput(true);
            connection.getOutputStream().write(call.body());
        }
        return connection;
    }

    /** Stops soon after the limit. */
    private static byte[] body(HttpURLConnection connection, int status, int limit, long end) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] piece = new byte[8 << 10];
            for (int read; in != null && body.size() <= limit && (read = in.read(piece)) >= 0; ) {
                body.write(piece, 0, read);
                if (System.nanoTime() - end > 0) {
                    throw new SocketTimeoutException();
                }
            }
        }
        return body.toByteArray();
    }
}
