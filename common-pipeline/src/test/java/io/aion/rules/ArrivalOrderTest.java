package io.aion.rules;

import static io.aion.rules.RuleBench.ZERO;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests an alarm that receives kanban (messages) out of order: one from second 20 arrives before one from second 0. The
 * pipeline is {@code first}, {@code limit}, then the alarm, and the kinds of the first two decide how the alarm treats
 * the overtaken kanban.
 */
class ArrivalOrderTest {

    private static final String WINDOW = "readyMade: {window: {every: 15m, wait: 1m, fields: {kw: [mean]}}}";
    /** A user's own program instead of a built-in rule. */
    private static final String PROGRAM = "always: yes";
    /** A rule that adds a remembered field to each kanban. */
    private static final String JOIN = "readyMade: {compute: {keep: {most: 100}}}";

    private static final String PLAIN = "readyMade: {compute: {where: $exists(high)}}";

    @Test
    void afterAJoinTheLastKanbanRaisesAndClears() {
        assertThat(overtaken(alarm(WINDOW, JOIN, ""), true)).containsExactly("raised");
        assertThat(overtaken(alarm(WINDOW, JOIN, ""), false)).containsExactly("cleared");
    }

    @Test
    void afterAWindowOrSeveralSendersAnOvertakenKanbanOnlyRaises() {
        String second = "  other: {always: yes, nextService: {default: [{name: limit}]}}";
        for (Rule alarm :
                List.of(alarm(WINDOW, PLAIN, ""), alarm(WINDOW, PROGRAM, ""), alarm(PROGRAM, PLAIN, second))) {
            assertThat(overtaken(alarm, true)).containsExactly("raised");
            assertThat(overtaken(alarm, false)).isEmpty();
        }
    }

    @Test
    void overtakenKanbanOnASinglePathIsLate() {
        assertThatThrownBy(() -> overtaken(alarm(PROGRAM, PLAIN, ""), true)).hasMessageContaining("the kanban is late");
    }

    /** Returns the output keys for the overtaken kanban. The newer kanban had the opposite value. */
    private static List<String> overtaken(Rule alarm, boolean high) {
        RuleRunner run = new RuleRunner(alarm, Map.of(), ZERO);
        run.receive(input(!high, 20_000), ZERO + 20_000);
        return run.receive(input(high, 0), ZERO + 60_000).stream()
                .map(RuleOutput::key)
                .toList();
    }

    private static RuleInput input(boolean high, long time) {
        return new RuleInput(RuleBench.kanban("{high: " + high + "}"), "limit", ZERO + time, ZERO + 60_000);
    }

    /**
     * Returns the alarm behind two microservices with these settings. {@code more} is the YAML of further
     * microservices.
     */
    private static Rule alarm(String first, String limit, String more) {
        String text = """
                microservices:
                  first: {%s, nextService: {default: [{name: limit}]}}
                  limit: {%s, nextService: {default: [{name: over}]}}
                  over: {readyMade: {alarm: {when: high}}}
                %s
                """.formatted(first, limit, more);
        ServicesFile file = ServicesParser.parse(text.getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
        return file.createRule(file.microservice("over").orElseThrow());
    }
}
