package io.aion.fleet.help;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Debounces health alerts ("troubles"), so that each is raised once and cleared once. A one-time alert, such as a
 * restart, has a time in {@code at} and is never reported as cleared. Times are milliseconds since startup.
 *
 * <p>An alert's {@code worker} is the affected device, and is empty for this device. Its {@code subject} is the
 * affected microservice, page or server (such as RabbitMQ), and is empty for the whole device.
 */
final class OpenTroubles {

    /** After a restart, status-kanban needs this long to detect a stuck or growing queue again. */
    private static final long STARTUP_GRACE_MS = Duration.ofMinutes(2).toMillis();

    /** Limits the alerts that accumulate while no kanban can be sent. */
    private static final int MAX_OPEN = 500;

    private static final String SERVER_TOPIC = "servers";

    private final Map<List<String>, TrackedTrouble> open = new LinkedHashMap<>();

    /** An alert is SEEN during its raise delay, DUE until its notification has been sent, and RAISED afterwards. */
    private enum Phase {
        SEEN,
        DUE,
        RAISED
    }

    /**
     * The debounce settings of an alert.
     *
     * @param topic alerts in the same group are merged. For example, a crash loop alternates between down and crashing
     * @param settle the seconds for which an alert must last before it is raised
     * @param calm the seconds for which the alert must be absent before it is cleared
     */
    private record Timing(String topic, long settle, long calm) {

        static Timing of(DeviceTrouble trouble) {
            return switch (trouble.kind()) {
                case DOWN, CRASHING -> new Timing("down", 30, 60);
                // A hung connector is restarted within this time.
                case STUCK -> new Timing("slow", 80, 60);
                case OUTAGE, BEHIND, CANT_JUDGE -> new Timing("slow", 30, 60);
                // Wait longer, so that the cause of the dead letters can be raised first, as one of the alerts above.
                case DEAD -> new Timing("dead", 60, 30);
                // A hung server is restarted after 2 minutes. Wait for that, so that only the restart is reported.
                case UNKNOWN, BLOCKED, LOG_BEHIND -> new Timing(SERVER_TOPIC, 150, 60);
                // Allow time for a reboot.
                case AWAY -> new Timing("away", 90, 30);
                // Estimates fluctuate, and are unavailable for a while after startup.
                case WEAR, DISK_FILLS, CYCLE -> new Timing(trouble.code(), 60, 900);
                case RESTARTED, REPAIRED, RESTORED, DROPPED, REROUTED, BACKUP_FAILED ->
                    new Timing(trouble.code(), 0, 30);
                default -> new Timing(trouble.code(), 30, 60);
            };
        }
    }

    private static final class TrackedTrouble {
        private final Instant since;
        private final long firstSeen;
        private DeviceTrouble trouble;
        private long lastSeen;
        private Phase phase;

        private TrackedTrouble(DeviceTrouble trouble, Instant since, long now, Phase phase) {
            this.trouble = trouble;
            this.since = since;
            this.phase = phase;
            firstSeen = now;
            lastSeen = now;
        }

        private boolean isCleared(long now) {
            return phase == Phase.RAISED && now - lastSeen >= Timing.of(trouble).calm() * 1_000;
        }

        private TroubleNotification notification(boolean cleared) {
            return new TroubleNotification(trouble, since, cleared);
        }
    }

    /**
     * Restores the raised alerts. They count as seen until {@link #STARTUP_GRACE_MS}, so that they are not cleared
     * before they can be detected again.
     *
     * @param raised the result of {@link #raised} before the restart
     */
    OpenTroubles(List<TroubleNotification> raised) {
        raised.forEach(notification -> open.put(
                key(notification.trouble()),
                new TrackedTrouble(notification.trouble(), notification.since(), STARTUP_GRACE_MS, Phase.RAISED)));
    }

    /**
     * Processes the current alerts, and returns the due notifications. Every call returns a notification again until it
     * is marked as {@linkplain #markSent sent}.
     */
    List<TroubleNotification> update(List<DeviceTrouble> current, long now, Instant date) {
        current.forEach(trouble -> track(trouble, now, date));
        open.values().removeIf(entry -> entry.phase == Phase.SEEN && entry.lastSeen < now);
        List<TroubleNotification> due = new ArrayList<>();
        for (TrackedTrouble entry : List.copyOf(open.values())) {
            if (entry.phase == Phase.RAISED && current.stream().anyMatch(other -> hides(other, entry.trouble))) {
                entry.lastSeen = Math.max(entry.lastSeen, now);
            }
            if (entry.phase == Phase.SEEN
                    && now - entry.firstSeen >= Timing.of(entry.trouble).settle() * 1_000
                    && !isSecondary(entry.trouble)) {
                entry.phase = Phase.DUE;
            }
            if (entry.isCleared(now) && !entry.trouble.at().isEmpty()) {
                open.remove(key(entry.trouble));
            } else if (entry.phase == Phase.DUE || entry.isCleared(now)) {
                due.add(entry.notification(entry.isCleared(now)));
            }
        }
        return due;
    }

    void markSent(TroubleNotification notification) {
        if (notification.cleared()) {
            open.remove(key(notification.trouble()));
        } else if (open.get(key(notification.trouble())) instanceof TrackedTrouble entry) {
            entry.phase = Phase.RAISED;
        }
    }

    /** Returns the alerts that were sent and not yet cleared. */
    List<TroubleNotification> raised() {
        return open.values().stream()
                .filter(entry -> entry.phase == Phase.RAISED)
                .map(entry -> entry.notification(false))
                .toList();
    }

    private void track(DeviceTrouble trouble, long now, Instant date) {
        if (open.get(key(trouble)) instanceof TrackedTrouble entry) {
            // Several alerts can have the same key. They arrive most severe first, so keep the first of each update.
            if (entry.phase == Phase.SEEN && entry.lastSeen < now) {
                entry.trouble = trouble;
            }
            entry.lastSeen = now;
        } else if (open.size() < MAX_OPEN) {
            if (is(trouble, PipelineTrouble.RESTARTED)) {
                open.values().removeIf(entry -> mayBeFixedBy(trouble, entry));
            }
            Instant since = trouble.since().isEmpty() ? date : Instant.parse(trouble.since());
            open.put(key(trouble), new TrackedTrouble(trouble, since, now, Phase.SEEN));
        }
    }

    /**
     * Returns whether a restart may have fixed an alert that is not raised yet. The caller then restarts that alert's
     * raise delay. Restarting an instance affects only its own microservice.
     */
    private static boolean mayBeFixedBy(DeviceTrouble restart, TrackedTrouble entry) {
        if (entry.phase == Phase.RAISED || !entry.trouble.worker().equals(restart.worker())) {
            return false;
        }
        String topic = Timing.of(entry.trouble).topic();
        return NotificationRoute.serviceOf(restart.subject())
                .map(service -> topic.equals("slow") && service.equals(entry.trouble.subject()))
                .orElse(topic.equals("slow") || topic.equals(SERVER_TOPIC));
    }

    /**
     * Returns whether another alert explains this one. Server failures break microservices, and failing microservices
     * produce dead letters.
     */
    private boolean isSecondary(DeviceTrouble trouble) {
        if (trouble.subject().isEmpty() || !trouble.at().isEmpty() || isServerAlert(trouble, trouble.worker())) {
            return false;
        }
        return open.values().stream()
                        .anyMatch(
                                other -> other.phase != Phase.RAISED && isServerAlert(other.trouble, trouble.worker()))
                || (is(trouble, PipelineTrouble.DEAD)
                        && Stream.of("down", "slow")
                                .anyMatch(topic ->
                                        open.containsKey(List.of(topic, trouble.worker(), trouble.subject(), ""))));
    }

    /** Returns whether {@code other} makes {@code trouble} unobservable. An unobservable alert must not be cleared. */
    private static boolean hides(DeviceTrouble other, DeviceTrouble trouble) {
        return (is(other, PipelineTrouble.AWAY) || is(other, PipelineTrouble.UNKNOWN))
                && (other.worker().isEmpty() || other.worker().equals(trouble.worker()));
    }

    private static boolean isServerAlert(DeviceTrouble trouble, String worker) {
        return trouble.worker().equals(worker) && Timing.of(trouble).topic().equals(SERVER_TOPIC);
    }

    private static boolean is(DeviceTrouble trouble, PipelineTrouble kind) {
        return trouble.kind() == kind;
    }

    private static List<String> key(DeviceTrouble trouble) {
        // One failure of RabbitMQ causes the alerts UNKNOWN, BLOCKED and LOG_BEHIND. Only UNKNOWN has a subject. Drop
        // that subject, so that all three alerts have the same key.
        String subject = trouble.subject().equals("RabbitMQ") ? "" : trouble.subject();
        return List.of(Timing.of(trouble).topic(), trouble.worker(), subject, trouble.at());
    }
}
