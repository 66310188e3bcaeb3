package io.aion.ctl.command.trial;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.command.file.LocalServicesFile;
import io.aion.ctl.command.kanban.PersonalDataNote;
import io.aion.ctl.trial.cases.TestGenerator;
import io.aion.ctl.trial.compare.Findings;
import io.aion.ctl.trial.compare.FindingsCollector;
import io.aion.ctl.trial.compare.Tolerance;
import io.aion.ctl.trial.compare.TrialScope;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Placeholders;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.Playback;
import io.aion.ctl.trial.programs.ProgramChanges;
import io.aion.ctl.trial.programs.ProgramManager;
import io.aion.ctl.trial.recording.LogRangeReader;
import io.aion.ctl.trial.recording.Recording;
import io.aion.ctl.trial.recording.RecordingEntries;
import io.aion.ctl.trial.recording.RecordingFile;
import io.aion.ctl.trial.recording.RecordingWriter;
import io.aion.ctl.trial.recording.SpanStart;
import io.aion.lists.LimitsFile;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Performs a dry run (a trial): shows how a changed services.yml would have processed logged kanban.
 *
 * <p>Rules, which are built-in microservices such as {@code alarm}, can always run in a dry run. The user's own
 * programs may have side effects, so the user can exclude them. A microservice that is affected but does not run is
 * <em>observed</em>: only the kanban that it would receive are compared.
 */
@Command(
        name = "try",
        description = "Dry run: runs logged kanban through the changed microservices of a services.yml, and shows how"
                + " the outputs differ. Applies nothing, and built-in connectors contact no other system. Your own"
                + " programs can still have side effects.")
public final class TryCommand extends AionCommand {

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "The changed services.yml.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Mixin
    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    @Option(
            names = "--recording",
            paramLabel = "FILE",
            description =
                    "Reads a file saved by 'get kanban --save' instead of the log, so AION need not be running. Runs every rule, changed or not.")
    private @Nullable Path recordingFile;

    @Option(
            names = "--run",
            paramLabel = "SERVICE",
            split = ",",
            description = "Also runs this rule or program, although it has not changed. May be repeated.")
    private List<String> requestedServices = new ArrayList<>();

    @Option(names = "--all", description = "Runs every rule, and every program that gets kanban.")
    private boolean runAll;

    @Option(names = "--no-programs", description = "Skips your own programs, except those given with --run.")
    private boolean noPrograms;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Starts your own programs without confirmation. aionctl prompts only in an interactive terminal.")
    private boolean skipConfirmation;

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description = "Compares with this revision (see 'get revisions') instead of the current file.")
    private @Nullable String revision;

    @Option(
            names = "--ignore",
            paramLabel = "FIELD",
            split = ",",
            description = "Ignores a metadata field that differs in every run, such as result.time. May be repeated.")
    private List<String> ignoredFields = new ArrayList<>();

    @Option(
            names = "--tolerance",
            paramLabel = "NUMBER",
            description = "Maximum difference at which two numbers still count as equal. Default: 0.")
    private BigDecimal tolerance = BigDecimal.ZERO;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description =
                    "Generates a test from the first output that differs, and appends it to this file, such as services.test.yml.")
    private @Nullable Path testFile;

    @Option(names = "--events", description = "Prints the progress and the final result as JSON Lines.")
    private boolean jsonEvents;

    @Mixin
    private final WaitOption waitOption = new WaitOption();

    @Mixin
    private final DeviceOption deviceOption = new DeviceOption();

    @Override
    protected ExitCode run(AionApi api) {
        LocalServicesFile changedFile = LocalServicesFile.load(
                env(), file, deviceOption.name().map(Set::of).orElse(Set.of()));
        Wiring newWiring = TrialSupport.wiringOf(changedFile.parsed().splitFile(), deviceOption.name())
                .withLimits(changedFile::folder);
        TrialSupport.requireKnown(requestedServices, newWiring);
        Optional<Wiring> oldWiring =
                fetchBaseline(api).map(text -> TrialSupport.parseCurrent(text, deviceOption.name()));
        TrialScope scope = selectScope(oldWiring, newWiring, changedFile.folder());
        if (scope.executed().isEmpty() && scope.observed().isEmpty()) {
            String message = runAll
                    ? "The file has no rule or program for a dry run. Built-in connectors never run in a dry run."
                    : "No rule, program or route has changed. Add --all to run the rules and programs anyway.";
            env().printErr(message);
            if (jsonEvents) {
                Instant now = env().now();
                new TrialOutcome(0, 0, now, now, Duration.ZERO, Findings.NONE).print(env(), true);
            }
            return ExitCode.OK;
        }
        Instant from = timeRange.from(env());
        Instant to =
                recordingFile == null ? timeRange.endInLog(env(), deviceOption.targetApi(api)) : timeRange.to(env());
        // Rebuild the state that the rules had at `from`. With a recording file, they start empty.
        SpanStart start = recordingFile == null
                ? TrialSupport.findStart(
                        env(), deviceOption.targetApi(api), newWiring, scope.executed(), from, Duration.ZERO)
                : SpanStart.withoutState(from);
        Recording recording = recordingFile == null
                ? new LogRangeReader(deviceOption.targetApi(api), "", start.readFrom(), to)
                : new RecordingFile(recordingFile, newWiring.file().timeZone()).between(from, to);
        // References to payloads say nothing about a result, and a running rule drops or rewrites them.
        ignoredFields.add(RecordingEntries.PAYLOADS_KEY);
        FindingsCollector collector = new FindingsCollector(
                oldWiring, newWiring, scope, new Tolerance(ignoredFields, tolerance.abs()), start, from);
        try (ProgramManager programs = waitOption.createProgramManager(env(), newWiring, changedFile.folder())) {
            TrialOutcome outcome = compare(
                    recording,
                    from,
                    new Pipeline(newWiring, scope.executed(), start.state(), programs::createStage, collector),
                    new Playback(newWiring, scope.executed(), programs),
                    collector);
            timeRange.warnOfLateStart(env(), outcome.from());
            outcome.print(env(), jsonEvents);
            programs.stop();
            if (testFile != null) {
                saveTest(
                        testFile,
                        new TestGenerator(newWiring, programs, ignoredFields),
                        recording,
                        scope,
                        outcome.findings());
            }
            return outcome.exitCode();
        }
    }

    /**
     * Returns the services.yml to compare with: the revision in {@code --against}, or else the current file. Returns
     * empty for a recording without {@code --against}, because a recording does not say which file produced it.
     */
    private Optional<String> fetchBaseline(AionApi api) {
        if (revision != null) {
            return Optional.of(api.getText("/api/file/revisions/" + AionApi.urlEncode(revision), true));
        }
        return recordingFile == null ? Optional.of(TrialSupport.fetchCurrentFile(api)) : Optional.empty();
    }

    /**
     * Selects the microservices that run in the dry run, and the observed ones. The scope covers the microservices that
     * changed in services.yml, and two more groups. Forced microservices are included even if they are unchanged.
     * Edited microservices have program files that were modified after the recording file or, without such a file,
     * after {@code --since}.
     *
     * <p>In a terminal, asks for confirmation before including the user's programs, unless {@code --yes} is given.
     */
    private TrialScope selectScope(Optional<Wiring> oldWiring, Wiring newWiring, Path folder) {
        Instant recordedAt = recordingFile == null
                ? timeRange.from(env())
                : Instant.ofEpochMilli(recordingFile.toFile().lastModified());
        Set<String> forcedServices = new HashSet<>(requestedServices);
        Set<String> editedServices = new HashSet<>();
        newWiring.services().forEach((name, service) -> {
            boolean hasInput = service.hasQueue() && !newWiring.senders(name).isEmpty();
            // --all and --recording both force every rule. Both also force a built-in connector if it has input and its
            // settings refer to kanban fields. A user's program with input is forced by --all, but not by --recording.
            if (service.isRule()
                            || (hasInput
                                    && !Placeholders.of(newWiring, name)
                                            .requiredFields()
                                            .isEmpty())
                    ? runAll || recordingFile != null
                    : runAll && hasInput && newWiring.isProgram(name)) {
                forcedServices.add(name);
            }
            // Always run a rule that reads its alarm limits from a file. The limits may have changed, and aionctl can't
            // tell, because only the device has the old file.
            LimitsFile.configuredPath(service).ifPresent(_ -> forcedServices.add(name));
            if (hasInput
                    && !service.isRule()
                    && (service.builtInConnector().isEmpty() || newWiring.isProgram(name))
                    && ProgramChanges.changedSince(recordedAt, service, folder)) {
                editedServices.add(name);
            }
        });
        TrialScope scope = TrialScope.of(
                oldWiring.orElse(newWiring),
                newWiring,
                forcedServices,
                editedServices,
                name -> !noPrograms || requestedServices.contains(name));
        boolean shouldAsk = TrialSupport.warnOfPrograms(env(), newWiring, scope.executed())
                && env().inIsTerminal()
                && !skipConfirmation;
        return shouldAsk && !StandardInput.confirm(env(), "Start your programs? If not, only the rules will run.")
                ? TrialScope.of(oldWiring.orElse(newWiring), newWiring, forcedServices, editedServices, _ -> false)
                : scope;
    }

    /** Plays the recording through the changed pipeline, and compares the new output with the recorded output. */
    private TrialOutcome compare(
            Recording recording, Instant from, Pipeline pipeline, Playback playback, FindingsCollector collector) {
        long startNanos = System.nanoTime();
        Instant end;
        try (ProgressBar bar = new ProgressBar(env(), recording, jsonEvents)) {
            end = playback.play(recording, from, pipeline, kanban -> {
                collector.addRecorded(kanban);
                bar.show(playback.deliveredCount());
            });
            if (collector.firstTime().isEmpty() && playback.skippedCount() == 0) {
                throw TimeRangeOptions.noKanbanFailure();
            }
            // A live rule's timers fire one second late, so the log lacks the output of timers that were due in the
            // last second before `end`. When reading the log, stop one second early, so that this output is not
            // reported as a difference.
            pipeline.finish(recordingFile == null ? end.minusSeconds(1) : end);
        }
        Findings findings = collector.finish(end, playback.unknownSenders());
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        long kanbanCount = findings.executed().isEmpty()
                ? findings.observed().stream()
                        .mapToLong(Findings.ObservedService::simulatedInputs)
                        .sum()
                : playback.deliveredCount();
        return new TrialOutcome(
                kanbanCount, playback.skippedCount(), collector.firstTime().orElse(end), end, elapsed, findings);
    }

    /**
     * Saves a test with the kanban around the first difference. The excerpt starts early enough to fill the rules'
     * windows.
     */
    private void saveTest(
            Path targetFile, TestGenerator generator, Recording recording, TrialScope scope, Findings findings) {
        if (findings.firstDifferenceTime().orElse(null) instanceof Instant time) {
            Duration longestLookback = scope.executed().stream()
                    .map(name -> generator.wiring().lookback(name, scope.executed()))
                    .max(Duration::compareTo)
                    .orElseThrow();
            Recording excerpt = recording.between(time.minus(longestLookback).minusSeconds(1), time.plusSeconds(3));
            Set<String> receivers = new LinkedHashSet<>(scope.observed());
            receivers.retainAll(generator.wiring().receiverNames());
            RecordingWriter writer = generator.save(excerpt, time, receivers, targetFile);
            env().printErr("added a test with " + FindingsCollector.formatCount(writer.writtenCount())
                    + " recorded kanban to " + targetFile);
            PersonalDataNote.print(env(), generator.wiring().file(), writer.senders());
        } else {
            env().printErr("the dry run found no difference, so no test was saved");
        }
    }
}
