package io.aion.avis;

import static io.aion.spring.SettingRules.positive;

import io.aion.avis.gateway.ApiGatewaySettings;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.Retention;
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
import org.springframework.util.unit.DataSize;

/**
 * Settings of the web page, {@code aion.avis-backend.*}.
 *
 * @param gateway where avis-backend finds the other services, if it is a process of its own
 * @param logs which lines of logs are kept
 * @param forward the port for Fluentd, Fluent Bit and container engines
 * @param queue a queue of RabbitMQ with logs, as the original AION has it
 * @param journal what other programs of the machine write
 * @param picks log lines that matter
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
     * Picks among the log lines.
     *
     * @param maxGroups most groups of similar lines, of all services together. 5,000: what a hundred services print, in
     *     about 5 MB of memory
     * @param learn how long a service has to be known before a line of it is called new. 1 h: most programs have
     *     said by then what they usually say
     */
    public record Picks(
            @DefaultValue("5000") int maxGroups,
            @DefaultValue("1h") Duration learn) {

        public Picks {
            positive("aion.avis-backend.picks.max-groups", maxGroups);
        }

        PickLimits limits() {
            return new PickLimits(maxGroups, learn.toMillis(), false);
        }
    }

    /**
     * Logs in MongoDB.
     *
     * @param maxAge age at which lines are deleted, counted from when they came. 30 days: long enough to ask what was
     *     different last month
     * @param maxSize most bytes to keep, compressed, shared fairly among the services. 256 MB: about 20 million lines
     * @param storeTimeout longest time for a connection, a write or a read in MongoDB. 10 s: a write takes milliseconds,
     *     a disk that wakes up takes seconds
     */
    public record Logs(
            @DefaultValue("30d") Duration maxAge,
            @DefaultValue("256MB") DataSize maxSize,
            @DefaultValue("10s") Duration storeTimeout) {

        public Logs {
            positive("aion.avis-backend.logs.max-age", maxAge.toMillis());
            positive("aion.avis-backend.logs.max-size", maxSize.toBytes());
            positive("aion.avis-backend.logs.store-timeout", storeTimeout.toMillis());
        }

        Retention retention() {
            return new Retention(maxAge.toMillis(), maxSize.toBytes());
        }
    }

    /**
     * Logs that others send over Fluentd's forward protocol.
     *
     * @param address address of the port for logs of other senders. Loopback, because without a shared key anybody
     *     who reaches the port can send lines
     * @param port port for logs of other senders. 24224, as Fluentd's; 0 chooses a free one
     * @param maxConnections most senders at once. 256: each container of an engine has a connection of its own
     * @param sharedKey what senders must know, as {@code shared_key} in their configuration. Empty: anyone may send
     * @param users {@code NAME:PASSWORD} of those who may send, if more than the shared key is to be asked for
     * @param sslBundle name of a bundle below {@code spring.ssl.bundle}, whose certificate makes this port speak TLS
     */
    public record Forward(
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("24224") int port,
            @DefaultValue("256") int maxConnections,
            @DefaultValue("") String sharedKey,
            @DefaultValue List<String> users,
            @DefaultValue("") String sslBundle) {

        public Forward {
            positive("aion.avis-backend.forward.max-connections", maxConnections);
            if (users.stream().anyMatch(user -> user.indexOf(':') < 1)) {
                throw new IllegalArgumentException("aion.avis-backend.forward.users must be NAME:PASSWORD each");
            }
            if (!users.isEmpty() && sharedKey.isEmpty()) {
                throw new IllegalArgumentException("aion.avis-backend.forward.shared-key must be set where there are"
                        + " forward.users: the protocol asks for both together");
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

        /** Shows no key and no password. */
        @Override
        public String toString() {
            return "Forward[" + address + ":" + port + "]";
        }
    }

    /**
     * Logs that programs for the original AION leave in a queue.
     *
     * @param url RabbitMQ with the virtual host of the queue: {@code amqp://user:password@host:5672/vhost}. Empty: none is
     *     read, because most devices have no such programs
     * @param name queue with logs of programs for the original AION. {@code avis-client-kube-queue}, as its
     *     examples call it
     */
    public record Queue(
            @DefaultValue("") String url,
            @DefaultValue("avis-client-kube-queue") String name) {

        public Queue {
            if (!url.isEmpty()) {
                new BrokerAddress(url);
            }
            if (name.isEmpty()) {
                throw new IllegalArgumentException("aion.avis-backend.queue.name must not be empty");
            }
        }

        QueueSettings settings() {
            return new QueueSettings(url, name);
        }

        /** Shows no url: it may hold a password. */
        @Override
        public String toString() {
            return "Queue[" + name + "]";
        }
    }

    /**
     * The journal of systemd, where the system and its services write.
     *
     * @param enabled whether AION reads the journal of systemd. No: AION's user needs a right for it, and it may
     *     hold what not everybody who opens the page should see
     * @param options options of {@code journalctl} that choose entries, such as {@code --priority=warning}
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
     * The other services, if avis-backend is a process of its own.
     *
     * @param serviceBroker address of service-broker. Its port on this machine, as for all of them
     * @param statusKanban address of status-kanban
     * @param kanbanReplicator address of kanban-replicator
     * @param dataSweeper address of data-sweeper
     * @param sendAnything address of send-anything
     * @param calls most calls that avis-backend hands on at once. 64: an open page holds one or two
     * @param connectWithin longest time to reach a service. 2 s: in one network it takes milliseconds
     * @param answerWithin longest time until a service begins its answer. 1 min: a change of services.yml is done
     *     by then
     * @param silence longest time in which nothing of an answer comes. 35 min: service-broker ends a silent log after
     *     30 min, and events come every 10 s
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
            address("service-broker", serviceBroker);
            address("status-kanban", statusKanban);
            address("kanban-replicator", kanbanReplicator);
            address("data-sweeper", dataSweeper);
            address("send-anything", sendAnything);
            positive("aion.avis-backend.gateway.calls", calls);
            positive("aion.avis-backend.gateway.connect-within", connectWithin.toMillis());
            positive("aion.avis-backend.gateway.answer-within", answerWithin.toMillis());
            positive("aion.avis-backend.gateway.silence", silence.toMillis());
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

        private static void address(String service, URI address) {
            boolean http = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (!http || address.getHost() == null || address.toString().endsWith("/")) {
                throw new IllegalArgumentException("aion.avis-backend.gateway." + service
                        + " must be an address such as http://host:11080, without a slash at its end, not '" + address
                        + "'");
            }
        }
    }
}
