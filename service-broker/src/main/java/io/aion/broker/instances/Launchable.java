package io.aion.broker.instances;

/** Describes whether an instance can be started, and if not, why. */
public sealed interface Launchable {

    /**
     * The instance can be started.
     *
     * @param fingerprint a digest of everything whose change requires a restart: command, environment and folder
     * @param isPrevious whether the definition is from an earlier services.yml, because the new one lacks its routes.
     *     Such a definition starts an instance, but never replaces a running one
     */
    record Ready(String fingerprint, boolean isPrevious) implements Launchable {
        public Ready(String fingerprint) {
            this(fingerprint, false);
        }
    }

    /** Neither services.yml nor the microservice's folder provides a command. */
    record NoCommand(String reason) implements Launchable {}

    /** The definition is invalid for this runtime. */
    record Invalid(String reason) implements Launchable {}

    /** A prerequisite is missing but will appear without intervention. */
    record NotYet(String reason) implements Launchable {
        /**
         * The queue holds batches of machine readings, which AION must split into single messages before the new
         * program starts. Unlike other missing prerequisites, this one makes AION stop the previous program, because
         * that program still consumes the queue.
         */
        public static final NotYet UNPACKING = new NotYet(
                "the instance's queue contains batches of machine readings. AION splits them into single kanban, and then starts the instance");

        /** Its files must first follow a rename, or its state is edited. A program that uses them stops meanwhile. */
        public static final NotYet MOVING_FILES =
                new NotYet("AION moves its files after a rename, or edits its state, once it has stopped");

        /** The outputs would not reach the receivers that services.yml names. */
        public static final NotYet NO_ROUTES =
                new NotYet("RabbitMQ does not have the bindings for the microservice's outputs yet");
    }

    /** The microservice is a rule, which runs inside the status-kanban service and needs no process of its own. */
    record Hosted() implements Launchable {}

    /** The instance runs on another node. */
    record Elsewhere(String reason) implements Launchable {}
}
