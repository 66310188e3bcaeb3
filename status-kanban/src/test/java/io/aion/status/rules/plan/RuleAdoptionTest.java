package io.aion.status.rules.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.routes.InstanceRoutes;
import io.aion.rules.LimitTable;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests when rules (built-in processing steps) switch to an edited services.yml. Until RabbitMQ has a rule's new
 * routes, an existing rule is "held", which means that it keeps running on the old file, and a new or renamed rule
 * waits.
 */
class RuleAdoptionTest {

    private static final String TEXT = """
            microservices:
              convert: {readyMade: {compute: {set: {bar: raw}}}, nextService: {default: [{name: hot}]}}
              hot: {readyMade: {alarm: {when: bar > 90}}, nextService: {default: [{name: rows}]}}
              apart: {readyMade: {alarm: {when: n > 90}}}
              rows: {always: yes}
              mail: {always: yes}
            """;
    private static final ServicesFile OLD = parse(TEXT);
    private static final String LOWERED = TEXT.replace("90", "80");

    @Test
    void newSettingsAloneTakeEffectAtOnce() {
        assertThat(afterEdit(parse(LOWERED)).isComplete()).isTrue();
    }

    @Test
    void aRuleWithANewReceiverIsHeldTogetherWithTheRulesThatItIsConnectedTo() {
        ServicesFile edited = parse(LOWERED.replace("{name: rows}", "{name: rows}, {name: mail}"));
        RuleAdoption adoption = afterEdit(edited);
        assertThat(adoption.held()).isEqualTo(Map.of("convert", OLD, "hot", OLD));
        assertThat(describeRules(adoption))
                .containsExactlyInAnyOrder("convert 1 WANTED null", "hot 1 WANTED bar > 90", "apart 1 WANTED n > 80");
        assertThat(adoption.next(edited, routesOf(edited)).isComplete()).isTrue();
        assertThat(adoption.next(OLD, routesOf(OLD)).isComplete()).isTrue();
    }

    @Test
    void aRenamedRuleLeavesItsFormerQueueAtOnce() {
        ServicesFile edited =
                parse(LOWERED.replace("hot: {", "warm: {renamedFrom: hot, ").replace("name: hot", "name: warm"));
        assertThat(describeRules(afterEdit(edited)))
                .containsExactlyInAnyOrder("convert 1 WANTED null", "warm 1 WAITING bar > 80", "apart 1 WANTED n > 80");
    }

    @Test
    void aFurtherInstanceWaitsWhileTheFirstIsHeld() {
        assertThat(describeRules(afterEdit(parse(LOWERED.replace("hot: {", "hot: {scale: 2, ")))))
                .contains("hot 1 WANTED bar > 90", "hot 2 WAITING bar > 80");
    }

    /** Returns the state after the edit, while RabbitMQ still has the old routes. */
    private static RuleAdoption afterEdit(ServicesFile edited) {
        return RuleAdoption.complete(OLD).next(edited, routesOf(OLD));
    }

    /**
     * Describes each rule as "name instance role condition". The role WANTED runs, and WAITING does not yet. A compute
     * rule has the condition null.
     */
    private static List<String> describeRules(RuleAdoption adoption) {
        return RuleGroupPlanner.plan(adoption, Map.of(), _ -> LimitTable.NONE, "").stream()
                .flatMap(List::stream)
                .map(rule -> rule.instance().service() + " " + rule.instance().number() + " " + rule.role() + " "
                        + rule.readyMade().settings().get("when"))
                .toList();
    }

    private static Optional<Map<String, String>> routesOf(ServicesFile file) {
        Map<String, String> fingerprints = new HashMap<>();
        file.microservices()
                .forEach((name, service) ->
                        fingerprints.put(name, InstanceRoutes.of(file).fingerprint(service)));
        return Optional.of(fingerprints);
    }

    private static ServicesFile parse(String text) {
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }
}
