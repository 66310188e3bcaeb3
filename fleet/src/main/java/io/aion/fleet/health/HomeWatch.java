package io.aion.fleet.health;

import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import io.aion.spring.Notices;
import io.aion.spring.PipelineTrouble;
import io.aion.spring.ReadOnlyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects the health alerts that come from {@code AION_HOME} rather than from a service: flash wear, a read-only disk,
 * and notices. A notice is a file in which a script or service leaves a message for the operator.
 */
public final class HomeWatch {

    private static final Logger LOG = LoggerFactory.getLogger(HomeWatch.class);
    private static final long SAMPLE_MS = Duration.ofMinutes(1).toMillis();
    private static final long EVENT_SHOWN_MS = Duration.ofHours(1).toMillis();

    private final Path folder;

    private final Notices notices;
    private final Supplier<ServicesFile> file;
    private final Optional<BlockDevice> disk;
    private final WriteHistory writes = new WriteHistory();
    private final Map<Notices.Notice, Long> firstSeen = new HashMap<>();
    private long sampledAt = -SAMPLE_MS;

    public HomeWatch(AionHome home, Supplier<ServicesFile> file) {
        this(home, file, BlockDevice.containing(folderOf(home), Path.of("/sys")));
    }

    HomeWatch(AionHome home, Supplier<ServicesFile> file, Optional<BlockDevice> disk) {
        folder = folderOf(home);
        notices = new Notices(home);
        this.file = file;
        this.disk = disk;
    }

    /**
     * Reads the disk's write counter, and deletes the notices of one-time events that have been shown for an hour. Runs
     * at most once a minute.
     *
     * @param now milliseconds since startup
     */
    public synchronized void sample(long now) {
        if (now - sampledAt < SAMPLE_MS) {
            return;
        }
        sampledAt = now;
        List<Notices.Notice> all = notices.readAll();
        firstSeen.keySet().retainAll(all);
        for (Notices.Notice notice : all) {
            if (trouble(notice).kind().isEvent()
                    && now - firstSeen.computeIfAbsent(notice, _ -> now) >= EVENT_SHOWN_MS) {
                notices.remove(notice.name());
            }
        }
        try {
            if (disk.isPresent()) {
                writes.add(now, disk.get().bytesWritten());
            }
        } catch (IOException e) {
            LOG.debug("Linux does not say what is written to the disk", e);
        }
    }

    /** Returns the write statistics, or empty if the disk is unknown. */
    public synchronized Optional<DiskWrites> writes() {
        return disk.map(device -> new DiskWrites(device.name(), device.isCard(), writes.bytesPerDay()));
    }

    /**
     * Returns the current alerts. A wear alert names the busiest route between microservices, from the given live
     * status.
     */
    public synchronized List<DeviceTrouble> troubles(HealthFacts.Board board) {
        List<DeviceTrouble> alerts = new ArrayList<>();
        notices.readAll().forEach(notice -> alerts.add(trouble(notice)));
        String readOnly = ReadOnlyDisk.findProblem(folder);
        if (!readOnly.isEmpty()) {
            alerts.add(PipelineTrouble.READ_ONLY.createAlert("", readOnly));
        }
        if (disk.filter(BlockDevice::isCard).isPresent()
                && writes.exceedsLimit()
                && writes.bytesPerDay() instanceof Long bytes) {
            alerts.add(PipelineTrouble.WEAR.createAlert(
                    "",
                    Math.round(bytes / 1e9) + " GB a day are written to "
                            + disk.get().name() + ". " + WearAdvice.of(file.get(), board)));
        }
        return alerts;
    }

    /**
     * Converts a notice file named {@code CODE} or {@code CODE.SUBJECT}. If the code is unknown, the whole name is the
     * subject.
     */
    private static DeviceTrouble trouble(Notices.Notice notice) {
        String[] name = notice.name().split("\\.", 2);
        PipelineTrouble kind = PipelineTrouble.ofCode(name[0]);
        String subject = kind == PipelineTrouble.OTHER ? notice.name() : name.length > 1 ? name[1] : "";
        return kind.createAlert(subject, notice.text()).withStart(notice.writtenAt().toString());
    }

    /**
     * Returns the folder whose disk is watched. Prefers the subfolder {@code devices}: in a container, that subfolder
     * is a writable volume on the real disk, whereas {@code AION_HOME} itself is not.
     */
    private static Path folderOf(AionHome home) {
        return Files.exists(home.devices()) ? home.devices() : home.root();
    }
}
