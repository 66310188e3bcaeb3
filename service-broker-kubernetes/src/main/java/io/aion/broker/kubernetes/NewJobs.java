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

/** Makes the Job that an order asks for, and only one, however often it is asked for. */
final class NewJobs {

    private final Cluster cluster;
    private final String namespace;
    /** Tells the orders of this service broker from those of others, and of its earlier starts. */
    private final String broker = UUID.randomUUID().toString();
    /** Run that an order asks for, from its first attempt to its last; by epoch. */
    private final Map<Long, Integer> attempted = new ConcurrentHashMap<>();

    NewJobs(Cluster cluster, String namespace) {
        this.cluster = cluster;
        this.namespace = namespace;
    }

    /**
     * The same name at each attempt: an answer that was lost may have been a yes. Where one of that name is there, that was ours,
     * or another service broker's who wanted the same; it is the run, and no second one is made. But if it has ended and was made by another
     * order, it is an earlier run that Kubernetes has not reported yet: the next number is tried.
     */
    Job make(PendingRequest order, PodLaunch launch) {
        String mark = broker + "/" + order.epoch();
        int run = attempted.computeIfAbsent(
                order.epoch(), epoch -> Jobs.nextRun(cluster.jobs(), order.id().numbered()));
        while (true) {
            Job wanted = new JobBuilder(Workloads.job(launch, order.id(), run, order.waiting(), namespace))
                    .editMetadata()
                    .addToAnnotations(Labels.ORDER, mark)
                    .endMetadata()
                    .build();
            Job made = cluster.create(wanted);
            if (made == null) {
                made = cluster.existing(wanted);
            }
            if (!Jobs.ended(made)
                    || mark.equals(made.getMetadata().getAnnotations().get(Labels.ORDER))) {
                attempted.remove(order.epoch());
                return made;
            }
            run = Jobs.after(run);
            attempted.put(order.epoch(), run);
        }
    }

    /** Of an order that nobody wants any longer. */
    void forget(PendingRequest order) {
        attempted.remove(order.epoch());
    }
}
