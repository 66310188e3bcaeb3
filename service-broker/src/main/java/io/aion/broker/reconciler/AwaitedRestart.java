package io.aion.broker.reconciler;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Intervention;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Restarts the instances of a microservice, and waits until the old processes or pods have ended. RabbitMQ then
 * requeues their unacknowledged kanban.
 */
public final class AwaitedRestart {

    /** The maximum wait. It exceeds the default time after which a stopping process or pod is killed. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private AwaitedRestart() {}

    /**
     * Restarts the instances and waits up to 45 s for the old runs to end. Instances removed from services.yml stay
     * stopped.
     */
    public static void restart(InstanceReconciler reconciler, String service, Clock clock) throws InterruptedException {
        Instant requestedAt = clock.instant();
        List<CompletableFuture<Void>> requests = startedBefore(reconciler, service, requestedAt).stream()
                .map(view -> reconciler.intervene(
                        List.of(new InstanceNumber(service, view.number())),
                        // An instance is "draining" if it was removed from services.yml. DRAIN stops it for good.
                        view.state().equals("draining") ? Intervention.DRAIN : Intervention.RESTART))
                .toList();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!startedBefore(reconciler, service, requestedAt).isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_INTERVAL);
        }
        // Withdraw the requests that have not been carried out by now.
        requests.forEach(request -> request.cancel(false));
    }

    /** Returns the running instances that were started before the given time. */
    private static List<InstanceView> startedBefore(InstanceReconciler reconciler, String service, Instant time) {
        return reconciler.instances().stream()
                .filter(view -> view.name().equals(service) && view.up())
                .filter(view -> view.since() != null && view.since().isBefore(time))
                .toList();
    }
}
