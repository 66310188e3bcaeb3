package io.aion.messaging.connection;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The address of RabbitMQ's management interface: {@code http://user:password@host:port}. User and password may be
 * percent-encoded; a {@code +} stands for itself. The default port is 15672, or 15671 for {@code https://}. The default
 * user is {@code guest}.
 *
 * @param url the address
 */
public record ManagementAddress(URI url) {

    private static final int DEFAULT_PORT = 15_672;
    private static final int DEFAULT_TLS_PORT = 15_671;

    /**
     * Checks the address.
     *
     * @throws IllegalArgumentException if it lists several hosts
     */
    public ManagementAddress {
        if (url.toString().matches("https?://(.*,https?://.*|(.*@)?[^@/?]*,[^@]*)")) {
            throw new IllegalArgumentException(
                    "aion.rabbitmq.management-url lists several hosts, but AION accepts only one."
                            + " For a cluster, use the address of a load balancer or of a Kubernetes Service");
        }
    }

    /** Returns the base URL without credentials: {@code http://host:port/api}. */
    public URI apiUrl() {
        int defaultPort = "https".equals(url.getScheme()) ? DEFAULT_TLS_PORT : DEFAULT_PORT;
        int port = url.getPort() < 0 ? defaultPort : url.getPort();
        return URI.create(url.getScheme() + "://" + url.getHost() + ":" + port + "/api");
    }

    /** Returns the value of the {@code Authorization} header. */
    public String authorization() {
        String credentials = url.getRawUserInfo() == null ? "guest:guest" : url.getRawUserInfo();
        byte[] decoded = UriText.decode(credentials).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(decoded);
    }

    /** Returns {@link #apiUrl}, which has no credentials. */
    @Override
    public String toString() {
        return apiUrl().toString();
    }
}
