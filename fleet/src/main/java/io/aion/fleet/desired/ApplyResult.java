package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.change.Change;
import io.aion.services.change.ServicesDiff;
import io.aion.services.change.StateLoss;
import io.aion.services.split.SplitFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of applying or previewing a new services.yml.
 *
 * @param changed whether the file differs from the previous one
 * @param faults the errors and warnings; if there is an error, nothing was changed
 * @param changes the changes to devices, microservices and edges; empty if only comments or layout differ. Each
 *     {@linkplain WorkerChanges affected worker} adds one entry with the key {@code part}, which gives the number of
 *     changes on that worker
 * @param workers the changes on each affected worker
 * @param pipelineBefore the microservices of the previous file; empty without changes
 * @param pipelineAfter the microservices of the new file; empty without changes
 * @param endsEverything whether the new file removes all existing microservices. A client should ask for confirmation
 * @param servicesDir the paths that the new file needs in {@code AION_SERVICES_DIR}
 * @param addresses on Kubernetes, the addresses of the applied file's web pages and ports, one line for each
 */
public record ApplyResult(
        boolean changed,
        List<Fault> faults,
        List<Change> changes,
        List<WorkerChanges> workers,
        List<PipelineEntry> pipelineBefore,
        List<PipelineEntry> pipelineAfter,
        boolean endsEverything,
        ServicesDirUse servicesDir,
        List<String> addresses) {

    public ApplyResult {
        faults = List.copyOf(faults);
        changes = List.copyOf(changes);
        workers = List.copyOf(workers);
        pipelineBefore = List.copyOf(pipelineBefore);
        pipelineAfter = List.copyOf(pipelineAfter);
    }

    /** Creates a result without changes to the pipeline. */
    public ApplyResult(boolean changed, List<Fault> faults) {
        this(changed, faults, List.of(), List.of(), List.of(), List.of(), false, ServicesDirUse.NONE, List.of());
    }

    /**
     * The changes for a worker, which is a device that this device manages. The worker's <em>part</em> is the
     * services.yml that this device generates for it.
     *
     * @param name the worker's name
     * @param changes the changes to the part; empty if only order or spelling differs
     * @param endsEverything whether the worker loses all its microservices. A client should ask for confirmation
     */
    public record WorkerChanges(String name, List<Change> changes, boolean endsEverything) {}

    /**
     * Compares two valid files, each split into this device's own part ({@code masterFile}) and the parts of its
     * workers.
     */
    static ApplyResult between(SplitFile before, SplitFile after, boolean changed, List<Fault> warnings) {
        List<Change> changes = new ArrayList<>(ServicesDiff.between(
                before.masterFile().orElse(ServicesFile.empty()),
                after.masterFile().orElse(ServicesFile.empty())));
        List<WorkerChanges> workers = new ArrayList<>();
        after.workerParts().forEach((name, part) -> {
            // A new worker has no old part, so compare with an empty one.
            DevicePart oldPart =
                    before.workerParts().getOrDefault(name, new DevicePart("", ServicesFile.empty(), List.of()));
            boolean hasMicroservices = !oldPart.file().microservices().isEmpty()
                    || !part.file().microservices().isEmpty();
            if (hasMicroservices && part.errors().isEmpty() && !oldPart.text().equals(part.text())) {
                List<Change> partChanges = ServicesDiff.between(oldPart.file(), part.file());
                workers.add(new WorkerChanges(
                        name, partChanges, part.file().microservices().isEmpty()));
                changes.add(new Change(
                        Change.Kind.ADDED,
                        "device",
                        name,
                        "part",
                        "",
                        partChanges.size() + (partChanges.size() == 1 ? " change" : " changes")));
            }
        });
        if (changes.isEmpty()) {
            return new ApplyResult(changed, warnings);
        }
        ServicesFile previous = before.overview();
        ServicesFile next = after.overview();
        // An overview lists the microservices of all devices. It does not know which microservices earlier files have
        // renamed, so copy those renames from this device's part.
        ServicesFile withRenames = previous.withRenamesOf(before.masterFile().orElse(previous));
        return new ApplyResult(
                changed,
                Stream.concat(warnings.stream(), StateLoss.warnings(withRenames, next).stream())
                        .toList(),
                changes,
                workers,
                PipelineEntry.of(previous),
                PipelineEntry.of(next),
                removesAllMicroservices(withRenames, next),
                ServicesDirUse.NONE,
                List.of());
    }

    /** Returns whether no existing microservice remains. A renamed microservice counts as remaining. */
    static boolean removesAllMicroservices(ServicesFile before, ServicesFile after) {
        Set<String> oldNames = before.microservices().keySet();
        return !oldNames.isEmpty()
                && Collections.disjoint(oldNames, after.microservices().keySet())
                && Collections.disjoint(
                        oldNames,
                        after.withRenamesOf(before).servicesByFormerName().keySet());
    }

    /** Returns a copy with the paths that the file needs in {@code AION_SERVICES_DIR}. */
    public ApplyResult withServicesDir(ServicesDirUse use) {
        return new ApplyResult(
                changed, faults, changes, workers, pipelineBefore, pipelineAfter, endsEverything, use, addresses);
    }

    /** Returns a copy with other faults and changes. */
    public ApplyResult with(List<Fault> newFaults, List<Change> newChanges) {
        return new ApplyResult(
                changed,
                newFaults,
                newChanges,
                workers,
                pipelineBefore,
                pipelineAfter,
                endsEverything,
                servicesDir,
                addresses);
    }

    public ApplyResult withAddresses(List<String> newAddresses) {
        return new ApplyResult(
                changed,
                faults,
                changes,
                workers,
                pipelineBefore,
                pipelineAfter,
                endsEverything,
                servicesDir,
                newAddresses);
    }

    /** Returns whether the file was rejected. */
    public boolean wasRejected() {
        return containsError(faults);
    }

    /** Returns the first error as one line, or an empty string if there are only warnings. */
    public static String firstError(List<Fault> faults) {
        return faults.stream()
                .filter(fault -> fault.severity() == Fault.Severity.ERROR)
                .findFirst()
                .map(Fault::toString)
                .orElse("");
    }

    public static boolean containsError(List<Fault> faults) {
        return faults.stream().anyMatch(fault -> fault.severity() == Fault.Severity.ERROR);
    }
}
