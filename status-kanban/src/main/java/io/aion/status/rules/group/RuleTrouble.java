package io.aion.status.rules.group;

import io.aion.topology.Names.Instance;

/**
 * The reason why an instance of a rule (a built-in microservice, such as an alarm) can't evaluate its input.
 *
 * @param number the instance number
 * @param text the cause and the fix, as a human-readable clause
 */
public record RuleTrouble(String service, int number, Cause cause, String text) {

    /** The kinds of problem. */
    public enum Cause {
        /**
         * The rule has rejected its last several kanban. For an alarm that has accepted none yet, one rejection is
         * enough.
         */
        GIVES_UP,
        /** The rule takes so long per kanban that others queue up. */
        SLOW,
        /** The dead-letter queue is full, and does not accept the kanban that the rule rejects. */
        DEAD_FULL,
        /** A downstream queue does not accept the rule's outputs. */
        NEXT_FULL,
        /** The rule's state can't be read or stored. */
        NO_STATE,
        /** The rule can't consume its queue, its routes are not set up yet, or RabbitMQ is blocking publishers. */
        NO_QUEUE,
        /** Kanban are held up before they reach the rule, for example by a stuck microservice. */
        UPSTREAM,
        /** The rule has failed for another reason, such as running out of memory. */
        FAILED
    }

    /** Creates a problem report for an instance. */
    public static RuleTrouble of(Instance instance, Cause cause, String text) {
        return new RuleTrouble(instance.service(), instance.number(), cause, text);
    }

    /** Returns the affected instance. */
    public Instance instance() {
        return new Instance(service, number);
    }
}
