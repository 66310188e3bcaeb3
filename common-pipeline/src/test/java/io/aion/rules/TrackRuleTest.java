package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.aion.kanban.Kanban;
import io.aion.services.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the rule {@code track}, which follows detected objects across camera frames and counts them at lines and in
 * zones. Coordinates run from 0,0 (top left) to 1,1, and an object's position is the bottom centre of its box.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings, {@code act} sends an
 * operator's action, and {@code clock} sets the error of the device's clock. {@code take} removes and returns the
 * outputs (or one field of each).
 */
class TrackRuleTest {

    /** A horizontal door line at y = 0.6, where moving down counts as "in", and a zone at the lower right. */
    private static final String SHOP =
            "track: {label: person, lines: {door: '0.3,0.6 0.7,0.6'}," + " zones: {press: '0.7,0.4 1,0.4 1,1 0.7,1'}}";

    private static final String ROAD = "track: {label: [car, truck], byLabel: true, lines: {road: '0.3,1 0.3,0'}}";

    private RuleBench bench = new RuleBench(SHOP);
    private long time;
    private long interval = 200;

    @Test
    void crossingDownwardsCountsAsInAndUpwardsAsOut() {
        // The first argument is x, and the others are the y of successive frames, 200 ms apart.
        walk(0.5, 0.5, 0.55, 0.6, 0.65, 0.7);
        assertThat(last("door")).isEqualTo(json("{in: 1, out: 0}"));

        walk(0.5, 0.65, 0.6, 0.55, 0.5);
        assertThat(last("door")).isEqualTo(json("{in: 1, out: 1}"));
    }

    @Test
    void standingOnTheLineCountsNothing() {
        // A crossing counts only beyond a tenth of the person's height, which is 0.03.
        walk(0.5, 0.55, 0.59, 0.62, 0.58, 0.62, 0.58, 0.61, 0.55);

        assertThat(last("door")).isEqualTo(json("{in: 0, out: 0}"));
    }

    @Test
    void passingBesideTheLineCountsNothing() {
        // The line starts at x = 0.3.
        walk(0.28, 0.5, 0.55, 0.59, 0.61);
        walk(0.32, 0.62, 0.65, 0.7);

        assertThat(last("door")).isEqualTo(json("{in: 0, out: 0}"));
    }

    @Test
    void twoPeopleKeepTheirIdsWhenTheyPassEachOther() {
        for (int i = 0; i < 12; i++) {
            frame(person(0.3 + i * 0.03, 0.5), person(0.64 - i * 0.03, 0.51));
        }

        assertThat(bench.take("boxes.0.id")).containsOnly(1L);
    }

    @Test
    void aFastCarIsCountedAlthoughItsLabelFlickers() {
        bench = new RuleBench("track: {label: [CAR, truck], lines: {road: '0.5,1 0.5,0'}}");
        for (int i = 0; i < 6; i++) {
            // The car covers its own length in each frame.
            frame(box(i % 2 == 0 ? "car" : "Truck", 0.9, 0.1 + i * 0.15, 0.5, 0.15, 0.08), person(i * 0.15, 0.9));
        }

        assertThat(bench.take().getLast().metadata())
                .containsEntry("road", json("{in: 1, out: 0}"))
                // The person has another label, and is not tracked.
                .satisfies(last -> assertThat(Metadata.get(last, "boxes.1.id")).isNull());
    }

    @Test
    void lowScoreBoxContinuesATrackButStartsNone() {
        String weak = box("person", 0.25, 0.5, 0.5, 0.06, 0.3);
        frame(weak);
        walk(0.5, 0.5, 0.5);
        frame(weak);

        // A track starts at a score of 0.4, and continues at 0.2.
        assertThat(bench.take("boxes.0.id")).containsExactly(null, 1L, 1L, 1L);
    }

    @Test
    void weakBoxKeepsAStayForAsLongAsItIsThere() {
        walk(0.8, 0.7, 0.7);
        repeat(300, weakPerson(0.8, 0.7));
        assertThat(last("press")).isEqualTo(json("{count: 1, seconds: 60.2}"));

        emptyFrames(7);
        assertThat(last("press.count")).isEqualTo(0L);
    }

    @Test
    void personWhoIsWeakAtFirstIsNoClutter() {
        repeat(4, weakPerson(0.8, 0.7));
        walk(0.8, 0.7, 0.7);
        repeat(50, weakPerson(0.8, 0.7));

        assertThat(last("press.count")).isEqualTo(1L);
    }

    /** The person hides the coat for a minute, and then leaves through a door behind it. */
    @Test
    void coatThatWasThereFirstKeepsNoStay() {
        repeat(10, weakPerson(0.8, 0.7));
        repeat(300, person(0.81, 0.72));
        repeat(13, weakPerson(0.8, 0.7));

        assertThat(last("press.count")).isEqualTo(0L);
    }

    @Test
    void coatIsRememberedAcrossAGapInTheFrames() {
        repeat(10, weakPerson(0.8, 0.7));
        repeat(10, person(0.81, 0.72));
        time += 5_000;
        repeat(10, person(0.81, 0.72));
        repeat(13, weakPerson(0.8, 0.7));

        assertThat(last("press.count")).isEqualTo(0L);
    }

    /** A traffic cone may reach a strong score for a moment. A person does so for longer. */
    @ParameterizedTest
    @CsvSource({"3, 0", "15, 1"})
    void barelyStrongBoxesMustLastBeforeWeakOnesKeepTheStay(int strongFrames, long count) {
        repeat(strongFrames, box("person", 0.45, 0.8, 0.7, 0.06, 0.3));
        repeat(50, weakPerson(0.8, 0.7));

        assertThat(last("press.count")).isEqualTo(count);
    }

    /** The picture's edge or a lintel hides the head, so the box only loses height. */
    @ParameterizedTest
    @CsvSource({"0, 0", "0.1, 11"})
    void personWhoLeavesAtTheTopIsCounted(double edge, int laterFrames) {
        bench = new RuleBench(
                "track: {label: person, byLabel: yes, lines: {door: '0,%s 1,%<s'}}".formatted(edge + 0.2));
        for (double foot = 0.6; foot > 0.07; foot -= 0.04) {
            frame(box("person", 0.9, 0.5, edge + foot, 0.1, Math.min(foot, 0.35)));
        }
        emptyFrames(laterFrames);
        assertThat(last("door.out")).isEqualTo(1L);

        emptyFrames(11);
        assertThat(last("door")).isEqualTo(json("{in: 0, out: 1, labels: {person: {in: 0, out: 1}}}"));
    }

    @Test
    void weakPersonBesideACoatKeepsTheStay() {
        String coat = weakPerson(0.8, 0.7);
        repeat(10, coat);
        repeat(5, coat, person(0.84, 0.7));
        repeat(50, coat, weakPerson(0.84, 0.7));

        assertThat(last("press.count")).isEqualTo(1L);
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "200, 2", "1000, 1"})
    void boxThatMissesTheLegsIsNoCrossing(long interval, int frames) {
        this.interval = interval;
        repeat(5, person(0.5, 0.64));
        repeat(frames, box("person", 0.8, 0.5, 0.56, 0.06, 0.22));
        repeat(5, person(0.5, 0.64));

        assertThat(last("door")).isEqualTo(json("{in: 0, out: 0}"));
    }

    @Test
    void oneFrameBeyondTheLineIsACrossingAtOneFrameASecond() {
        interval = 1000;
        walk(0.5, 0.8, 0.67, 0.54);

        assertThat(last("door")).isEqualTo(json("{in: 0, out: 1}"));
    }

    /** Seen at eye level, the head of a person who walks away stays at one height. */
    @Test
    void personWhoShrinksIntoTheDistanceIsCounted() {
        interval = 1000;
        for (double foot : new double[] {0.8, 0.66, 0.55, 0.5}) {
            frame(box("person", 0.9, 0.5, foot, 0.1, foot - 0.1));
        }

        assertThat(last("door")).isEqualTo(json("{in: 0, out: 1}"));
    }

    @Test
    void objectIsCountedUnderTheLabelOfItsWholeTrack() {
        bench = new RuleBench(ROAD);
        // The van looks like a car until it has crossed the line.
        for (int i = 0; i < 12; i++) {
            frame(box(i < 5 ? "car" : "Truck", 0.9, 0.1 + i * 0.07, 0.5, 0.15, 0.08));
            bench.change(ROAD);
        }
        assertThat(last("road"))
                .isEqualTo(json("{in: 1, out: 0, labels: {car: {in: 0, out: 0}, truck: {in: 0, out: 0}}}"));

        emptyFrames(11);
        assertThat(last("road.labels")).isEqualTo(json("{car: {in: 0, out: 0}, truck: {in: 1, out: 0}}"));
    }

    @Test
    void objectThatParksInViewIsCountedAfterTenSecondsAndKeepsItsLabel() {
        bench = new RuleBench(ROAD);
        for (double x : new double[] {0.2, 0.25, 0.3, 0.33, 0.35}) {
            frame(box("car", 0.9, x, 0.5, 0.15, 0.08));
        }
        repeat(50, box("car", 0.9, 0.35, 0.5, 0.15, 0.08));
        assertThat(last("road.labels.car.in")).isEqualTo(1L);

        repeat(200, box("truck", 0.9, 0.35, 0.5, 0.15, 0.08));
        for (double x : new double[] {0.33, 0.3, 0.25, 0.2}) {
            frame(box("truck", 0.9, x, 0.5, 0.15, 0.08));
        }
        assertThat(last("road.labels")).isEqualTo(json("{car: {in: 1, out: 1}, truck: {in: 0, out: 0}}"));
    }

    @Test
    void gapInTheFramesLosesNoCrossingOfALabel() {
        bench = new RuleBench(ROAD);
        for (double x : new double[] {0.2, 0.28, 0.36}) {
            frame(box("car", 0.9, x, 0.5, 0.15, 0.08));
        }
        time += 60_000;
        frame();

        assertThat(last("road.labels.car.in")).isEqualTo(1L);
    }

    /** The step is in lengths of the object for each frame. Several objects follow each other at two lengths, as on a belt. */
    @ParameterizedTest
    @CsvSource({"0.9, 1, false", "1.2, 1, true", "3, 1, true", "0.5, 20, false", "1.3, 20, true"})
    void objectsThatAreTooFastRaiseAHealthAlert(double step, int objects, boolean isRaised) {
        bench = new RuleBench(ROAD);
        for (int i = 0; i < 120; i++) {
            double first = i * step * 0.06;
            frame(IntStream.range(0, objects)
                    .mapToDouble(n -> first - n * 0.12)
                    .filter(x -> x > 0.03 && x < 0.97)
                    .mapToObj(x -> box("car", 0.9, x, 0.5, 0.06, 0.05))
                    .toArray(String[]::new));
        }
        Rule rule = RuleBench.rule(ROAD);

        assertThat(rule.healthAlert(bench.state, RuleBench.ZERO + time).isPresent())
                .isEqualTo(isRaised);
        assertThat(Long.valueOf(objects).equals(last("road.in"))).isNotEqualTo(isRaised);
        assertThat(rule.healthAlert(bench.state, RuleBench.ZERO + time + 600_000))
                .isEmpty();
    }

    /** An object has left a zone when it has not been seen there for 1.2 s. */
    @Test
    void missingDetectionsForASecondDoNotEndAStay() {
        walk(0.8, 1, 1, 1);
        emptyFrames(5);
        assertThat(last("press")).isEqualTo(json("{count: 1, seconds: 0.4}"));

        walk(0.8, 1);
        assertThat(last("press")).isEqualTo(json("{count: 1, seconds: 1.6}"));

        emptyFrames(7);
        assertThat(last("press")).isEqualTo(json("{count: 0, seconds: 0.0}"));
    }

    @Test
    void camerasNeverMix() {
        for (double y : new double[] {0.5, 0.55, 0.6, 0.65}) {
            time += 200;
            bench.live(time, "{camera: a, boxes: [" + person(0.5, y) + "]}");
            bench.send(RuleBench.kanban("{boxes: [" + person(0.5, 0.65) + "]}"), "own", time);
        }

        // The last frame of each camera. A frame without the field "camera" belongs to its sender, "own".
        assertThat(bench.take().subList(6, 8))
                .extracting(out -> out.metadata().get("camera"), out -> Metadata.get(out.metadata(), "door.in"))
                .containsExactly(tuple("a", 1L), tuple("own", 0L));
    }

    @ParameterizedTest
    @CsvSource({"2000", "-60000"})
    void nothingIsCountedAcrossAGapOrAClockJump(long jump) {
        walk(0.5, 0.55, 0.55);
        // The person crosses during the jump, which is not counted. The way back is.
        bench.clock(jump);
        walk(0.5, 0.64, 0.65);
        assertThat(last("door")).isEqualTo(json("{in: 0, out: 0}"));

        walk(0.5, 0.6, 0.55);
        assertThat(last("door")).isEqualTo(json("{in: 0, out: 1}"));
    }

    @Test
    void anOvertakenFrameIsPassedOnWithoutMovingATrack() {
        walk(0.5, 0.5, 0.55, 0.6, 0.65);
        // An older frame arrives late, with the person still before the line.
        bench.old(time - 300, "{camera: a, boxes: [" + person(0.5, 0.56) + "]}");

        assertThat(last("door")).isEqualTo(json("{in: 1, out: 0}"));
    }

    /** The camera sends nothing for a minute, twice. Only frames without the person clear the alarm. */
    @Test
    void cameraOutageClearsNoAlarm() {
        RuleBench alarm = new RuleBench("alarm: {when: press.seconds >= 1}");
        Runnable forward = () -> bench.take()
                .forEach(
                        out -> alarm.until(out.time() - RuleBench.ZERO).old(out.time() - RuleBench.ZERO, out.kanban()));
        walk(0.8, 0.7, 0.7, 0.7, 0.7, 0.7, 0.7);
        time += 60_000;
        emptyFrames(2);
        walk(0.8, 0.7, 0.7, 0.7, 0.7, 0.7, 0.7, 0.7);
        forward.run();
        assertThat(alarm.take()).extracting(RuleOutput::key).containsExactly("raised");

        time += 60_000;
        emptyFrames(8);
        forward.run();
        assertThat(alarm.take()).extracting(RuleOutput::key).containsExactly("cleared");
    }

    @Test
    void anEditKeepsTheTotalsAndCountsNobodyWhoStandsStill() {
        walk(0.5, 0.5, 0.55, 0.6, 0.65, 0.65);
        // The line moves past the person.
        bench.change(SHOP.replace("0.3,0.6 0.7,0.6", "0.3,0.8 0.7,0.8"));
        walk(0.5, 0.65, 0.65);
        assertThat(last("door")).isEqualTo(json("{in: 1, out: 0}"));

        // The line is renamed, and then gets its name back.
        bench.change(SHOP.replace("door", "gate"));
        walk(0.5, 0.65);
        bench.change(SHOP);
        walk(0.5, 0.65);
        assertThat(last("door")).isEqualTo(json("{in: 1, out: 0}"));

        // Only an operator's "forget" resets the totals.
        bench.act(time, OperatorAction.Kind.FORGET, Map.of());
        walk(0.5, 0.65);
        assertThat(last("door")).isEqualTo(json("{in: 0, out: 0}"));
    }

    /** The interval is in milliseconds. Fewer than two frames a second are too few. */
    @ParameterizedTest
    @CsvSource({"500, false", "1000, true", "30000, true"})
    void aSlowCameraRaisesAHealthAlert(long interval, boolean isRaised) {
        for (int i = 0; i < 20; i++) {
            bench.live(time += interval, "{camera: gate, boxes: []}");
        }

        assertThat(RuleBench.rule(SHOP)
                        .healthAlert(bench.state, RuleBench.ZERO + time)
                        .orElse("")
                        .contains("'gate'"))
                .isEqualTo(isRaised);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {camera: a}                                            | no field boxes
            {boxes: null}                                          | boxes is null
            {boxes: [{label: person, box: [10, 20, 110, 220]}]}    | boxes[0].box
            {boxes: [{label: person, box: [0.5, 0.5, 0.1, 0.2]}]}  | boxes[0].box
            {boxes: [7]}                                           | boxes[0].box
            {boxes: [{label: a, score: 80, box: [0, 0, 1, 1]}]}    | boxes[0].score
            {boxes: [{class: person, box: [0, 0, 1, 1]}]}          | boxes[0].label
            """)
    void anUnusableFrameIsRefusedAndChangesNothing(String frame, String reason) {
        walk(0.5, 0.5, 0.55);
        assertThatThrownBy(() -> bench.old(time + 100, frame)).hasMessageContaining(reason);
        walk(0.5, 0.6, 0.65);

        assertThat(last("door.in")).isEqualTo(1L);
    }

    @Test
    void framesWithTheSameKanbanTimeNeedATimeField() {
        bench.old(0, "{boxes: []}");
        assertThatThrownBy(() -> bench.old(0, "{boxes: []}")).hasMessageContaining("'time'");

        bench = new RuleBench(SHOP.replace("label:", "time: taken, label:"));
        for (int i = 0; i < 4; i++) {
            bench.old(0, "{taken: " + (RuleBench.ZERO + i * 200) + ", boxes: [" + person(0.5, 0.5 + i * 0.05) + "]}");
        }
        assertThat(last("door.in")).isEqualTo(1L);
    }

    @Test
    void boxesAndTracksAreBounded() {
        Map<String, ?> box = json(person(0.5, 0.5));
        assertThatThrownBy(() -> bench.old(0, Kanban.of(Map.of("boxes", Collections.nCopies(301, box)))))
                .hasMessageContaining("at most 300");

        for (int row = 1; row <= 4; row++) {
            double y = row * 0.2;
            frame(IntStream.range(0, 300)
                    .mapToObj(i -> box("person", 0.9, i / 300.0, y, 0.002, 0.01))
                    .toArray(String[]::new));
        }
        // The rule keeps at most twice as many tracks as a frame may have boxes.
        assertThat((List<?>) bench.state.value("a").get("tracks")).hasSize(600);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            lines: {a: '0.1,0.1 320,200'}                      | '320,200'   | 34
            lines: {a: '0.1,0.1'}                              | 2 different | 26
            lines: {a: '0.1,0.1 0.10,0.1'}                     | 2 different | 26
            zones: {a: '0,0 1,1'}                              | has 2       | 26
            zones: {a: '0,0 1,1 1,0 0,1'}                      | cross       | 26
            zones: {a: '0,0 0.5,0.5 1,1'}                      | no area     | 26
            byLabel: true                                      | needs 'label' | 24
            lines: {boxes: '0,0 1,1'}                          | 'boxes'     | 30
            zones: {a: '0,0 1,0 1,1'}, lines: {a: '0,0 1,1'}   | both        | 26
            """)
    void aBadShapeIsAnErrorWithItsPlace(String settings, String words, int column) {
        // Each case has the settings, a part of the error message, and the error's column in the YAML line.
        List<Fault> faults = RuleBench.parse("track: {" + settings + "}").faults();

        assertThat(faults).singleElement().asString().contains(words);
        assertThat(faults.getFirst().column()).isEqualTo(column);
    }

    /** Sends one frame for each y, with a person at that x and y. */
    private void walk(double x, double... ys) {
        for (double y : ys) {
            frame(person(x, y));
        }
    }

    private void emptyFrames(int frames) {
        repeat(frames);
    }

    private void repeat(int frames, String... boxes) {
        IntStream.range(0, frames).forEach(_ -> frame(boxes));
    }

    /** Sends the next frame of the camera "a", one interval after the previous one. */
    private void frame(String... boxes) {
        bench.live(time += interval, "{camera: a, boxes: [" + String.join(", ", boxes) + "]}");
    }

    /** Returns a field of the latest output. */
    private @Nullable Object last(String path) {
        return Metadata.get(bench.take().getLast().metadata(), path);
    }

    private static String person(double x, double y) {
        return box("Person", 0.9, x, y, 0.06, 0.3);
    }

    private static String weakPerson(double x, double y) {
        return box("Person", 0.3, x, y, 0.06, 0.3);
    }

    private static String box(String label, double score, double x, double y, double width, double height) {
        return String.format(
                Locale.ROOT,
                "{label: %s, score: %.2f, box: [%.4f, %.4f, %.4f, %.4f]}",
                label,
                score,
                x - width / 2,
                y - height,
                x + width / 2,
                y);
    }
}
