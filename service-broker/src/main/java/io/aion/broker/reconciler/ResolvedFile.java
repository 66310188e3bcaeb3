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
 * A valid services.yml with the launch of each instance: the complete definition with which it is started.
 *
 * @param file the parsed file
 * @param launches the result for every instance, whether or not it can be started
 */
record ResolvedFile(ServicesFile file, Map<InstanceNumber, ResolvedLaunch> launches) {

    /**
     * Resolves how each instance is started. A rule is a microservice that is hosted inside AION, so it has no program
     * to start.
     */
    static ResolvedFile of(ServicesFile file, LaunchResolver launches) {
        Map<InstanceNumber, ResolvedLaunch> all = new LinkedHashMap<>();
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                all.put(
                        new InstanceNumber(service.name(), number),
                        service.isRule()
                                ? ResolvedLaunch.notReady(
                                        new Launchable.Hosted(), Names.beforeQueue(service.name(), number))
                                : launches.resolve(file, service, number));
            }
        }
        return new ResolvedFile(file, all);
    }

    List<DesiredInstance> desiredInstances() {
        List<DesiredInstance> desired = new ArrayList<>();
        launches.forEach((key, launch) -> file.microservice(key.service())
                .ifPresent(service ->
                        desired.add(DesiredInstance.of(service, key.number(), launch.queue(), launch.launchable()))));
        return desired;
    }

    /** Returns the new names of renamed services that have a queue, by old name. */
    Map<String, String> renamed() {
        Map<String, String> renamed = new LinkedHashMap<>();
        file.servicesByFormerName().forEach((oldName, service) -> {
            if (service.hasQueue()) {
                renamed.put(oldName, service.name());
            }
        });
        return renamed;
    }

    Set<String> startedByKanban() {
        return file.microservices().values().stream()
                .filter(InstanceRoutes::isStartedByKanban)
                .map(Microservice::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the services for which a kanban could start a stopped instance or another copy. */
    Set<String> idle(Collection<InstanceStatus> observed) {
        return observed.stream()
                .filter(status -> !status.up()
                        || file.microservice(status.id().service())
                                .filter(Microservice::multiple)
                                .isPresent())
                .map(status -> status.id().service())
                .collect(Collectors.toSet());
    }

    /** Returns the launches of the instances whose last run failed. */
    Map<InstanceNumber, Launch> failing(List<InstanceFacts> observed) {
        Map<InstanceNumber, Launch> failing = new HashMap<>();
        for (InstanceFacts facts : observed) {
            ResolvedLaunch resolved = launches.get(facts.id().numbered());
            boolean backingOff = facts.status().state() instanceof InstanceState.BackingOff;
            if (resolved != null && (backingOff || facts.status().failures() > 0)) {
                resolved.launch().ifPresent(launch -> failing.put(facts.id().numbered(), launch));
            }
        }
        return failing;
    }

    /**
     * Returns the facts of every instance in a plan. Instances removed from services.yml are reported without a queue.
     */
    List<InstanceFacts> facts(InstancePlan.Outcome outcome, Map<InstanceNumber, Backlog> backlogs) {
        return outcome.statuses().stream()
                .map(status -> {
                    InstanceNumber key = status.id().numbered();
                    Optional<ResolvedLaunch> launch = Optional.ofNullable(launches.get(key));
                    String queue = launch.map(ResolvedLaunch::queue).orElse("");
                    Backlog backlog =
                            queue.isEmpty() ? new Backlog.None() : backlogs.getOrDefault(key, new Backlog.Unknown());
                    return new InstanceFacts(
                            status,
                            launch.map(ResolvedLaunch::launchable),
                            queue,
                            backlog,
                            outcome.judging().contains(key));
                })
                .toList();
    }
}
