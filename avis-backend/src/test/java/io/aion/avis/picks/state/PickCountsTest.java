package io.aion.avis.picks.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Checks that the count of a pick (an important log line, grouped with similar lines) equals the number of its lines.
 * From the fixture: {@code say} logs a line for a service and adds it to {@code said}, {@code pass} advances the clock
 * in milliseconds, {@code rules} sets the user's rules for picking lines, and {@code all} returns the picks.
 */
class PickCountsTest extends PicksFixture {

    private void repeat(int times, String text) {
        for (int i = 0; i < times; i++) {
            say("reader", text);
        }
    }

    @Test
    void aBurstCountsFromItsFirstLine() {
        // The baseline: one "frame N read" line per minute for 40 minutes.
        work("reader", 40);
        pass(5 * MINUTE);
        repeat(60, "frame 7 read");
        assertThat(all())
                .extracting(view -> view.reason().code() + " " + view.count())
                .containsExactly("often 60");
        PickView.Page page = picks.page(new PickView.Period(now - 24 * HOUR, now + 1, now), false);
        // The 40 baseline lines belong to no pick.
        assertThat(page.other()).isEqualTo(40);
    }

    @Test
    void thresholdRuleAlsoCountsTheLinesThatReachedTheThreshold() {
        rules("rules: [{name: labels, pattern: no label, times: 10 in 5m}]");
        // These 4 lines leave the rule's 5-minute window, and do not count.
        repeat(4, "no label");
        pass(HOUR / 2);
        repeat(24, "no label");
        assertThat(all()).extracting(PickView::count).containsExactly(24);
    }

    @Test
    void similarLinesThatTheRuleDoesNotMatchAreNotCounted() {
        rules("rules: [{name: faults, field: {status: '500'}, times: 3 in 5m}]");
        for (int i = 0; i < 5; i++) {
            say("web", "GET /labels status=200");
            say("web", "GET /labels status=500");
        }
        assertThat(all()).extracting(PickView::count).containsExactly(5);
    }

    @Test
    void errorsCountOnceWhenARuleTakesThemOver() {
        rules("rules: [{name: labels, pattern: no label, times: 3 in 5m}]");
        repeat(5, "ERROR no label");
        assertThat(all()).extracting(PickView::count).containsExactly(5);
    }

    @Test
    void linePickedByARuleIsNotCountedAgainForACrash() {
        rules("rules: [{name: port, pattern: serial port}]");
        for (int run = 0; run < 3; run++) {
            say("reader", "no serial port");
            pass(1_000);
            // Instance 1 exits with code 1.
            picks.recordCrash("reader", 1, 1, now, said, moment());
            pass(5_000);
        }
        assertThat(all()).extracting(PickView::count).containsExactly(3);
    }

    @Test
    void failedStartOfSpringBootIsOneReadablePick() {
        say(
                "stock",
                "{\"message\":\"\\n***\\nAPPLICATION FAILED TO START\\n***\\nDescription:\\nPort in use.\",\"level\":\"ERROR\"}");
        pass(1_000);
        picks.recordCrash("stock", 1, 1, now, said, moment());
        pass(5_000);
        assertThat(all()).singleElement().satisfies(pick -> {
            assertThat(pick.text()).isEqualTo("Port in use.");
            assertThat(pick.context().getLast().text()).isEqualTo("Port in use.");
        });
    }

    @Test
    void failedStartInAPlainLogIsPickedByItsDescription() {
        "ERROR reporter :\n***\nAPPLICATION FAILED TO START\n***\nDescription:\nPort in use.\nAction:\nStop it."
                .lines()
                .forEach(line -> say("stock", line));
        pass(1_000);
        picks.recordCrash("stock", 1, 1, now, said, moment());
        assertThat(all()).extracting(PickView::text).contains("Port in use.");
    }

    @Test
    void ruleIgnoresColourCodesAndUnicodeNormalization() {
        rules("rules: [{name: check, pattern: '^Pr\u00FCfung failed', field: {status: '500'}}]");
        say("reader", "\u001B[1mPru\u0308fung\u001B[0m failed \u001B[36mstatus\u001B[0m=500");
        assertThat(all()).extracting(PickView::count).containsExactly(1);
    }
}
