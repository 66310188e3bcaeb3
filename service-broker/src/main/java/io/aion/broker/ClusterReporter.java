package io.aion.broker;

import io.aion.broker.api.FileController;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.help.AlertNotifications;
import io.aion.fleet.help.AlertPublisher;
import io.aion.fleet.help.EventPlanner;
import io.aion.fleet.help.EventPlanner.DueEvent;
import io.aion.fleet.help.EventWriter;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.AtomicFile;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.ManagementQueues;
import io.aion.spring.Notices;
import io.aion.spring.SerialScheduler;
import io.aion.spring.TroubleReader;
import io.aion.spring.leadership.Leadership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reports on AION when it runs in a Kubernetes cluster.
 *
 * <ul>
 *   <li>Health alerts, and each applied or rejected services.yml, become Kubernetes Events.
 *   <li>The operator gets a notice when Kubernetes has restarted a pod, or has moved AION to another node.
 *   <li>The person on call is notified when a node or the send-anything service is down. That service sends all
 *       other notifications.
 * </ul>
 */
@ConditionalOnExpression("'${aion.service-broker.health-url:}' != ''")
final class ClusterReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterReporter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * How far back restarts are reported. This is much shorter than the hour for which a notice is kept. When a restart
     * is seen again, its notice therefore still exists, and is not written twice.
     */
    private static final Duration RESTART_WINDOW = Duration.ofMinutes(20);

    private final TroubleReader troubleReader;
    private final Consumer<DueEvent> eventWriter;
    private final KubernetesSupport kubernetes;
    private final Notices notices;
    private final AtomicFile lastNodeFile;
    private final String node;
    private final Clock clock;
    private final Supplier<AlertNotifications> notifications;
    private final DesiredFile servicesFile;
    private final Leadership leadership;
    private final EventPlanner eventPlanner = new EventPlanner();
    private final long startNanos = System.nanoTime();
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("cluster-reporter"));
    private String lastReportedRevision = "";
    private boolean failureLogged;

    ClusterReporter(
            ServiceBrokerProperties properties,
            AionProperties aion,
            BrokerAddress address,
            KubernetesSupport kubernetes,
            DesiredFile servicesFile,
            Leadership leadership,
            Clock clock) {
        this.servicesFile = servicesFile;
        this.leadership = leadership;
        this.kubernetes = kubernetes;
        this.clock = clock;
        notices = new Notices(new AionHome(aion.home()));
        lastNodeFile = new AtomicFile(new AionHome(aion.home()).root().resolve("last-node"));
        node = properties.kubernetes().node();
        URI healthUrl = URI.create(properties.healthUrl());
        troubleReader = new TroubleReader(() -> Optional.of(healthUrl));
        eventWriter = new EventWriter(clock);
        // A standby loads the open alerts only when it takes over, because the leader changes them until then.
        notifications = SingletonSupplier.of(() -> new AlertNotifications(
                new AionHome(aion.home()).devices().resolve("help-of-broker.json"),
                () -> servicesFile.current().deviceName().isEmpty()
                        ? aion.deviceName()
                        : servicesFile.current().deviceName(),
                new AlertPublisher(address, new ManagementQueues(aion.rabbitmq().managementUrl(), address), clock),
                clock));
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        scheduler.repeat(INTERVAL, this::report);
    }

    /**
     * Reports a rejected services.yml as a warning Event. A rejection raises no health alert, because the client got
     * the error and the device is unchanged.
     */
    @EventListener
    void onFileRefused(FileController.FileRefusedEvent refused) {
        // True makes the Event a warning.
        DueEvent event = new DueEvent(true, "RefusedFile", "A new services.yml was refused. " + refused.firstError());
        scheduler.runAfter(Duration.ZERO, () -> {
            try {
                eventWriter.accept(event);
            } catch (UncheckedIOException e) {
                LOG.warn("could not create a Kubernetes Event for the rejected services.yml: {}", e.getMessage());
            }
        });
    }

    private void report() {
        if (!leadership.isLeader()) {
            return;
        }
        try {
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            List<DeviceTrouble> lostNodes = kubernetes.lostNodes();
            List<DeviceTrouble> alerts = troubleReader.read();
            String onCallRecipient = servicesFile.current().trouble().to();
            if (!onCallRecipient.isEmpty()) {
                // The pods that wait for fencing share one node, so send-anything is among them.
                boolean isExplained =
                        lostNodes.stream().anyMatch(alert -> alert.figures().containsKey("affected"));
                notifications
                        .get()
                        .sendDue(
                                onCallRecipient,
                                Stream.concat(
                                                lostNodes.stream(),
                                                alerts.stream()
                                                        .filter(alert -> !isExplained
                                                                && alert.reportsUnresponsive("send-anything")))
                                        .toList(),
                                elapsedMillis,
                                // These alerts quote no microservice.
                                false);
            }
            reportRevisions();
            eventPlanner.update(
                    Stream.concat(lostNodes.stream(), alerts.stream()).toList(), elapsedMillis, eventWriter);
            writeRestartNotices();
            writeMoveNotice();
            failureLogged = false;
        } catch (IOException | RuntimeException e) {
            if (!failureLogged) {
                LOG.warn("could not create Kubernetes Events: {}", e.getMessage());
            }
            failureLogged = true;
        }
    }

    private void writeRestartNotices() {
        kubernetes.restarts(clock.instant().minus(RESTART_WINDOW)).forEach((name, text) -> {
            if (notices.readAll().stream().noneMatch(notice -> notice.text().equals(text))) {
                notices.write("restarted." + name, text);
            }
        });
    }

    /** Writes a notice if AION now runs on another node than before, as after a node drain or a failover. */
    private void writeMoveNotice() throws IOException {
        String previousNode = lastNodeFile.read();
        if (!previousNode.equals(node)) {
            if (!previousNode.isEmpty()) {
                notices.write("restarted.AION", "AION has moved from node " + previousNode + " to node " + node + ".");
            }
            lastNodeFile.write(node);
        }
    }

    /** Reports new revisions as Events. After a restart, only the current revision is reported. */
    private void reportRevisions() throws IOException {
        // The revisions are listed newest first.
        List<Revision> newRevisions = servicesFile.revisions().stream()
                .takeWhile(stored -> !stored.id().equals(lastReportedRevision))
                .limit(lastReportedRevision.isEmpty() ? 1 : Long.MAX_VALUE)
                .toList();
        for (Revision revision : newRevisions.reversed()) {
            // False makes the Event a normal one instead of a warning.
            eventWriter.accept(
                    new DueEvent(false, "Applied", "Revision " + revision.id() + " of services.yml is in effect"));
            lastReportedRevision = revision.id();
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
