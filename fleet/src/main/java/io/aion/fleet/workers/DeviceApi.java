package io.aion.fleet.workers;

import io.aion.fleet.health.HealthSource;
import io.aion.spring.ApiToken;
import io.aion.spring.CallerHeaders;
import io.aion.spring.OpenPath;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client for the HTTP API of all services on this device. It executes the requests that arrive from a master or a
 * worker, and fetches the facts for health checks.
 */
public final class DeviceApi implements HealthSource {

    /** The request headers that are forwarded between devices. */
    public static final List<String> REQUEST_HEADERS =
            List.of("Accept", "Content-Type", "If-Match", CallerHeaders.USER, CallerHeaders.CLIENT);

    /** The response headers that are forwarded between devices. */
    public static final List<String> RESPONSE_HEADERS =
            List.of("Content-Type", "Content-Disposition", "Cache-Control", "ETag", "Retry-After", "Allow");

    /** The timeout for a request from another device. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String url;
    private final ApiToken token;

    /**
     * Creates a client.
     *
     * @param url the address of the all-in-one process, or of the avis-backend service, which proxies the other
     *     services
     */
    public DeviceApi(String url, ApiToken token) {
        this.url = url.replaceFirst("/+$", "");
        this.token = token;
    }

    @Override
    public byte[] get(String path, Duration timeout) throws IOException {
        LinkAnswer response = call(LinkCall.get(path), timeout);
        if (response.status() != 200) {
            throw new IOException(response.errorMessage());
        }
        return response.body();
    }

    /** Executes a request on this device. Failures are returned as error responses. */
    LinkAnswer call(LinkCall call, Duration timeout) {
        String path = call.path().split("\\?", 2)[0];
        if (!path.startsWith("/api/") || OpenPath.isAmbiguous(path)) {
            return LinkAnswer.failed(400, "a call to another device needs a normalized path that starts with /api/");
        }
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        try (ServiceResponse response = send(call, timeout)) {
            if (response.header("Content-Type").orElse("").startsWith("text/event-stream")) {
                return LinkAnswer.failed(400, "event streams cannot be forwarded to another device; poll instead");
            }
            byte[] body = readBody(response.body(), call.limit(), deadlineNanos);
            if (body.length > call.limit()) {
                return LinkAnswer.failed(
                        502,
                        "the response is larger than " + call.limit()
                                + " bytes; request less data, or call that device directly");
            }
            Map<String, String> headers = new HashMap<>();
            RESPONSE_HEADERS.forEach(name -> response.header(name).ifPresent(value -> headers.put(name, value)));
            return new LinkAnswer(response.status(), headers, body);
        } catch (IllegalArgumentException e) {
            return LinkAnswer.failed(400, "this call can't be forwarded: " + e.getMessage());
        } catch (SocketTimeoutException e) {
            return LinkAnswer.failed(
                    503,
                    "AION did not respond to " + path + " within " + timeout.toSeconds() + " s"
                            + (call.method().equals("GET") ? "" : ", but may still carry out the request"));
        } catch (IOException e) {
            return LinkAnswer.failed(
                    503, "no response from " + url + " (aion.send-anything.api-url): " + e.getMessage());
        }
    }

    private ServiceResponse send(LinkCall call, Duration timeout) throws IOException {
        Map<String, String> headers = new HashMap<>(call.headers());
        headers.keySet().retainAll(REQUEST_HEADERS);
        headers.put("Authorization", call.operator() ? token.authorization() : token.viewerAuthorization());
        return new ServiceClient(timeout)
                .streaming(timeout)
                .send(call.method(), url + call.path(), headers, call.body());
    }

    /** Reads a body, and stops once it exceeds the limit. */
    private static byte[] readBody(InputStream in, int maxBytes, long deadlineNanos) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[8 << 10];
        for (int count; body.size() <= maxBytes && (count = in.read(buffer)) >= 0; ) {
            body.write(buffer, 0, count);
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new SocketTimeoutException();
            }
        }
        return body.toByteArray();
    }
}
