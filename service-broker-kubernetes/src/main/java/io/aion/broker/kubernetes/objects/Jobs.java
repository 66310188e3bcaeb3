package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.Numbered;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs of a number, by their Jobs. */
public final class Jobs {

    private Jobs() {}

    /** What the next run is called. */
    public static int nextRun(Collection<Job> jobs, Numbered key) {
        return after(jobs.stream()
                .filter(job -> of(job, key))
                .map(job -> run(job, key))
                .max(Jobs::compare)
                .orElse(0));
    }

    /** The run after that one: one more, and after the highest the first again. */
    public static int after(int run) {
        return run >= ObjectNames.MAX_RUN ? 1 : run + 1;
    }

    /** Which of two runs came first. Their numbers say it, since a clock may be set back; a low one follows the highest. */
    static int compare(int one, int other) {
        return Math.abs(one - other) > ObjectNames.MAX_RUN / 2
                ? Integer.compare(other, one)
                : Integer.compare(one, other);
    }

    /** Ended runs of a number beyond the newest so many. */
    public static List<Job> surplus(Collection<Job> jobs, Numbered key, int keep) {
        return jobs.stream()
                .filter(job -> of(job, key) && ended(job))
                .sorted(Comparator.comparing((Job job) -> run(job, key), Jobs::compare)
                        .reversed())
                .skip(Math.max(0, keep))
                .toList();
    }

    /** Ended runs of an instance. */
    public static List<Job> ended(Collection<Job> jobs, InstanceId id) {
        return jobs.stream()
                .filter(job -> Labels.instance(job.getMetadata().getLabels()).equals(Optional.of(id)) && ended(job))
                .toList();
    }

    private static boolean of(Job job, Numbered key) {
        return Labels.number(job.getMetadata().getLabels()).equals(Optional.of(key));
    }

    private static int run(Job job, Numbered key) {
        return ObjectNames.run(job.getMetadata().getName(), key.service(), key.number());
    }

    /** By Kubernetes' own word: its pod has ended before that is said, and is not to be lost meanwhile. */
    public static boolean ended(Job job) {
        return end(job).isPresent();
    }

    static Optional<JobCondition> end(Job job) {
        return Stream.ofNullable(job.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "True".equals(condition.getStatus()))
                .filter(condition -> condition.getType().equals("Complete")
                        || condition.getType().equals("Failed"))
                .findFirst();
    }
}
