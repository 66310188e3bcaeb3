package io.aion.fleet.rollout;

import java.util.List;
import java.util.stream.Stream;

/**
 * What {@code aionctl try --events} has found, as far as a roll-out needs it.
 *
 * @param kanban how many recorded ones went to a rule that ran
 * @param differs whether any output would be different
 * @param ran the rules that ran
 * @param watched the microservices that did not run
 * @param untried those of which the trial says too little
 */
public record TrialResult(
        long kanban, boolean differs, List<TriedRule> ran, List<Receiver> watched, List<Untried> untried) {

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
            long gaveUpBefore) {}

    /** What a microservice would give up. For a ready-made that did not run, its placeholders tell. */
    public record Receiver(String name, List<Group> givenUp, long gaveUpBefore) {

        long wouldGiveUp() {
            return givenUp.stream().mapToLong(Group::count).sum();
        }
    }

    /** @param text why, for a person */
    public record Untried(String name, String text) {}

    /** All that would give up more kanban than without the change. */
    List<Receiver> harmed() {
        return Stream.concat(
                        ran.stream().map(rule -> new Receiver(rule.name(), rule.givenUp(), rule.gaveUpBefore())),
                        watched.stream())
                .filter(one -> one.wouldGiveUp() > one.gaveUpBefore())
                .toList();
    }

    /** Kanban that differ in the same way. For those that are given up, the subject is the reason. */
    public record Group(String subject, long count) {}
}
