package io.aion.messaging;

import com.rabbitmq.client.ConnectionFactory;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * The address of a RabbitMQ virtual host: {@code amqp://user:password@host:port/vhost}. An empty path means the virtual
 * host {@code /}. Error messages never show the password. For {@code amqps://}, see {@link BrokerTls}.
 *
 * @param uri the address, with user, password and virtual host percent-encoded where needed
 * @param isCluster tests whether RabbitMQ has several nodes. If so, connections notice a silent node within seconds, and
 *     senders resend a kanban whose confirm is overdue. It is called for each new connection
 */
public record BrokerAddress(String uri, BooleanSupplier isCluster) {

    private static final BooleanSupplier SINGLE_NODE = () -> false;

    /** The heartbeat timeout. Heartbeats are sent at half this interval. */
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(20);
    /** The timeout for connecting and for each command. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /**
     * RabbitMQ 3.10's message size limit. A receiver must be able to consume any message that RabbitMQ has accepted,
     * even just to move it to the dead-letter queue.
     */
    private static final int MAX_BODY_BYTES = 128 * 1024 * 1024;

    private static final String ENCODING_HINT = "; in a password, write /, ?, # and @ as %2F, %3F, %23 and %40";

    /** Matches a second URL, or a comma between the last {@code @} and the path. */
    private static final Pattern ADDRESS_LIST = Pattern.compile("amqps?://(.*[,; ]amqps?://.*|(.*@)?[^@/?]*,[^@]*)");

    public BrokerAddress {
        if (ADDRESS_LIST.matcher(uri).matches()) {
            throw new IllegalArgumentException(
                    "RabbitMQ's address lists several hosts, but AION accepts only one. For a"
                            + " cluster, use the address of a load balancer or of a Kubernetes Service");
        }
        URI parsed = parse(uri);
        String scheme = parsed.getScheme();
        if (!"amqp".equals(scheme) && !"amqps".equals(scheme)) {
            throw new IllegalArgumentException(
                    "RabbitMQ's address " + redact(uri) + " must begin with amqp:// or amqps://");
        }
        if (parsed.getHost() == null) {
            throw new IllegalArgumentException("RabbitMQ's address " + redact(uri) + " has no host" + ENCODING_HINT);
        }
        if ("amqp".equals(scheme) && BrokerTls.caFile(parsed).isPresent()) {
            throw new IllegalArgumentException("RabbitMQ's address " + redact(uri)
                    + " has the TLS parameter cacertfile, so it must begin with amqps:// instead of amqp://");
        }
    }

    /** Creates the address of a RabbitMQ that has one node. */
    public BrokerAddress(String uri) {
        this(uri, SINGLE_NODE);
    }

    /** Returns the address with the password replaced by {@code ***}. */
    @Override
    public String toString() {
        return redact(uri);
    }

    /** Returns the decoded virtual host. */
    public String virtualHost() {
        return factory().getVirtualHost();
    }

    /** Returns a connection factory with the library's defaults, except that automatic recovery is off. */
    public ConnectionFactory connections() {
        ConnectionFactory factory =
                isCluster.equals(SINGLE_NODE) ? new ConnectionFactory() : new ClusterAwareFactory(isCluster);
        try {
            URI parsed = parse(uri);
            if ("amqps".equals(parsed.getScheme())) {
                BrokerTls.configure(factory, parsed);
            }
            setUri(factory, parsed);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("RabbitMQ's address " + redact(uri) + " can't be used", e);
        }
        if (factory.getVirtualHost().isEmpty()) {
            factory.setVirtualHost("/");
        }
        factory.setAutomaticRecoveryEnabled(false);
        return factory;
    }

    /**
     * Returns a connection factory with AION's heartbeat, timeouts and body limit. Automatic recovery is off, because
     * AION's own recovery tracks unconfirmed and unacknowledged messages.
     */
    public ConnectionFactory factory() {
        ConnectionFactory factory = connections();
        factory.setTopologyRecoveryEnabled(false);
        factory.setRequestedHeartbeat((int) HEARTBEAT_TIMEOUT.toSeconds());
        factory.setConnectionTimeout((int) TIMEOUT.toMillis());
        factory.setHandshakeTimeout((int) TIMEOUT.toMillis());
        factory.setChannelRpcTimeout((int) TIMEOUT.toMillis());
        factory.setMaxInboundMessageBodySize(MAX_BODY_BYTES);
        return factory;
    }

    private void setUri(ConnectionFactory factory, URI parsed) throws GeneralSecurityException {
        try {
            factory.setUri(parsed);
        } catch (IllegalArgumentException e) {
            // Omit the cause, because it may quote the password.
            throw new IllegalArgumentException(
                    "RabbitMQ's address " + redact(uri) + " is not valid. Expected"
                            + " amqp://user:password@host:port/vhost, with : and / in a name or password written as %3A and %2F");
        }
    }

    private static URI parse(String uri) {
        try {
            return new URI(uri);
        } catch (URISyntaxException e) {
            // Omit the cause, because it quotes the address with its password.
            throw new IllegalArgumentException("RabbitMQ's address " + redact(uri)
                    + " is not a URI; expected amqp://user:password@host:port/vhost" + ENCODING_HINT);
        }
    }

    /** Replaces the password, which lies between the first colon after the scheme and the last {@code @}. */
    private static String redact(String uri) {
        int atIndex = uri.lastIndexOf('@');
        int schemeEnd = uri.indexOf("://");
        int colonIndex = uri.indexOf(':', schemeEnd < 0 ? 0 : schemeEnd + 3);
        return colonIndex < 0 || colonIndex > atIndex
                ? uri
                : uri.substring(0, colonIndex) + ":***" + uri.substring(atIndex);
    }
}
