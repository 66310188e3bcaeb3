package io.aion.avis;

import static io.aion.spring.PropertyAssert.requirePositive;

import io.aion.avis.gateway.ApiGatewaySettings;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.queue.QueueSettings;
import io.aion.avis.picks.state.PickLimits;
import io.aion.messaging.BrokerAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the web page's server, {@code aion.avis-backend.*}.
 *
 * @param gateway the addresses of the other services, if avis-backend runs as a separate process
 * @param logs the retention of log lines
 * @param forward the port for Fluentd, Fluent Bit and container engines
 * @param queue a RabbitMQ queue with logs, as in the original AION
 * @param journal the import of the systemd journal
 * @param picks the selection of important log lines
 */
@ConfigurationProperties("aion.avis-backend")
public record AvisBackendProperties(
        @DefaultValue Gateway gateway,
        @DefaultValue Logs logs,
        @DefaultValue Forward forward,
        @DefaultValue Queue queue,
        @DefaultValue Journal journal,
        @DefaultValue Picks picks) {

    /**
     * Settings for picks (important log lines).
     *
     * @param maxGroups maximum number of groups of similar log lines, across all services. The default is enough for a
     *     hundred services, and takes about 5 MB of memory
     * @param learn how long AION observes a service before it reports any of its log lines as new. The default is 1 h,
     *     because most programs have printed their usual lines by then
     */
    public record Picks(
            @DefaultValue("5000") int maxGroups,
            @DefaultValue("1h") Duration learn) {

        public Picks {
            requirePositive("aion.avis-backend.picks.max-groups", maxGroups);
        }

        PickLimits limits() {
            // The argument false keeps the built-in detection on, in addition to the user's rules.
            return new PickLimits(maxGroups, learn.toMillis(), false);
        }
    }

    /**
     * Settings for the log lines in MongoDB.
     *
     * @param maxAge how long a log line is kept after its arrival. The default of 30 days allows a comparison with last
     *     month
     * @param maxSize maximum compressed size of all log lines, shared fairly among the services. The default of 256 MB
     *     holds about 20 million lines
     * @param storeTimeout timeout for connecting to MongoDB, and for each write or read. The default of 10 s gives a
     *     sleeping disk time to wake up
     */
    public record Logs(
            @DefaultValue("30d") Duration maxAge,
            @DefaultValue("256MB") DataSize maxSize,
            @DefaultValue("10s") Duration storeTimeout) {

        public Logs {
            requirePositive("aion.avis-backend.logs.max-age", maxAge.toMillis());
            requirePositive("aion.avis-backend.logs.max-size", maxSize.toBytes());
            requirePositive("aion.avis-backend.logs.store-timeout", storeTimeout.toMillis());
        }

        LogRetention retention() {
            return new LogRetention(maxAge.toMillis(), maxSize.toBytes());
        }
    }

    /**
     * Settings for receiving logs over Fluentd's forward protocol.
     *
     * @param address address on which AION listens for log senders. The default is loopback, because without a shared
     *     key anybody who reaches the port can send lines
     * @param port port on which AION listens for log senders. 24224 is Fluentd's default; 0 chooses a free port
     * @param maxConnections maximum number of concurrent senders. The default is 256, because a container engine opens
     *     one connection per container
     * @param sharedKey key that senders must have as {@code shared_key} in their configuration. If empty, anyone may
     *     send
     * @param users {@code NAME:PASSWORD} of each permitted sender, if a login is required in addition to the shared key
     * @param sslBundle name of a bundle under {@code spring.ssl.bundle} that enables TLS on this port
     */
    public record Forward(
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("24224") int port,
            @DefaultValue("256") int maxConnections,
            @DefaultValue("") String sharedKey,
            @DefaultValue List<String> users,
            @DefaultValue("") String sslBundle) {

        public Forward {
            requirePositive("aion.avis-backend.forward.max-connections", maxConnections);
            if (users.stream().anyMatch(user -> user.indexOf(':') < 1)) {
                throw new IllegalArgumentException(
                        "each entry of aion.avis-backend.forward.users must have the form NAME:PASSWORD");
            }
            if (!users.isEmpty() && sharedKey.isEmpty()) {
                throw new IllegalArgumentException(
                        "aion.avis-backend.forward.shared-key must be set when forward.users is set, because the Fluent Forward protocol"
                                + " needs both");
            }
        }

        ForwardSettings settings(SslBundles bundles) {
            Map<String, String> passwords = new HashMap<>();
            for (String user : users) {
                passwords.put(user.substring(0, user.indexOf(':')), user.substring(user.indexOf(':') + 1));
            }
            return new ForwardSettings(
                    address,
                    port,
                    maxConnections,
                    sharedKey,
                    passwords,
                    sslBundle.isEmpty()
                            ? Optional.empty()
                            : Optional.of(bundles.getBundle(sslBundle)
                                    .createSslContext()
                                    .getServerSocketFactory()));
        }

        /** Omits the key and the passwords. */
        @Override
        public String toString() {
            return "Forward[" + address + ":" + port + "]";
        }
    }

    /**
     * Settings for the queue to which programs for the original AION send their logs.
     *
     * @param url address and virtual host of the log queue: {@code amqp://user:password@host:5672/vhost}. If empty,
     *     AION reads no log queue, as most devices need none
     * @param name queue to which programs written for the original AION send their logs. The default is the name in the
     *     original's examples
     */
    public record Queue(
            @DefaultValue("") String url,
            @DefaultValue("avis-client-kube-queue") String name) {

        public Queue {
            if (!url.isEmpty()) {
                // The constructor throws if the URL is invalid.
                new BrokerAddress(url);
            }
            Assert.isTrue(!name.isEmpty(), "aion.avis-backend.queue.name must not be empty");
        }

        QueueSettings settings() {
            return new QueueSettings(url, name);
        }

        /** Omits the URL, which may contain a password. */
        @Override
        public String toString() {
            return "Queue[" + name + "]";
        }
    }

    /**
     * Settings for importing the systemd journal.
     *
     * @param enabled whether AION reads the systemd journal. Off, because AION's user needs permission, and the journal
     *     may contain data that not every user of the web page should see
     * @param options {@code journalctl} options that filter the entries, such as {@code --priority=warning}
     */
    public record Journal(
            @DefaultValue("false") boolean enabled,
            @DefaultValue List<String> options) {

        JournalSettings settings() {
            List<String> command = new ArrayList<>();
            if (enabled) {
                command.add("journalctl");
                command.addAll(options);
            }
            return new JournalSettings(command);
        }
    }

    /**
     * Settings for reaching the other services, if avis-backend runs as a separate process.
     *
     * @param serviceBroker address of service-broker
     * @param statusKanban address of status-kanban
     * @param kanbanReplicator address of kanban-replicator
     * @param dataSweeper address of data-sweeper
     * @param sendAnything address of send-anything
     * @param calls maximum number of requests that avis-backend forwards at once. Each open page uses one or two of the
     *     default 64
     * @param connectWithin timeout for connecting to a service. The default is ample on a local network
     * @param answerWithin timeout for the start of a response. The default of 1 min is enough to apply a services.yml
     * @param silence idle timeout within a response. The default is 35 min, because service-broker closes an idle log
     *     stream after 30 min. Event streams send data every 10 s
     */
    public record Gateway(
            @DefaultValue("http://127.0.0.1:11080") URI serviceBroker,
            @DefaultValue("http://127.0.0.1:11081") URI statusKanban,
            @DefaultValue("http://127.0.0.1:11082") URI kanbanReplicator,
            @DefaultValue("http://127.0.0.1:11084") URI dataSweeper,
            @DefaultValue("http://127.0.0.1:11083") URI sendAnything,
            @DefaultValue("64") int calls,
            @DefaultValue("2s") Duration connectWithin,
            @DefaultValue("1m") Duration answerWithin,
            @DefaultValue("35m") Duration silence) {

        public Gateway {
            validateAddress("service-broker", serviceBroker);
            validateAddress("status-kanban", statusKanban);
            validateAddress("kanban-replicator", kanbanReplicator);
            validateAddress("data-sweeper", dataSweeper);
            validateAddress("send-anything", sendAnything);
            requirePositive("aion.avis-backend.gateway.calls", calls);
            requirePositive("aion.avis-backend.gateway.connect-within", connectWithin.toMillis());
            requirePositive("aion.avis-backend.gateway.answer-within", answerWithin.toMillis());
            requirePositive("aion.avis-backend.gateway.silence", silence.toMillis());
        }

        ApiGatewaySettings settings() {
            return new ApiGatewaySettings(
                    Map.of(
                            "service-broker", serviceBroker,
                            "status-kanban", statusKanban,
                            "kanban-replicator", kanbanReplicator,
                            "data-sweeper", dataSweeper,
                            "send-anything", sendAnything),
                    calls,
                    connectWithin,
                    answerWithin,
                    silence);
        }

        private static void validateAddress(String service, URI address) {
            boolean isHttp = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            Assert.isTrue(
                    isHttp && address.getHost() != null && !address.toString().endsWith("/"),
                    "aion.avis-backend.gateway." + service
                            + " must be an address such as http://host:11080, without a trailing slash, not '"
                            + address
                            + "'");
        }
    }
}
