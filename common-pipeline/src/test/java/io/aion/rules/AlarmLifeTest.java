package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.rules.OperatorAction.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the life cycle of an alarm: acknowledging ("seen"), shelving, forgetting, clearing and erasure. Shelving mutes
 * an alarm; the bench's operator, ann, shelves for 60 s with the reason "repair".
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after 2026-03-02T08:00Z. {@code live} advances
 * the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and {@code until} only
 * advances it. {@code change} restarts the rule with the given settings, {@code act} sends an operator's action, and
 * {@code erase} deletes stored values that contain a text. {@code take} removes and returns the outputs (or one field
 * of each), and {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class AlarmLifeTest {

    /** An alarm for each fridge {@code f} whose temperature {@code t} is above 7. */
    private static final String WARM =
            "alarm: {when: t > 7, by: f, priority: high, text: '{f} has {t}{unit?} at {at[0]}'}";
    /** Routes the outputs for operator actions to a receiver. */
    private static final String OPERATOR_ROUTES =
            "\n    nextService: {seen: &b [{name: b}], shelved: *b, unshelved: *b, default: *b}\n  b: {always: yes}";

    private static final Map<String, Object> GROUP_A = Map.of("f", "a");

    @Test
    void aPlaceholderWithoutAValueStaysAsWritten() {
        RuleBench bench =
                new RuleBench(WARM).live(0, "{f: a, t: 8.5}").live(0, "{f: '$1{t}', t: 9.0, unit: K, at: [top]}");

        assertThat(bench.take("alarm.text")).containsExactly("a has 8.5 at {at[0]}", "$1{t} has 9K at top");
    }

    @Test
    void acknowledgingAffectsOneAlarmAndEmitsOneKanban() {
        RuleBench bench =
                new RuleBench(WARM + OPERATOR_ROUTES).live(0, "{f: a, t: 8}").live(0, "{f: b, t: 8}");
        bench.take();

        assertThat(bench.act(5, Kind.SEEN, GROUP_A).act(6, Kind.SEEN, GROUP_A).take())
                .<Object>extracting(RuleOutput::metadata)
                .containsExactly(
                        json(
                                "{f: a, t: 8, alarm: {state: seen, text: 'a has 8 at {at[0]}', since: '2026-03-02T08:00:00.000Z', priority: high, value: 8, user: ann}}"));
        assertThat(bench.listed()).extracting(alarm -> alarm.seen() != null).containsExactly(true, false);
        // The kanban is emitted even without a route for "seen".
        assertThat(bench.change(WARM).act(7, Kind.SEEN, Map.of("f", "b")).takeKeys())
                .containsExactly("seen 7");
        assertThat(bench.listed()).allMatch(alarm -> alarm.seen() != null);
    }

    @Test
    void clearedAlarmStaysListedUntilItIsAcknowledged() {
        RuleBench bench = new RuleBench(WARM)
                .live(0, "{f: a, t: 8}")
                .live(1, "{f: a, t: 1}")
                .live(2, "{f: a, t: 8}");

        // Acknowledges only the first alarm, identified by its start time.
        bench.act(3, new OperatorAction(Kind.SEEN, GROUP_A, "2026-03-02T08:00:00.000Z", "", 0, ""))
                .live(4, "{f: a, t: 1}");
        assertThat(bench.listed()).extracting(ListedAlarm::state).containsExactly("cleared");
        assertThat(bench.act(5, Kind.SEEN, GROUP_A).listed()).isEmpty();
    }

    @Test
    void readingQueuedBehindAnAcknowledgementIsNotLate() {
        RuleBench bench = new RuleBench(WARM + OPERATOR_ROUTES)
                .live(0, "{f: a, t: 8}")
                .act(9_000, Kind.SEEN, GROUP_A)
                .old(5_000, "{f: a, t: 1}");

        // The reading from 5_000 still clears the alarm, but its output is not dated before the acknowledgement.
        assertThat(bench.takeKeys()).containsExactly("raised 0", "seen 9000", "cleared 9000");
    }

    @Test
    void shelvedAlarmIsMutedUntilTheShelvingExpires() {
        RuleBench bench =
                new RuleBench(WARM + OPERATOR_ROUTES).live(0, "{f: a, t: 8}").act(10, Kind.SHELVE, GROUP_A);
        for (int time = 20; time < 30; time += 2) {
            bench.live(time, "{f: a, t: 1}").live(time + 1, "{f: a, t: 9}");
        }

        assertThat(bench.listed())
                .extracting(ListedAlarm::shelved)
                .containsExactly(new ListedAlarm.Shelving("ann", "2026-03-02T08:01:00.010Z", "repair"));
        // Shelving also acknowledges. The first alarm still clears, but later ones are muted until the shelving ends.
        assertThat(bench.until(70_000).takeKeys())
                .containsExactly("raised 0", "seen 10", "shelved 10", "cleared 20", "unshelved 60010", "raised 60010");
        assertThat(bench.raised()).singleElement().matches(alarm -> alarm.seen() == null);
    }

    @Test
    void microserviceCannotSendOperatorActions() {
        RuleBench bench =
                new RuleBench(WARM).live(0, "{f: a, t: 8}").live(1, "{f: a, t: 8, aion-operator: {action: forget}}");

        assertThat(bench.raised()).hasSize(1);
    }

    @Test
    void forgottenGroupIsClearedAndNoLongerWatched() {
        RuleBench bench =
                new RuleBench("alarm: {silence: 1s, by: f}").live(0, "{f: a}").act(2_000, Kind.FORGET, GROUP_A);

        assertThat(bench.until(9_000).takeKeys()).containsExactly("raised 1000", "cleared 2000");
        assertThat(bench.state.entries()).isEmpty();
    }

    @Test
    void clearDelayRestartsAfterARelapseOrAnInvalidReading() {
        RuleBench bench = new RuleBench("alarm: {when: t > 7, clearAfter: 5s}")
                .live(0, "{t: 8}")
                .live(1_000, "{t: 1}")
                .live(2_000, "{t: 8}")
                .live(7_000, "{t: 1}");

        // The delay starts at 1_000, 7_000 and 20_000. Only the last one runs for its full 5 s.
        assertThatThrownBy(() -> bench.live(8_000, "{}")).isInstanceOf(RuleRefusalException.class);
        assertThat(bench.live(20_000, "{t: 1}").until(60_000).takeKeys()).containsExactly("raised 0", "cleared 25000");
    }

    @Test
    void clearConditionHasNoEffectWhileTheRaiseConditionHolds() {
        RuleBench bench = new RuleBench("alarm: {when: bar > 180, until: $exists(reset) or bar < 185}");
        List.of(0, 1, 2, 3).forEach(time -> bench.live(time, "{bar: 182}"));

        assertThat(bench.live(4, "{reset: true}").takeKeys()).containsExactly("raised 0", "cleared 4");
    }

    @Test
    void erasedValueLeavesNoTraceAndAnAlarmThatMentionedItSurvives() {
        RuleBench bench = new RuleBench(WARM)
                .live(0, "{f: B-17, t: 8}")
                .live(1, "{f: B-17, t: 1}")
                .live(2, "{f: a, t: 8, at: [B-17]}")
                .act(3, Kind.SHELVE, GROUP_A);

        // B-17 is a person's badge. Fridge a's alarm mentions it, and is raised again without the erased reading.
        assertThat(bench.erase("B-17").state.entries().toString()).doesNotContain("B-17");
        assertThat(bench.until(70_000).raised()).extracting(ListedAlarm::text).containsExactly("a has {t} at {at[0]}");
    }
}
