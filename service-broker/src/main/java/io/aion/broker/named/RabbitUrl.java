package io.aion.broker.named;

import io.aion.messaging.connection.UriText;
import io.aion.services.NamedQueues;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * The decoded parts of a {@code RABBITMQ_URL}.
 *
 * @param host the host as written
 * @param user the user, or empty
 * @param password the password, or empty
 * @param virtualHost the virtual host; {@code /} if the path is empty or only a slash
 */
record RabbitUrl(String host, String user, String password, String virtualHost) {

    /** Parses a URL, or returns empty if it is invalid. */
    static Optional<RabbitUrl> parse(String url) {
        Optional<String> virtualHost = NamedQueues.virtualHost(url);
        if (virtualHost.isEmpty()) {
            return Optional.empty();
        }
        try {
            // getHost() returns null for names with underscores, which containers often have.
            String authority = new URI(url).getRawAuthority();
            int atSign = authority.lastIndexOf('@');
            String[] userAndPassword = atSign < 0
                    ? new String[] {""}
                    : authority.substring(0, atSign).split(":", 2);
            // Strip the port.
            String host = authority.substring(atSign + 1).replaceFirst(":\\d*$", "");
            return host.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new RabbitUrl(
                            host,
                            UriText.decode(userAndPassword[0]),
                            userAndPassword.length > 1 ? UriText.decode(userAndPassword[1]) : "",
                            virtualHost.get()));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return user + "@" + host + ", virtual host " + virtualHost;
    }
}
