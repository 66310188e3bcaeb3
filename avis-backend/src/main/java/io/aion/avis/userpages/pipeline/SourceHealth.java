package io.aion.avis.userpages.pipeline;

import io.aion.catalog.Trait;
import io.aion.rules.MachineId;
import io.aion.rules.SourceOutage;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.SourceGraph;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides what a snapshot of the device's health means for a screen: which values are unknown, which stay current, and
 * which health alerts concern the screen.
 *
 * @param troubles this device's health alerts
 * @param runningSince when each microservice started, in epoch milliseconds, or {@link Long#MAX_VALUE} if it does not
 *     run normally. The map is empty while the health is unknown or may be outdated
 * @param servicesDir the folder with the connectors' lists of machines and tags
 */
public record SourceHealth(
        SourceGraph graph, List<DeviceTrouble> troubles, Map<String, Long> runningSince, Path servicesDir) {

    /**
     * The known facts about the values of one microservice, by their event time. If neither fact applies to a value,
     * only its age tells whether it is current.
     *
     * @param lostUntil a value up to this time is unknown, because a source has become unreachable since
     * @param holdsSince a value from this time on is current at any age, because its source would have sent a change
     * @param mayBeIdle whether a value up to {@code lostUntil} may as well be the steady value of another, healthy
     *     machine. Such a value is only old, because no reading may replace it for days
     * @param absentSince when each unreachable machine's outage began. These outages count in no other component
     */
    public record Validity(long lostUntil, long holdsSince, boolean mayBeIdle, Map<String, Long> absentSince) {

        /** Returns whether a value of this time and machine must not be shown. The machine is an identity or a unit. */
        public boolean isLost(long at, String machine) {
            return (at <= lostUntil && !mayBeIdle) || at <= absentSince.getOrDefault(machine, Long.MIN_VALUE);
        }
    }

    /**
     * Returns the facts about the values of a microservice. A health alert says that a connector has an outage, and the
     * recorded outages say of which machines. Without such a record, the alert applies to all of them.
     *
     * @param recorded the start of each recorded outage that has not ended; empty if the values' machine is unknown
     */
    public Validity validityOf(String service, List<SourceOutage> recorded) {
        List<Microservice> path = graph.pathTo(service);
        Map<String, Long> absentSince = new HashMap<>();
        List<DeviceTrouble> others = new ArrayList<>(troubles);
        var connectors = path.stream().allMatch(SourceHealth::keepsOrigin) ? path : List.<Microservice>of();
        for (DeviceTrouble alert :
                outagesOf(connectors.stream().map(Microservice::name).toList())) {
            for (SourceOutage outage : recorded) {
                if (alert.kind() == PipelineTrouble.OUTAGE && alert.subject().equals(outage.connector())) {
                    absentSince.put(outage.machine(), outage.at());
                    absentSince.put(MachineId.unitOf(outage.machine()), outage.at());
                    others.remove(alert);
                }
            }
        }
        return new SourceHealth(graph, others, runningSince, servicesDir).validityOf(path, absentSince);
    }

    /** Returns whether a microservice's kanban name the machine of all their values. Others may mix or rename machines. */
    private static boolean keepsOrigin(Microservice node) {
        boolean mayMix =
                !node.setting("keep").isEmpty() || (node.setting("set") + node.setting("drop")).contains("machine");
        return node.has(Trait.REACHES_MACHINE) || (node.isRule() && node.has(Trait.HANDS_ON_EACH) && !mayMix);
    }

    private Validity validityOf(List<Microservice> path, Map<String, Long> absentSince) {
        // A value that arrives during an outage comes from another machine, unless a window has made it from nothing.
        boolean isAllLost = path.stream().anyMatch(node -> node.isWindow() && !graph.hasManyOrigins(node));
        long lostUntil = Long.MIN_VALUE;
        long holdsSince = 0;
        for (Microservice node : path) {
            // A connector sends all values when it starts. An older one is of a tag or machine that it no longer reads.
            long start = node.isRule() ? 0 : runningSince.getOrDefault(node.name(), Long.MAX_VALUE);
            // A saved list restarts its connector in place, which keeps the start time.
            for (String list : NamedFiles.ofSettings(node)) {
                start = Math.max(start, servicesDir.resolve(list).toFile().lastModified());
            }
            boolean holds = graph.sendsEachChange(node) && troubles.stream().noneMatch(t -> hidesChanges(t, node));
            holdsSince = Math.max(holdsSince, holds ? start : Long.MAX_VALUE);
            for (DeviceTrouble outage : outagesOf(List.of(node.name()))) {
                long since = Instant.parse(outage.since()).toEpochMilli();
                lostUntil = Math.max(lostUntil, isAllLost ? Long.MAX_VALUE : since);
            }
        }
        List<Microservice> sources =
                path.stream().filter(node -> node.has(Trait.SOURCE)).toList();
        boolean mayBeIdle = sources.stream()
                .filter(graph::sendsEachChange)
                .anyMatch(node -> sources.size() > 1 || !(node.setting("machines") + node.setting("units")).isEmpty());
        return new Validity(lostUntil, holdsSince, mayBeIdle, absentSince);
    }

    /** Returns the alerts about those of the microservices that are down, or can't reach their remote system. */
    public List<DeviceTrouble> outagesOf(List<String> services) {
        return troubles.stream()
                .filter(trouble -> services.contains(trouble.subject()))
                .filter(trouble -> trouble.kind() == PipelineTrouble.OUTAGE || trouble.kind() == PipelineTrouble.DOWN)
                .toList();
    }

    /** Returns whether an alert concerns one of the microservices, or the whole device. A full queue blocks others too. */
    public boolean concerns(DeviceTrouble trouble, List<String> services) {
        if (trouble.kind() == PipelineTrouble.DEAD && trouble.subject().isEmpty()) {
            // Their owner is unknown. Sources and alarms report their own failures, but the steps between them do not.
            return services.stream()
                    .flatMap(name -> graph.file().microservice(name).stream())
                    .anyMatch(node -> !node.has(Trait.SOURCE) && !node.has(Trait.RAISES_ALARMS));
        }
        // A removed microservice can still have dead letters and a backlog.
        boolean isAboutDevice = graph.file().microservice(trouble.subject()).isEmpty()
                && !List.of(PipelineTrouble.DEAD, PipelineTrouble.STUCK, PipelineTrouble.PAGE)
                        .contains(trouble.kind());
        return isAboutDevice || trouble.kind() == PipelineTrouble.FULL || services.contains(trouble.subject());
    }

    /** Returns whether a change may be held up, or was rejected by a rule. An alert about dead letters may lack its subject. */
    private boolean hidesChanges(DeviceTrouble trouble, Microservice node) {
        boolean delays = trouble.kind().harmsPipeline() || trouble.kind() == PipelineTrouble.LOG_BEHIND;
        return trouble.kind() == PipelineTrouble.DEAD
                ? node.isRule() && List.of("", node.name()).contains(trouble.subject())
                : delays && concerns(trouble, List.of(node.name()));
    }
}
