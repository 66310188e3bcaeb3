package io.aion.ctl.trial.programs;

import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.recording.Recording;
import io.aion.ctl.trial.recording.RecordingEntries;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Feeds recorded kanban into a simulated {@link Pipeline}, in which only some microservices run. Their inputs are the
 * recorded outputs of the microservices that do not run.
 *
 * <p>A <em>program</em> is a microservice with its own process, unlike a rule, which is built into AION. A kanban that
 * may reach a program gets copies of its files. If the files no longer exist, the kanban is skipped. The outputs that
 * the running microservices recorded later in that flow are then skipped too.
 */
public final class Playback {

    /**
     * The number of skipped flows to remember. A limit is safe, because a flow's kanban are close together in the log.
     */
    private static final int MAX_SKIPPED_FLOWS = 100_000;

    private static final int MAX_UNKNOWN_SENDERS = 20;

    private final Wiring wiring;
    private final Set<String> runningServices;
    private final ProgramManager programs;
    /** The running programs, and the running microservices through which kanban reach them. */
    private final Set<String> servicesNeedingFiles = new HashSet<>();

    private final Map<String, String> newNameByOldName = new HashMap<>();
    private final SequencedSet<String> skippedFlows = new LinkedHashSet<>();
    private final Set<String> unknownSenders = new TreeSet<>();
    private long deliveredCount;
    private long skippedCount;

    public Playback(Wiring wiring, Set<String> runningServices, ProgramManager programs) {
        this.wiring = wiring;
        this.runningServices = runningServices;
        this.programs = programs;
        for (Microservice service : wiring.services().values()) {
            if (!service.renamedFrom().isEmpty()) {
                newNameByOldName.put(service.renamedFrom(), service.name());
            }
            if (runningServices.contains(service.name()) && wiring.isProgram(service.name())) {
                servicesNeedingFiles.add(service.name());
            }
        }
        servicesNeedingFiles.addAll(wiring.upstream(Set.copyOf(servicesNeedingFiles), runningServices::contains));
        servicesNeedingFiles.retainAll(runningServices);
    }

    /**
     * Plays a recording, and returns the time up to which it is complete.
     *
     * @param countFrom the time before which kanban are played but not counted
     * @param onRecorded receives each kanban that is not skipped, with its sender's current name
     */
    public Instant play(Recording recording, Instant countFrom, Pipeline pipeline, Consumer<OutputKanban> onRecorded) {
        return recording.read(entry -> {
            if (!RecordingEntries.isKanban(entry)) {
                return;
            }
            OutputKanban kanban = withNewSenderName(RecordingEntries.toKanban(entry));
            // A running microservice produces its output anew, so its recorded output is only reported for comparison.
            if (runningServices.contains(kanban.sender().service())) {
                if (!skippedFlows.contains(kanban.flow())) {
                    onRecorded.accept(kanban);
                }
                return;
            }
            List<String> receivers =
                    wiring.receivers(kanban).stream().map(Instance::service).toList();
            if (receivers.isEmpty()
                    && !wiring.services().containsKey(kanban.sender().service())
                    && unknownSenders.size() < MAX_UNKNOWN_SENDERS) {
                unknownSenders.add(kanban.sender().service());
            }
            Optional<OutputKanban> prepared = receivers.stream().anyMatch(servicesNeedingFiles::contains)
                    ? programs.withCopiedFiles(kanban, entry, recording)
                    : Optional.of(kanban);
            if (prepared.isEmpty()) {
                skippedCount += kanban.sentAt().isBefore(countFrom) ? 0 : 1;
                skipFlow(kanban);
                return;
            }
            if (receivers.stream().anyMatch(runningServices::contains)
                    && !kanban.sentAt().isBefore(countFrom)) {
                deliveredCount++;
            }
            onRecorded.accept(kanban);
            // feed() returns true once all earlier kanban are processed, so the copies of their files can be deleted.
            if (pipeline.feed(prepared.get())) {
                programs.deleteCopies();
            }
        });
    }

    /** Returns the number of recorded kanban that reached a running microservice, from {@code countFrom} on. */
    public long deliveredCount() {
        return deliveredCount;
    }

    /** Returns up to 20 senders whose kanban were not routed, because they are not in services.yml. */
    public Set<String> unknownSenders() {
        return unknownSenders;
    }

    /**
     * Returns the number of kanban, from {@code countFrom} on, that were skipped because a program may need their files
     * or payloads. Files may be gone, and payloads are never recorded.
     */
    public long skippedCount() {
        return skippedCount;
    }

    private OutputKanban withNewSenderName(OutputKanban kanban) {
        return newNameByOldName.get(kanban.sender().service()) instanceof String name
                ? kanban.withSender(new Instance(name, kanban.sender().number()))
                : kanban;
    }

    private void skipFlow(OutputKanban kanban) {
        if (skippedFlows.add(kanban.flow()) && skippedFlows.size() > MAX_SKIPPED_FLOWS) {
            skippedFlows.removeFirst();
        }
    }
}
