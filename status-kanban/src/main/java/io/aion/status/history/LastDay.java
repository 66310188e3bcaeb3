package io.aion.status.history;

import io.aion.status.history.HistoryPeriod.Activity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The activity of the last 24 hours. Each list of values has one entry per period, oldest first, and ends with the
 * current period.
 *
 * @param from the start of the first period, in ISO 8601
 * @param periodSeconds the length of a period
 * @param watched whether AION was running in each period; if not, the period's values are 0
 * @param services the microservices sorted by name, without those that were inactive all day
 */
public record LastDay(String from, int periodSeconds, List<Boolean> watched, List<ServiceDay> services) {

    /**
     * The activity of one microservice, summed over its instances.
     *
     * @param handled the inputs handled per second
     * @param finished the outputs sent per second
     * @param waiting the peak number of kanban in its queues
     */
    public record ServiceDay(String name, List<Double> handled, List<Double> finished, List<Long> waiting) {}

    /**
     * Builds the last 24 hours from stored periods. Ignores periods that are older, or that lie in the future because
     * the clock was set back.
     */
    static LastDay of(Collection<HistoryPeriod> periods, Instant now, Predicate<String> serviceFilter) {
        long firstIndex = HistoryPeriod.indexOf(now) - HistoryPeriod.PERIODS_PER_DAY + 1;
        List<Boolean> watched = dayFilledWith(false);
        Map<String, ServiceDay> services = new TreeMap<>();
        for (HistoryPeriod period : periods) {
            if (period.index() < firstIndex || period.index() >= firstIndex + HistoryPeriod.PERIODS_PER_DAY) {
                continue;
            }
            int slot = (int) (period.index() - firstIndex);
            watched.set(slot, true);
            for (Map.Entry<String, Activity> entry : period.services().entrySet()) {
                if (serviceFilter.test(entry.getKey())) {
                    ServiceDay day = services.computeIfAbsent(
                            entry.getKey(),
                            name -> new ServiceDay(name, dayFilledWith(0.0), dayFilledWith(0.0), dayFilledWith(0L)));
                    day.handled().set(slot, ratePerSecond(entry.getValue().handled(), period));
                    day.finished().set(slot, ratePerSecond(entry.getValue().finished(), period));
                    day.waiting().set(slot, entry.getValue().waiting());
                }
            }
        }
        return new LastDay(
                Instant.ofEpochSecond(firstIndex * HistoryPeriod.LENGTH_SECONDS).toString(),
                HistoryPeriod.LENGTH_SECONDS,
                watched,
                List.copyOf(services.values()));
    }

    private static <T> List<T> dayFilledWith(T value) {
        return new ArrayList<>(Collections.nCopies(HistoryPeriod.PERIODS_PER_DAY, value));
    }

    /** Returns the rate per second with four decimals, enough to distinguish one kanban per period from none. */
    private static double ratePerSecond(long count, HistoryPeriod period) {
        // 1e7 is 1,000 ms per second times 1e4 for the decimals.
        return Math.round(count * 1e7 / Math.max(1, period.millis())) / 1e4;
    }
}
