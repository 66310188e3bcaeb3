package io.aion.fleet.help;

import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.kanban.Kanban;
import io.aion.services.ServicesFile;
import io.aion.services.TroubleTargets;
import io.aion.spring.AionHome;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.OwnFile;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.SecretFiles;
import io.aion.spring.WorkerHealth;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Sends what {@link OpenTroubles} decides, and the heartbeat. Without {@code trouble} in services.yml, it asks no service. */
public final class HelpCaller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HelpCaller.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** Hands a kanban to a microservice of this device. */
    @FunctionalInterface
    public interface KanbanPost {

        /** Returns when RabbitMQ has it. */
        void send(String service, Kanban kanban) throws IOException;
    }

    private final HealthWatch health;
    private final HomeWatch homeWatch;
    private final Supplier<ServicesFile> file;
    private final Supplier<String> deviceName;
    private final KanbanPost post;
    private final Clock clock;
    private final OwnFile stored;
    private final Heartbeat heartbeat;
    private final OpenTroubles open;
    private final Thread thread = Thread.ofVirtual().name("help-caller").unstarted(this::run);
    private volatile String unsent = "";

    public HelpCaller(
            HealthWatch health,
            HomeWatch homeWatch,
            AionHome home,
            Supplier<ServicesFile> file,
            Supplier<String> deviceName,
            KanbanPost post,
            Clock clock) {
        this.health = health;
        this.homeWatch = homeWatch;
        this.file = file;
        this.deviceName = deviceName;
        this.post = post;
        this.clock = clock;
        stored = OwnFile.secret(home.devices().resolve("help.json"));
        heartbeat = new Heartbeat(new SecretFiles(home.root().resolve("secrets")));
        open = new OpenTroubles(load(stored));
    }

    /** Returns at once. */
    public void start() {
        thread.start();
    }

    /** Why a call or the heartbeat does not get out; empty if both do. */
    public String failure() {
        return !unsent.isEmpty() || heartbeat.failure().isEmpty()
                ? unsent
                : "the heartbeat fails: " + heartbeat.failure();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void run() {
        long began = System.nanoTime();
        try {
            while (true) {
                String before = failure();
                try {
                    round(Duration.ofNanos(System.nanoTime() - began).toMillis());
                } catch (RuntimeException e) {
                    LOG.error("AION can't judge its own health; it tries again", e);
                }
                if (before.isEmpty() && !failure().isEmpty()) {
                    LOG.warn("{}", failure());
                }
                Thread.sleep(PAUSE);
            }
        } catch (InterruptedException e) {
            LOG.debug("no more calls for help", e);
        }
    }

    /** @param now milliseconds since AION's start */
    void round(long now) {
        homeWatch.sample(now);
        ServicesFile services = file.get();
        TroubleTargets targets = services.trouble();
        if (targets.equals(TroubleTargets.NONE)) {
            unsent = "";
            heartbeat.beat("", now);
            return;
        }
        WorkerHealth current = health.current(true);
        CallRoute route = CallRoute.of(services);
        unsent = targets.to().isEmpty()
                ? ""
                : tell(
                        targets.to(),
                        current.troubles().stream()
                                .filter(one -> !route.has(one))
                                .toList(),
                        now);
        if (unsent.isEmpty()
                && current.trouble().isEmpty()
                && current.troubles().stream().noneMatch(route::stopsHeartbeat)) {
            heartbeat.beat(targets.heartbeat(), now);
        }
    }

    /** Returns why a call has to wait; empty if none does. */
    private String tell(String service, List<DeviceTrouble> troubles, long now) {
        // A blocked RabbitMQ keeps each attempt, and would deliver them all later.
        boolean blocked =
                troubles.stream().anyMatch(one -> one.worker().isEmpty() && one.kind() == PipelineTrouble.BLOCKED);
        for (TroubleCall call : open.look(troubles, now, clock.instant().truncatedTo(ChronoUnit.MILLIS))) {
            if (blocked) {
                return "a call for help waits until RabbitMQ takes kanban";
            }
            try {
                post.send(service, Kanban.of(call.metadata(deviceName.get())).withConnectionKey(call.state()));
            } catch (IOException e) {
                return "a call for help can't be sent to " + service + ": " + e.getMessage();
            }
            open.sent(call);
            save();
        }
        return "";
    }

    private void save() {
        try {
            stored.write(JsonMapper.shared().writeValueAsBytes(open.raised()));
        } catch (IOException e) {
            LOG.warn("{} can't be written, so a restart may repeat a call for help: {}", stored, e.toString());
        }
    }

    private static List<TroubleCall> load(OwnFile stored) {
        try {
            String text = stored.read();
            return text.isEmpty() ? List.of() : List.of(JsonMapper.shared().readValue(text, TroubleCall[].class));
        } catch (IOException | JacksonException e) {
            LOG.warn("{} can't be read, so a trouble that lasts is raised again: {}", stored, e.toString());
            return List.of();
        }
    }
}
