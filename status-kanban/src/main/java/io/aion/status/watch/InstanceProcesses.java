package io.aion.status.watch;

import io.aion.status.cycle.ProcessWaits;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Samples the CPU waits and garbage collection pauses of the instances' local processes. Processes are identified by
 * the environment variables that the service broker sets.
 */
public final class InstanceProcesses {

    /** The number of samples between process scans. A scan reads one file for every process on the host. */
    private static final int SCAN_INTERVAL = 30;
    /**
     * The number of samples between scans while an instance has no known process, and between searches for the busiest
     * program.
     */
    private static final int FAST_SCAN_INTERVAL = 3;
    /** The fraction of a core that a program must use to count as competing for the CPU. */
    private static final double BUSY = 0.2;

    private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());

    private record Counters(Map<String, Long> coreWaits, long pauses) {}

    private record BusyProcess(String pid, String name, long micros) {}

    private final String home;
    private Map<String, Instance> owners = Map.of();
    private Map<String, Counters> counters = Map.of();
    private Map<String, Long> usedMicros = Map.of();
    private List<BusyProcess> busy = List.of();

    private long usedAt;
    private long samples;
    private boolean missing = true;

    /**
     * Creates the sampler.
     *
     * @param home {@code AION_HOME}, which distinguishes this installation's instances from those of another
     */
    public InstanceProcesses(Path home) {
        this.home = home.toString();
    }

    /**
     * Returns the instances' wait times since the last call. An instance is omitted unless its process was found both
     * times.
     *
     * @param findRival whether to look for the busiest other program
     */
    Map<Instance, ProcessWaits> sample(Set<Instance> instances, boolean findRival) {
        if (samples % (missing ? FAST_SCAN_INTERVAL : SCAN_INTERVAL) == 0) {
            owners = scan();
        }
        if (!findRival) {
            usedMicros = Map.of();
            busy = List.of();
        } else if (samples % FAST_SCAN_INTERVAL == 0) {
            findBusy();
        }
        samples++;
        Map<String, Counters> before = counters;
        Map<String, Counters> now = new HashMap<>();
        Map<Instance, ProcessWaits> waits = new HashMap<>();
        missing = !owners.values().containsAll(instances);
        owners.forEach((pid, instance) -> {
            if (!instances.contains(instance)) {
                return;
            }
            Counters read = new Counters(ProcFolder.coreWaits(pid), CollectorPauses.micros(pid));
            // A process without threads has ended.
            if (read.coreWaits().isEmpty()) {
                missing = true;
                return;
            }
            now.put(pid, read);
            Counters earlier = before.get(pid);
            if (earlier != null) {
                waits.merge(instance, delta(earlier, read, rivalOf(instance)), InstanceProcesses::max);
            }
        });
        counters = now;
        return waits;
    }

    /** Returns the IDs of these microservices' processes that {@link #sample} has found so far. */
    List<String> pidsOf(Set<String> services) {
        return owners.entrySet().stream()
                .filter(owner -> services.contains(owner.getValue().service()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the waits between two samples. The CPU wait is that of the thread that waited longest. */
    private static ProcessWaits delta(Counters before, Counters now, String rival) {
        long core = now.coreWaits().entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.coreWaits().getOrDefault(thread.getKey(), 0L))
                .max()
                .orElse(0);
        return new ProcessWaits(core, Math.max(0, now.pauses() - before.pauses()), rival);
    }

    private static ProcessWaits max(ProcessWaits one, ProcessWaits other) {
        return new ProcessWaits(
                Math.max(one.coreMicros(), other.coreMicros()),
                Math.max(one.collectorMicros(), other.collectorMicros()),
                one.rival());
    }

    private Map<String, Instance> scan() {
        Map<String, Instance> found = new HashMap<>();
        ProcFolder.pids().forEach(pid -> owner(pid).ifPresent(instance -> found.put(pid, instance)));
        return found;
    }

    private Optional<Instance> owner(String pid) {
        Map<String, String> variables = ProcFolder.environment(pid);
        String service = variables.get("SERVICE_NAME");
        String number = variables.getOrDefault("MS_NUMBER", "");
        return service != null && number.matches("[0-9]{1,3}") && home.equals(variables.get("AION_HOME"))
                ? Optional.of(new Instance(service, Integer.parseInt(number)))
                : Optional.empty();
    }

    private void findBusy() {
        long now = System.nanoTime() / 1_000;
        Map<String, Long> used = new HashMap<>();
        List<BusyProcess> found = new ArrayList<>();
        for (String pid : ProcFolder.pids()) {
            ProcFolder.usage(pid).ifPresent(usage -> {
                used.put(pid, usage.micros());
                long micros = usage.micros() - usedMicros.getOrDefault(pid, usage.micros());
                if (micros > 0 && micros >= BUSY * (now - usedAt)) {
                    String name = owner(pid).map(Instance::service).orElse(usage.name());
                    found.add(new BusyProcess(pid, pid.equals(OWN_PID) ? "AION" : name, micros));
                }
            });
        }
        busy = found;
        usedMicros = used;
        usedAt = now;
    }

    /** Returns the name of the busiest process that does not belong to the instance, or empty if none is busy. */
    private String rivalOf(Instance instance) {
        return busy.stream()
                .filter(process -> !instance.equals(owners.get(process.pid())))
                .max(Comparator.comparingLong(BusyProcess::micros))
                .map(BusyProcess::name)
                .orElse("");
    }
}
