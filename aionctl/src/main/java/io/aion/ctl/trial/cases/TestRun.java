package io.aion.ctl.trial.cases;

import io.aion.ctl.trial.cases.TestCase.KanbanSpec;
import io.aion.ctl.trial.cases.TestCase.Play;
import io.aion.ctl.trial.cases.TestCase.Send;
import io.aion.ctl.trial.cases.TestCase.Step;
import io.aion.ctl.trial.cases.TestCase.Wait;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Stage;
import io.aion.ctl.trial.engine.StartState;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.Playback;
import io.aion.ctl.trial.programs.ProgramManager;
import io.aion.ctl.trial.recording.RecordingFile;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs one test of {@code services.test.yml} in simulated time.
 *
 * <p>A test's {@code given} steps send kanban, wait, or play a recording. {@code expect} lists the kanban that each
 * microservice must receive, and {@code dead} lists the kanban that it must dead-letter. {@code answers} replaces a
 * microservice with a stub.
 *
 * <p>Rules are processing steps built into AION. A rule runs unless the test supplies its output. A user's program runs
 * only if an expectation depends on it.
 */
public record TestRun(TestCase test, Wiring wiring, ProgramManager programs) {

    /** Runs the test, and returns the evaluator that holds its failures and warnings. */
    public TestEvaluator run() {
        Set<String> servicesToRun = selectServicesToRun();
        CoverageGaps gaps = new CoverageGaps(test, wiring, servicesToRun);
        TestEvaluator evaluator = new TestEvaluator(test, wiring, gaps);
        Playback playback = new Playback(wiring, servicesToRun, programs);
        Pipeline pipeline = new Pipeline(wiring, servicesToRun, StartState.NONE, this::createStage, evaluator);
        try {
            // Only programs read payloads, so a test without a program starts no sandbox for them.
            boolean runsProgram = servicesToRun.stream()
                    .anyMatch(name -> wiring.isProgram(name) && !test.answers().containsKey(name));
            for (Step step : test.given()) {
                if (runsProgram && step instanceof Send send) {
                    send.payloads().forEach(programs::storePayload);
                }
            }
            Instant now = test.start();
            // If the test begins with a recording, the recording's first kanban sets the start time instead.
            if (test.given().isEmpty() || !(test.given().getFirst() instanceof Play)) {
                pipeline.start(now);
            }
            for (Step step : test.given()) {
                now = switch (step) {
                    case Wait wait -> now.plus(wait.duration());
                    case Send send -> send(send, now, pipeline);
                    case Play play ->
                        playback.play(
                                new RecordingFile(
                                        play.recording(), wiring.file().timeZone()),
                                Instant.MIN,
                                pipeline,
                                _ -> {});
                };
            }
            pipeline.finish(now);
            gaps.evaluate(playback.unknownSenders());
            return evaluator;
        } finally {
            programs.stop();
        }
    }

    /**
     * Selects the microservices to run. All rules run. A program or stub runs only if it is upstream of an expectation,
     * or is listed under {@code dead}. A microservice never runs if a {@code from} step of the test supplies its
     * output.
     */
    private Set<String> selectServicesToRun() {
        Set<String> simulatedSenders = new HashSet<>();
        Set<String> directReceivers = new HashSet<>();
        for (Step step : test.given()) {
            if (step instanceof Send send) {
                simulatedSenders.add(send.from());
                directReceivers.add(send.to());
            }
        }
        // A program can run only if it gets input, from the test or from another microservice.
        Predicate<String> canRun = name -> !simulatedSenders.contains(name)
                && (test.answers().containsKey(name)
                        || wiring.isRule(name)
                        || (wiring.isProgram(name)
                                && (directReceivers.contains(name)
                                        || !wiring.senders(name).isEmpty())));
        Set<String> checkedServices = new HashSet<>(test.expect().keySet());
        checkedServices.addAll(test.dead().keySet());
        Set<String> selected = new HashSet<>(wiring.upstream(checkedServices, canRun));
        selected.addAll(test.dead().keySet());
        wiring.receiverNames().stream().filter(wiring::isRule).forEach(selected::add);
        selected.removeIf(canRun.negate());
        return selected;
    }

    /**
     * Returns the stage for an instance: the real program, or a stub if the test has {@code answers} for it. The stub
     * sends each input on, with the answer's connection key and with the answer's metadata merged in.
     */
    private Stage createStage(Microservice service, int instanceNumber) {
        if (!(test.answers().get(service.name()) instanceof KanbanSpec answer)) {
            return programs.createStage(service, instanceNumber);
        }
        Instance instance = new Instance(service.name(), instanceNumber);
        return (inputs, _, _, results) -> inputs.forEach(input -> {
            Map<String, @Nullable Object> metadata =
                    new LinkedHashMap<>(input.kanban().metadata());
            metadata.putAll(answer.metadata());
            results.onOutput(new OutputKanban(
                    instance,
                    KanbanId.derive(input.id(), instance.service(), instanceNumber, 0),
                    input.flow(),
                    input.eventTime(),
                    input.sentAt(),
                    input.kanban().withConnectionKey(answer.key()).withMetadata(metadata),
                    "",
                    Duration.ZERO,
                    input));
        });
    }

    /** Sends the kanban of a step, and returns the simulated time at its end. */
    private static Instant send(Send step, Instant start, Pipeline pipeline) {
        KanbanSpec spec = step.spec();
        Kanban kanban = Kanban.of(spec.metadata()).withConnectionKey(spec.key()).withFiles("", spec.files());
        Instance sender = new Instance(step.from().isEmpty() ? "(given)" : step.from(), step.instanceNumber());
        Instant end = start.plus(step.duration());
        Instant now = start;
        do {
            String id = KanbanId.newFlowId(Clock.fixed(now, ZoneOffset.UTC));
            pipeline.feed(new OutputKanban(sender, id, id, now, now, kanban, step.to(), Duration.ZERO, null));
            now = now.plus(step.interval());
        } while (now.isBefore(end));
        return end;
    }
}
