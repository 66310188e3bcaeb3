package io.aion.broker.reconciler;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.DesiredInstance;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.InstancePlan;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import io.aion.broker.runtime.Launch;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.ResolvedLaunch;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A valid services.yml, together with the launch of each instance. A launch is the complete definition with which an
 * instance is started.
 *
 * @param file the parsed file
 * @param launches the launch of every instance, or the reason why the instance can't be started
 */
record ResolvedServicesFile(ServicesFile file, Map<InstanceNumber, ResolvedLaunch> launches) {

    /**
     * Resolves how each instance is started. A rule gets no launch, because it runs inside AION and has no program of
     * its own.
     */
    static ResolvedServicesFile of(ServicesFile file, LaunchResolver resolver) {
        Map<InstanceNumber, ResolvedLaunch> launches = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                launches.put(
                        new InstanceNumber(service.name(), number),
                        service.isRule()
                                ? ResolvedLaunch.notReady(
                                        new Launchable.Hosted(), Names.beforeQueue(service.name(), number))
                                : resolver.resolve(file, service, number));
            }
        }
        return new ResolvedServicesFile(file, launches);
    }

    List<DesiredInstance> desiredInstances() {
        List<DesiredInstance> desired = new ArrayList<>();
        launches.forEach((key, launch) -> file.microservice(key.service())
                .ifPresent(service ->
                        desired.add(DesiredInstance.of(service, key.number(), launch.queue(), launch.launchable()))));
        return desired;
    }

    /** Returns the new names of renamed services that have a queue, by old name. */
    Map<String, String> newNamesByOldName() {
        Map<String, String> newNames = new LinkedHashMap<>();
        file.servicesByFormerName().forEach((oldName, service) -> {
            if (service.hasQueue()) {
                newNames.put(oldName, service.name());
            }
        });
        return newNames;
    }

    Set<String> servicesStartedByKanban() {
        return file.microservices().values().stream()
                .filter(InstanceRoutes::isStartedByKanban)
                .map(Microservice::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the services that a kanban could start: those with an instance that is not running, and those that allow
     * concurrent copies ({@code multiple}).
     */
    Set<String> startableServices(Collection<InstanceStatus> statuses) {
        return statuses.stream()
                .filter(status ->
                        !status.isUp() || file.hasMicroservice(status.id().service(), Microservice::multiple))
                .map(status -> status.id().service())
                .collect(Collectors.toSet());
    }

    /** Returns the launches of the instances whose last run failed. */
    Map<InstanceNumber, Launch> failingLaunches(List<InstanceFacts> allFacts) {
        Map<InstanceNumber, Launch> failing = new HashMap<>();
        for (InstanceFacts facts : allFacts) {
            ResolvedLaunch resolved = launches.get(facts.id().withoutCopy());
            boolean isBackingOff = facts.status().state() instanceof InstanceState.BackingOff;
            if (resolved != null && (isBackingOff || facts.status().failures() > 0)) {
                resolved.launch().ifPresent(launch -> failing.put(facts.id().withoutCopy(), launch));
            }
        }
        return failing;
    }

    /**
     * Returns the facts of every instance in a plan. Instances removed from services.yml are reported without a queue.
     */
    List<InstanceFacts> facts(InstancePlan.PlanOutcome outcome, Map<InstanceNumber, Backlog> backlogs) {
        return outcome.statuses().stream()
                .map(status -> {
                    InstanceNumber key = status.id().withoutCopy();
                    Optional<ResolvedLaunch> launch = Optional.ofNullable(launches.get(key));
                    String queue = launch.map(ResolvedLaunch::queue).orElse("");
                    Backlog backlog =
                            queue.isEmpty() ? new Backlog.None() : backlogs.getOrDefault(key, new Backlog.Unknown());
                    return new InstanceFacts(
                            status,
                            launch.map(ResolvedLaunch::launchable),
                            queue,
                            backlog,
                            outcome.evaluating().contains(key));
                })
                .toList();
    }
}
