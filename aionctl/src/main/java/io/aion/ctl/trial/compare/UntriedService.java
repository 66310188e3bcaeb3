package io.aion.ctl.trial.compare;

/** A microservice for which a dry run is inconclusive. */
public record UntriedService(String name, UntriedReason reason) {

    /** Why the result is inconclusive. The web page has its own text for each reason. */
    public enum UntriedReason {
        /** A changed built-in connector. A dry run (trial) does not run it. */
        READY_MADE("it has changed, but this built-in connector does not run in a dry run"),
        /** A changed source: a microservice that gets its data from outside the pipeline. */
        SOURCE("it has changed, but it is a source, and the log does not have its raw input"),
        /** A changed program that the user did not allow to run. */
        PROGRAM("it has changed, but you did not allow this program to run"),
        NO_KANBAN("no kanban of this time range reached it"),
        /** The span, which is the dry run's time range, is too short. */
        SHORT_SPAN("its outputs depend on kanban outside the time range; try a longer time range"),
        UNKNOWN_SENDER("the recording has kanban from it, but services.yml has no such microservice");

        private final String text;

        UntriedReason(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }
}
