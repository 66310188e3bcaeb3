package io.aion.spring;

import io.aion.messaging.BrokerTls;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Reads the parameter {@code cacertfile} in the address of Redis or MongoDB, as {@link BrokerTls} does for RabbitMQ. */
public final class ServerCa {

    private static final Pattern PARAMETER = Pattern.compile("[?&](cacertfile=[^&#]*)(&?)");

    private ServerCa() {}

    /**
     * Returns a TLS context that trusts only the CAs in the address's file, or empty if the address names none.
     *
     * @throws IllegalArgumentException if the file can't be read or contains no certificate
     */
    public static Optional<SSLContext> sslContext(String url) {
        Matcher parameter = PARAMETER.matcher(url);
        try {
            return parameter.find()
                    ? Optional.of(BrokerTls.createSslContext(URI.create("?" + parameter.group(1))))
                    : Optional.empty();
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the address without the parameter, for a driver that does not know it. */
    public static String withoutParameter(String url) {
        // A following parameter takes over the separator.
        return PARAMETER
                .matcher(url)
                .replaceFirst(match -> match.group(2).isEmpty() ? "" : url.substring(match.start(), match.start() + 1));
    }
}
