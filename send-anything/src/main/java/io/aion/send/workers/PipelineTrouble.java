package io.aion.send.workers;

import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** What can be wrong with a worker's pipeline, the worst first. */
enum PipelineTrouble {
    GIVES_UP("bad", "gives up kanban"),
    LOST("bad", "kanban were lost"),
    BLOCKED("bad", "takes no kanban"),
    DOWN("bad", "is down"),
    CRASHING("warn", "keeps ending"),
    STUCK("warn", "handles no kanban"),
    OUTAGE("warn", "waits for its counterpart"),
    DISK("warn", "its disk stays full"),
    BEHIND("warn", "falls behind"),
    UNKNOWN("warn", "AION does not answer in full"),
    NONE("ok", "well");

    /** From so many failures in a row on, an instance that pauses counts as down, as on the web page. */
    private static final int FAILURES_UNTIL_DOWN = 3;

    private final String severity;
    private final String words;

    PipelineTrouble(String severity, String words) {
        this.severity = severity;
        this.words = words;
    }

    /** Of an instance in {@code GET /api/services}. */
    static PipelineTrouble of(JsonNode instance) {
        String state = instance.path("state").asString("");
        int failures = instance.path("failures").asInt(0);
        if (state.equals("failed")
                || state.equals("no-command")
                || (state.equals("backing-off") && failures >= FAILURES_UNTIL_DOWN)) {
            return DOWN;
        }
        if (failures > 1) {
            return CRASHING;
        }
        if (!instance.path("stuck").path("outage").asString("").isEmpty()) {
            return OUTAGE;
        }
        boolean leftOver = state.equals("draining") && !instance.hasNonNull("since");
        return leftOver || instance.hasNonNull("stuck") ? STUCK : NONE;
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
}
