package io.aion.status.rules.group;

import io.aion.topology.Names.Instance;

/**
 * Why an instance of a rule can't judge.
 *
 * @param text the cause and the cure, as a clause for a person
 */
public record RuleTrouble(String service, int number, Cause cause, String text) {

    /** The kinds of trouble. */
    public enum Cause {
        /** It has given up its last kanban, several in a row. */
        GIVES_UP,
        /** It takes so long for a kanban that others wait. */
        SLOW,
        /** {@code dead} does not take what it gives up. */
        DEAD_FULL,
        /** A next queue does not take its outputs. */
        NEXT_FULL,
        /** Its state can't be read or stored. */
        NO_STATE,
        /** It can't read its queue, or RabbitMQ takes nothing. */
        NO_QUEUE,
        /** A microservice before it passes nothing on. */
        UPSTREAM,
        /** It has failed in any other way, such as a lack of memory. */
        FAILED
    }

    /** The trouble of this instance. */
    public static RuleTrouble of(Instance instance, Cause cause, String text) {
        return new RuleTrouble(instance.service(), instance.number(), cause, text);
    }

    /** Whose trouble it is. */
    public Instance instance() {
        return new Instance(service, number);
    }
}
