package io.aion.avis.picks.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.lines.StoredLine;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests why a log line becomes a pick (an important line): it is an error, new, unusually frequent, or the last before
 * a crash ("before-end"). From the fixture: {@code say} logs a line for a service and adds it to {@code said},
 * {@code work} logs one routine line per minute for that many minutes, {@code pass} advances the clock in milliseconds,
 * and {@code all} returns the picks. {@code why} formats a pick as "severity reason {details} text". The clock starts
 * at 10:00, and the learning period is one hour.
 */
class PickReasonsTest extends PicksFixture {

    @Test
    void similarErrorsAreCountedInOnePick() {
        say("reader", "INFO loading labels.onnx");
        say("reader", "ERROR no such file: labels.onnx");
        say("writer", "WARN slow");
        say("reader", "ERROR no such file: other.onnx");
        assertThat(all()).singleElement().satisfies(view -> {
            assertThat(view.count()).isEqualTo(2);
            // The instance number.
            assertThat(view.number()).isEqualTo(1);
            assertThat(why(view)).isEqualTo("error error {} no such file: other.onnx");
            // The three lines of "reader".
            assertThat(view.context()).hasSize(3);
        });
    }

    @Test
    void eachExceptionInAJsonLineIsItsOwnPick() {
        String header = "the handler failed on kanban 019a0b1c-2d3e of flow 019a0b1c-2d3e";
        // The exception comes long after the characters that a pick keeps of a line.
        String traceback = header + ":\nTraceback (most recent call last):\n"
                + "  File \"checker.py\", line 5, in ratio\n    return good / all\n".repeat(40);
        sayJson(Map.of("message", traceback + "ZeroDivisionError: division by zero"));
        sayJson(Map.of("message", traceback + "KeyError: 'lot'"));
        sayJson(Map.of("message", traceback + "KeyError: 'line'"));
        sayJson(Map.of("message", header + ":\nTypeError: lot is undefined\n    at handle (/app/main.js:3:9)"));
        sayJson(Map.of("message", header + ":\nthe scale is not tared"));
        sayJson(Map.of(
                "message",
                header,
                "stack_trace",
                "a.Outer: failed\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: locked\n\tat a.D.e(D.java:2)"));
        sayJson(Map.of("message", "no label\nsee the camera"));
        assertThat(all())
                .extracting(view -> view.count() + " " + view.text())
                .containsExactlyInAnyOrder(
                        "1 ZeroDivisionError: division by zero",
                        "2 KeyError: 'line'",
                        "1 TypeError: lot is undefined",
                        "1 the scale is not tared",
                        "1 java.io.IOException: locked",
                        "1 no label");
    }

    private void sayJson(Map<String, String> fields) {
        say(
                "checker",
                "{\"level\":\"ERROR\","
                        + JsonMapper.shared().writeValueAsString(fields).substring(1));
    }

    @Test
    void newMessageIsPickedOnlyAfterTheLearningPeriod() {
        say("reader", "the lens is dirty");
        work("reader", 70);
        assertThat(all()).isEmpty();
        // This message is already known from the learning period.
        say("reader", "the lens is dirty");
        say("reader", "battery at 5 percent");
        assertThat(all())
                .extracting(PicksFixture::why)
                .containsExactly("notice new {since=2026-01-31T10:00:00Z} battery at 5 percent");
    }

    @Test
    void burstOfAMessageIsPicked() {
        work("reader", 40);
        for (int i = 0; i < 60; i++) {
            say("reader", "frame " + i + " read");
        }
        assertThat(all())
                .extracting(PicksFixture::why)
                .singleElement()
                .asString()
                .startsWith("warning often {factor=");
    }

    @Test
    void unusualSilenceOrLogVolumeIsPicked() {
        work("reader", 60);
        // A silence needs at least 10 minutes. The last line was at 10:59, so this makes 9.
        pass(8 * MINUTE);
        assertThat(all()).isEmpty();
        pass(2 * MINUTE);
        assertThat(all()).extracting(PicksFixture::why).containsExactly("warning silent {since=2026-01-31T10:59:00Z} ");
        // "loud" needs at least 1,000 lines in 5 minutes.
        for (int i = 0; i < 1_200; i++) {
            say("reader", "x" + "y".repeat(i % 7) + " z");
        }
        assertThat(all()).extracting(view -> view.reason().code()).contains("loud");
    }

    @Test
    void silenceOfAStoppedMicroserviceIsNotPicked() {
        work("reader", 60);
        // The service is stopped.
        rests = true;
        pass(HOUR);
        pass(HOUR);
        assertThat(all()).isEmpty();
    }

    @Test
    void noSilenceIsReportedWhileMongoDbIsUnreachable() {
        rules("rules: [{name: pulse, from: reader, pattern: frame, silence: 30m}]");
        work("reader", 60);
        // MongoDB, which stores the log lines, is unreachable.
        away = true;
        pass(HOUR);
        pass(HOUR);
        away = false;
        assertThat(all()).isEmpty();
        say("reader", "frame 1 read");
        pass(31 * MINUTE);
        assertThat(all())
                .as("after the outage, a real silence is still detected")
                .extracting(view -> view.reason().code())
                .containsExactlyInAnyOrder("silent", "rule");
    }

    @Test
    void lastLinesBeforeACrashArePicked() {
        say("reader", "loading labels.onnx");
        say("reader", "Traceback (most recent call last):");
        say("reader", "  File \"/app/reader.py\", line 3, in <module>");
        say("reader", "KeyError: 'labels'");
        assertThat(picks.isKnownCrash("reader", 1, now, moment())).isFalse();
        // The arguments are the service, instance number, exit code, exit time, last lines and current time.
        picks.recordCrash("reader", 1, 1, now, said, moment());
        assertThat(picks.isKnownCrash("reader", 1, now, moment())).isTrue();
        pass(MINUTE);
        say("reader", "bye");
        picks.recordCrash("reader", 1, 3, now, said.subList(4, 5), moment());
        assertThat(all())
                .extracting(view -> view.count() + " " + view.reason().code() + " " + view.text())
                .containsExactlyInAnyOrder("1 before-end bye", "1 before-end KeyError: 'labels'");
    }

    @Test
    void crashIsListedEvenIfTheLastErrorIsOld() {
        // "severity: none" makes a rule suppress its lines.
        rules("rules: [{name: noise, pattern: harmless, severity: none}]");
        say("reader", "ERROR no labels");
        say("writer", "ERROR no disk");
        List<StoredLine> ofWriter = said.subList(1, 2);
        pass(1_000);
        pass(48 * HOUR);
        // After 48 hours, the two errors are outside the listed day. Each crash picks its last unsuppressed line.
        picks.recordCrash("writer", 1, 137, now, ofWriter, moment());
        say("reader", "frame 1 read");
        say("reader", "ERROR harmless");
        picks.recordCrash(
                "reader",
                1,
                137,
                now,
                said.stream()
                        .filter(line -> line.line().service().equals("reader"))
                        .toList(),
                moment());
        assertThat(all())
                .extracting(view -> view.count() + " " + view.reason().code() + " " + view.text())
                .containsExactlyInAnyOrder("1 before-end frame 1 read", "1 before-end no disk");
    }

    /** Simulates a program that logs only why it retries. */
    @Test
    void crashIsListedEvenIfARuleIgnoresItsLines() {
        rules("rules: [{name: harmless, pattern: reset by peer, severity: none}]");
        say("reader", "ERROR connection reset by peer");
        say("reader", "ERROR connection reset by peer");
        assertThat(all()).isEmpty();
        picks.recordCrash("reader", 1, 1, now, said, moment());
        assertThat(all())
                .extracting(PickReasonsTest::why)
                .containsExactly("error before-end {code=1, times=1} connection reset by peer");
    }

    /** The picker may lag slightly behind the store. */
    @Test
    void errorProcessedAfterItsCrashCountsOnce() {
        say("reader", "loading labels.onnx");
        StoredLine error = new StoredLine(
                ++place,
                1,
                new LogLine(
                        "reader",
                        1,
                        StandardStream.ANY,
                        LevelDetector.detect("ERROR no labels"),
                        now,
                        "ERROR no labels"));
        picks.recordCrash("reader", 1, 1, now, List.of(error), moment());
        picks.add(error, moment());
        assertThat(all())
                .extracting(view -> view.count() + " " + view.reason().code() + " " + view.text())
                .containsExactly("1 before-end no labels");
    }

    @Test
    void settingTheClockBackHidesNoCrashOrNotification() {
        rules("rules: [{name: door, pattern: door open, webhook: 'http://localhost/'}]");
        say("reader", "ERROR no labels");
        say("reader", "door open");
        picks.recordCrash("reader", 1, 1, now, said, moment());
        long end = now;
        pass(1_000);
        now -= 24 * HOUR;
        setBack += 24 * HOUR;
        // The rule's webhook notification is still pending.
        assertThat(due()).hasSize(1);
        assertThat(picks.isKnownCrash("reader", 1, end - 24 * HOUR, moment()))
                .as("the same crash, dated by the changed clock")
                .isTrue();
        // A crash at the current time is new, although its date is before the known one.
        assertThat(picks.isKnownCrash("reader", 1, now, moment())).isFalse();
    }

    @Test
    void erasedTextIsRemovedFromTheStoredPicks() {
        say("reader", "ERROR face of anna");
        say("reader", "ERROR face of otto");
        PickView both = all().getFirst();
        assertThat(both.pattern()).isEqualTo("face of <*>");
        picks.changes().acknowledge(both.id(), true);
        // Splits the group of similar lines by word 2, the name, so that "anna" becomes part of a stored pattern.
        assertThatNoException().isThrownBy(() -> picks.changes().split(both.group(), 2));
        say("reader", "ERROR face of anna");
        say("reader", "ERROR face of otto");
        say("reader", "anna came in");
        pass(1_000);
        // takeChanged returns the unsaved state, and erase returns whether it deleted anything.
        picks.takeChanged();
        assertThat(picks.changes().erase(line -> line.text().contains("anna"))).isTrue();
        assertThat(picks.changes().erase(line -> line.text().contains("anna"))).isFalse();
        assertThat(picks.takeChanged().toString()).contains("otto").doesNotContain("anna");
        say("reader", "ERROR face of anna");
        // A new line is picked again. The pick of "otto" is gone, because its context mentioned "anna".
        assertThat(all()).extracting(PickView::text).containsExactly("face of anna");
    }

    /** Simulates the erasure of a microservice's lines in a time range. */
    @Test
    void erasureKeepsAPickThatAlsoHasLaterLines() {
        say("reader", "ERROR no labels");
        say("reader", "ERROR no camera");
        long end = now + 1;
        pass(HOUR);
        for (int i = 0; i < 5; i++) {
            say("reader", "ERROR no camera");
        }
        pass(1_000);
        assertThat(picks.changes().erase(line -> line.timestamp() < end)).isTrue();
        assertThat(all()).extracting(PickView::text).containsExactly("no camera");
    }

    /** Simulates unnamed containers, each of which appears as a different service. */
    @Test
    void manyOneOffServicesEvictNoPicks() {
        for (int i = 1; i <= 50; i++) {
            say("reader", "ERROR " + "x".repeat(i));
        }
        for (int i = 0; i < 400; i++) {
            for (String text : List.of("begin", "first frame read", "second", "bye for now")) {
                say("run-" + i, text);
            }
        }
        say("reader", "ERROR no labels");
        // All 51 errors of "reader" remain, although the fixture allows only 1,000 groups of similar lines.
        assertThat(all()).hasSize(51);
        assertThat(picks.takeChanged().stream()
                        .mapToInt(one -> one.groups().groups().size())
                        .sum())
                .isBetween(900, 1_000);
    }

    @Test
    void manyOneOffServicesEvictNoPatternsOfABusyService() {
        List<String> busy = IntStream.range(1, 41).mapToObj("x"::repeat).toList();
        busy.forEach(text -> say("reader", text));
        for (int i = 0; i < 400; i++) {
            for (String text : List.of("begin", "first frame read", "second", "bye for now")) {
                say("run-" + i, text);
            }
            pass(1_000);
            busy.forEach(text -> say("reader", text));
        }
        pass(1_000);
        // Groups are numbered from 1. A next number of 41 means that none of the 40 was evicted and created again.
        assertThat(picks.takeChanged())
                .filteredOn(one -> one.name().equals("reader"))
                .singleElement()
                .satisfies(one ->
                        assertThat(one.groups().next()).as("next group number").isEqualTo(41));
    }

    @Test
    void unpickedGroupsOfAnyServiceAreEvictedBeforePicks() {
        // 25 services with 38 errors and 3 routine lines each exceed the limit of 1,000 groups.
        for (int service = 0; service < 25; service++) {
            for (int i = 1; i <= 38; i++) {
                say("s" + service, "ERROR " + "x".repeat(i));
            }
            say("s" + service, "begin");
            say("s" + service, "frame read");
            say("s" + service, "bye for now");
        }
        assertThat(all().size()).isEqualTo(25 * 38);
    }

    /** Simulates a kill: the stored state is restored, and then all lines are read again. */
    @Test
    void eachLineCountsOnceOverARestart() {
        // This line starts the trace's entry, so only the second "ERROR one" is a pick of its own.
        say("reader", "ERROR one");
        say("reader", "Traceback (most recent call last):");
        List<StoredService> stored = picks.takeChanged();
        say("reader", "  File \"/app/reader.py\", line 3, in <module>");
        say("reader", "KeyError: 'labels'");
        say("reader", "ERROR one");
        picks = none();
        stored.forEach(one -> picks.restore(one, moment()));
        said.forEach(line -> picks.add(line, moment()));
        picks.markCaughtUp();
        said.forEach(line -> picks.add(line, moment()));
        assertThat(all())
                .extracting(view -> view.count() + " " + view.text())
                .containsExactlyInAnyOrder("1 KeyError: 'labels'", "1 one");
        assertThat(picks.page(new PickView.Period(0, now + 1, now), false).lines())
                .isEqualTo(5);
    }
}
