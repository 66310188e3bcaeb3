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
    private static final int SAMPLES_PER_SCAN = 30;
    /**
     * The number of samples between scans while an instance has no known process, and between searches for the busiest
     * program.
     */
    private static final int SAMPLES_PER_FAST_SCAN = 3;
    /** The fraction of a core that a program must use to count as competing for the CPU. */
    private static final double MIN_BUSY_FRACTION = 0.2;

    private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());

    private record WaitCounters(Map<String, Long> cpuWaitMicrosByThread, long gcPauseMicros) {}

    private record BusyProcess(String pid, String name, long cpuMicros) {}

    private final String aionHome;
    private Map<String, Instance> instanceByPid = Map.of();
    private Map<String, WaitCounters> countersByPid = Map.of();
    private Map<String, Long> cpuMicrosByPid = Map.of();
    private List<BusyProcess> busyProcesses = List.of();

    private long cpuSampledAtMicros;
    private long sampleCount;
    private boolean isProcessMissing = true;

    /**
     * Creates the sampler.
     *
     * @param aionHome {@code AION_HOME}, which distinguishes this installation's instances from those of another
     */
    public InstanceProcesses(Path aionHome) {
        this.aionHome = aionHome.toString();
    }

    /**
     * Returns the instances' wait times since the last call. An instance is omitted unless its process was found both
     * times.
     *
     * @param shouldFindCompetitor whether to look for the busiest other program
     */
    Map<Instance, ProcessWaits> sample(Set<Instance> instances, boolean shouldFindCompetitor) {
        if (sampleCount % (isProcessMissing ? SAMPLES_PER_FAST_SCAN : SAMPLES_PER_SCAN) == 0) {
            instanceByPid = scanProcesses();
        }
        if (!shouldFindCompetitor) {
            cpuMicrosByPid = Map.of();
            busyProcesses = List.of();
        } else if (sampleCount % SAMPLES_PER_FAST_SCAN == 0) {
            updateBusyProcesses();
        }
        sampleCount++;
        Map<String, WaitCounters> previousByPid = countersByPid;
        Map<String, WaitCounters> currentByPid = new HashMap<>();
        Map<Instance, ProcessWaits> waits = new HashMap<>();
        isProcessMissing = !instanceByPid.values().containsAll(instances);
        instanceByPid.forEach((pid, instance) -> {
            if (!instances.contains(instance)) {
                return;
            }
            WaitCounters current = new WaitCounters(ProcFs.cpuWaitMicros(pid), GcPauses.totalMicros(pid));
            // A process without threads has ended.
            if (current.cpuWaitMicrosByThread().isEmpty()) {
                isProcessMissing = true;
                return;
            }
            currentByPid.put(pid, current);
            WaitCounters previous = previousByPid.get(pid);
            if (previous != null) {
                waits.merge(instance, delta(previous, current, competitorOf(instance)), InstanceProcesses::max);
            }
        });
        countersByPid = currentByPid;
        return waits;
    }

    /** Returns the IDs of these microservices' processes that {@link #sample} has found so far. */
    List<String> pidsOf(Set<String> services) {
        return instanceByPid.entrySet().stream()
                .filter(entry -> services.contains(entry.getValue().service()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the waits between two samples. The CPU wait is that of the thread that waited longest. */
    private static ProcessWaits delta(WaitCounters before, WaitCounters after, String competitor) {
        long cpuWaitMicros = after.cpuWaitMicrosByThread().entrySet().stream()
                .mapToLong(thread ->
                        thread.getValue() - before.cpuWaitMicrosByThread().getOrDefault(thread.getKey(), 0L))
                .max()
                .orElse(0);
        return new ProcessWaits(cpuWaitMicros, Math.max(0, after.gcPauseMicros() - before.gcPauseMicros()), competitor);
    }

    private static ProcessWaits max(ProcessWaits first, ProcessWaits second) {
        return new ProcessWaits(
                Math.max(first.cpuWaitMicros(), second.cpuWaitMicros()),
                Math.max(first.gcPauseMicros(), second.gcPauseMicros()),
                first.competingProgram());
    }

    private Map<String, Instance> scanProcesses() {
        Map<String, Instance> found = new HashMap<>();
        ProcFs.pids().forEach(pid -> instanceOf(pid).ifPresent(instance -> found.put(pid, instance)));
        return found;
    }

    private Optional<Instance> instanceOf(String pid) {
        Map<String, String> variables = ProcFs.environment(pid);
        String service = variables.get("SERVICE_NAME");
        String number = variables.getOrDefault("MS_NUMBER", "");
        return service != null && number.matches("[0-9]{1,3}") && aionHome.equals(variables.get("AION_HOME"))
                ? Optional.of(new Instance(service, Integer.parseInt(number)))
                : Optional.empty();
    }

    private void updateBusyProcesses() {
        long nowMicros = System.nanoTime() / 1_000;
        Map<String, Long> cpuTotals = new HashMap<>();
        List<BusyProcess> found = new ArrayList<>();
        for (String pid : ProcFs.pids()) {
            ProcFs.cpuUsage(pid).ifPresent(usage -> {
                cpuTotals.put(pid, usage.cpuMicros());
                long cpuMicros = usage.cpuMicros() - cpuMicrosByPid.getOrDefault(pid, usage.cpuMicros());
                if (cpuMicros > 0 && cpuMicros >= MIN_BUSY_FRACTION * (nowMicros - cpuSampledAtMicros)) {
                    String name = instanceOf(pid).map(Instance::service).orElse(usage.name());
                    found.add(new BusyProcess(pid, pid.equals(OWN_PID) ? "AION" : name, cpuMicros));
                }
            });
        }
        busyProcesses = found;
        cpuMicrosByPid = cpuTotals;
        cpuSampledAtMicros = nowMicros;
    }

    /** Returns the name of the busiest process that does not belong to the instance, or empty if none is busy. */
    private String competitorOf(Instance instance) {
        return busyProcesses.stream()
                .filter(process -> !instance.equals(instanceByPid.get(process.pid())))
                .max(Comparator.comparingLong(BusyProcess::cpuMicros))
                .map(BusyProcess::name)
                .orElse("");
    }
}
