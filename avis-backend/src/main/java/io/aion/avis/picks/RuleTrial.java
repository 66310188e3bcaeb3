package io.aion.avis.picks;

import io.aion.avis.logs.lines.Block;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.PickRulesFile;
import io.aion.avis.picks.rules.RuleTimeBudget;
import io.aion.avis.picks.state.PickLimits;
import io.aion.avis.picks.state.PickTime;
import io.aion.avis.picks.state.PickView;
import io.aion.avis.picks.state.Picks;
import io.aion.spring.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.dao.DataAccessException;

/**
 * Shows which of the last day's log lines the given rules would have picked as important. Has no side effects.
 *
 * <p>It replays the stored lines through a temporary {@link Picks}, which groups similar lines and creates a
 * <em>pick</em> for each group that a rule selects. The lines are stored in <em>blocks</em>, each from one service. A
 * {@link PickTime} holds a wall-clock time and a monotonic time, and the replay takes both from the lines' timestamps.
 */
public final class RuleTrial {

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    /**
     * The approximate limit on the replayed lines, of which the newest are used. Replaying this many takes about 3 s.
     */
    private static final int MAX_LINES = 300_000;
    /** The time limit, because a user is waiting for the result. */
    private static final long TIME_LIMIT_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MAX_PICKS = 200;

    private final LineHistory history;
    private final Clock clock;

    /**
     * The picks that the rules would have produced.
     *
     * @param since the start of the tested time range
     * @param lines the number of tested lines
     */
    record Result(List<PickRules.Line> faults, String since, int lines, List<PickView> picks) {}

    public RuleTrial(LogWriter writer, BlockIndex index, LogStore store, Clock clock) {
        this.history = new LineHistory(writer, index, store);
        this.clock = clock;
    }

    /** Tests the rules in the given file content. Runs one test at a time, to limit CPU use. */
    synchronized Result run(byte[] content) throws InterruptedException {
        PickRulesFile.ParseResult parsed = PickRulesFile.parse(content);
        List<PickRules.Line> faults = new ArrayList<>(PickRules.Line.of(parsed.faults()));
        long now = clock.millis();
        if (parsed.rules().isEmpty()) {
            return new Result(faults, formatTimestamp(now - DAY_MILLIS), 0, List.of());
        }
        List<PickRule> rules = parsed.rules().get();
        history.awaitStored();
        try {
            return run(rules, now, faults);
        } catch (DataAccessException e) {
            throw ProblemException.unavailable(
                    "could not read log lines to test the rules on, because MongoDB did not respond. Try again later.");
        }
    }

    private Result run(List<PickRule> rules, long now, List<PickRules.Line> faults) {
        List<Block> blocks = history.newestBlocks(
                block -> block.arrivedAt() >= now - DAY_MILLIS
                        && rules.stream().anyMatch(rule -> rule.appliesTo(block.service())),
                MAX_LINES);
        long since = Math.max(
                now - DAY_MILLIS,
                blocks.stream().mapToLong(Block::minTimestamp).min().orElse(now - DAY_MILLIS));
        long deadline = System.nanoTime() + TIME_LIMIT_NANOS;
        int lineCount = 0;
        List<PickView> picks = new ArrayList<>();
        // Process each service separately, because blocks of different services overlap and time must not go backwards.
        Map<String, List<Block>> blocksByService =
                blocks.stream().collect(Collectors.groupingBy(Block::service, TreeMap::new, Collectors.toList()));
        // A silence rule fires when lines are missing, so include its service even if that has logged nothing.
        rules.stream()
                .filter(rule -> rule.silenceMillis() > 0)
                .forEach(rule -> blocksByService.putIfAbsent(rule.sourceService(), List.of()));
        for (Map.Entry<String, List<Block>> service : blocksByService.entrySet()) {
            // Allow 1,000 groups. Turn off the built-in detection and its learning period, so that only the rules
            // create picks. The rules' CPU budget never runs out, because its clock always returns 0.
            Picks trial = new Picks(new PickLimits(1_000, 0, true), new RuleTimeBudget(() -> 0));
            trial.setRules(
                    rules.stream()
                            .filter(rule -> rule.appliesTo(service.getKey()))
                            .toList(),
                    new PickTime(since, since));
            for (Block block : service.getValue()) {
                if (System.nanoTime() > deadline) {
                    faults.add(new PickRules.Line(
                            1,
                            "the test of the log rules timed out, so some log lines were not checked (add 'from: MICROSERVICE' to a rule to check only"
                                    + " that microservice's lines)"));
                    break;
                }
                lineCount += replayBlock(block, since, trial);
            }
            // Advance the monotonic time by 10 s, after which even an incomplete stack trace is evaluated. The other
            // arguments say that no service is stopped or blocked.
            trial.tick(new PickTime(now, now + 10_000), name -> false, false);
            // The argument true includes muted picks.
            picks.addAll(
                    trial.page(new PickView.Period(since, now + 1, now), true).picks());
        }
        picks.sort(Comparator.comparing(PickView::last).reversed());
        return new Result(
                faults, formatTimestamp(since), lineCount, picks.subList(0, Math.min(MAX_PICKS, picks.size())));
    }

    /** Replays a block's lines from the time {@code since} on, and returns their number. */
    private int replayBlock(Block block, long since, Picks trial) {
        int lineCount = 0;
        long latestTime = since;
        for (StoredLine line : history.readLines(block)) {
            long timestamp = LineHistory.plausibleTimestamp(block, line);
            if (timestamp >= since) {
                latestTime = Math.max(latestTime, timestamp);
                // Run the time-based checks as if no service had been stopped or blocked.
                trial.tick(new PickTime(latestTime, latestTime), name -> false, false);
                trial.add(line, new PickTime(latestTime, latestTime));
                lineCount++;
            }
        }
        return lineCount;
    }

    private static String formatTimestamp(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
