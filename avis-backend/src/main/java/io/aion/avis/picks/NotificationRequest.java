package io.aion.avis.picks;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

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
        HttpRequest request;
        try {
            HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(address))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofByteArray(json));
            request = (token.isEmpty() ? builder : builder.header("Authorization", "Bearer " + token)).build();
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "the webhook's address or token contains invalid characters after AION replaced the ${secret:NAME} placeholders");
        }
        // Use a new client each time: notifications are rare, and an idle client's threads wake up every few seconds.
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        try {
            HttpResponse<InputStream> response = client.sendAsync(request, BodyHandlers.ofInputStream())
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            response.body().close();
            return response.statusCode();
        } catch (TimeoutException e) {
            throw new IOException("the webhook did not respond within " + timeout.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw new IOException(
                    e.getCause() == null ? "no answer" : e.getCause().getClass().getSimpleName());
        } finally {
            client.shutdownNow();
        }
    }
}
