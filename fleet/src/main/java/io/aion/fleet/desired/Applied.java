package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.change.Change;
import io.aion.services.change.Changes;
import io.aion.services.change.StateLoss;
import io.aion.services.split.SplitFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What came, or would come, of a new file.
 *
 * @param changed whether the file is another one now (or would be)
 * @param faults errors and warnings; with an error nothing was changed
 * @param changes what it means for devices, microservices and edges; empty where only comments or layout differ. Each worker whose part
 *     changes has one entry, with the key {@code part}
 * @param workers those workers, and what changes on each
 * @param pipelineBefore the microservices of the earlier file; empty without changes
 * @param pipelineAfter those of the new file; empty without changes
 * @param endsEverything whether the earlier file has microservices and the new one keeps none of them. A client should ask first
 * @param servicesDir what the new file takes from {@code AION_SERVICES_DIR}
 * @param addresses on Kubernetes, a line for each page and port of an applied file that says where it is reached
 */
public record Applied(
        boolean changed,
        List<Fault> faults,
        List<Change> changes,
        List<WorkerChanges> workers,
        List<PipelineEntry> pipelineBefore,
        List<PipelineEntry> pipelineAfter,
        boolean endsEverything,
        ServicesDirUse servicesDir,
        List<String> addresses) {

    public Applied {
        faults = List.copyOf(faults);
        changes = List.copyOf(changes);
        workers = List.copyOf(workers);
        pipelineBefore = List.copyOf(pipelineBefore);
        pipelineAfter = List.copyOf(pipelineAfter);
    }

    /** A file that means no change. */
    public Applied(boolean changed, List<Fault> faults) {
        this(changed, faults, List.of(), List.of(), List.of(), List.of(), false, ServicesDirUse.NONE, List.of());
    }

    /**
     * What changes in a worker's part.
     *
     * @param name of the worker
     * @param changes empty where only the order or the spelling differs
     * @param endsEverything whether it runs microservices, and is left without any. A client should ask first
     */
    public record WorkerChanges(String name, List<Change> changes, boolean endsEverything) {}

    /** What lies between two files without errors. */
    static Applied between(SplitFile before, SplitFile after, boolean changed, List<Fault> warnings) {
        List<Change> changes = new ArrayList<>(Changes.between(
                before.own().orElse(ServicesFile.empty()), after.own().orElse(ServicesFile.empty())));
        List<WorkerChanges> workers = new ArrayList<>();
        after.workers().forEach((name, part) -> {
            DevicePart was = before.workers().getOrDefault(name, new DevicePart("", ServicesFile.empty(), List.of()));
            boolean runsAny = !was.file().microservices().isEmpty()
                    || !part.file().microservices().isEmpty();
            if (runsAny && part.errors().isEmpty() && !was.text().equals(part.text())) {
                List<Change> its = Changes.between(was.file(), part.file());
                workers.add(
                        new WorkerChanges(name, its, part.file().microservices().isEmpty()));
                changes.add(new Change(
                        Change.Kind.ADDED,
                        "device",
                        name,
                        "part",
                        "",
                        its.size() + (its.size() == 1 ? " change" : " changes")));
            }
        });
        if (changes.isEmpty()) {
            return new Applied(changed, warnings);
        }
        ServicesFile all = before.overview();
        ServicesFile next = after.overview();
        // The overview lacks the renames of earlier files.
        ServicesFile known = all.following(before.own().orElse(all));
        return new Applied(
                changed,
                Stream.concat(warnings.stream(), StateLoss.warnings(known, next).stream())
                        .toList(),
                changes,
                workers,
                PipelineEntry.of(all),
                PipelineEntry.of(next),
                endsEverything(known, next),
                ServicesDirUse.NONE,
                List.of());
    }

    /** A renamed microservice goes on. */
    static boolean endsEverything(ServicesFile before, ServicesFile after) {
        Set<String> running = before.microservices().keySet();
        return !running.isEmpty()
                && Collections.disjoint(running, after.microservices().keySet())
                && Collections.disjoint(
                        running, after.following(before).renamed().keySet());
    }

    /** The same answer with what the file takes from {@code AION_SERVICES_DIR}. */
    public Applied with(ServicesDirUse use) {
        return new Applied(
                changed, faults, changes, workers, pipelineBefore, pipelineAfter, endsEverything, use, addresses);
    }

    public Applied withFaults(List<Fault> all) {
        return new Applied(
                changed, all, changes, workers, pipelineBefore, pipelineAfter, endsEverything, servicesDir, addresses);
    }

    public Applied withChanges(List<Change> all) {
        return new Applied(
                changed, faults, all, workers, pipelineBefore, pipelineAfter, endsEverything, servicesDir, addresses);
    }

    public Applied withAddresses(List<String> lines) {
        return new Applied(
                changed, faults, changes, workers, pipelineBefore, pipelineAfter, endsEverything, servicesDir, lines);
    }

    /** Whether the file was refused. */
    public boolean wrong() {
        return anyError(faults);
    }

    /** As one line; empty if there are only warnings. */
    public static String firstError(List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault.severity() == Fault.Severity.ERROR)
                .findFirst()
                .map(Fault::toString)
                .orElse("");
    }

    public static boolean anyError(List<Fault> faults) {
        return faults.stream().anyMatch(fault -> fault.severity() == Fault.Severity.ERROR);
    }
}
