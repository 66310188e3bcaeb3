package io.aion.avis.picks.state;

import io.aion.avis.picks.groups.BurstCounter;
import io.aion.avis.picks.groups.MessageGroups;
import io.aion.avis.picks.rules.PickRuleEvaluator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The stored progress and statistics with which AION picks the important lines from one service's log. The component
 * names are part of the storage format.
 *
 * @param since when this state was created, normally at the service's first line, in epoch milliseconds
 * @param last the sequence number of the last processed line
 * @param waiting for each output stream, the sequence number at which an unfinished log entry begins, such as a stack
 *     trace that may get more lines
 * @param microservice whether AION runs the service
 * @param pace the line rate, counted per five minutes to detect bursts
 * @param longestPause the longest gap between two lines, in milliseconds
 * @param ends the last crash time of each instance, in epoch milliseconds. Each concurrent copy of an instance has its
 *     own entry
 * @param lines the line counts, from {@link io.aion.avis.picks.groups.CountHistory#encode()}
 * @param picked the counts of picked lines, in the same format
 * @param lastTime the time of the last line
 * @param hits the recent match times of each rule that requires several matching lines
 * @param silent whether the service's silence has been reported
 * @param quiet the silence timer of each rule that reports missing lines
 * @param groups the service's messages, clustered by similarity
 */
public record StoredService(
        String name,
        long since,
        long last,
        Map<Integer, Long> waiting,
        boolean microservice,
        BurstCounter pace,
        long longestPause,
        Map<Integer, Long> ends,
        int[] lines,
        int[] picked,
        long lastTime,
        Map<String, List<Long>> hits,
        boolean silent,
        Map<String, PickRuleEvaluator.SilenceTimer> quiet,
        MessageGroups.StoredGroups groups) {

    /** Accepts a missing {@code quiet}, which earlier releases did not store. */
    public StoredService {
        quiet = Objects.requireNonNullElse(quiet, Map.of());
    }

    /** Returns the initial state for a new service. */
    static StoredService initial(String name, long epochMillis) {
        return new StoredService(
                name,
                epochMillis,
                0,
                Map.of(),
                false,
                BurstCounter.NONE,
                0,
                Map.of(),
                new int[0],
                new int[0],
                epochMillis,
                Map.of(),
                false,
                Map.of(),
                new MessageGroups.StoredGroups(List.of(), 1, false));
    }
}
