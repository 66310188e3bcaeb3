package io.aion.fleet.rollout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The evaluation of one step of a roll-out, which sends a changed services.yml to more and more managed devices
 * (workers). It says whether the workers that run the change show a regression.
 *
 * @param evidence the compared metrics, regressions first
 * @param enough whether the sample is large enough: the changed workers have handled enough kanban to reveal a
 *     regression
 * @param givenUp the dead-letter counts: for each device that has any, the number of kanban that have failed under the
 *     change in the last few minutes (the period that {@link ActivityHistory} retains). For a receiver of several
 *     workers, it is the count of the worst one
 */
public record StepVerdict(List<Evidence> evidence, boolean enough, Map<String, Long> givenUp) {

    /** The verdict before the first report. */
    public static final StepVerdict NONE = new StepVerdict(List.of(), false, Map.of());

    /**
     * Compares the changed workers with their own metrics from before the change, and with a control group.
     *
     * @param changedWorkers the workers that run the change
     */
    public static StepVerdict of(List<ComparedWorker> changedWorkers, List<ComparedWorker> controlGroup) {
        Set<String> services = new TreeSet<>();
        Map<String, Long> deadLetterCounts = new TreeMap<>();
        for (ComparedWorker worker : changedWorkers) {
            services.addAll(worker.history().services());
            // The services include the pseudo-service WHOLE_DEVICE, the total of the whole device. Take the largest
            // count, because that total can lag behind the count of one microservice.
            for (String service : worker.history().services()) {
                String device = worker.history().receiverDevice(service).orElse(worker.name());
                deadLetterCounts.merge(device, worker.history().total(service).givenUp(), Math::max);
            }
        }
        deadLetterCounts.values().removeIf(count -> count == 0);
        services.remove(ActivityHistory.WHOLE_DEVICE);
        List<Evidence> evidence = new ArrayList<>();
        List<ServiceComparison> busyServices = new ArrayList<>();
        for (String service : services) {
            ServiceComparison comparison = new ServiceComparison(service, changedWorkers, controlGroup);
            evidence.addAll(comparison.evidence());
            if (comparison.hasKanban() && !comparison.isReceiver()) {
                busyServices.add(comparison);
            }
        }
        // If no microservice shows a regression, also check the device's total. Only that total includes every dead or
        // lost kanban.
        if (evidence.stream().noneMatch(Evidence::worse)) {
            new ServiceComparison(ActivityHistory.WHOLE_DEVICE, changedWorkers, controlGroup)
                    .compareDeadLetters()
                    .filter(total -> total.worse() || total.undecided())
                    .ifPresent(evidence::add);
        }
        evidence.sort(Comparator.comparing(metric -> !metric.worse()));
        return new StepVerdict(
                List.copyOf(evidence),
                !busyServices.isEmpty() && busyServices.stream().allMatch(ServiceComparison::hasEnoughKanban),
                deadLetterCounts);
    }

    /**
     * Keeps only the metrics that are still meaningful hours after the change. These are dead letters, and restarts of
     * the changed microservices. Rates and handling times vary between work shifts, and unchanged microservices restart
     * for unrelated reasons.
     *
     * @param changedServices the names of the changed microservices
     */
    public StepVerdict onlyFailures(Set<String> changedServices) {
        // figure() is the metric's name, and "givenUp" is the metric for dead letters.
        return new StepVerdict(
                evidence.stream()
                        .filter(metric -> metric.figure().equals("givenUp")
                                || (metric.figure().equals("restarts")
                                        && changedServices.contains(metric.microservice())))
                        .toList(),
                enough,
                givenUp);
    }

    /** Returns whether a microservice has more failed kanban than expected, but too few for a verdict. */
    public boolean hasUndecided() {
        return evidence.stream().anyMatch(Evidence::undecided);
    }

    /** Returns whether there is a regression. If so, the first evidence describes it. */
    public boolean hasRegression() {
        return !evidence.isEmpty() && evidence.getFirst().worse();
    }
}
