package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.avis.picks.rules.RuleTimeBudget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Base class for tests that log lines on a simulated clock and check the resulting picks (important log lines). {@code
 * say} logs a line, {@code pass} advances the clock, and {@code all} returns the picks.
 */
abstract class PicksFixture {

    static final long MINUTE = Duration.ofMinutes(1).toMillis();
    static final long HOUR = 60 * MINUTE;

    Picks picks = none();
    long now = Instant.parse("2026-01-31T10:00:00Z").toEpochMilli();
    long place;
    boolean rests;
    /** Whether MongoDB is unreachable. */
    boolean away;

    final List<StoredLine> said = new ArrayList<>();

    static Picks none() {
        return new Picks(new PickLimits(1_000, HOUR, false), new RuleTimeBudget(() -> 0));
    }

    /** How far the wall clock has been set back, in milliseconds. */
    long setBack;

    PickTime moment() {
        return new PickTime(now, now + setBack);
    }

    void say(String service, String text) {
        StoredLine line = new StoredLine(
                ++place, 1, new LogLine(service, 1, StandardStream.ANY, LevelDetector.detect(text), now, text));
        said.add(line);
        picks.add(line, moment());
    }

    void pass(long millis) {
        now += millis;
        picks.tick(moment(), name -> rests, away);
    }

    /** Logs one ordinary line per minute. */
    void work(String service, int minutes) {
        for (int i = 0; i < minutes; i++) {
            say(service, "frame " + i + " read");
            pass(MINUTE);
        }
    }

    void rules(String text) {
        picks.setRules(
                PickRulesFile.parse(text.getBytes(StandardCharsets.UTF_8))
                        .rules()
                        .orElseThrow(),
                moment());
    }

    List<PickView> all() {
        pass(1_000);
        return picks.page(new PickView.Period(now - 24 * HOUR, now + 1, now), false)
                .picks();
    }

    static String why(PickView view) {
        return view.severity() + " " + view.reason().code() + " "
                + new TreeMap<>(view.reason().values()) + " " + view.text();
    }

    List<Picks.PendingNotification> due() {
        pass(1_000);
        return picks.pendingNotifications(new PickView.Period(now - 24 * HOUR, now + 1, now));
    }

    void restart(String rules) {
        restart(rules, 0);
    }

    /**
     * Restarts from the stored state.
     *
     * @param uptime the machine's uptime in milliseconds, which is 0 after a reboot
     */
    void restart(String rules, long uptime) {
        List<StoredService> stored = picks.takeChanged();
        picks = none();
        setBack = uptime - now;
        rules(rules);
        stored.forEach(one -> picks.restore(one, moment()));
    }
}
