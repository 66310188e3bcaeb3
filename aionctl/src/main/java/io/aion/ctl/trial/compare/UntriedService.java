package io.aion.ctl.trial.compare;

/** A microservice for which a dry run is inconclusive. */
public record UntriedService(String name, UntriedReason reason) {

    /** Why the result is inconclusive. The web page has its own text for each reason. */
    public enum UntriedReason {
        /** A changed built-in connector. A dry run (trial) does not run it. */
        READY_MADE("this built-in connector has changed, but connectors never run in a dry run"),
        /** A changed source: a microservice that gets its data from outside the pipeline. */
        SOURCE(
                "this microservice has changed, but it reads its input from outside AION, and that input is not in the kanban log"),
        /** A changed program that the user did not allow to run. */
        PROGRAM("this program has changed, but you did not allow it to run"),
        NO_KANBAN("no kanban of this time range reached this microservice"),
        /** The span, which is the dry run's time range, is too short. */
        SHORT_SPAN("its outputs depend on kanban outside the time range; try a longer time range"),
        UNKNOWN_SENDER("the recording has kanban from this microservice, but services.yml does not list it");

        private final String text;

        UntriedReason(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }
}
