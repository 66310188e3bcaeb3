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
 * Debounces health alerts ("troubles"), so that each is raised once and cleared once. Times are milliseconds since
 * startup.
 *
 * <p>An alert's {@code worker} is the affected device, and is empty for this device. Its {@code subject} is the
 * affected microservice, page or server, and is empty for the whole device.
 *
 * <p>A one-time alert, such as a restart, is never reported as cleared. Its field {@code at} holds the time of the
 * event, and is empty for all other alerts.
 */
final class OpenTroubles {

    /** After a restart, status-kanban needs this long to detect a stuck or growing queue again. */
    private static final long STARTUP_GRACE_MS = Duration.ofMinutes(2).toMillis();

    /** Limits the alerts that accumulate while no kanban can be sent. */
    private static final int MAX_OPEN_ALERTS = 500;

    /** The debounce group of the alerts about a server, which is RabbitMQ, Redis or one of AION's own services. */
    private static final String SERVER_GROUP = "servers";

    private final Map<List<String>, TrackedTrouble> openAlerts = new LinkedHashMap<>();

    /** An alert is SEEN during its raise delay, DUE until its notification has been sent, and RAISED afterwards. */
    private enum AlertPhase {
        SEEN,
        DUE,
        RAISED
    }

    /**
     * The debounce settings of an alert.
     *
     * @param group alerts in the same group are merged. For example, a crash loop alternates between down and crashing
     * @param raiseDelaySeconds the seconds for which an alert must last before it is raised
     * @param clearDelaySeconds the seconds for which the alert must be absent before it is cleared
     */
    private record Debounce(String group, long raiseDelaySeconds, long clearDelaySeconds) {

        static Debounce of(DeviceTrouble trouble) {
            return switch (trouble.kind()) {
                case DOWN, CRASHING -> new Debounce("down", 30, 60);
                // A hung connector is restarted within this time.
                case STUCK -> new Debounce("slow", 80, 60);
                case OUTAGE, BEHIND, CANT_JUDGE -> new Debounce("slow", 30, 60);
                // Wait longer, so that the cause of the dead letters can be raised first, as one of the alerts above.
                case DEAD -> new Debounce("dead", 60, 30);
                // A hung server is restarted after 2 minutes. Wait for that, so that only the restart is reported.
                case UNKNOWN, BLOCKED, LOG_BEHIND -> new Debounce(SERVER_GROUP, 150, 60);
                // Allow time for a reboot.
                case AWAY -> new Debounce("away", 90, 30);
                // Estimates fluctuate, and are unavailable for a while after startup.
                case WEAR, DISK_FILLS, CYCLE -> new Debounce(trouble.code(), 60, 900);
                case RESTARTED, REPAIRED, RESTORED, DROPPED, REROUTED, STATE_LOST, BACKUP_FAILED ->
                    new Debounce(trouble.code(), 0, 30);
                default -> new Debounce(trouble.code(), 30, 60);
            };
        }
    }

    private static final class TrackedTrouble {
        private final Instant startTime;
        private final long firstSeenAt;
        private DeviceTrouble trouble;
        private long lastSeenAt;
        private AlertPhase phase;

        private TrackedTrouble(DeviceTrouble trouble, Instant startTime, long now, AlertPhase phase) {
            this.trouble = trouble;
            this.startTime = startTime;
            this.phase = phase;
            firstSeenAt = now;
            lastSeenAt = now;
        }

        private boolean isCleared(long now) {
            return phase == AlertPhase.RAISED
                    && now - lastSeenAt >= Debounce.of(trouble).clearDelaySeconds() * 1_000;
        }

        private TroubleNotification toNotification(boolean cleared) {
            return new TroubleNotification(trouble, startTime, cleared);
        }
    }

    /**
     * Restores the alerts that were raised before a restart. They count as present for the first
     * {@link #STARTUP_GRACE_MS} after startup, so that they are not cleared before they can be detected again.
     *
     * @param raisedBeforeRestart the result of {@link #raisedNotifications} before the restart
     */
    OpenTroubles(List<TroubleNotification> raisedBeforeRestart) {
        raisedBeforeRestart.forEach(notification -> openAlerts.put(
                keyOf(notification.trouble()),
                new TrackedTrouble(notification.trouble(), notification.since(), STARTUP_GRACE_MS, AlertPhase.RAISED)));
    }

    /**
     * Processes the current alerts, and returns the due notifications. Every call returns a notification again until it
     * is marked as {@linkplain #markSent sent}.
     */
    List<TroubleNotification> update(List<DeviceTrouble> currentAlerts, long now, Instant wallClockTime) {
        currentAlerts.forEach(trouble -> track(trouble, now, wallClockTime));
        // Forget the alerts that disappeared during their raise delay.
        openAlerts.values().removeIf(entry -> entry.phase == AlertPhase.SEEN && entry.lastSeenAt < now);
        List<TroubleNotification> due = new ArrayList<>();
        for (TrackedTrouble entry : List.copyOf(openAlerts.values())) {
            if (entry.phase == AlertPhase.RAISED
                    && currentAlerts.stream().anyMatch(other -> hides(other, entry.trouble))) {
                entry.lastSeenAt = Math.max(entry.lastSeenAt, now);
            }
            if (entry.phase == AlertPhase.SEEN
                    && now - entry.firstSeenAt >= Debounce.of(entry.trouble).raiseDelaySeconds() * 1_000
                    && !isSecondary(entry.trouble)) {
                entry.phase = AlertPhase.DUE;
            }
            // A one-time alert ends without a notification.
            if (entry.isCleared(now) && !entry.trouble.at().isEmpty()) {
                openAlerts.remove(keyOf(entry.trouble));
            } else if (entry.phase == AlertPhase.DUE || entry.isCleared(now)) {
                due.add(entry.toNotification(entry.isCleared(now)));
            }
        }
        return due;
    }

    void markSent(TroubleNotification notification) {
        if (notification.cleared()) {
            openAlerts.remove(keyOf(notification.trouble()));
        } else if (openAlerts.get(keyOf(notification.trouble())) instanceof TrackedTrouble entry) {
            entry.phase = AlertPhase.RAISED;
        }
    }

    /**
     * Drops the reasons that may quote a microservice. An alert that is still present and unsent gets its current reason
     * in the next {@link #update}.
     */
    void forgetReasons() {
        openAlerts.values().stream()
                .filter(entry -> !entry.trouble.subject().isEmpty())
                .forEach(entry -> entry.trouble = entry.trouble.withoutReason());
    }

    /** Returns the alerts that were sent and not yet cleared. */
    List<TroubleNotification> raisedNotifications() {
        return openAlerts.values().stream()
                .filter(entry -> entry.phase == AlertPhase.RAISED)
                .map(entry -> entry.toNotification(false))
                .toList();
    }

    private void track(DeviceTrouble trouble, long now, Instant wallClockTime) {
        if (openAlerts.get(keyOf(trouble)) instanceof TrackedTrouble entry) {
            // Several alerts can have the same key. They arrive most severe first, so keep the first of each update.
            boolean isReplaceable = entry.phase == AlertPhase.SEEN
                    || (entry.phase == AlertPhase.DUE
                            && entry.trouble.identity().equals(trouble.identity()));
            if (isReplaceable && entry.lastSeenAt < now) {
                entry.trouble = trouble;
            }
            entry.lastSeenAt = now;
        } else if (openAlerts.size() < MAX_OPEN_ALERTS) {
            if (hasKind(trouble, PipelineTrouble.RESTARTED)) {
                openAlerts.values().removeIf(entry -> mayBeFixedBy(trouble, entry));
            }
            Instant since = trouble.since().isEmpty() ? wallClockTime : Instant.parse(trouble.since());
            openAlerts.put(keyOf(trouble), new TrackedTrouble(trouble, since, now, AlertPhase.SEEN));
        }
    }

    /**
     * Returns whether a restart may have fixed an alert that is not raised yet. The caller then restarts that alert's
     * raise delay. Restarting an instance affects only its own microservice.
     */
    private static boolean mayBeFixedBy(DeviceTrouble restart, TrackedTrouble entry) {
        if (entry.phase == AlertPhase.RAISED || !entry.trouble.worker().equals(restart.worker())) {
            return false;
        }
        String group = Debounce.of(entry.trouble).group();
        // An instance's restart may fix its own stalled microservice. The restart of one of AION's components may fix
        // any stalled microservice or server.
        return NotificationRoute.serviceOf(restart.subject())
                .map(service -> group.equals("slow") && service.equals(entry.trouble.subject()))
                .orElse(group.equals("slow") || group.equals(SERVER_GROUP));
    }

    /**
     * Returns whether another alert explains this one, which then has to wait. Server failures break microservices, so
     * an alert about a microservice waits until the server alerts of its device are raised. Failing microservices
     * produce dead letters, so a dead-letter alert waits while its microservice is down or slow.
     */
    private boolean isSecondary(DeviceTrouble trouble) {
        if (trouble.subject().isEmpty() || !trouble.at().isEmpty() || isServerAlert(trouble, trouble.worker())) {
            return false;
        }
        return openAlerts.values().stream()
                        .anyMatch(other ->
                                other.phase != AlertPhase.RAISED && isServerAlert(other.trouble, trouble.worker()))
                || (hasKind(trouble, PipelineTrouble.DEAD)
                        && Stream.of("down", "slow")
                                .anyMatch(group -> openAlerts.containsKey(
                                        List.of(group, trouble.worker(), trouble.subject(), ""))));
    }

    /** Returns whether {@code other} makes {@code trouble} unobservable. An unobservable alert must not be cleared. */
    private static boolean hides(DeviceTrouble other, DeviceTrouble trouble) {
        return (hasKind(other, PipelineTrouble.AWAY) || hasKind(other, PipelineTrouble.UNKNOWN))
                && (other.worker().isEmpty() || other.worker().equals(trouble.worker()));
    }

    private static boolean isServerAlert(DeviceTrouble trouble, String worker) {
        return trouble.worker().equals(worker) && Debounce.of(trouble).group().equals(SERVER_GROUP);
    }

    private static boolean hasKind(DeviceTrouble trouble, PipelineTrouble kind) {
        return trouble.kind() == kind;
    }

    private static List<String> keyOf(DeviceTrouble trouble) {
        // One failure of RabbitMQ causes the alerts UNKNOWN, BLOCKED and LOG_BEHIND. Only UNKNOWN has a subject. Drop
        // that subject, so that all three alerts have the same key.
        String subject = trouble.subject().equals("RabbitMQ") ? "" : trouble.subject();
        return List.of(Debounce.of(trouble).group(), trouble.worker(), subject, trouble.at());
    }
}
