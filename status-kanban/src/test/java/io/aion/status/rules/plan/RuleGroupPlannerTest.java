package io.aion.status.rules.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.LimitTable;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests how rules (built-in processing steps) are partitioned into groups whose members pass messages in memory instead
 * of through a queue. An entry is one routing key of {@code nextService} with its targets, and a program is any
 * microservice that is not a rule.
 */
class RuleGroupPlannerTest {

    @Test
    void rulesThatFollowEachOtherAreOneGroupWithSendersFirst() {
        assertThat(groups(
                        "{}", "{default: [{name: a}], alert: [{name: program}]}", "{default: [{name: a}, {name: b}]}"))
                .containsExactly("cba");
    }

    @Test
    void ruleThatSharesAnEntryWithAProgramReceivesAllKeysThroughItsQueue() {
        assertThat(groups("{x: [{name: b}, {name: program}], y: [{name: b}], z: [{name: c}]}", "{}", "{}"))
                .containsExactly("ac", "b");
    }

    @Test
    void aLoopKeepsItsQueues() {
        assertThat(groups("{default: [{name: b}]}", "{again: [{name: a}], default: [{name: c}]}", "{}"))
                .containsExactly("a", "bc");
    }

    /** "seen" is the key of the output that an alarm sends when an operator acknowledges it. */
    @Test
    void anAcknowledgementDoesNotTakeTheDefaultEntryInsideAGroup() {
        String text = """
                microservices:
                  a: {readyMade: {alarm: {when: k}}, nextService: {default: [{name: b}], shelved: [{name: b}]}}
                  b: {readyMade: {compute: {key: k}}}
                """;
        ServicesFile file = ServicesParser.parse(text.getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
        RuleDefinition alarm = RuleGroupPlanner.plan(RuleAdoption.complete(file), Map.of(), _ -> LimitTable.NONE, "")
                .iterator()
                .next()
                .getFirst();

        assertThat(List.of("raised", "seen", "shelved"))
                .filteredOn(key -> alarm.targetsInGroup(key).isPresent())
                .containsExactly("raised", "shelved");
    }

    /**
     * Plans the rules a, b and c with these {@code nextService} values. Returns each group as its members' names in
     * order, so "ac" is a group in which a comes before c.
     */
    private static List<String> groups(String nextOfA, String nextOfB, String nextOfC) {
        String text = """
                microservices:
                  a: {readyMade: {compute: {key: k}}, nextService: %s}
                  b: {readyMade: {compute: {key: k}}, nextService: %s}
                  c: {readyMade: {compute: {key: k}}, nextService: %s}
                  program: {}
                """.formatted(nextOfA, nextOfB, nextOfC);
        ServicesFile file = ServicesParser.parse(text.getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
        return RuleGroupPlanner.plan(RuleAdoption.complete(file), Map.of(), _ -> LimitTable.NONE, "").stream()
                .map(group ->
                        group.stream().map(rule -> rule.instance().service()).collect(Collectors.joining()))
                .sorted()
                .toList();
    }
}
