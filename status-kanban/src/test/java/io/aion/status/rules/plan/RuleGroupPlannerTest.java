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

    private static List<String> groups(String afterA, String afterB, String afterC) {
        String text = """
                microservices:
                  a: {readyMade: {compute: {key: k}}, nextService: %s}
                  b: {readyMade: {compute: {key: k}}, nextService: %s}
                  c: {readyMade: {compute: {key: k}}, nextService: %s}
                  program: {}
                """.formatted(afterA, afterB, afterC);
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
