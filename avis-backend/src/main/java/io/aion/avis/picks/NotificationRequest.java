package io.aion.avis.picks;

import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Posts a notification about a pick (an important log line) to exactly the configured address, without redirects or
 * proxies.
 */
final class NotificationRequest {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private NotificationRequest() {}

    /**
     * Posts JSON, and returns the response's status without reading its body.
     *
     * @param token the bearer token, or empty for none
     * @param timeout the timeout for the whole request
     * @throws IOException if there is no response; the message omits the address, which may contain a secret
     */
    static int post(String address, String token, byte[] json, Duration timeout)
            throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        ServiceClient client =
                new ServiceClient(timeout).connectTimeout(CONNECT_TIMEOUT).streaming(timeout);
        try (ServiceResponse response = client.send("POST", address, headers, json)) {
            return response.status();
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw new IOException(
                    "the webhook's address or token contains invalid characters after AION replaced the ${secret:NAME} placeholders");
        } catch (SocketTimeoutException e) {
            throw new IOException("the webhook did not respond within " + timeout.toSeconds() + " s");
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(e.getClass().getSimpleName());
        }
    }
}
