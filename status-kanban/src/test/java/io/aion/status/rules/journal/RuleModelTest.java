package io.aion.status.rules.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.rules.LimitTable;
import io.aion.services.parser.ServicesParser;
import io.aion.status.rules.plan.RuleAdoption;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.status.rules.plan.RuleGroupPlanner;
import io.aion.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Model-based test that sends numbered readings through rules (built-in processing steps): computations, two chained
 * time windows and an alarm. A seed picks the repeats, kills, backlogs and changes of services.yml, and
 * {@code MeterModel} checks the outputs. A row is the output of a window, and the rules run together as one group.
 * {@code -Daion.seeds=10000} runs more seeds.
 */
class RuleModelTest {

    private static final long START = Instant.parse("2026-03-02T08:00:08Z").toEpochMilli();
    private static final int STEPS = 40;
    private static final int ALL = Integer.MAX_VALUE;

    /** {@code anyFile} fills the placeholders. A reading has a meter m, a number n, a counter c and a state s. */
    private static final String FILE = """
            microservices:
              first: {readyMade: {compute: {set: {hot: raw > 5}}}, nextService: {default: [{name: %s}, {name: high}]}}
              between: {readyMade: {compute: {by: m, keep: {n: 0}, forgetAfter: 3s}}, nextService: {default: [%s]}}
              short:
                readyMade: {window: {every: %s, wait: %s, empty: %s, by: m, time: at, fields: {n: [list], c: [increase], s: [seconds]}}}
                nextService: {default: [{name: wrap}]}
              wrap: {readyMade: {compute: {set: {row: $}}}, nextService: {default: [{name: long}]}}
              long: {readyMade: {window: {every: %s, fields: {row: [list]}}}}
              high: {readyMade: {alarm: {when: hot, by: m, time: at, %s}}}
            """;

    private final Map<String, List<RuleDefinition>> parsed = new HashMap<>();

    @Test
    void eachReadingCountsOnceWhateverHappens() {
        Seeds.forEach(200, random -> new Run(random).check());
    }

    @Test
    @Tag("more")
    void eachReadingCountsOnceForThousandsOfSeeds() {
        Seeds.forEach(3_000, random -> new Run(random).check());
    }

    /** With this seed, the window length changes back and forth while a meter sends nothing. */
    @Test
    void changeOfTheWindowLengthOpensNoWindowInThePast() {
        new Run(new Random(-9169551456201961536L)).check();
    }

    /**
     * How the rules take their input: at once, at most one kanban per reading, not at all, or not at all and with their
     * clocks stopped.
     */
    private enum Pace {
        LIVE,
        SLOW,
        HELD,
        DOWN
    }

    private final class Run {
        private final Random random;
        /** Whether windows without readings also produce a row. */
        private final boolean gapless;

        private final List<MeterModel> meters;
        private final SimulatedGroup group = new SimulatedGroup(START);
        private final List<List<RuleDefinition>> files = new ArrayList<>();
        private Pace pace = Pace.LIVE;
        private long now = START;

        Run(Random random) {
            this.random = random;
            gapless = random.nextBoolean();
            // Meter b lags by up to 8 s, but only if empty windows produce rows. Otherwise no rule can know that a
            // reading is still on its way.
            meters = List.of(new MeterModel("a", 0), new MeterModel("b", gapless ? random.nextInt(8_000) : 0));
        }

        void check() {
            apply(anyFile());
            meters.forEach(meter -> read(meter, false));
            for (int step = 0; step < STEPS; step++) {
                advance(1 + random.nextInt(random.nextInt(10) == 0 ? 12_000 : 1_500));
                read(pick(meters), false);
                disturb();
            }
            // Each meter sends a last reading, and enough time passes for all windows to close.
            pace = Pace.LIVE;
            advance(1_000);
            meters.forEach(meter -> read(meter, true));
            advance(90_000);

            // Each row of "long" lists the rows of "short" that it contains.
            List<?> rows = sentBy("long")
                    .<Object>flatMap(one -> ((List<?>) MeterModel.at(one, "row", "list")).stream())
                    .toList();
            for (MeterModel meter : meters) {
                Predicate<Object> isOfMeter = one -> MeterModel.at(one, "m").equals(meter.name);
                meter.checkRows(rows.stream().filter(isOfMeter).toList(), gapless);
                // 6 s is the longest delay ("for") of the alarm, so a hot period of that length must raise it.
                meter.checkAlarms(sentBy("high").filter(isOfMeter).toList(), 6_000);
            }
        }

        /** May redeliver kanban, kill and restart the group, apply a new or an earlier file, or change the pace. */
        private void disturb() {
            switch (random.nextInt(20)) {
                case 0 -> group.repeat(1 + random.nextInt(5));
                case 1 -> group.start(files.getLast());
                case 2, 3 -> apply(anyFile());
                case 4 -> apply(pick(files));
                case 5, 6 -> pace = pick(List.of(Pace.values()));
                case 7 -> pace = Pace.LIVE;
                default -> {}
            }
        }

        private void apply(List<RuleDefinition> file) {
            boolean killedMeanwhile = random.nextInt(4) == 0;
            if (!killedMeanwhile) {
                group.commit();
            }
            files.add(file);
            group.start(file);
        }

        private List<RuleDefinition> anyFile() {
            boolean direct = random.nextBoolean();

            String text = FILE.formatted(
                    direct ? "short" : "between",
                    direct ? "" : "{name: short}",
                    pick(List.of("3s", "5s", "20s")),
                    pick(List.of("1s", "4s")),
                    gapless,
                    pick(List.of("10s", "30s")),
                    pick(List.of("for: 0s", "for: 2s, clearAfter: 3s", "for: 6s, clearAfter: 1s")));
            return parsed.computeIfAbsent(
                    text,
                    _ -> Collections.max(
                            RuleGroupPlanner.plan(
                                    RuleAdoption.complete(ServicesParser.parse(text.getBytes(UTF_8), "services.yml")
                                            .file()
                                            .orElseThrow()),
                                    Map.of(),
                                    _ -> LimitTable.NONE,
                                    ""),
                            Comparator.comparingInt(List::size)));
        }

        private void read(MeterModel meter, boolean last) {
            group.enqueue(meter.name + now, meter.read(now, random, last), now);
            group.work(pace == Pace.LIVE ? ALL : pace == Pace.SLOW ? random.nextInt(2) : 0);
        }

        private void advance(long millis) {
            for (long left = millis; left > 0; left -= 1_000) {
                now += Math.min(left, 1_000);
                group.pass(Math.min(left, 1_000), pace == Pace.DOWN);
                group.work(pace == Pace.LIVE ? ALL : 0);
            }
        }

        private Stream<Object> sentBy(String rule) {
            return group.sent.stream()
                    .filter(one -> one.trail().service().equals(rule))
                    .map(one -> one.kanban().metadata());
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
