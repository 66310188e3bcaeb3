package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.testing.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that rules use the kanban's own time, not its arrival time. The input is random values {@code v} from three
 * machines {@code m}.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code old} delivers a kanban
 * (a message) without advancing the clock, and {@code until} only advances it. {@code take} removes and returns the
 * outputs.
 */
@Tag("more")
class BacklogPropertyTest {

    /** A time after all readings. The clock of the backlog's rule starts here. */
    private static final long END = 100_000_000;

    @Test
    void aBacklogGivesTheSameOutputsAsLiveKanban() {
        List<String> rules = List.of(
                "window: {every: 2s, by: m, fields: {v: [min, mean, last, increase]}}",
                "alarm: {when: v > 3, for: 1s, until: v < 2, by: m}",
                "window: {every: 3s, soFar: 1s, by: m, fields: {v: [timeMean, seconds, list]}}",
                "alarm: {when: v > 5, clearAfter: 1s, by: m}",
                "alarm: {silence: 2s, by: m}");
        Seeds.forEach(30, random -> {
            for (String rule : rules) {
                RuleBench live = new RuleBench(rule);
                RuleBench backlog = new RuleBench(rule, END);
                long time = 0;
                for (int i = 0; i < 300; i++) {
                    // Mostly steps of up to 0.4 s, and sometimes a gap of up to 4.9 s.
                    time += 100L * random.nextInt(random.nextInt(10) == 0 ? 50 : 5);
                    Kanban kanban = Kanban.of(Map.of("m", random.nextInt(3), "v", random.nextInt(10)));
                    live.until(time).old(time, kanban);
                    backlog.old(time, kanban);
                }
                assertThat(backlog.until(2 * END).take())
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(live.until(END).take());
            }
        });
    }
}
