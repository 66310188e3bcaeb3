package io.aion.fleet.rollout;

import static io.aion.fleet.rollout.Activity.MIN_SAMPLE_SIZE;
import static io.aion.fleet.rollout.GroupActivity.orZero;
import static io.aion.fleet.rollout.GroupActivity.ratio;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects regressions of one microservice on the workers that run a change (the canary group). A worker is a managed
 * device.
 *
 * <p>A worker's <em>baseline</em> is its activity in the minutes before the change. The expected value of each metric
 * is its baseline, adjusted by the drift on the other workers (the control group). The thresholds are generous to avoid
 * false alarms, because every microservice is tested every second.
 *
 * <p>The change restarts the microservice, which is <em>stable</em> once that restart no longer affects its metrics. A
 * worker is <em>rewired</em> if the change alters its microservices, edges or intervals.
 *
 * <p>The <em>dispersion</em> is the variance-to-mean ratio of the kanban counts: 1 for random arrivals, and more for
 * bursts.
 */
final class ServiceComparison {

    private static final int MAX_STANDARD_DEVIATIONS = 5;
    /** The throughput can count as a regression only below this share of the expected value. */
    private static final double MIN_RATE_RATIO = 0.7;
    /** The handling time can count as a regression only above this multiple of the expected value. */
    private static final double MAX_TIME_RATIO = 2;

    /** The slowdown that is always tolerated, because scheduling jitter alone can double a shorter handling time. */
    private static final double NEGLIGIBLE_MILLIS = 5;

    private static final int MIN_KANBAN_FOR_TIMING = 50;

    /**
     * A measurement must span more than this many time slots of {@link ActivityHistory}. Counters reach the master late
     * and unevenly, so a shorter window gives no reliable rate.
     */
    private static final int MIN_WINDOW_SLOTS = 3;

    private final String service;
    private final List<ComparedWorker> canaryWorkers;
    private final List<ComparedWorker> controlWorkers;

    ServiceComparison(String service, List<ComparedWorker> canaryWorkers, List<ComparedWorker> controlWorkers) {
        this.service = service;
        this.canaryWorkers = workersRunningService(canaryWorkers);
        this.controlWorkers = workersRunningService(controlWorkers);
    }

    List<Evidence> evidence() {
        return Stream.of(
                        compareDeadLetters(),
                        compareRestarts(),
                        compareHandlingTime(),
                        compareThroughput(),
                        detectMissingOutput(),
                        compareErrorLines())
                .flatMap(Optional::stream)
                .toList();
    }

    boolean hasKanban() {
        GroupActivity total = canaryTotal();
        return total.current().kanbanCount() + total.baseline().kanbanCount() > 0;
    }

    boolean hasEnoughKanban() {
        return stableActivity(_ -> true).current().kanbanCount() >= MIN_SAMPLE_SIZE;
    }

    /**
     * Compares the share of kanban that were dead-lettered, which {@link Activity#givenUp} counts. An empty service
     * name stands for the whole device.
     *
     * <p>The comparison includes the period in which the microservice restarted, because a restart causes no dead
     * letters. If there are few recent kanban, it uses the totals since the change.
     */
    Optional<Evidence> compareDeadLetters() {
        GroupActivity canary = GroupActivity.sum(service, canaryWorkers, worker -> {
            Activity recent = worker.history().total(service);
            Activity total = worker.history().sinceChange(service);
            return recent.kanbanCount() < MIN_SAMPLE_SIZE && total.seconds() > recent.seconds() ? total : recent;
        });
        GroupActivity control = controlSinceChange();
        ToDoubleFunction<Activity> attempts = activity -> activity.kanbanCount() + activity.givenUp();
        double attemptCount = attempts.applyAsDouble(canary.current());
        if (attemptCount == 0) {
            return Optional.empty();
        }
        // A baseline of N kanban can miss a failure rate of 1/N by chance. Tolerate that rate, but at least 0.1 % and
        // at most 1 %.
        double toleratedShare = Math.max(
                0.001, 1 / Math.max(MIN_SAMPLE_SIZE, (double) canary.baseline().kanbanCount()));
        double expected = attemptCount * (toleratedShare + canary.expectedRate(control, Activity::givenUp, attempts));
        boolean isRegression = exceedsThreshold(canary.current().givenUp(), expected, 3);
        String text = String.format(
                Locale.ROOT,
                "%s %d of %.0f kanban on %s",
                service.isEmpty() ? "microservices failed on or lost" : service + " failed on",
                canary.current().givenUp(),
                attemptCount,
                canary.formatNames());
        long baselineAttempts =
                canary.baseline().kanbanCount() + canary.baseline().givenUp();
        if (baselineAttempts > 0) {
            text += "; before the change, " + canary.baseline().givenUp() + " of " + baselineAttempts;
        }
        return toEvidence("givenUp", isRegression, canary, control, ratio(Activity::givenUp, attempts), text);
    }

    /**
     * Compares restarts and downtime. Backoff keeps the number of restarts low, so a crash loop shows mainly as
     * downtime.
     */
    private Optional<Evidence> compareRestarts() {
        GroupActivity canary = canaryTotal();
        GroupActivity control = controlSinceChange();
        Activity current = canary.current();
        double usualDownShare = canary.expectedRate(control, Activity::downSeconds, Activity::seconds);
        // Beyond the usual values, tolerate being down for 25 % of the time, and 0.1 restarts a minute. Long.MIN_VALUE
        // selects all retained slots.
        boolean isDownTooLong = isMeasuredLongEnough(canary, Long.MIN_VALUE)
                && current.downSeconds() > current.seconds() * (0.25 + usualDownShare);
        double expected =
                minutes(current) * (0.1 + canary.expectedRate(control, Activity::restarts, ServiceComparison::minutes));
        String text = service + (isDownTooLong ? " does not keep running on " : " restarted on ") + canary.formatNames()
                + ": " + current.restarts() + " restarts" + canary.describePeriodAndBaseline(Activity::restarts);
        return toEvidence(
                "restarts",
                isDownTooLong || exceedsThreshold(current.restarts(), expected, 3),
                canary,
                control,
                ratio(Activity::restarts, ServiceComparison::minutes),
                text);
    }

    /** Compares the error lines in the logs. The expected rate is the usual one plus one line a minute. */
    private Optional<Evidence> compareErrorLines() {
        GroupActivity canary =
                stableActivity(worker -> worker.baselineOf(service).activity().seconds() > 0);
        GroupActivity control = controlFor(canary, _ -> true);
        Activity current = canary.current();
        double expected =
                minutes(current) * (1 + canary.expectedRate(control, Activity::errorLines, ServiceComparison::minutes));
        String text = service + " logged " + current.errorLines() + " errors on " + canary.formatNames()
                + canary.describePeriodAndBaseline(Activity::errorLines);
        return toEvidence(
                "errors",
                isMeasuredLongEnough(canary, firstStableSlot(canary))
                        && exceedsThreshold(current.errorLines(), expected, 20),
                canary,
                control,
                ratio(Activity::errorLines, ServiceComparison::minutes),
                text);
    }

    /** Compares the handling time per kanban, allowing for a slowdown that the control group shares. */
    private Optional<Evidence> compareHandlingTime() {
        Predicate<ComparedWorker> hasBaseline =
                worker -> worker.baselineOf(service).activity().handled() > 0;
        GroupActivity canary = stableActivity(hasBaseline);
        GroupActivity control = controlFor(canary, hasBaseline);
        if (canary.current().handled() == 0) {
            return Optional.empty();
        }
        Function<Activity, @Nullable Double> millisPerKanban =
                ratio(activity -> activity.workMicros() / 1_000.0, Activity::handled);
        double currentMillis = orZero(millisPerKanban.apply(canary.current()));
        double baselineMillis = orZero(millisPerKanban.apply(canary.baseline()));
        double controlBaselineMillis = orZero(millisPerKanban.apply(control.baseline()));
        // The drift is the factor by which the control group has slowed down, and at least 1.
        double drift = controlBaselineMillis == 0
                ? 1
                : Math.max(1, orZero(millisPerKanban.apply(control.current())) / controlBaselineMillis);
        boolean isRegression = isMeasuredLongEnough(canary, firstStableSlot(canary))
                && Math.min(canary.current().handled(), canary.baseline().handled()) >= MIN_KANBAN_FOR_TIMING
                && currentMillis > MAX_TIME_RATIO * baselineMillis * drift + NEGLIGIBLE_MILLIS;
        String text = String.format(
                Locale.ROOT,
                "%s takes %.0f ms per kanban on %s, compared with %.0f ms before the change",
                service,
                currentMillis,
                canary.formatNames(),
                baselineMillis);
        return toEvidence("time", isRegression, canary, control, millisPerKanban, text);
    }

    /**
     * Compares the throughput. A drop counts if it is both large and more than {@link #MAX_STANDARD_DEVIATIONS} standard deviations.
     * Skips workers whose baseline rate is unknown (dispersion 0), and rewired ones, whose rate may differ by design.
     */
    private Optional<Evidence> compareThroughput() {
        Predicate<ComparedWorker> hasBaseline =
                worker -> worker.baselineOf(service).dispersion() > 0;
        GroupActivity canary = stableActivity(hasBaseline.and(worker -> !worker.isRewired()));
        GroupActivity control = controlFor(canary, hasBaseline);
        double usualCount = 0;
        double variance = 0;
        for (ComparedWorker worker : canary.workers()) {
            Baseline baseline = worker.baselineOf(service);
            double seconds = stableActivity(worker).seconds();
            usualCount += baseline.kanbanPerSecond() * seconds;
            // The baseline rate is an estimate too, and adds its own variance.
            variance += baseline.dispersion()
                    * baseline.kanbanPerSecond()
                    * seconds
                    * (1 + seconds / baseline.activity().seconds());
        }
        long fromSlot = firstStableSlot(canary);
        double controlUsualCount = control.workers().stream()
                .mapToDouble(worker -> worker.baselineOf(service).kanbanPerSecond()
                        * worker.history().totalSince(fromSlot, service).seconds())
                .sum();
        // The drift is the share of its usual throughput that the control group still reaches.
        double drift =
                controlUsualCount == 0 ? 1 : Math.min(1, control.current().kanbanCount() / controlUsualCount);
        // The drift is an estimate too. A small control group can double the variance.
        variance *= controlUsualCount == 0 ? 1 : 1 + Math.min(1, usualCount / controlUsualCount);
        double expected = usualCount * drift;
        long count = canary.current().kanbanCount();
        boolean isRegression = isMeasuredLongEnough(canary, fromSlot)
                && count < MIN_RATE_RATIO * expected
                && expected - count > MAX_STANDARD_DEVIATIONS * Math.sqrt(variance);
        Function<Activity, @Nullable Double> rate = ratio(Activity::kanbanCount, Activity::seconds);
        String text = String.format(
                Locale.ROOT,
                "%s handles %.1f kanban per second on %s, compared with %.1f before the change",
                service,
                orZero(rate.apply(canary.current())),
                canary.formatNames(),
                orZero(rate.apply(canary.baseline())));
        return toEvidence("rate", isRegression, canary, control, rate, text);
    }

    /** Detects a microservice that still handles kanban but sends none. The throughput would not reveal that. */
    private Optional<Evidence> detectMissingOutput() {
        Predicate<ComparedWorker> hasBaseline =
                worker -> worker.baselineOf(service).activity().sent() >= MIN_SAMPLE_SIZE;
        GroupActivity canary = stableActivity(hasBaseline.and(worker -> !worker.isRewired()));
        GroupActivity control = controlFor(canary, hasBaseline);
        double usualOutputRatio =
                orZero(ratio(Activity::sent, Activity::handled).apply(canary.baseline()));
        boolean isRegression = isMeasuredLongEnough(canary, firstStableSlot(canary))
                && canary.current().sent() == 0
                && canary.current().handled() * usualOutputRatio >= MIN_SAMPLE_SIZE
                && (control.current().handled() == 0 || control.current().sent() > 0);
        return isRegression
                ? toEvidence(
                        "rate",
                        true,
                        canary,
                        control,
                        ratio(Activity::sent, Activity::seconds),
                        service + " sends no kanban on " + canary.formatNames())
                : Optional.empty();
    }

    /**
     * Returns whether a count of rare events is far above the expected value. The threshold is twice the expected
     * value, plus four standard deviations of a Poisson distribution, plus a fixed margin.
     */
    private static boolean exceedsThreshold(long count, double expected, int margin) {
        return count >= margin + 2 * expected + 4 * Math.sqrt(expected);
    }

    private Optional<Evidence> toEvidence(
            String metricName,
            boolean isRegression,
            GroupActivity canary,
            GroupActivity control,
            Function<Activity, @Nullable Double> metric,
            String text) {
        Double current = metric.apply(canary.current());
        if (current == null) {
            return Optional.empty();
        }
        // Prefer a reason that is not empty.
        String reason = canary.workers().stream()
                .map(worker -> worker.history().lastReason(service))
                .max(Comparator.comparing(candidate -> !candidate.isEmpty()))
                .orElse("");
        List<String> devices =
                canary.workers().stream().map(ComparedWorker::name).toList();
        return Optional.of(new Evidence(
                metricName,
                service,
                devices,
                isRegression,
                current,
                metric.apply(canary.baseline()),
                metric.apply(control.current()),
                text,
                reason));
    }

    private GroupActivity canaryTotal() {
        return GroupActivity.sum(
                service, canaryWorkers, worker -> worker.history().total(service));
    }

    private GroupActivity controlSinceChange() {
        long fromSlot = canaryWorkers.stream()
                .mapToLong(worker -> worker.history().changeSlot())
                .min()
                .orElse(Long.MAX_VALUE);
        return GroupActivity.sum(
                service, controlWorkers, worker -> worker.history().totalSince(fromSlot, service));
    }

    /** Sums the canary group's activity since the microservice became stable. */
    private GroupActivity stableActivity(Predicate<ComparedWorker> filter) {
        return GroupActivity.sum(service, canaryWorkers.stream().filter(filter).toList(), this::stableActivity);
    }

    private Activity stableActivity(ComparedWorker worker) {
        return worker.history().totalSince(worker.history().firstStableSlot(service), service);
    }

    /**
     * Sums the control group's activity over the same period as the canary group's, so that a fleet-wide effect appears
     * in both groups.
     */
    private GroupActivity controlFor(GroupActivity canary, Predicate<ComparedWorker> filter) {
        long fromSlot = firstStableSlot(canary);
        return GroupActivity.sum(
                service,
                controlWorkers.stream().filter(filter).toList(),
                worker -> worker.history().totalSince(fromSlot, service));
    }

    private long firstStableSlot(GroupActivity canary) {
        return canary.workers().stream()
                .mapToLong(worker -> worker.history().firstStableSlot(service))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether a canary worker has been measured for long enough since the slot {@code fromSlot}. */
    private boolean isMeasuredLongEnough(GroupActivity canary, long fromSlot) {
        return canary.workers().stream()
                .anyMatch(worker -> worker.history().countSlotsSince(fromSlot, service) > MIN_WINDOW_SLOTS);
    }

    private List<ComparedWorker> workersRunningService(Collection<ComparedWorker> workers) {
        return workers.stream()
                .filter(worker -> worker.history().services().contains(service))
                .toList();
    }

    private static double minutes(Activity activity) {
        return activity.seconds() / 60;
    }
}
