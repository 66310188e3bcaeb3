package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Jobs;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.broker.kubernetes.objects.PendingRequest;
import io.aion.broker.kubernetes.objects.PodLaunch;
import io.aion.broker.kubernetes.objects.Workloads;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates exactly one Job per start request, however often the request is retried. A request is identified by its
 * epoch, a sequence number.
 */
final class JobCreator {

    private final ManagedCluster cluster;
    private final String namespace;
    /** Distinguishes the requests of this process from those of other service brokers and of earlier processes. */
    private final String brokerId = UUID.randomUUID().toString();
    /**
     * The run number that each request uses across its retries, by request epoch. Each Job of an instance is one
     * numbered run.
     */
    private final Map<Long, Integer> runNumberByEpoch = new ConcurrentHashMap<>();

    JobCreator(ManagedCluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    /**
     * Creates the Job for a request. Every retry uses the same name, because an attempt whose response was lost may
     * have succeeded.
     *
     * <p>If a Job with that name exists, this method returns it, even if another service broker created it. A finished
     * Job of another request is treated differently. It is an earlier run that the informer has not reported yet, so
     * this method tries the next run number.
     */
    Job create(PendingRequest request, PodLaunch launch) {
        String requestId = brokerId + "/" + request.epoch();
        int runNumber = runNumberByEpoch.computeIfAbsent(
                request.epoch(),
                epoch -> Jobs.nextRunNumber(cluster.jobs(), request.id().withoutCopy()));
        while (true) {
            Job desired = new JobBuilder(
                            Workloads.job(launch, request.id(), runNumber, request.waitingAtStart(), namespace))
                    .editMetadata()
                    .addToAnnotations(Labels.REQUEST_ID, requestId)
                    .endMetadata()
                    .build();
            Job job = cluster.create(desired);
            if (job == null) {
                job = cluster.fetchExisting(desired);
            }
            if (!Jobs.isFinished(job)
                    || requestId.equals(job.getMetadata().getAnnotations().get(Labels.REQUEST_ID))) {
                runNumberByEpoch.remove(request.epoch());
                return job;
            }
            runNumber = Jobs.incrementRunNumber(runNumber);
            runNumberByEpoch.put(request.epoch(), runNumber);
        }
    }

    /** Discards the state of an obsolete request. */
    void forget(PendingRequest request) {
        runNumberByEpoch.remove(request.epoch());
    }
}
