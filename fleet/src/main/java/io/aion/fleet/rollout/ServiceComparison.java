package io.aion.fleet.rollout;

import static io.aion.fleet.rollout.Activity.ENOUGH_KANBAN;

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
 * Detects regressions of one microservice on the workers that run a change (the canary group). The expected value of
 * each metric is its baseline, adjusted by the drift on the other workers (the control group). The thresholds are
 * generous to avoid false alarms, because every microservice is tested every second.
 *
 * <p>A worker is a managed device, and its baseline is its activity in the minutes before the change. The change
 * restarts the microservice, which is "stable" once that restart no longer affects its metrics. A worker is "rewired"
 * if the change alters its microservices, edges or intervals. The dispersion is the variance-to-mean ratio of the
 * kanban counts: 1 for random arrivals, and more for bursts.
 */
final class ServiceComparison {

    private static final int DEVIATIONS = 5;
    private static final double MIN_RATE_RATIO = 0.7;
    private static final double MAX_TIME_RATIO = 2;

    /** The slowdown that is always tolerated, because scheduling jitter alone can double a shorter handling time. */
    private static final double NEGLIGIBLE_MILLIS = 5;

    private static final int MIN_TIMED_KANBAN = 50;

    /**
     * A measurement must span more than this many time slots of {@link ActivityHistory}. Counters reach the master late
     * and unevenly, so a shorter window gives no reliable rate.
     */
    private static final int MIN_WINDOW = 3;

    private final String service;
    private final List<ComparedWorker> changed;
    private final List<ComparedWorker> others;

    /** The current and the baseline activity, summed over a group of workers. */
    private record GroupActivity(List<ComparedWorker> workers, Activity now, Activity before) {}

    ServiceComparison(String service, List<ComparedWorker> changed, List<ComparedWorker> others) {
        this.service = service;
        this.changed = running(changed);
        this.others = running(others);
    }

    List<Evidence> evidence() {
        return Stream.of(deadLetters(), restarts(), time(), rate(), output(), errors())
                .flatMap(Optional::stream)
                .toList();
    }

    boolean hasKanban() {
        GroupActivity total = changedTotal();
        return total.now().kanban() + total.before().kanban() > 0;
    }

    boolean hasEnoughKanban() {
        return settled(_ -> true).now().kanban() >= ENOUGH_KANBAN;
    }

    /**
     * Compares the share of kanban (messages) that were dead-lettered, or "given up". Unlike most other metrics, it
     * includes the period in which the microservice restarted, because a restart causes no dead letters. With few
     * recent kanban, it uses the totals since the change. An empty service name stands for the whole device.
     */
    Optional<Evidence> deadLetters() {
        GroupActivity canary = sum(changed, worker -> {
            Activity recent = worker.history().total(service);
            Activity total = worker.history().sinceChange(service);
            return recent.kanban() < ENOUGH_KANBAN && total.seconds() > recent.seconds() ? total : recent;
        });
        GroupActivity control = othersSinceChange();
        ToDoubleFunction<Activity> kanban = activity -> activity.kanban() + activity.givenUp();
        double count = kanban.applyAsDouble(canary.now());
        if (count == 0) {
            return Optional.empty();
        }
        // A baseline of N kanban can miss a failure rate of 1/N by chance. Tolerate that rate, but at least 0.1 % and
        // at most 1 %.
        double minShare = Math.max(
                0.001, 1 / Math.max(ENOUGH_KANBAN, (double) canary.before().kanban()));
        double expected = count * (minShare + expectedRate(canary, control, Activity::givenUp, kanban));
        boolean worse = exceeds(canary.now().givenUp(), expected, 3);
        String text = String.format(
                Locale.ROOT,
                "%s %d of %.0f kanban on %s",
                service.isEmpty() ? "microservices gave up or lost" : service + " gave up",
                canary.now().givenUp(),
                count,
                names(canary));
        long before = canary.before().kanban() + canary.before().givenUp();
        if (before > 0) {
            text += "; before, " + canary.before().givenUp() + " of " + before;
        }
        return toEvidence("givenUp", worse, canary, control, ratio(Activity::givenUp, kanban), text);
    }

    /**
     * Compares restarts and downtime. Backoff keeps the number of restarts low, so a crash loop shows mainly as
     * downtime.
     */
    private Optional<Evidence> restarts() {
        GroupActivity canary = changedTotal();
        GroupActivity control = othersSinceChange();
        Activity now = canary.now();
        double usuallyDown = expectedRate(canary, control, Activity::downSeconds, Activity::seconds);
        // Beyond the usual values, tolerate being down for 25 % of the time, and 0.1 restarts a minute.
        boolean down = hasWindow(canary, Long.MIN_VALUE) && now.downSeconds() > now.seconds() * (0.25 + usuallyDown);
        double expected =
                minutes(now) * (0.1 + expectedRate(canary, control, Activity::restarts, ServiceComparison::minutes));
        String text = service + (down ? " does not keep running on " : " restarted on ") + names(canary) + ": "
                + now.restarts() + " restarts" + beforeText(canary, Activity::restarts);
        return toEvidence(
                "restarts",
                down || exceeds(now.restarts(), expected, 3),
                canary,
                control,
                ratio(Activity::restarts, ServiceComparison::minutes),
                text);
    }

    /** Compares the error lines in the logs. The expected rate is the usual one plus one line a minute. */
    private Optional<Evidence> errors() {
        GroupActivity canary =
                settled(worker -> worker.before(service).activity().seconds() > 0);
        GroupActivity control = controlFor(canary, _ -> true);
        Activity now = canary.now();
        double expected =
                minutes(now) * (1 + expectedRate(canary, control, Activity::errorLines, ServiceComparison::minutes));
        String text = service + " logged " + now.errorLines() + " errors on " + names(canary)
                + beforeText(canary, Activity::errorLines);
        return toEvidence(
                "errors",
                hasWindow(canary, settledAt(canary)) && exceeds(now.errorLines(), expected, 20),
                canary,
                control,
                ratio(Activity::errorLines, ServiceComparison::minutes),
                text);
    }

    /** Compares the handling time per kanban, allowing for a slowdown that the control group shares. */
    private Optional<Evidence> time() {
        Predicate<ComparedWorker> hasBaseline =
                worker -> worker.before(service).activity().handled() > 0;
        GroupActivity canary = settled(hasBaseline);
        GroupActivity control = controlFor(canary, hasBaseline);
        if (canary.now().handled() == 0) {
            return Optional.empty();
        }
        Function<Activity, @Nullable Double> millis = ratio(one -> one.workMicros() / 1_000.0, Activity::handled);
        double now = orZero(millis.apply(canary.now()));
        double before = orZero(millis.apply(canary.before()));
        double controlBefore = orZero(millis.apply(control.before()));
        double drift = controlBefore == 0 ? 1 : Math.max(1, orZero(millis.apply(control.now())) / controlBefore);
        boolean worse = hasWindow(canary, settledAt(canary))
                && Math.min(canary.now().handled(), canary.before().handled()) >= MIN_TIMED_KANBAN
                && now > MAX_TIME_RATIO * before * drift + NEGLIGIBLE_MILLIS;
        String text = String.format(
                Locale.ROOT, "%s takes %.0f ms a kanban on %s; before, %.0f ms", service, now, names(canary), before);
        return toEvidence("time", worse, canary, control, millis, text);
    }

    /**
     * Compares the throughput. A drop counts if it is both large and more than {@link #DEVIATIONS} standard deviations.
     * Skips workers whose baseline rate is unknown (dispersion 0), and rewired ones, whose rate may differ by design.
     */
    private Optional<Evidence> rate() {
        Predicate<ComparedWorker> hasBaseline = worker -> worker.before(service).dispersion() > 0;
        GroupActivity canary = settled(hasBaseline.and(worker -> !worker.rewired()));
        GroupActivity control = controlFor(canary, hasBaseline);
        double usual = 0;
        double variance = 0;
        for (ComparedWorker worker : canary.workers()) {
            Baseline before = worker.before(service);
            double seconds = settled(worker).seconds();
            usual += before.rate() * seconds;
            // The baseline rate is an estimate too, and adds its own variance.
            variance += before.dispersion()
                    * before.rate()
                    * seconds
                    * (1 + seconds / before.activity().seconds());
        }
        long from = settledAt(canary);
        double controlUsual = control.workers().stream()
                .mapToDouble(worker -> worker.before(service).rate()
                        * worker.history().since(from, service).seconds())
                .sum();
        // The drift is the share of its usual throughput that the control group still reaches.
        double drift = controlUsual == 0 ? 1 : Math.min(1, control.now().kanban() / controlUsual);
        // The drift is an estimate too. A small control group can double the variance.
        variance *= controlUsual == 0 ? 1 : 1 + Math.min(1, usual / controlUsual);
        double expected = usual * drift;
        long count = canary.now().kanban();
        boolean worse = hasWindow(canary, from)
                && count < MIN_RATE_RATIO * expected
                && expected - count > DEVIATIONS * Math.sqrt(variance);
        Function<Activity, @Nullable Double> rate = ratio(Activity::kanban, Activity::seconds);
        String text = String.format(
                Locale.ROOT,
                "%s does %.1f kanban a second on %s; before, %.1f",
                service,
                orZero(rate.apply(canary.now())),
                names(canary),
                orZero(rate.apply(canary.before())));
        return toEvidence("rate", worse, canary, control, rate, text);
    }

    /** Detects a microservice that still handles kanban but sends none. The throughput would not reveal that. */
    private Optional<Evidence> output() {
        Predicate<ComparedWorker> hasBaseline =
                worker -> worker.before(service).activity().sent() >= ENOUGH_KANBAN;
        GroupActivity canary = settled(hasBaseline.and(worker -> !worker.rewired()));
        GroupActivity control = controlFor(canary, hasBaseline);
        double usualShare = orZero(ratio(Activity::sent, Activity::handled).apply(canary.before()));
        boolean worse = hasWindow(canary, settledAt(canary))
                && canary.now().sent() == 0
                && canary.now().handled() * usualShare >= ENOUGH_KANBAN
                && (control.now().handled() == 0 || control.now().sent() > 0);
        return worse
                ? toEvidence(
                        "rate",
                        true,
                        canary,
                        control,
                        ratio(Activity::sent, Activity::seconds),
                        service + " hands on no kanban on " + names(canary))
                : Optional.empty();
    }

    /**
     * Returns whether a count of rare events is far above the expected value. The threshold is twice the expected
     * value, plus four standard deviations of a Poisson distribution, plus a fixed margin.
     */
    private static boolean exceeds(long count, double expected, int margin) {
        return count >= margin + 2 * expected + 4 * Math.sqrt(expected);
    }

    /**
     * Returns the expected rate of an event: the baseline rate plus one standard deviation, plus any rise in the
     * control group. Without a baseline, returns the control group's current rate.
     */
    private static double expectedRate(
            GroupActivity canary,
            GroupActivity control,
            ToDoubleFunction<Activity> events,
            ToDoubleFunction<Activity> per) {
        Function<Activity, @Nullable Double> share = ratio(events, per);
        double controlNow = orZero(share.apply(control.now()));
        Double before = ratio(one -> events.applyAsDouble(one) + Math.sqrt(events.applyAsDouble(one)), per)
                .apply(canary.before());
        return before == null ? controlNow : before + Math.max(0, controlNow - orZero(share.apply(control.before())));
    }

    private Optional<Evidence> toEvidence(
            String figure,
            boolean worse,
            GroupActivity canary,
            GroupActivity control,
            Function<Activity, @Nullable Double> metric,
            String text) {
        Double now = metric.apply(canary.now());
        if (now == null) {
            return Optional.empty();
        }
        // Prefer a reason that is not empty.
        String reason = canary.workers().stream()
                .map(worker -> worker.history().reason(service))
                .max(Comparator.comparing(one -> !one.isEmpty()))
                .orElse("");
        List<String> devices =
                canary.workers().stream().map(ComparedWorker::name).toList();
        return Optional.of(new Evidence(
                figure,
                service,
                devices,
                worse,
                now,
                metric.apply(canary.before()),
                metric.apply(control.now()),
                text,
                reason));
    }

    private GroupActivity changedTotal() {
        return sum(changed, worker -> worker.history().total(service));
    }

    private GroupActivity othersSinceChange() {
        long from = changed.stream()
                .mapToLong(worker -> worker.history().changedAt())
                .min()
                .orElse(Long.MAX_VALUE);
        return sum(others, worker -> worker.history().since(from, service));
    }

    /** Sums the canary group's activity since the microservice became stable. */
    private GroupActivity settled(Predicate<ComparedWorker> filter) {
        return sum(changed.stream().filter(filter).toList(), this::settled);
    }

    private Activity settled(ComparedWorker worker) {
        return worker.history().since(worker.history().settledAt(service), service);
    }

    /**
     * Sums the control group's activity over the same period as the canary group's, so that a fleet-wide effect appears
     * in both groups.
     */
    private GroupActivity controlFor(GroupActivity canary, Predicate<ComparedWorker> filter) {
        long from = settledAt(canary);
        return sum(
                others.stream().filter(filter).toList(),
                worker -> worker.history().since(from, service));
    }

    private long settledAt(GroupActivity canary) {
        return canary.workers().stream()
                .mapToLong(worker -> worker.history().settledAt(service))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether a canary worker has been measured for long enough since the slot {@code from}. */
    private boolean hasWindow(GroupActivity canary, long from) {
        return canary.workers().stream().anyMatch(worker -> worker.history().slotsSince(from, service) > MIN_WINDOW);
    }

    private GroupActivity sum(List<ComparedWorker> workers, Function<ComparedWorker, Activity> now) {
        return new GroupActivity(
                workers,
                workers.stream().map(now).reduce(Activity.NONE, Activity::plus),
                workers.stream().map(one -> one.before(service).activity()).reduce(Activity.NONE, Activity::plus));
    }

    private List<ComparedWorker> running(Collection<ComparedWorker> workers) {
        return workers.stream()
                .filter(worker -> worker.history().services().contains(service))
                .toList();
    }

    private static Function<Activity, @Nullable Double> ratio(
            ToDoubleFunction<Activity> dividend, ToDoubleFunction<Activity> divisor) {
        return one -> divisor.applyAsDouble(one) == 0 ? null : dividend.applyAsDouble(one) / divisor.applyAsDouble(one);
    }

    private static double orZero(@Nullable Double value) {
        return value == null ? 0 : value;
    }

    private static double minutes(Activity activity) {
        return activity.seconds() / 60;
    }

    private static String names(GroupActivity canary) {
        return RolloutMessages.names(
                canary.workers().stream().map(ComparedWorker::name).toList());
    }

    private static String beforeText(GroupActivity canary, ToDoubleFunction<Activity> events) {
        int devices = canary.workers().size();
        String now = String.format(Locale.ROOT, " in %.0f s", canary.now().seconds() / devices);
        return canary.before().seconds() == 0
                ? now
                : String.format(
                        Locale.ROOT,
                        "%s; before, %.0f in %.0f s",
                        now,
                        events.applyAsDouble(canary.before()),
                        canary.before().seconds() / devices);
    }
}
