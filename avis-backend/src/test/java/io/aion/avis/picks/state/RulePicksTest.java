package io.aion.avis.picks.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests which log lines the user's rules pick as important, and when the rules send webhook notifications. From the
 * fixture: {@code say} logs a line for a service, {@code pass} advances the clock in milliseconds, {@code all} returns
 * the picks, and {@code due} the pending notifications. {@code away} simulates an outage of the log database.
 * {@code why} formats a pick as "severity reason {details} text".
 */
class RulePicksTest extends PicksFixture {

    @Test
    void rulesIgnoreLinesCountRepeatsAndDetectSilence() {
        rules("""
            rules:
              - {name: noise, pattern: harmless, severity: none}
              - {name: door, pattern: door open, times: 3 in 1m, severity: error, reason: somebody is in}
              - {name: pulse, from: heart, pattern: beat, silence: 5m}
            """);
        // "severity: none" suppresses this error. The first "door open" is too early to count toward 3 in 1m.
        say("reader", "ERROR harmless");
        say("reader", "door open");
        pass(2 * MINUTE);
        say("reader", "door open");
        say("reader", "door open");
        assertThat(all()).isEmpty();
        say("reader", "door open");
        say("heart", "beat");
        pass(4 * MINUTE);
        assertThat(all())
                .extracting(PicksFixture::why)
                .containsExactly("error rule {rule=door, text=somebody is in} door open");
        // A line that does not match "beat" does not end the silence.
        say("heart", "no");
        pass(2 * MINUTE);
        assertThat(all())
                .extracting(
                        view -> view.service() + " " + view.reason().values().get("rule"))
                .containsExactly("reader door", "heart pulse");
    }

    @Test
    void ruleNotifiesOnceEvenIfItsLinesWereAlreadyPicked() {
        rules("rules: [{name: door, pattern: door open, times: 3 in 10m, webhook: 'http://localhost/'}]");
        say("reader", "ERROR door open");
        say("reader", "ERROR door open");
        assertThat(due()).isEmpty();
        say("reader", "ERROR door open");
        assertThat(due())
                .singleElement()
                .satisfies(due -> assertThat(due.pick().reason().code()).isEqualTo("rule"));
        String id = due().getFirst().pick().id();
        picks.changes().markNotified(due().getFirst());
        say("reader", "ERROR door open");
        assertThat(due()).isEmpty();
        // After an acknowledgement, three new matches notify again.
        picks.changes().acknowledge(id, true);
        pass(11 * MINUTE);
        say("reader", "ERROR door open");
        say("reader", "ERROR door open");
        assertThat(due()).isEmpty();
        say("reader", "ERROR door open");
        assertThat(due()).hasSize(1);
    }

    /** Lines that differ only in a number form one group, which has one pick. */
    @Test
    void eachRuleOfAGroupNotifiesSeparatelyAndTheHighestSeverityIsShown() {
        rules("""
            rules:
              - {name: guests, field: {status: '401'}, severity: notice, webhook: 'http://localhost/'}
              - {name: faults, field: {status: '5..'}, severity: error, webhook: 'http://localhost/'}
            """);
        say("web", "GET /labels status=401");
        say("web", "GET /labels status=500");
        say("web", "GET /labels status=401");
        assertThat(due())
                .extracting(due -> due.rule().name() + " " + due.pick().severity() + " "
                        + due.pick().reason().values().get("rule") + ": "
                        + due.pick().text())
                .containsExactly(
                        "guests notice guests: GET /labels status=401", "faults error faults: GET /labels status=500");
        assertThat(due().getLast().pick().context())
                .filteredOn(PickView.Line::marked)
                .extracting(PickView.Line::text)
                .containsExactly("GET /labels status=500");
        picks.changes().markNotified(due().getFirst());
        assertThat(due()).extracting(due -> due.rule().name()).containsExactly("faults");
        picks.changes().markNotified(due().getFirst());
        // A rule notifies again only after an hour without a match. That happens to "faults", but not to "guests".
        for (int i = 0; i < 3; i++) {
            pass(50 * MINUTE);
            say("web", "GET /labels status=401");
            assertThat(due()).isEmpty();
        }
        say("web", "GET /labels status=500");
        assertThat(due()).extracting(due -> due.rule().name()).containsExactly("faults");
        assertThat(all())
                .singleElement()
                .satisfies(view -> assertThat(view.severity()).isEqualTo("error"));
    }

    @Test
    void loweredThresholdAppliesToLinesAlreadyCounted() {
        rules("rules: [{name: door, pattern: door open, times: 10 in 5m}]");
        for (int i = 0; i < 9; i++) {
            say("reader", "door open");
        }
        assertThat(all()).isEmpty();
        rules("rules: [{name: door, pattern: door open, times: 3 in 10m}]");
        say("reader", "door open");
        assertThat(all()).hasSize(1);
    }

    @Test
    void silenceSurvivesRestartsAndRuleChangesAndIsReportedOnce() {
        String rules = "rules: [{name: pulse, from: heart, pattern: beat, silence: 25h}]";
        rules(rules);
        say("heart", "beat");
        for (int night = 0; night < 2; night++) {
            pass(10 * HOUR);
            assertThat(all()).isEmpty();
            restart(rules);
        }
        rules(rules.replace("25h", "26h"));
        // 27 hours of silence in total, which exceeds the new limit.
        pass(7 * HOUR);
        String id = all().getFirst().id();
        // Once acknowledged, the same silence is not reported again.
        picks.changes().acknowledge(id, true);
        restart(rules);
        pass(30 * HOUR);
        rules(rules.replace("]", ", {name: other, pattern: x}]"));
        pass(30 * HOUR);
        assertThat(all()).isEmpty();
        // A new line starts a new silence.
        say("heart", "beat");
        pass(25 * HOUR);
        assertThat(all()).hasSize(1);
    }

    @Test
    void erasureAlsoRemovesPendingNotifications() {
        rules("rules: [{name: guests, pattern: anna, webhook: 'http://localhost/'}]");
        // The six later lines push "anna" out of the pick and its context, so only the notification still has the name.
        say("door", "ERROR face of anna");
        for (int i = 0; i < 6; i++) {
            say("door", "ERROR face of otto");
        }
        assertThat(due()).extracting(due -> due.pick().text()).containsExactly("face of anna");
        assertThat(all()).extracting(PickView::text).containsExactly("face of otto");
        picks.changes().erase(line -> line.text().contains("anna"));
        assertThat(picks.takeChanged().toString()).contains("face of").doesNotContain("face of anna");
    }

    @Test
    void silenceIsReportedAgainWhenItReachesARaisedThreshold() {
        String rules = "rules: [{name: pulse, from: heart, pattern: beat, silence: 5m}]";
        rules(rules);
        say("heart", "beat");
        pass(6 * MINUTE);
        picks.changes().acknowledge(all().getFirst().id(), true);
        away = true;
        pass(3 * MINUTE);
        away = false;
        rules(rules.replace("]", ", {name: other, pattern: x}]"));
        pass(6 * MINUTE);
        assertThat(all())
                .as("an outage or a new rule does not report the same silence again")
                .isEmpty();
        rules(rules.replace("5m", "1h"));
        // The outage does not count, so the silence lasts 6 + 6 + 40 = 52 minutes, and then 62.
        pass(40 * MINUTE);
        assertThat(all()).isEmpty();
        pass(10 * MINUTE);
        assertThat(all()).hasSize(1);
    }

    @Test
    void changingARulesPatternRestartsItsSilenceTimer() {
        String rules = "rules: [{name: pulse, from: heart, pattern: baet, silence: 5m}]";
        rules(rules);
        pass(6 * MINUTE);
        picks.changes().acknowledge(all().getFirst().id(), true);
        rules(rules.replace("baet", "beat"));
        pass(4 * MINUTE);
        assertThat(all()).isEmpty();
        pass(2 * MINUTE);
        assertThat(all()).hasSize(1);
    }

    @Test
    void aServiceHasTimeForItsFirstLineAfterARestart() {
        String rules = "rules: [{name: pulse, from: heart, pattern: beat, silence: 2m}]";
        rules(rules);
        say("heart", "beat");
        pass(50_000);
        restart(rules);
        // 130 s of silence exceed the limit of 2 minutes, but a restart adds a grace period.
        pass(80_000);
        assertThat(all()).isEmpty();
        pass(MINUTE);
        assertThat(all()).hasSize(1);
    }

    /** The log writer may report the outage before the first tick. */
    @Test
    void outageRightAfterARestartDoesNotResetASilence() {
        String rules = "rules: [{name: pulse, from: heart, pattern: beat, silence: 25h}]";
        rules(rules);
        say("heart", "beat");
        pass(20 * HOUR);
        // The machine has been up for 100 hours, so this is a restart without a reboot.
        restart(rules, 100 * HOUR);
        away = true;
        pass(1_000);
        away = false;
        pass(6 * HOUR);
        assertThat(all()).hasSize(1);
    }
}
