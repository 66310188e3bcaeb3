package io.aion.ctl.trial.compare;

/** A microservice for which a dry run is inconclusive. */
public record UntriedService(String name, UntriedReason reason) {

    /** Why the result is inconclusive. The web page has its own text for each reason. */
    public enum UntriedReason {
        READY_MADE("it has changed, and no trial runs this ready-made"),
        SOURCE("it has changed, and the log does not have what a source reads"),
        PROGRAM("it has changed, and was not allowed to run"),
        NO_KANBAN("no kanban of this span reached it"),
        SHORT_SPAN("its outputs depend on kanban outside the span; try a longer one"),
        UNKNOWN_SENDER("the recording has kanban of it, but the file has no such microservice");

        private final String text;

        UntriedReason(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }
}
