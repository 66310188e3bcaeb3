package io.aion.broker;

import io.aion.broker.instances.Launchable;
import io.aion.broker.named.Bridges;
import io.aion.broker.named.OwnRabbit;
import io.aion.broker.rabbit.RoutesInPlace;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.broker.runtime.Variables;
import io.aion.broker.topology.BatchGates;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Wraps a {@link LaunchResolver}, and delays the start of an instance in four cases.
 *
 * <p>First, the instance's queue may hold batches (messages that contain many kanban) although its program can't read
 * them. The start then waits until AION has unpacked the batches.
 *
 * <p>Second, a microservice with {@code traced: yes} writes to intermediate queues ({@link Bridges}), from which AION
 * forwards each message to its real queue and to the kanban log. The start waits until the intermediate queues exist,
 * because RabbitMQ drops messages to a missing queue.
 *
 * <p>Third, RabbitMQ may still lack the routes that the file gives the instance's outputs. A process or pod that
 * already runs keeps its previous definition meanwhile. If the wait is long, one that has ended starts again with that
 * definition.
 *
 * <p>Fourth, the same edit may change a rule that sends to the instance. The instance then restarts while that rule
 * pauses.
 *
 * @param bridgeWaitReason returns why the intermediate queues are not ready, or empty if they are
 */
record DelayingLaunchResolver(
        LaunchResolver delegate,
        OwnRabbit ownRabbit,
        Function<Bridges, Optional<String>> bridgeWaitReason,
        BatchGates batchGates,
        RoutesInPlace routes,
        PreviousFiles previousFiles)
        implements LaunchResolver {

    @Override
    public ResolvedLaunch resolve(ServicesFile file, Microservice service, int number) {
        ResolvedLaunch resolved = delegate.resolve(file, service, number);
        if (resolved.launch().isPresent() && service.hasQueue() && !service.acceptsBatches()) {
            // Empty until AION has read the queues from RabbitMQ.
            Optional<Set<String>> queuesWithBatches = batchGates.queuesWithBatches();
            if (queuesWithBatches.isEmpty()) {
                return ResolvedLaunch.notReady(
                        new Launchable.NotYet("AION has not read RabbitMQ's queues yet"), resolved.queue());
            }
            if (queuesWithBatches.get().contains(Variables.inputQueue(service, number))) {
                return ResolvedLaunch.notReady(Launchable.NotYet.UNPACKING, resolved.queue());
            }
        }
        if (resolved.launch().isPresent() && routes.waitsForSenders(service.name())) {
            return ResolvedLaunch.notReady(
                    new Launchable.NotYet("the rules that send to it have yet to pause for the new services.yml"),
                    resolved.queue());
        }
        if (resolved.launch().isPresent() && !routes.has(file, service)) {
            return resolvePrevious(service, number)
                    .orElse(ResolvedLaunch.notReady(Launchable.NotYet.NO_ROUTES, resolved.queue()));
        }
        if (!service.traced() || resolved.launch().isEmpty()) {
            return resolved;
        }
        try {
            return bridgeWaitReason
                    .apply(Bridges.of(
                            ownRabbit,
                            service,
                            number,
                            variables(file, service, number).values()))
                    .map(reason -> ResolvedLaunch.notReady(new Launchable.NotYet(reason), resolved.queue()))
                    .orElse(resolved);
        } catch (IOException e) {
            return ResolvedLaunch.notReady(new Launchable.Invalid(String.valueOf(e.getMessage())), resolved.queue());
        }
    }

    /** Returns the launch from the file whose routes RabbitMQ has, if that file had the same instance as a program. */
    private Optional<ResolvedLaunch> resolvePrevious(Microservice service, int number) {
        return routes.outdatedRoutes(service.name())
                .flatMap(fingerprint -> previousFiles.withRoutes(service.name(), fingerprint))
                .flatMap(file -> file.microservice(service.name())
                        .filter(old -> !old.isRule() && number <= old.scale() && old.hasQueue() == service.hasQueue())
                        .flatMap(old -> resolve(file, old, number).launch()))
                .map(launch -> new ResolvedLaunch(
                        new Launchable.Ready(launch.fingerprint(), true), Optional.of(launch), launch.queue()));
    }

    @Override
    public Variables variables(ServicesFile file, Microservice service, int number) throws IOException {
        return delegate.variables(file, service, number);
    }
}
