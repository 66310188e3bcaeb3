package io.aion.spring;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/**
 * The kinds of health alert, the most severe first. Each has a severity, a summary and a suggested fix. The summary is
 * appended to the name of the affected subject, as in "camera is down", and {@code %s} in the fix stands for that name.
 *
 * <p>The severities {@code bad} and {@code warn} make the pipeline unhealthy. The severity {@code note} does not, so it
 * does not stop the roll-out of a change. An {@code event} reports something that is over.
 */
public enum PipelineTrouble {
    /** A microservice moves kanban to the dead-letter queue. */
    GIVES_UP("bad", "moves kanban to the dead-letter queue", ""),
    LOST(
            "bad",
            "kanban were lost",
            "In the kanban log, find the flows (chains of related kanban) that did not reach their last microservice, and resend their kanban."),
    READ_ONLY("bad", "its disk is read-only", "Look for disk errors in 'dmesg', and check or replace the disk."),
    BLOCKED("bad", "does not accept kanban", "Check RabbitMQ, and free up disk space or memory for it."),
    FULL(
            "bad",
            "has a full queue, so its senders wait",
            "Get %s working again, or free up disk space. To drop the oldest kanban instead of blocking senders, set 'whenFull: dropOldest' on the microservice."),
    DOWN("bad", "is down", "See: aionctl explain %s"),
    /** A rule lacks the valid readings that it needs. */
    CANT_JUDGE("bad", "can't evaluate its input", "See: aionctl explain %s"),
    CRASHING("warn", "keeps exiting", "See: aionctl explain %s"),
    STUCK("warn", "is not processing its queue", "See: aionctl explain %s"),
    OUTAGE("warn", "can't reach its remote system", "See: aionctl explain %s"),
    /** A microservice can't follow a change of services.yml, because RabbitMQ lacks its new outgoing routes. */
    NO_ROUTES(
            "warn",
            "is waiting for its new routes in RabbitMQ",
            "Fix any reported cause, or undo the change to services.yml with: aionctl rollback"),
    DISK("warn", "its disk stays full", "'aionctl sweep plan' shows which files the cleanup will not delete."),
    BEHIND("warn", "falls behind", "Make %s faster, or send it fewer kanban."),
    /** A service or server does not respond, so its state is unknown. */
    UNKNOWN("warn", "does not answer", "Check that %s runs, and read its log."),
    DROPS("note", "has a full buffer, so AION drops its oldest kanban", "Get %s working again, or free up disk space."),
    NO_REPLICA(
            "note",
            "has no replica",
            "Start a replica of Redis. If you removed the replicas on purpose, restart AION."),
    DISK_LOW("note", "its disk is nearly full", "Free space on that disk now."),
    SPILL("note", "has a backlog in its disk buffer", "Get %s working again before its disk buffer is full."),
    /** A worker is offline. */
    AWAY("note", "is unreachable", "Check its power and its network."),
    /** A worker does not run its part, the services.yml that its master has generated for it. */
    NO_PART("note", "does not run the configuration from its master", "See: aionctl get devices"),
    REFUSED_FILE("note", "services.yml was refused", "Correct services.yml. The last valid file stays in effect."),
    ROLLOUT("note", "a roll-out was stopped", "Correct the change, and apply it again."),
    /** A microservice too often misses its cycle, the period within which it must send or handle each kanban. */
    CYCLE("note", "misses its cycle deadline", "'aionctl explain %s' shows the causes."),
    PAGE("note", "can't be served", "Correct its entry in services.yml."),
    DISK_FILLS(
            "note",
            "its disk will be full within a day",
            "'aionctl sweep plan' shows which files the cleanup will not delete."),
    LOG_BEHIND("note", "the log is behind", "Check RabbitMQ and MongoDB, which store the kanban log, and their disks."),
    DEAD("note", "has dead or unrouted kanban", "Resend or drop these undelivered kanban with 'aionctl dead'."),
    BACKUP_FAILED("note", "the backup has failed", "Fix the cause of the failure before the next backup."),
    /** A finding about a microservice that works. It never stops the heartbeat, so a new check may report it. */
    WARNING("note", "has a warning", ""),
    WEAR("note", "its flash storage is wearing out fast", "Write less data to the disk, or use an SSD."),
    RESTARTED("event", "was restarted", ""),
    REPAIRED("event", "was repaired", ""),
    RESTORED("event", "was restored from a backup", ""),
    DROPPED("event", "did not get all its kanban", ""),
    REROUTED("event", "was rerouted while kanban were in transit", ""),
    /** The disk filled completely under a RabbitMQ that can then lose confirmed kanban without an error. */
    MAYBE_LOST("event", "may have lost kanban", ""),
    STATE_LOST("event", "has lost part of its state", ""),
    OTHER("note", "needs attention", ""),
    NONE("ok", "well", "");

    private final String severity;
    private final String summary;
    private final String fix;

    PipelineTrouble(String severity, String summary, String fix) {
        this.severity = severity;
        this.summary = summary;
        this.fix = fix;
    }

    /** Returns the kind for a code, or {@link #OTHER} for an unknown code, such as one from a newer worker. */
    public static PipelineTrouble ofCode(String code) {
        return Arrays.stream(values())
                .filter(kind -> kind.code().equals(code))
                .findFirst()
                .orElse(OTHER);
    }

    /** Creates an alert of this kind without a start time. An empty subject means the whole device. */
    public DeviceTrouble createAlert(String subject, String reason) {
        String text = (subject + " " + summary).strip();
        return new DeviceTrouble(code(), "", subject, text, reason, "", "", fix.formatted(subject), "", Map.of());
    }

    /** Returns whether this is a past event rather than an ongoing condition. */
    public boolean isEvent() {
        return severity.equals("event");
    }

    /** Returns whether this is a past event or a warning. External monitors see the device as healthy despite those. */
    public boolean isInformational() {
        return isEvent() || this == WARNING;
    }

    /** Returns whether the severity is {@code bad} or {@code warn}. */
    public boolean harmsPipeline() {
        return severity.equals("bad") || severity.equals("warn");
    }

    /** Returns {@code bad}, {@code warn}, {@code note}, {@code event} or {@code ok}. */
    public String severity() {
        return severity;
    }

    /** Returns the code that docs/operating/health-alerts.md lists. */
    public String code() {
        return this == NONE ? "" : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
