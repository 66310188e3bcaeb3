package io.aion.broker;

import io.aion.broker.leadership.Leadership;
import io.aion.broker.runtime.pods.EventPlan;
import io.aion.broker.runtime.pods.EventPlan.DueEvent;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.help.HelpCalls;
import io.aion.fleet.help.RabbitPost;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.ManagementQueues;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.TroubleReader;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;

/** Tells Kubernetes of each trouble and each applied file. It also calls for help if send-anything, which does that otherwise, is gone. */
@ConditionalOnExpression("'${aion.service-broker.health-url:}' != ''")
final class ClusterReporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterReporter.class);
    private static final int EVERY_SECONDS = 10;

    private final TroubleReader reader;
    private final Consumer<DueEvent> events;
    private final HelpCalls calls;
    private final DesiredFile file;
    private final Leadership leadership;
    private final EventPlan plan = new EventPlan();
    private final long began = System.nanoTime();
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("cluster-reporter").factory());
    private String toldRevision = "";
    private boolean failing;

    ClusterReporter(
            ServiceBrokerProperties properties,
            AionProperties aion,
            BrokerAddress address,
            KubernetesSupport kubernetes,
            DesiredFile file,
            Leadership leadership,
            Clock clock) {
        this.file = file;
        this.leadership = leadership;
        URI health = URI.create(properties.healthUrl());
        reader = new TroubleReader(() -> Optional.of(health));
        events = kubernetes.events();
        calls = new HelpCalls(
                new AionHome(aion.home()).devices().resolve("help-of-broker.json"),
                () -> file.current().deviceName().isEmpty()
                        ? aion.deviceName()
                        : file.current().deviceName(),
                new RabbitPost(address, new ManagementQueues(aion.rabbitmq().managementUrl(), address), clock),
                clock);
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        ticks.scheduleWithFixedDelay(this::round, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private void round() {
        if (!leadership.acts()) {
            return;
        }
        try {
            long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            List<DeviceTrouble> troubles = reader.read();
            String onCall = file.current().trouble().to();
            if (!onCall.isEmpty()) {
                calls.tell(
                        onCall,
                        troubles.stream()
                                .filter(one -> one.kind() == PipelineTrouble.UNKNOWN
                                        && one.subject().equals("send-anything"))
                                .toList(),
                        now);
            }
            tellRevisions();
            plan.troubles(troubles, now, events);
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                LOG.warn("Kubernetes gets no Events for now: {}", e.getMessage());
            }
            failing = true;
        }
    }

    /** After a start, only the one in effect. */
    private void tellRevisions() throws IOException {
        List<Revision> newer = file.revisions().stream()
                .takeWhile(one -> !one.id().equals(toldRevision))
                .limit(toldRevision.isEmpty() ? 1 : Long.MAX_VALUE)
                .toList();
        for (Revision revision : newer.reversed()) {
            events.accept(
                    new DueEvent(false, "Applied", "Revision " + revision.id() + " of services.yml is in effect"));
            toldRevision = revision.id();
        }
    }

    @Override
    public void close() {
        ticks.shutdownNow();
    }
}
