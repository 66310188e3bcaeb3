package io.aion.broker.api;

import io.aion.broker.dead.Drain;
import io.aion.broker.dead.Drain.QueueResult;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Intervention;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.fleet.desired.DesiredFile;
import io.aion.services.Microservice;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.util.List;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Empties the queues of microservices and devices that were removed from services.yml. */
@RestController
public record DrainController(DesiredFile file, Drain drain, InstanceReconciler instances) {

    /**
     * Moves the kanban that are left after a service, or some of its instances, were removed from services.yml. Removed
     * instances that still run are stopped first, because they could hold kanban indefinitely.
     *
     * @param name the service, or {@code device.<device>} for the kanban addressed to a removed device
     * @param to the service that receives the kanban; if empty, they move to the queue {@code dead}
     */
    @PostMapping("/api/services/{name}/drain")
    public DrainResponse drain(@PathVariable String name, @RequestParam(defaultValue = "") String to)
            throws IOException, InterruptedException {
        if (!drain.hasLeftovers(name)) {
            throw file.current().microservice(name).isPresent()
                    ? ProblemException.conflict(name
                            + " is still in services.yml, so its instances handle their kanban themselves. To drain its queue, first remove the microservice from"
                            + " services.yml and apply the file")
                    : ProblemException.notFound("there is no queue for " + name
                            + " to drain; GET /api/topology lists the queues that can be drained");
        }
        Microservice target = to.isEmpty() ? null : requireTarget(to);
        // An empty launch() means that the instance is no longer in services.yml.
        List<InstanceNumber> removedInstances = instances.facts().stream()
                .filter(facts ->
                        facts.id().service().equals(name) && facts.launch().isEmpty())
                .map(facts -> facts.id().withoutCopy())
                .distinct()
                .toList();
        if (!removedInstances.isEmpty()) {
            ServiceController.awaitReconciler(instances.intervene(removedInstances, Intervention.DRAIN));
        }
        return new DrainResponse(
                target == null ? drain.drainToDeadLetters(name) : drain.drainToService(name, target),
                removedInstances.stream().map(InstanceNumber::toString).toList());
    }

    private Microservice requireTarget(String serviceName) {
        return file.current()
                .microservice(serviceName)
                .filter(Microservice::hasQueue)
                .orElseThrow(() -> ProblemException.badRequest(
                        "services.yml has no microservice " + serviceName + " that receives kanban"));
    }

    /**
     * The result of a drain. Repeat the request while instances are stopping, or if some kanban were moved and others
     * are left.
     *
     * @param queues the result for each queue
     * @param stopping the instances that were asked to stop, which may take a while; their kanban can be moved
     *     afterwards
     */
    public record DrainResponse(List<QueueResult> queues, List<String> stopping) {}
}
