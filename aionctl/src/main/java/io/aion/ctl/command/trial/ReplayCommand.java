package io.aion.ctl.command.trial;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.compare.FindingsCollector;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.ReplayRoute;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.Playback;
import io.aion.ctl.trial.programs.ProgramManager;
import io.aion.ctl.trial.recording.LogRangeReader;
import io.aion.ctl.trial.recording.Recording;
import io.aion.ctl.trial.recording.SpanStart;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.topology.Names.Instance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Reprocesses logged kanban, and delivers the results to live microservices, the targets.
 *
 * <p>The microservices that lead to the targets are rules (built-in microservices such as {@code alarm}) or the user's
 * programs. aionctl runs its own copies of both, so the time windows and alarms of the live rules are not affected.
 */
@Command(
        name = "replay",
        description = "Reprocesses logged kanban with the current services.yml, and delivers the results to the"
                + " microservices in --to. This is not a dry run.")
public final class ReplayCommand extends AionCommand {

    @Option(
            names = "--to",
            paramLabel = "SERVICE",
            required = true,
            split = ",",
            description =
                    "Microservice that receives the replayed kanban. If it sends to other microservices, list those too.")
    private Set<String> targets = new LinkedHashSet<>();

    @Mixin
    private final TimeRangeOptions timeRange = new TimeRangeOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Skips the confirmation.")
    private boolean skipConfirmation;

    @Mixin
    private final WaitOption waitOption = new WaitOption();

    @Override
    protected ExitCode run(AionApi api) {
        String yamlText = TrialSupport.fetchCurrentFile(api);
        // The files with alarm limits are in AION's services folder. The response to this request names that folder.
        Wiring wiring = TrialSupport.parseCurrent(yamlText, Optional.empty())
                .withLimits(() -> Path.of(api.send("POST", "/api/file/wanted", "application/yaml", yamlText)
                        .text("folder")));
        TrialSupport.requireKnown(targets, wiring);
        ReplayRoute route = ReplayRoute.to(targets, wiring);
        // The intermediate microservices, which aionctl runs itself.
        Set<String> servicesToRun = Set.copyOf(route.intermediates());
        Instant from = timeRange.from(env());
        Instant to = timeRange.endInLog(env(), api);
        // The lookback is the period that the rules' time windows cover. Start two lookbacks early. One lookback fills
        // the first window. The other supplies the earlier reading from which a rule computes a counter's increase in
        // that window.
        Duration lookback = targets.stream()
                .map(name -> wiring.lookback(name, servicesToRun))
                .max(Duration::compareTo)
                .orElseThrow();
        SpanStart start = TrialSupport.findStart(
                env(),
                api,
                wiring,
                servicesToRun,
                from,
                lookback.multipliedBy(2).plusSeconds(1));
        if (!start.isStateKnown()) {
            route.requireNoRememberedFields(wiring);
        }
        confirm(route, wiring, from);
        Recording recording = new LogRangeReader(api, "", start.readFrom(), to);
        // This request changes nothing. Its response names AION's services folder, which holds the programs.
        Path servicesDir = Path.of(
                api.send("POST", "/api/file/diff", "application/yaml", yamlText).text("servicesDir", "folder"));
        try (ProgramManager programs = waitOption.createProgramManager(env(), wiring, servicesDir.toAbsolutePath())) {
            TargetForwarder forwarder =
                    new TargetForwarder(api, wiring, servicesToRun, programs, from, start.isStateKnown());
            Pipeline pipeline = new Pipeline(wiring, servicesToRun, start.state(), programs::createStage, forwarder);
            Playback playback = new Playback(wiring, servicesToRun, programs);
            try (ProgressBar bar = new ProgressBar(env(), recording, false)) {
                pipeline.finish(playback.play(recording, from, pipeline, kanban -> {
                    forwarder.firstKanbanTime =
                            forwarder.firstKanbanTime == null ? kanban.eventTime() : forwarder.firstKanbanTime;
                    bar.show(playback.deliveredCount());
                }));
            } finally {
                forwarder.printCounts(playback.skippedCount());
            }
            timeRange.warnOfLateStart(
                    env(),
                    Optional.ofNullable(forwarder.firstKanbanTime).orElseThrow(TimeRangeOptions::noKanbanFailure));
        }
        return ExitCode.OK;
    }

    private void confirm(ReplayRoute route, Wiring wiring, Instant from) {
        String names = String.join(", ", targets);
        env().printErr("AION will replay the kanban of " + String.join(", ", route.sources()) + " since " + from
                + (route.intermediates().isEmpty() ? "" : " through " + String.join(", ", route.intermediates()))
                + " to " + names + ", with real effects. No other microservice receives them.");
        targets.forEach(name -> env().printErr(ReplayRoute.warningFor(
                wiring.file().microservice(name).orElseThrow(),
                timeRange.to(env()).equals(Instant.MAX))));
        TrialSupport.warnOfPrograms(env(), wiring, new LinkedHashSet<>(route.intermediates()));
        if (!skipConfirmation
                && !(env().inIsTerminal() && StandardInput.confirm(env(), "Send them to " + names + "?"))) {
            throw CommandFailedException.refused(
                    "nothing was sent" + (env().inIsTerminal() ? "" : "; in a script, add --yes"));
        }
    }

    /** Forwards the kanban that reach a target to the live microservice, and counts the outcomes. */
    private final class TargetForwarder implements Pipeline.Observer {
        private final AionApi api;
        private final Wiring wiring;
        private final Set<String> servicesToRun;
        private final ProgramManager programs;
        private final Instant from;
        /** Whether the rules start from their saved state, so that their first windows are complete. */
        private final boolean hasState;

        private final Map<String, Duration> lookbacks = new LinkedHashMap<>();
        private final Map<String, Long> outcomeCounts = new LinkedHashMap<>();
        /** The time of the first kanban read from the log, or null until then. */
        private @Nullable Instant firstKanbanTime;

        TargetForwarder(
                AionApi api,
                Wiring wiring,
                Set<String> servicesToRun,
                ProgramManager programs,
                Instant from,
                boolean hasState) {
            this.hasState = hasState;
            this.api = api;
            this.wiring = wiring;
            this.servicesToRun = servicesToRun;
            this.programs = programs;
            this.from = from;
            // Report a count, even of 0, for each target that has a sender other than the targets.
            targets.stream()
                    .filter(name -> !targets.containsAll(wiring.senders(name)))
                    .forEach(name -> outcomeCounts.put("sent to " + name, 0L));
        }

        @Override
        public void onReceived(Instance receiver, OutputKanban kanban) {
            // Skip a kanban that one target sent to another, because the live sending target will produce it again.
            // Also skip the kanban before `from`, which only prepare the rules' state.
            boolean isFromTarget = targets.contains(kanban.sender().service());
            if (!targets.contains(receiver.service())
                    || isFromTarget
                    || kanban.eventTime().isBefore(from)) {
                return;
            }
            Duration lookback =
                    lookbacks.computeIfAbsent(kanban.sender().service(), name -> wiring.lookback(name, servicesToRun));
            if (!hasState && firstKanbanTime != null && kanban.eventTime().isBefore(firstKanbanTime.plus(lookback))) {
                // The result of an incomplete window must not overwrite a correct result, such as a database row.
                count("not sent, because they are computed from earlier kanban that are missing from the log");
            } else if (programs.forLivePipeline(kanban.kanban()).orElse(null) instanceof Kanban content) {
                String path = "/api/services/" + AionApi.urlEncode(receiver.service()) + "/" + receiver.number()
                        + "/kanban?replayOf=" + AionApi.urlEncode(kanban.flow());
                String body = new String(KanbanCodec.toJson(content), StandardCharsets.UTF_8);
                api.send("POST", path, "application/json", body);
                count("sent to " + receiver.service());
            } else {
                count(
                        "not sent, because their binary payloads no longer exist, or their attached files are temporary and will be deleted when the replay ends");
            }
        }

        /** Counts a kanban that a microservice has dead-lettered. */
        @Override
        public void onParked(String service, OutputKanban kanban, String reason) {
            // Once the summary has 20 lines, omit the reason, to keep the summary short.
            count("failed in " + service + (outcomeCounts.size() < 20 ? ": " + reason : ""));
        }

        void printCounts(long skippedCount) {
            if (skippedCount > 0) {
                outcomeCounts.put("skipped, because their files or payloads no longer exist", skippedCount);
            }
            outcomeCounts.forEach((outcome, count) ->
                    env().println(FindingsCollector.formatCount(count) + " kanban " + Table.printable(outcome)));
        }

        private void count(String outcome) {
            outcomeCounts.merge(outcome, 1L, Long::sum);
        }
    }
}
