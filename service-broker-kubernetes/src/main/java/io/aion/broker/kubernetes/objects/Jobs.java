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
    public static int nextRun(Collection<Job> jobs, InstanceNumber key) {
        return nextNumber(jobs.stream()
                .filter(job -> belongsTo(job, key))
                .map(job -> runNumber(job, key))
                .max(Jobs::compare)
                .orElse(0));
    }

    /** Returns the run number after the given one, wrapping around to 1. */
    public static int nextNumber(int run) {
        return run >= ObjectNames.MAX_RUN ? 1 : run + 1;
    }

    /**
     * Compares run numbers, allowing for wraparound: if they are more than half the range apart, the smaller number is
     * the later run. Timestamps are not used, because the clock may be set back.
     */
    static int compare(int one, int other) {
        return Math.abs(one - other) > ObjectNames.MAX_RUN / 2
                ? Integer.compare(other, one)
                : Integer.compare(one, other);
    }

    /** Returns the finished Jobs of an instance, except the newest {@code keep}. */
    public static List<Job> surplus(Collection<Job> jobs, InstanceNumber key, int keep) {
        return jobs.stream()
                .filter(job -> belongsTo(job, key) && ended(job))
                .sorted(Comparator.comparing((Job job) -> runNumber(job, key), Jobs::compare)
                        .reversed())
                .skip(Math.max(0, keep))
                .toList();
    }

    /** Returns the finished Jobs of an instance. */
    public static List<Job> ended(Collection<Job> jobs, InstanceId id) {
        return jobs.stream()
                .filter(job -> Labels.instance(job.getMetadata().getLabels()).equals(Optional.of(id)) && ended(job))
                .toList();
    }

    private static boolean belongsTo(Job job, InstanceNumber key) {
        return Labels.number(job.getMetadata().getLabels()).equals(Optional.of(key));
    }

    private static int runNumber(Job job, InstanceNumber key) {
        return ObjectNames.runNumber(job.getMetadata().getName(), key.service(), key.number());
    }

    /**
     * Returns whether the Job is marked Complete or Failed. The Job's pod terminates earlier, but must not be deleted
     * until the Job has that mark.
     */
    public static boolean ended(Job job) {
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
