package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Numbers and selects the Jobs of an instance. Each Job is one run. */
public final class Jobs {

    private Jobs() {}

    /** Returns the number of the next run. */
    public static int nextRunNumber(Collection<Job> jobs, InstanceNumber instance) {
        return incrementRunNumber(jobs.stream()
                .filter(job -> belongsTo(job, instance))
                .map(job -> runNumber(job, instance))
                .max(Jobs::compareRunNumbers)
                .orElse(0));
    }

    /** Returns the run number after the given one, wrapping around to 1. */
    public static int incrementRunNumber(int runNumber) {
        return runNumber >= ObjectNames.MAX_RUN_NUMBER ? 1 : runNumber + 1;
    }

    /**
     * Compares run numbers, allowing for wraparound: if they are more than half the range apart, the smaller number is
     * the later run. Timestamps are not used, because the clock may be set back.
     */
    static int compareRunNumbers(int first, int second) {
        return Math.abs(first - second) > ObjectNames.MAX_RUN_NUMBER / 2
                ? Integer.compare(second, first)
                : Integer.compare(first, second);
    }

    /** Returns the finished Jobs of an instance, except the newest {@code keepCount}. */
    public static List<Job> finishedExceptNewest(Collection<Job> jobs, InstanceNumber instance, int keepCount) {
        return jobs.stream()
                .filter(job -> belongsTo(job, instance) && isFinished(job))
                .sorted(Comparator.comparing((Job job) -> runNumber(job, instance), Jobs::compareRunNumbers)
                        .reversed())
                .skip(Math.max(0, keepCount))
                .toList();
    }

    /** Returns the finished Jobs of an instance. */
    public static List<Job> finished(Collection<Job> jobs, InstanceId id) {
        return jobs.stream()
                .filter(job -> Labels.instanceIdOf(job).equals(Optional.of(id)) && isFinished(job))
                .toList();
    }

    private static boolean belongsTo(Job job, InstanceNumber instance) {
        return Labels.instanceNumberOf(job).equals(Optional.of(instance));
    }

    private static int runNumber(Job job, InstanceNumber instance) {
        return ObjectNames.runNumber(job.getMetadata().getName(), instance.service(), instance.number());
    }

    /**
     * Returns whether the Job is marked Complete or Failed. The Job's pod terminates earlier, but must not be deleted
     * until the Job has that mark.
     */
    public static boolean isFinished(Job job) {
        return finalCondition(job).isPresent();
    }

    /** Returns the condition Complete or Failed, if one of them is true. */
    static Optional<JobCondition> finalCondition(Job job) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "True".equals(condition.getStatus()))
                .filter(condition -> condition.getType().equals("Complete")
                        || condition.getType().equals("Failed"))
                .findFirst();
    }
}
