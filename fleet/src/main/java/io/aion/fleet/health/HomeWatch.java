package io.aion.fleet.health;

import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.Notices;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.ReadOnlyDisk;
import io.aion.spring.RoutesFile;
import io.aion.spring.StallGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the health alerts that come from {@code AION_HOME} rather than from a service: flash wear, a stalled or read-only
 * disk, overdue routes, and notices. A notice is a file in which a script or service leaves a message for the operator.
 */
public final class HomeWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HomeWatch.class);
    private static final long SAMPLE_INTERVAL_MS = Duration.ofMinutes(1).toMillis();
    /** How long the notice of a one-time event is shown. */
    private static final long EVENT_RETENTION_MS = Duration.ofHours(1).toMillis();

    private static final DeviceTrouble STALLED = PipelineTrouble.UNKNOWN
            .createAlert("AION_HOME", "its storage is stalled, so AION can't read or write files")
            .withCause("", "Check the disk, or the server of the volume.");

    private final Path folder;

    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final Notices notices;
    private final RoutesFile routes;
    private final Supplier<ServicesFile> servicesFile;
    private final Optional<BlockDevice> disk;
    private final WriteHistory writeHistory = new WriteHistory();
    private final Map<Notices.Notice, Long> firstSeenAtMs = new HashMap<>();
    private long sampledAtMs = -SAMPLE_INTERVAL_MS;

    public HomeWatch(AionHome home, Supplier<ServicesFile> servicesFile) {
        this(home, servicesFile, BlockDevice.containing(watchedFolder(home), Path.of("/sys")));
    }

    HomeWatch(AionHome home, Supplier<ServicesFile> servicesFile, Optional<BlockDevice> disk) {
        folder = watchedFolder(home);
        notices = new Notices(home);
        routes = new RoutesFile(home);
        this.servicesFile = servicesFile;
        this.disk = disk;
    }

    /**
     * Reads the disk's write counter, and deletes the notices of one-time events that have been shown for an hour. Runs
     * at most once a minute.
     *
     * @param nowMs milliseconds since startup
     */
    public synchronized void sample(long nowMs) {
        if (nowMs - sampledAtMs < SAMPLE_INTERVAL_MS) {
            return;
        }
        sampledAtMs = nowMs;
        List<Notices.Notice> currentNotices = storage.call(notices::readAll).orElse(List.of());
        firstSeenAtMs.keySet().retainAll(currentNotices);
        for (Notices.Notice notice : currentNotices) {
            if (toTrouble(notice).kind().isEvent()
                    && nowMs - firstSeenAtMs.computeIfAbsent(notice, _ -> nowMs) >= EVENT_RETENTION_MS) {
                notices.remove(notice.name());
            }
        }
        try {
            if (disk.isPresent()) {
                writeHistory.add(nowMs, disk.get().bytesWritten());
            }
        } catch (IOException e) {
            LOG.debug("Linux reports no write statistics for the disk", e);
        }
    }

    /** Returns the write statistics, or empty if the disk is unknown. */
    public synchronized Optional<DiskWrites> diskWrites() {
        return disk.map(device -> new DiskWrites(device.name(), device.isFlashCard(), writeHistory.bytesPerDay()));
    }

    /**
     * Returns the current alerts. A wear alert names the busiest route between microservices, from the given live
     * status.
     */
    public synchronized List<DeviceTrouble> troubles(HealthFacts.Board board) {
        List<DeviceTrouble> alerts =
                new ArrayList<>(storage.call(this::readAlerts).orElse(List.of(STALLED)));
        if (disk.filter(BlockDevice::isFlashCard).isPresent()
                && writeHistory.exceedsLimit()
                && writeHistory.bytesPerDay() instanceof Long bytesPerDay) {
            alerts.add(PipelineTrouble.WEAR.createAlert(
                    "",
                    Math.round(bytesPerDay / 1e9) + " GB a day are written to "
                            + disk.get().name() + ". " + WearAdvice.of(servicesFile.get(), board)));
        }
        return alerts;
    }

    private List<DeviceTrouble> readAlerts() {
        List<DeviceTrouble> alerts = new ArrayList<>();
        notices.readAll().forEach(notice -> alerts.add(toTrouble(notice)));
        routes.read()
                .ifPresent(state -> new TreeMap<>(state.overdue())
                        .forEach((name, reason) -> alerts.add(PipelineTrouble.NO_ROUTES.createAlert(name, reason))));
        String readOnlyProblem = ReadOnlyDisk.findProblem(folder);
        if (!readOnlyProblem.isEmpty()) {
            alerts.add(PipelineTrouble.READ_ONLY.createAlert("", readOnlyProblem));
        }
        return alerts;
    }

    /**
     * Converts a notice file named {@code CODE} or {@code CODE.SUBJECT}. If the code is unknown, the whole name is the
     * subject.
     */
    private static DeviceTrouble toTrouble(Notices.Notice notice) {
        String[] nameParts = notice.name().split("\\.", 2);
        PipelineTrouble kind = PipelineTrouble.ofCode(nameParts[0]);
        // The subject is the whole name for an unknown code, and otherwise the text after the first dot, if any.
        String subject = kind == PipelineTrouble.OTHER ? notice.name() : nameParts.length > 1 ? nameParts[1] : "";
        return kind.createAlert(subject, notice.text())
                .withStart(notice.writtenAt().toString());
    }

    /**
     * Returns the folder whose disk is watched. Prefers the subfolder {@code devices}: in a container, that subfolder
     * is a writable volume on the real disk, whereas {@code AION_HOME} itself is not.
     */
    private static Path watchedFolder(AionHome home) {
        return Files.exists(home.devices()) ? home.devices() : home.root();
    }
}
