package io.aion.sweeper.erase;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other devices which kanban this device has erased, so that they erase their copies, and receives such notices
 * from them. A notice holds only IDs. It travels through the same queues as kanban, so it waits while a device is
 * unreachable.
 */
public final class ErasureNotices implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ErasureNotices.class);

    private static final long CONFIRM_TIMEOUT_SECONDS = 30;
    private static final String ERASURE_KEY = "erasure";
    private static final String KANBAN_KEY = "kanban";
    private static final String FLOWS_KEY = "flows";

    private final BrokerAddress address;
    private final Clock clock;
    private @Nullable KanbanSender sender;
    private @Nullable KanbanReader reader;

    /** Creates an instance that uses this device's RabbitMQ. */
    public ErasureNotices(BrokerAddress address, Clock clock) {
        this.address = address;
        this.clock = clock;
    }

    /**
     * A notice that lists the kanban that a device has erased.
     *
     * @param erasure ID of the erasure on the sending device
     */
    record ErasureNotice(String erasure, List<Ref> kanban) {}

    /** Returns the devices that a kanban was routed to, according to the current services.yml. */
    static Collection<String> targetDevices(ServicesFile services, Item kanban) {
        if (!kanban.toDevice().isEmpty()) {
            return List.of(kanban.toDevice());
        }
        return services.microservice(kanban.service()).stream()
                .map(Microservice::nextService)
                .flatMap(next -> Optional.ofNullable(next.get(kanban.key()))
                        .or(() -> Optional.ofNullable(next.get(Kanban.DEFAULT_KEY)))
                        .stream())
                .flatMap(List::stream)
                .map(Microservice.Next::device)
                .filter(device -> !device.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Queues a notice for a device, and returns once it is on disk. Does nothing if the device no longer has a queue.
     * {@link #devicesWithPendingNotices} reports such devices.
     *
     * @throws IOException if the notice cannot be sent now
     */
    void send(String device, ErasureNotice notice) throws IOException {
        KanbanSender currentSender = sender;
        if (currentSender == null) {
            currentSender = KanbanSender.open(address, SenderSettings.DEFAULT, clock);
            sender = currentSender;
        }
        Kanban kanban = Kanban.of(Map.of(
                ERASURE_KEY,
                notice.erasure(),
                KANBAN_KEY,
                notice.kanban().stream().map(Ref::id).toList(),
                FLOWS_KEY,
                notice.kanban().stream().map(Ref::flow).toList()));
        try {
            currentSender
                    .send(
                            PublishTarget.forQueue(Names.deviceQueue(device)),
                            kanban,
                            Trail.first(KanbanId.newFlowId(clock), Names.ERASURES_QUEUE, 1, 0))
                    .get(CONFIRM_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // KanbanRefused is ignored, because it means that the device no longer has a queue.
            if (!(e.getCause() instanceof KanbanRefused)) {
                // Discard the sender, because its unconfirmed message would block all later ones.
                sender = null;
                currentSender.close();
                throw new IOException("could not send the erasure request to device " + device, e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("AION ends", e);
        }
    }

    /**
     * Returns the devices that may not have received their notices, because their queue is missing or not empty.
     *
     * @throws IOException if RabbitMQ does not respond
     */
    List<String> devicesWithPendingNotices(Collection<String> devices) throws IOException {
        List<String> pending = new ArrayList<>();
        if (!devices.isEmpty()) {
            try (Connection connection = address.factory().newConnection("data-sweeper devices")) {
                for (String device : devices) {
                    if (isPending(connection, Names.deviceQueue(device))) {
                        pending.add(device);
                    }
                }
            } catch (TimeoutException e) {
                throw new IOException("RabbitMQ did not respond", e);
            }
        }
        return pending;
    }

    private static boolean isPending(Connection connection, String queue) throws IOException {
        Channel channel = connection.createChannel();
        try {
            return channel.messageCount(queue) > 0;
        } catch (IOException e) {
            if (BrokerConnection.isNotFound(e)) {
                return true;
            }
            throw new IOException("could not read the device queues from RabbitMQ", e);
        } finally {
            channel.abort();
        }
    }

    /**
     * Starts consuming notices, unless already started. If RabbitMQ is unreachable, the next call tries again.
     *
     * @param handler receives each notice, and calls {@link Delivery#acknowledge} after recording it
     */
    void listen(Consumer<Delivery> handler) {
        if (reader != null) {
            return;
        }
        try (Connection connection = address.factory().newConnection("data-sweeper erasures");
                Channel channel = connection.createChannel()) {
            // The queue is durable, not exclusive, and not deleted automatically.
            channel.queueDeclare(Names.ERASURES_QUEUE, true, false, false, Map.of("x-queue-type", "quorum"));
        } catch (IOException | TimeoutException e) {
            log.debug("could not subscribe to erasure requests from other devices yet", e);
            return;
        }
        reader = KanbanReader.open(address, Names.ERASURES_QUEUE, ReaderSettings.DEFAULT, handler, clock);
    }

    /** Parses a notice. Returns empty if the message is not a valid notice. */
    static Optional<ErasureNotice> parse(Delivery delivery) {
        Map<String, @Nullable Object> metadata = delivery.kanban().metadata();
        if (!(metadata.get(ERASURE_KEY) instanceof String erasure)
                || !(metadata.get(KANBAN_KEY) instanceof List<?> ids)
                || !(metadata.get(FLOWS_KEY) instanceof List<?> flows)
                || ids.size() != flows.size()
                || erasure.isEmpty()
                || erasure.length() > 100) {
            return Optional.empty();
        }
        List<Ref> kanban = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            kanban.add(new Ref(String.valueOf(ids.get(i)), String.valueOf(flows.get(i))));
        }
        return Optional.of(new ErasureNotice(erasure, kanban));
    }

    /**
     * Groups kanban by the devices that may have received them. A kanban without an explicit target device is listed
     * under every device, because the routes may have changed since it was sent.
     */
    static Map<String, List<Ref>> groupByDevice(ServicesFile services, List<Item> kanban) {
        Set<String> allDevices = InstanceRoutes.of(services).otherDevices();
        return kanban.stream()
                .flatMap(item -> (item.toDevice().isEmpty() ? allDevices : Set.of(item.toDevice()))
                        .stream().map(device -> Map.entry(device, item.ref())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
        if (sender != null) {
            sender.close();
        }
    }
}
