package io.aion.fleet.health;

import io.aion.spring.DeviceTrouble;
import java.util.Arrays;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** What can be wrong with a device, the worst first. A note does not make its pipeline unwell, so a roll-out ignores it. */
public enum PipelineTrouble {
    GIVES_UP("bad", "gives up kanban"),
    LOST("bad", "kanban were lost"),
    READ_ONLY("bad", "its disk is read-only"),
    BLOCKED("bad", "takes no kanban"),
    DOWN("bad", "is down"),
    CANT_JUDGE("bad", "can't judge"),
    CRASHING("warn", "keeps ending"),
    STUCK("warn", "handles no kanban"),
    OUTAGE("warn", "waits for its counterpart"),
    DISK("warn", "its disk stays full"),
    BEHIND("warn", "falls behind"),
    UNKNOWN("warn", "AION does not answer in full"),
    AWAY("note", "is away"),
    NO_PART("note", "does not run its part of services.yml"),
    ROLLOUT("note", "a roll-out was stopped"),
    DEAD("note", "has dead or unrouted kanban"),
    CYCLE("note", "misses its cycle"),
    PAGE("note", "is not served"),
    LOG_BEHIND("note", "the log is behind"),
    DISK_FILLS("note", "its disk will be full within a day"),
    BACKUP_FAILED("note", "the backup has failed"),
    WEAR("note", "its flash wears out fast"),
    RESTARTED("event", "was restarted"),
    REPAIRED("event", "was repaired"),
    RESTORED("event", "was restored from a backup"),
    OTHER("note", "needs attention"),
    NONE("ok", "well");

    /** From so many failures in a row on, an instance that pauses counts as down, as on the web page. */
    private static final int FAILURES_UNTIL_DOWN = 3;

    private static final int LONGEST_REASON = 300;

    private final String severity;
    private final String words;

    PipelineTrouble(String severity, String words) {
        this.severity = severity;
        this.words = words;
    }

    /** Of an instance in {@code GET /api/services}. */
    static PipelineTrouble of(JsonNode instance) {
        String state = instance.required("state").asString("");
        int failures = instance.required("failures").asInt(0);
        if (state.equals("failed")
                || state.equals("no-command")
                || (state.equals("backing-off") && failures >= FAILURES_UNTIL_DOWN)) {
            return DOWN;
        }
        if (failures > 1) {
            return CRASHING;
        }
        String outage = instance.path("stuck").path("outage").asString("");
        if (!outage.isEmpty()) {
            return outage.startsWith(CANT_JUDGE.words) ? CANT_JUDGE : OUTAGE;
        }
        boolean leftOver = state.equals("draining") && !instance.hasNonNull("since");
        return leftOver || instance.hasNonNull("stuck") ? STUCK : NONE;
    }

    /** {@link #OTHER} for an unknown code, such as that of a newer worker. */
    public static PipelineTrouble ofCode(String code) {
        return Arrays.stream(values())
                .filter(kind -> kind.code().equals(code))
                .findFirst()
                .orElse(OTHER);
    }

    /** A trouble of this kind that lasts. The subject is empty for the whole device. */
    public DeviceTrouble about(String subject, String reason) {
        return new DeviceTrouble(code(), "", subject, headline(subject), shortened(reason), "");
    }

    /** Whether it is over when it is reported. */
    public boolean isEvent() {
        return severity.equals("event");
    }

    boolean harmsPipeline() {
        return severity.equals("bad") || severity.equals("warn");
    }

    String severity() {
        return severity;
    }

    String code() {
        return this == NONE ? "" : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param service empty if it is about the whole device */
    String headline(String service) {
        return (service + " " + words).strip();
    }

    static String shortened(String reason) {
        return reason.codePointCount(0, reason.length()) <= LONGEST_REASON
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, LONGEST_REASON - 1)) + "…";
    }
}
