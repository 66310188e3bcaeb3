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
        if (isReceiver()) {
            return compareDeadLetters().stream().toList();
        }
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
        long fromSlot = changeSlot();
        GroupActivity canary =
                failures(canaryWorkers, past -> past.total(service).orIfFew(past.sinceChange(service)));
        GroupActivity control = failures(
                controlWorkers, past -> past.totalSince(fromSlot, service).orIfFew(past.sinceRollout(service)));
        long attempts = canary.current().attempts();
        long failed = canary.current().givenUp();
        long baselineAttempts = canary.baseline().attempts();
        Function<Activity, @Nullable Double> share = ratio(Activity::givenUp, Activity::attempts);
        // A baseline of N kanban can miss a failure rate of 1/N by chance. Tolerate that rate, but at least 0.1 % and
        // at most 1 %, or at most the control group's rate if that is higher.
        double missedShare = 1.0 / baselineAttempts;
        double usualShare = canary.expectedRate(control, Activity::givenUp, Activity::attempts);
        double controlShare = orZero(share.apply(control.baseline().plus(control.current())));
        double expected = attempts
                * Math.max(Math.clamp(missedShare, 0.001, 0.01) + usualShare, Math.min(missedShare, controlShare));
        boolean isRegression = exceedsThreshold(failed, expected, 3);
        boolean isUndecided = !isRegression && failed > 2 * expected && attempts < MIN_SAMPLE_SIZE;
        String text = (service.isEmpty() ? "microservices failed on or lost " : service + " failed on ") + failed
                + " of " + attempts + (isReceiver() ? " kanban from " : " kanban on ") + canary.formatNames();
        if (baselineAttempts > 0) {
            text += "; before the change, " + canary.baseline().givenUp() + " of " + baselineAttempts;
        }
        return toEvidence("givenUp", isRegression, canary, control, share, text)
                .map(evidence -> isUndecided ? evidence.asUndecided() : evidence);
    }

    /** Sums a group's activity, with the baseline for failed kanban. */
    private GroupActivity failures(List<ComparedWorker> workers, Function<ActivityHistory, Activity> current) {
        Stream<Activity> now = workers.stream().map(ComparedWorker::history).map(current);
        Stream<Activity> before =
                workers.stream().map(worker -> worker.baselineOf(service).failures());
        return new GroupActivity(
                workers, now.reduce(Activity.NONE, Activity::plus), before.reduce(Activity.NONE, Activity::plus));
    }

    /** Returns whether the microservice runs on another device, so that only its failed kanban are known. */
    boolean isReceiver() {
        return canaryWorkers.stream()
                .anyMatch(worker -> worker.history().receiverDevice(service).isPresent());
    }

    /**
     * Compares restarts and downtime. Backoff keeps the number of restarts low, so a crash loop shows mainly as
     * downtime.
     */
    private Optional<Evidence> compareRestarts() {
        GroupActivity canary = canaryTotal();
        GroupActivity control = controlSince(changeSlot(), _ -> true);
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
        String text = service + " sends no kanban on " + canary.formatNames();
        return toEvidence("rate", isRegression, canary, control, ratio(Activity::sent, Activity::seconds), text)
                .filter(Evidence::worse);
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
                reason,
                false));
    }

    private GroupActivity canaryTotal() {
        return GroupActivity.sum(
                service, canaryWorkers, worker -> worker.history().total(service));
    }

    private long changeSlot() {
        return canaryWorkers.stream()
                .mapToLong(worker -> worker.history().changeSlot())
                .min()
                .orElse(Long.MAX_VALUE);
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
        return controlSince(firstStableSlot(canary), filter);
    }

    private GroupActivity controlSince(long fromSlot, Predicate<ComparedWorker> filter) {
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
