package io.aion.benchmarks;

import io.aion.cache.CacheSettings;
import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/** A sender and a receiver that use AION's Java client. */
final class AionPair implements ClientPair {

    private final MicroserviceClient sender;
    private final MicroserviceClient receiver;
    private volatile CompletableFuture<Void> lastConfirm = CompletableFuture.completedFuture(null);

    private AionPair(MicroserviceClient sender, MicroserviceClient receiver) {
        this.sender = sender;
        this.receiver = receiver;
    }

    /** Connects two services of the applied services.yml. */
    static AionPair between(BrokerAddress broker, String from, String to, int maxInFlight) {
        return new AionPair(
                connect(broker, from, maxInFlight, Duration.ZERO), connect(broker, to, maxInFlight, Duration.ZERO));
    }

    /** Connects two services that have a {@code cycle}, the period within which each kanban must be handled. */
    static AionPair withCycle(BrokerAddress broker, String from, String to, Duration cycle) {
        int maxInFlight = SenderSettings.DEFAULT.inFlight();
        return new AionPair(connect(broker, from, maxInFlight, cycle), connect(broker, to, maxInFlight, cycle));
    }

    /**
     * Connects through an exchange and a queue that the benchmark has declared itself.
     *
     * @param doneExchange the exchange on which the receiver reports the kanban that it has handled
     */
    static AionPair viaExchange(
            BrokerAddress broker, String exchange, String queue, String doneExchange, int maxInFlight) {
        return new AionPair(
                MicroserviceClient.connect(
                        environment(broker, "from", exchange, "none", Duration.ZERO),
                        SenderSettings.DEFAULT.withInFlight(maxInFlight),
                        Clock.systemUTC()),
                MicroserviceClient.connect(
                        environment(broker, "to", doneExchange, queue, Duration.ZERO),
                        SenderSettings.DEFAULT.withInFlight(maxInFlight),
                        Clock.systemUTC()));
    }

    static MicroserviceClient connect(BrokerAddress broker, String service, int maxInFlight, Duration cycle) {
        return MicroserviceClient.connect(
                environment(broker, service, Names.afterExchange(service), Names.beforeQueue(service, 1), cycle),
                SenderSettings.DEFAULT.withInFlight(maxInFlight),
                Clock.systemUTC());
    }

    private static InstanceEnvironment environment(
            BrokerAddress broker, String service, String exchange, String queue, Duration cycle) {
        // Instance 1 of a microservice with scale 1, on the device "bench".
        return new InstanceEnvironment(
                broker,
                service,
                1,
                1,
                queue,
                exchange,
                "bench",
                false,
                Path.of(System.getProperty("java.io.tmpdir")),
                "",
                CacheSettings.NONE,
                cycle,
                Map.of(),
                false,
                Duration.ofSeconds(10));
    }

    @Override
    public String name() {
        return "AION";
    }

    @Override
    public void receive(LongConsumer handler) throws Exception {
        receiver.receive(work -> {
            if (work.kanban().metadata().get("tag") instanceof Number tag) {
                handler.accept(tag.longValue());
            }
        });
    }

    @Override
    public void send(long tag, int bytes) throws Exception {
        // The tag identifies the message. The rest of the kanban takes about 190 bytes, and "fill" pads it to size.
        Kanban kanban = Kanban.of(Map.of("tag", tag, "fill", "x".repeat(Math.max(0, bytes - 190))));
        lastConfirm = sender.send(kanban);
    }

    @Override
    public void awaitConfirms() {
        // Confirms can arrive out of order, so the last one does not prove completion. Callers also check the
        // receiver's count.
        lastConfirm.join();
    }

    @Override
    public void close() throws Exception {
        sender.close();
        receiver.close();
    }
}
