package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.fleet.rollout.RolloutView;
import io.aion.fleet.rollout.TrialResult;
import io.aion.services.ProgramPins;
import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import io.aion.spring.programs.UpgradeFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * Simulates a master and its workers, with real files and a virtual clock. Each worker reports the behavior that the
 * {@code MODE} variable in its part of services.yml selects.
 */
final class SimulatedFleet implements AutoCloseable {

    private static final int REPORT_SECONDS = 2;

    /** Describes the behavior of the microservice {@code press}. */
    static final class Load {
        double perSecond = 10;
        double shareGivenUp;
        /** The share of its outputs on which the receiver {@code recorder} fails. */
        double shareRefused;

        double errorsPerSecond;
        long micros = 20_000;
        boolean down;
        String alert = "";
        boolean swallows;
        boolean hasFigures = true;
    }

    private static final class Press {
        private String text = "";
        private String version = "";
        private String refused = "";
        private long changedAt;
        private long handled;
        private long sent;
        private long givenUp;
        private long micros;
        private long errors;
        /** When each kanban arrived on which the receiver is yet to fail. */
        private final Deque<Long> doomed = new ArrayDeque<>();

        private long failedAtReceiver;
        private long lastFailedArrival;
    }

    final Set<String> away = new HashSet<>();
    final Set<String> refusing = new HashSet<>();
    final Set<String> idle = new HashSet<>();
    /** The dry runs that the master has started, by worker. The test completes them. */
    final Map<String, CompletableFuture<TrialResult>> trials = new TreeMap<>();
    /** Adjusts the load of all workers. */
    Consumer<Load> surroundings = _ -> {};
    /** The seconds that a worker needs from a new part to its first kanban. */
    int startsIn = 3;
    /**
     * If true, workers keep their AION version when a part requests another. They report {@code upgradeFault} as the
     * reason.
     */
    boolean upgradeHangs;

    String upgradeFault = "";
    /** If true, the filter gets no kanban, whatever {@code press} handles. */
    boolean isFilterIdle;
    /** The device that runs the receiver {@code recorder}: the master, or a worker. */
    String receiverDevice = "office";
    /** The seconds for which kanban wait in the receiver's queue. */
    int receiverBacklog;
    /** The modes whose outputs the receiver can't read. */
    Set<String> unreadableModes = Set.of("renames");

    private final Path folder;
    private final Random random;
    private final Map<String, Press> presses = new TreeMap<>();
    private final Map<String, Set<String>> everRan = new HashMap<>();
    private DesiredFile file;
    private Workers workers;
    private long seconds;

    /**
     * Creates the workers {@code press-01}, {@code press-02} and so on, and runs them in the mode {@code good} for two
     * minutes.
     */
    SimulatedFleet(Path folder, int count, Random random) throws Exception {
        this.folder = folder;
        this.random = random;
        for (int i = 1; i <= count; i++) {
            presses.put("press-%02d".formatted(i), new Press());
        }
        open();
        run(REPORT_SECONDS);
        apply(text("good"));
        run(120);
    }

    static String text(String mode) {
        return "microservices:\n  office: {env: {MODE: %s}}\n  press: {targetNode: press-*, env: {MODE: %1$s}}\n"
                .formatted(mode);
    }

    void open() throws IOException {
        DesiredSettings settings = new DesiredSettings(folder, 1 << 20, 20, Duration.ofHours(1));
        FleetStore store = new FleetStore(folder);
        file = DesiredFile.open(
                settings.createFolderSource(), settings, store, _ -> List.of(), () -> true, Clock.systemUTC());
        workers = new Workers(
                file, store, this::tryOnLog, Duration.ofMinutes(1), Clock.systemUTC(), () -> seconds * 1_000_000_000);
    }

    @Override
    public void close() {
        file.close();
    }

    /** Restores the master's folder from a backup, and restarts the master. */
    void restore(Path backup) throws IOException {
        close();
        FileSystemUtils.deleteRecursively(folder);
        FileSystemUtils.copyRecursively(backup, folder);
        open();
    }

    DesiredFile file() {
        return file;
    }

    Workers workers() {
        return workers;
    }

    RolloutView rollout() {
        return workers.rollout();
    }

    void apply(String text) throws ApplyException {
        assertThat(file.apply(text.getBytes(StandardCharsets.UTF_8)).faults()).isEmpty();
    }

    /** Returns the mode of the master's own microservice. */
    String ownMode() {
        return file.current().microservice("office").orElseThrow().env().getOrDefault("MODE", "");
    }

    List<String> running(String mode) {
        return presses.keySet().stream()
                .filter(name -> mode(press(name)).equals(mode))
                .toList();
    }

    Set<String> everRan(String mode) {
        return everRan.getOrDefault(mode, Set.of());
    }

    /** Runs until the rollout has ended and the workers know the result. Returns the elapsed seconds. */
    long runToEnd() {
        return runUntil(() -> !rollout().state().equals("running")) + run(REPORT_SECONDS);
    }

    long runUntil(BooleanSupplier condition) {
        long began = seconds;
        while (!condition.getAsBoolean()) {
            assertThat(seconds - began).as(rollout().toString()).isLessThan(1_800);
            run(REPORT_SECONDS);
        }
        return seconds - began;
    }

    long run(int time) {
        for (int i = 0; i < time; i += REPORT_SECONDS) {
            seconds += REPORT_SECONDS;
            Map<String, String> joined = new HashMap<>();
            Map<String, WorkerReport> reports = new HashMap<>();
            presses.forEach((name, press) -> {
                joined.put(name, "a2V5");
                reports.put(name, report(press, idle.contains(name)));
            });
            WorkerHealth master = withReceiver(null);
            reports.computeIfPresent(
                    receiverDevice,
                    (_, report) -> new WorkerReport(
                            1, report.master(), report.file(), true, "", "", withReceiver(report.health())));
            reports.keySet().removeAll(away);
            workers.update(new Roster(joined, reports, Map.of(), receiverDevice.equals("office") ? master : null))
                    .forEach((name, part) -> {
                        Press press = press(name);
                        if (refusing.contains(name)) {
                            press.refused = part.version();
                            return;
                        }
                        press.text = part.text();
                        press.version = part.version();
                        press.changedAt = seconds;
                        everRan.computeIfAbsent(mode(press), _ -> new TreeSet<>())
                                .add(name);
                    });
        }
        return time;
    }

    /** Returns a device's health with the receiver as a further microservice. */
    private WorkerHealth withReceiver(@Nullable WorkerHealth health) {
        Map<String, WorkerHealth.Sender> senders = new HashMap<>();
        presses.forEach((name, press) -> {
            while (!press.doomed.isEmpty() && press.doomed.getFirst() + receiverBacklog <= seconds) {
                press.lastFailedArrival = press.doomed.removeFirst();
                press.failedAtReceiver++;
            }
            long ageMs = (seconds - press.lastFailedArrival) * 1_000;
            senders.put(name, new WorkerHealth.Sender(press.sent, press.failedAtReceiver, ageMs));
        });
        senders.remove(receiverDevice);
        List<WorkerHealth.Service> services = new ArrayList<>(health == null ? List.of() : health.services());
        services.add(new WorkerHealth.Service("recorder", "running", "", "no field kg", 0, 0, 0, 0, 0, 0, 0, senders));
        return new WorkerHealth(seconds * 1_000, true, "ok", "", "", "well", "", 0, 0, 0, 0, 0, services, List.of());
    }

    private Future<TrialResult> tryOnLog(String worker, Release target, String earlier, Instant until) {
        CompletableFuture<TrialResult> trial = new CompletableFuture<>();
        trials.put(worker, trial);
        return trial;
    }

    private Press press(String name) {
        return Objects.requireNonNull(presses.get(name));
    }

    private static String mode(Press press) {
        int at = press.text.indexOf("MODE: ");
        return at < 0 ? "" : press.text.substring(at + 6).replaceFirst("(?s)\\W.*", "");
    }

    private WorkerReport report(Press press, boolean isIdle) {
        Load load = new Load();
        surroundings.accept(load);
        switch (mode(press)) {
            case "givesUp" -> load.shareGivenUp = 0.1;
            case "halves" -> load.perSecond /= 2;
            case "hangs" -> load.perSecond = 0;
            case "slow" -> load.micros *= 3;
            case "complains" -> load.errorsPerSecond = 5;
            case "crashes" -> load.down = true;
            case "mixes" -> load.alert = "cant-judge";
            case "swallows" -> load.swallows = true;
            case "givesUpLate" -> load.shareGivenUp = seconds - press.changedAt > 80 ? 0.3 : 0;
            case "failsAll" -> load.shareGivenUp = 1;
            case "endsRabbitMq" -> load.hasFigures = false;
            default -> {}
        }
        boolean works = !isIdle && !load.down && seconds - press.changedAt > startsIn;
        for (int i = works ? events(load.perSecond) : 0; i > 0; i--) {
            if (random.nextDouble() < load.shareGivenUp) {
                press.givenUp++;
            } else {
                press.handled++;
                press.sent += load.swallows ? 0 : 1;
                if (unreadableModes.contains(mode(press))
                        || (load.shareRefused > 0 && random.nextDouble() < load.shareRefused)) {
                    press.doomed.add(seconds);
                }
                press.micros += (long) (load.micros * random.nextExponential());
            }
        }
        // A program that is stopped prints a stack trace.
        press.errors += events(load.errorsPerSecond) + (seconds - press.changedAt == REPORT_SECONDS ? 50 : 0);
        // If the part has a filter, the filter reports the same counts as press.
        List<WorkerHealth.Service> services = Stream.of("press", "zfilter")
                .filter(name -> name.equals("press") || press.text.contains(name))
                .map(name -> new WorkerHealth.Service(
                        name,
                        "running",
                        load.down ? "down" : load.alert,
                        "its reason",
                        0,
                        isFilterIdle && name.equals("zfilter") ? 0 : press.handled,
                        isFilterIdle && name.equals("zfilter") ? 0 : press.sent,
                        press.givenUp,
                        press.micros,
                        0,
                        press.errors,
                        Map.of()))
                .toList();
        return new WorkerReport(
                1,
                new MasterAddress("office", "127.0.0.1", 11_012),
                new FileStatus(
                        upgradeHangs && press.text.contains("aionArchives") ? "" : press.version,
                        !press.version.isEmpty(),
                        Set.of(),
                        false,
                        "1.2",
                        ProgramPins.read(press.text.getBytes(StandardCharsets.UTF_8)).values().stream()
                                .filter(_ -> !upgradeFault.isEmpty())
                                .map(id -> new UpgradeFailure(id, upgradeFault))
                                .findFirst()
                                .orElse(null)),
                true,
                press.refused,
                "disk full",
                new WorkerHealth(
                        seconds * 1_000,
                        load.hasFigures,
                        load.alert.isEmpty() ? "ok" : "bad",
                        load.alert,
                        "",
                        "well",
                        "",
                        0,
                        0,
                        0,
                        0,
                        press.givenUp,
                        services,
                        List.of()));
    }

    /** Returns the number of events in one report interval, for a Poisson process with this rate. */
    private int events(double perSecond) {
        int count = 0;
        for (double at = random.nextExponential(); at < perSecond * REPORT_SECONDS; at += random.nextExponential()) {
            count++;
        }
        return count;
    }
}
