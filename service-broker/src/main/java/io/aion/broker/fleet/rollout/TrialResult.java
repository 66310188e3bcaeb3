package io.aion.broker.fleet.rollout;

import java.util.List;

/**
 * What {@code aionctl try --events} has found, as far as a roll-out needs it.
 *
 * @param kanban how many recorded ones went to a rule that ran
 * @param differs whether any output would be different
 * @param ran the rules that ran
 */
public record TrialResult(long kanban, boolean differs, List<TriedRule> ran) {

    /**
     * One rule.
     *
     * @param summary what it would finish, for a person
     * @param gaveUpBefore how many of its recorded kanban it gives up without the change
     */
    public record TriedRule(
            String name,
            String summary,
            long received,
            List<Group> differences,
            List<Group> givenUp,
            long gaveUpBefore) {

        long wouldGiveUp() {
            return givenUp.stream().mapToLong(Group::count).sum();
        }
    }

    /** Kanban that differ in the same way. For those that are given up, the subject is the reason. */
    public record Group(String subject, long count) {}
}
