package io.aion.sweeper.erase;

import io.aion.spring.ApiToken;
import io.aion.spring.ServiceAnswer;
import io.aion.spring.ServiceRequest;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;

/** Calls the services that keep something of people. */
public final class ErasureClient {

    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(5);
    /** To look through all lines of logs takes a minute or two. */
    private static final Duration ANSWER_WITHIN = Duration.ofMinutes(10);

    private final Keeper.Addresses addresses;
    private final ApiToken token;

    public ErasureClient(Keeper.Addresses addresses, ApiToken token) {
        this.addresses = addresses;
        this.token = token;
    }

    /**
     * Has one do something, and reads its answer.
     *
     * @throws IOException it can't now; the message says which one and why, without personal data
     */
    <T> T ask(Keeper keeper, String path, Object body, Class<T> answer) throws IOException {
        URI address = addresses.of(keeper).orElseThrow(() -> new IOException(keeper.service() + " is not up yet"));
        ServiceRequest request = new ServiceRequest("POST", address + path, ANSWER_WITHIN)
                .connectWithin(CONNECT_WITHIN)
                .token(token)
                .json(body);
        try (ServiceAnswer said = request.send()) {
            return said.accepted().json(answer);
        } catch (SocketException | SocketTimeoutException | UnknownHostException e) {
            throw new IOException(keeper.service() + " does not answer", e);
        } catch (IOException e) {
            throw new IOException(keeper.service() + " can't do it now: " + e.getMessage(), e);
        }
    }
}
