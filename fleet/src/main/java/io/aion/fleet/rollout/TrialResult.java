package io.aion.fleet.rollout;

import java.util.List;
import java.util.stream.Stream;

/**
 * The fields of the result of {@code aionctl try --events} that a roll-out needs. That command is a dry run: it passes
 * logged kanban through the rules (AION's built-in processing steps) of a changed services.yml.
 *
 * @param kanban the number of logged kanban that the rules processed
 * @param differs whether any output would be different
 * @param ran the results of the rules that the dry run executed
 * @param watched the receivers: microservices that the dry run did not execute, but that have changed or may receive
 *     different kanban
 * @param untried the untested microservices, for which the dry run is inconclusive
 */
public record TrialResult(
        long kanban, boolean differs, List<TriedRule> ran, List<Receiver> watched, List<Untried> untried) {

    /**
     * The result for one rule.
     *
     * @param summary a description of its outputs
     * @param received the number of kanban that it received
     * @param differences the outputs that differ with the change
     * @param givenUp the failures with the change: the kanban that the rule would dead-letter
     * @param gaveUpBefore the number of failures without the change
     */
    public record TriedRule(
            String name,
            String summary,
            long received,
            List<Group> differences,
            List<Group> givenUp,
            long gaveUpBefore) {}

    /**
     * The predicted failures of a microservice that receives kanban. A dry run does not execute a connector, but checks
     * whether the kanban have the fields that the connector's settings refer to.
     *
     * @param givenUp the failures with the change: the kanban that the microservice would dead-letter
     * @param gaveUpBefore the number of failures without the change
     */
    public record Receiver(String name, List<Group> givenUp, long gaveUpBefore) {

        long failureCount() {
            return givenUp.stream().mapToLong(Group::count).sum();
        }
    }

    /**
     * A microservice that was not tested.
     *
     * @param text the reason
     */
    public record Untried(String name, String text) {}

    /** Returns the microservices that would fail on more kanban than before. */
    List<Receiver> regressions() {
        return Stream.concat(
                        ran.stream().map(rule -> new Receiver(rule.name(), rule.givenUp(), rule.gaveUpBefore())),
                        watched.stream())
                .filter(receiver -> receiver.failureCount() > receiver.gaveUpBefore())
                .toList();
    }

    /**
     * A group of kanban that differ or fail in the same way.
     *
     * @param subject what differs, or the reason for the failure
     */
    public record Group(String subject, long count) {}
}
