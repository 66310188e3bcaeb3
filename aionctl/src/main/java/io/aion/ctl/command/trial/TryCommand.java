package io.aion.ctl.command.trial;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.command.file.LocalFile;
import io.aion.ctl.command.kanban.PersonalDataNote;
import io.aion.ctl.trial.cases.SavedTest;
import io.aion.ctl.trial.compare.Findings;
import io.aion.ctl.trial.compare.Report;
import io.aion.ctl.trial.compare.Scope;
import io.aion.ctl.trial.compare.Tolerance;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Placeholders;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.Playback;
import io.aion.ctl.trial.programs.ProgramChanges;
import io.aion.ctl.trial.programs.Programs;
import io.aion.ctl.trial.recording.LogSpan;
import io.aion.ctl.trial.recording.Recording;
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
 * <em>watched</em>: only the kanban that it would receive are compared.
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
    private final SpanOptions span = new SpanOptions();

    @Option(
            names = "--recording",
            paramLabel = "FILE",
            description =
                    "Reads a file saved by 'get kanban --save' instead of the log, and needs no AION. Every rule then runs.")
    private @Nullable Path recordingFile;

    @Option(
            names = "--run",
            paramLabel = "SERVICE",
            split = ",",
            description = "Also runs this rule or program, although it has not changed. May be repeated.")
    private List<String> named = new ArrayList<>();

    @Option(names = "--all", description = "Runs every rule, and every program that gets kanban.")
    private boolean all;

    @Option(names = "--no-programs", description = "Skips your own programs, except those that --run names.")
    private boolean noPrograms;

    @Option(
            names = {"-y", "--yes"},
            description =
                    "Starts your own programs without confirmation. aionctl prompts only in an interactive terminal.")
    private boolean yes;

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
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--tolerance",
            paramLabel = "NUMBER",
            description = "By how much two numbers may differ. Default: 0.")
    private BigDecimal tolerance = BigDecimal.ZERO;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Appends a test of the first difference to this file, such as services.test.yml.")
    private @Nullable Path testFile;

    @Option(names = "--events", description = "Prints the progress and the final result as JSON Lines.")
    private boolean events;

    @Mixin
    private final WaitOption wait = new WaitOption();

    @Mixin
    private final DeviceOption device = new DeviceOption();

    @Override
    protected ExitCode run(AionApi api) {
        LocalFile changed =
                LocalFile.load(env(), file, device.name().map(Set::of).orElse(Set.of()));
        Wiring after = Trials.wiringOf(changed.read().split(), device.name()).withLimits(changed::folder);
        Trials.requireKnown(named, after);
        Optional<Wiring> before = earlierText(api).map(text -> Trials.parseCurrent(text, device.name()));
        Scope scope = scope(before, after, changed.folder());
        if (scope.runs().isEmpty() && scope.watched().isEmpty()) {
            String message = all
                    ? "The file has no rule or program that a trial can run. Other ready-mades never run in one."
                    : "No rule, program or edge has changed. --all runs them nevertheless.";
            env().say(message);
            if (events) {
                Instant now = env().clock().instant();
                new TrialOutcome(0, 0, now, now, Duration.ZERO, Findings.NONE).print(env(), true);
            }
            return ExitCode.OK;
        }
        Instant from = span.from(env());
        Instant to = recordingFile == null ? span.endInLog(env(), device.target(api)) : span.to(env());
        // Rebuild the state that the rules had at `from`. With a recording file, they start empty.
        SpanStart start = recordingFile == null
                ? Trials.start(env(), device.target(api), after, scope.runs(), from, Duration.ZERO)
                : SpanStart.unknown(from);
        Recording recording = recordingFile == null
                ? new LogSpan(device.target(api), "", start.readFrom(), to)
                : new RecordingFile(recordingFile, after.file().timeZone()).between(from, to);
        Report report = new Report(before, after, scope, new Tolerance(ignored, tolerance.abs()), start, from);
        try (Programs programs = wait.programs(env(), after, changed.folder())) {
            TrialOutcome outcome = compare(
                    recording,
                    from,
                    new Pipeline(after, scope.runs(), start.state(), programs::stage, report),
                    new Playback(after, scope.runs(), programs),
                    report);
            span.warnOfLateStart(env(), outcome.from());
            outcome.print(env(), events);
            programs.stop();
            if (testFile != null) {
                save(testFile, new SavedTest(after, programs, ignored), recording, scope, outcome.findings());
            }
            return outcome.exitCode();
        }
    }

    /**
     * Returns the services.yml to compare with: the revision in {@code --against}, or else the current file. Returns
     * empty for a recording without {@code --against}, because a recording does not say which file produced it.
     */
    private Optional<String> earlierText(AionApi api) {
        if (revision != null) {
            return Optional.of(api.text("/api/file/revisions/" + AionApi.escaped(revision), true));
        }
        return recordingFile == null ? Optional.of(Trials.textInEffect(api)) : Optional.empty();
    }

    /**
     * Selects the microservices that run in the dry run, and the watched ones. The scope covers the microservices that
     * changed in services.yml, and two more groups. Forced microservices are included although they are unchanged.
     * Edited microservices have program files that are newer than the recording.
     *
     * <p>In a terminal, asks for confirmation before it includes the user's programs.
     */
    private Scope scope(Optional<Wiring> before, Wiring after, Path folder) {
        Instant recordedAt = recordingFile == null
                ? span.from(env())
                : Instant.ofEpochMilli(recordingFile.toFile().lastModified());
        Set<String> forced = new HashSet<>(named);
        Set<String> edited = new HashSet<>();
        after.services().forEach((name, service) -> {
            boolean hasInput = service.hasQueue() && !after.senders(name).isEmpty();
            // A rule is forced by --all or --recording. So is a connector that has input and whose settings refer to
            // kanban fields. A user's program that has input is forced only by --all.
            if (service.isRule()
                            || (hasInput
                                    && !Placeholders.of(after, name).fields().isEmpty())
                    ? all || recordingFile != null
                    : all && hasInput && after.isProgram(name)) {
                forced.add(name);
            }
            // Always run a rule that has a limits file. The limits may have changed, and aionctl can't tell, because
            // only the device has the old file.
            LimitsFile.namedBy(service).ifPresent(_ -> forced.add(name));
            if (hasInput
                    && !service.isRule()
                    && (service.readyMadeProgram().isEmpty() || after.isProgram(name))
                    && ProgramChanges.changedSince(recordedAt, service, folder)) {
                edited.add(name);
            }
        });
        Scope scope =
                Scope.of(before.orElse(after), after, forced, edited, name -> !noPrograms || named.contains(name));
        boolean prompt = Trials.warnOfPrograms(env(), after, scope.runs()) && env().inIsTerminal() && !yes;
        return prompt && !StandardInput.confirms(env(), "Start them? If not, only rules run.")
                ? Scope.of(before.orElse(after), after, forced, edited, _ -> false)
                : scope;
    }

    /** Plays the recording through the changed pipeline, and compares the new output with the recorded output. */
    private TrialOutcome compare(
            Recording recording, Instant from, Pipeline pipeline, Playback playback, Report report) {
        long start = System.nanoTime();
        Instant end;
        try (ProgressBar bar = new ProgressBar(env(), recording, events)) {
            end = playback.play(recording, from, pipeline, kanban -> {
                report.addRecorded(kanban);
                bar.show(playback.delivered());
            });
            if (report.firstTime().isEmpty() && playback.skipped() == 0) {
                throw SpanOptions.noKanban();
            }
            // A live rule's timers fire one second late, so the log lacks the output of timers that were due in its
            // last second. Stop one second early, so that this output is not reported as a difference.
            pipeline.finish(recordingFile == null ? end.minusSeconds(1) : end);
        }
        Findings findings = report.finish(end, playback.unknownSenders());
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        long tried = findings.ran().isEmpty()
                ? findings.watched().stream()
                        .mapToLong(Findings.ObservedService::wouldGet)
                        .sum()
                : playback.delivered();
        return new TrialOutcome(tried, playback.skipped(), report.firstTime().orElse(end), end, took, findings);
    }

    /**
     * Saves a test with the kanban around the first difference. The excerpt starts early enough to fill the rules'
     * windows.
     */
    private void save(Path into, SavedTest test, Recording recording, Scope scope, Findings findings) {
        if (findings.firstDifference().orElse(null) instanceof Instant time) {
            Duration longestLookback = scope.runs().stream()
                    .map(name -> test.wiring().lookback(name, scope.runs()))
                    .max(Duration::compareTo)
                    .orElseThrow();
            Recording excerpt = recording.between(time.minus(longestLookback).minusSeconds(1), time.plusSeconds(3));
            Set<String> receivers = new LinkedHashSet<>(scope.watched());
            receivers.retainAll(test.wiring().names());
            RecordingWriter writer = test.save(excerpt, time, receivers, into);
            env().say("added a test with " + Report.number(writer.written()) + " recorded kanban to " + into);
            PersonalDataNote.print(env(), test.wiring().file(), writer.services());
        } else {
            env().say("the trial found no output that differs, so no test was saved");
        }
    }
}
