package io.aion.sweeper.erase;

import io.aion.spring.ApiToken;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import io.aion.spring.erase.ErasureResponse;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;

/** Calls the AION services that store personal data, over HTTP. */
public record ErasureClient(PersonalDataService.Addresses addresses, ApiToken token) {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /** Searching all log lines takes a minute or two. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);

    /**
     * Posts a request to a service and parses the response.
     *
     * @throws IOException if the call fails. The message names the service and the cause, and has no personal data
     */
    <T> T post(PersonalDataService target, String path, Object body, Class<T> type) throws IOException {
        URI address =
                addresses.of(target).orElseThrow(() -> new IOException(target.serviceName() + " has not started yet"));
        ServiceClient client = new ServiceClient(RESPONSE_TIMEOUT).connectTimeout(CONNECT_TIMEOUT);
        try (ServiceResponse response = client.post(address + path, token.headers(), body)) {
            return response.orThrow().readJson(type);
        } catch (SocketException | SocketTimeoutException | UnknownHostException e) {
            throw new IOException(target.serviceName() + " did not respond", e);
        } catch (IOException e) {
            throw new IOException(target.serviceName() + " can't erase the data now: " + e.getMessage(), e);
        }
    }

    /** Asks the kanban-replicator to change the kanban log, and returns the number of entries that it removed. */
    long changeLog(String path, Object body) throws IOException {
        return post(PersonalDataService.KANBAN_REPLICATOR, path, body, ErasureResponse.class)
                .gone();
    }
}
