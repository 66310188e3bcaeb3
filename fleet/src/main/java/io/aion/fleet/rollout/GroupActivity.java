package io.aion.fleet.rollout;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The current and the baseline activity of one microservice, summed over a group of workers. {@link ServiceComparison}
 * defines the terms.
 */
record GroupActivity(List<ComparedWorker> workers, Activity current, Activity baseline) {

    static GroupActivity sum(
            String service, List<ComparedWorker> workers, Function<ComparedWorker, Activity> currentActivity) {
        return new GroupActivity(
                workers,
                workers.stream().map(currentActivity).reduce(Activity.NONE, Activity::plus),
                workers.stream()
                        .map(worker -> worker.baselineOf(service).activity())
                        .reduce(Activity.NONE, Activity::plus));
    }

    /**
     * Returns the expected rate of an event: the baseline rate plus one standard deviation, plus any rise in the
     * control group. Without a baseline, returns the control group's current rate.
     */
    double expectedRate(
            GroupActivity control, ToDoubleFunction<Activity> numerator, ToDoubleFunction<Activity> denominator) {
        Function<Activity, @Nullable Double> rate = ratio(numerator, denominator);
        double controlRate = orZero(rate.apply(control.current()));
        Double upperBaseline = ratio(
                        activity -> numerator.applyAsDouble(activity) + Math.sqrt(numerator.applyAsDouble(activity)),
                        denominator)
                .apply(baseline);
        return upperBaseline == null
                ? controlRate
                : upperBaseline + Math.max(0, controlRate - orZero(rate.apply(control.baseline())));
    }

    String formatNames() {
        return RolloutMessages.formatNames(
                workers.stream().map(ComparedWorker::name).toList());
    }

    String describePeriodAndBaseline(ToDoubleFunction<Activity> events) {
        int deviceCount = workers.size();
        String periodText = String.format(Locale.ROOT, " in %.0f s", current.seconds() / deviceCount);
        return baseline.seconds() == 0
                ? periodText
                : String.format(
                        Locale.ROOT,
                        "%s; before the change, %.0f in %.0f s",
                        periodText,
                        events.applyAsDouble(baseline),
                        baseline.seconds() / deviceCount);
    }

    static Function<Activity, @Nullable Double> ratio(
            ToDoubleFunction<Activity> dividend, ToDoubleFunction<Activity> divisor) {
        return activity -> divisor.applyAsDouble(activity) == 0
                ? null
                : dividend.applyAsDouble(activity) / divisor.applyAsDouble(activity);
    }

    static double orZero(@Nullable Double value) {
        return value == null ? 0 : value;
    }
}
