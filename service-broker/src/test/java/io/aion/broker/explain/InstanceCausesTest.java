package io.aion.broker.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.DesiredInstance;
import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.InstanceLimits;
import io.aion.broker.instances.InstancePlan;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.ObservedInstances;
import io.aion.broker.instances.PlannerState;
import io.aion.broker.instances.Run;
import io.aion.broker.instances.StartMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code InstanceCauses} explains to an operator why an instance of a microservice is not handling kanban
 * (messages). The statuses that it diagnoses come from the real instance planner.
 *
 * <p>An instance in the mode ALWAYS starts with its first kanban here, and is then kept running. {@code Launchable}
 * says whether it can be started, and {@code Backlog} is the state of its queue.
 */
class InstanceCausesTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final InstanceId ID = InstanceId.firstCopy("camera", 1);
    private static final String QUEUE = "before.camera.001";
    /**
     * The arguments are: reachable, why it is not, whether the instance's queue is new, the rejected declarations, the
     * resource alarm, and the full downstream queues.
     */
    private static final RabbitFacts HEALTHY_RABBIT = new RabbitFacts(true, "", false, List.of(), "", List.of());

    private static final Launchable READY = new Launchable.Ready("v1");
    /** The counts are: ready kanban, consumers, unacknowledged kanban. */
    private static final Backlog EMPTY = new Backlog.Known(0, 0, 0);

    @Test
    void runningInstanceHasNoCause() {
        assertThat(InstanceCauses.diagnose(
                        facts(StartMode.ALWAYS, READY, EMPTY, run(Optional.empty(), false)), HEALTHY_RABBIT, NOW))
                .isEmpty();
    }

    @Test
    void explainsWhatAnIdleInstanceWaitsFor() {
        assertCause(facts(StartMode.ON_DEMAND, READY, EMPTY), CauseCode.WAITING_FOR_KANBAN, "no kanban is waiting");
        assertCause(
                facts(StartMode.ALWAYS, READY, EMPTY),
                CauseCode.WAITING_FOR_KANBAN,
                "no kanban has arrived yet; the first one");
        assertCause(facts(StartMode.INTERVAL, READY, EMPTY), CauseCode.INTERVAL_NOT_DUE, "next start, in 60 s");
        assertCause(
                facts(StartMode.ON_DEMAND, READY, new Backlog.Known(2, 0, 0)), CauseCode.STARTING, "about to start");
        assertCause(
                facts(StartMode.ON_DEMAND, new Launchable.NotYet("the user is missing"), EMPTY),
                CauseCode.NOT_YET,
                "the user is missing");
    }

    @Test
    void explainsAMissingQueueOrAnUnreachableRabbitMq() {
        InstanceFacts missing = facts(StartMode.ON_DEMAND, READY, new Backlog.Missing());
        assertCause(missing, CauseCode.QUEUE_MISSING, "its queue before.camera.001 does not exist yet");
        assertCause(missing, new RabbitFacts(true, "", true, List.of(), "", List.of()), CauseCode.QUEUE_TOO_NEW, QUEUE);
        assertCause(
                missing,
                new RabbitFacts(true, "", false, List.of("queue before.camera.001: not of type quorum"), "", List.of()),
                CauseCode.QUEUE_MISSING,
                "RabbitMQ refused to create its queue before.camera.001: queue before.camera.001: not of type quorum");
        RabbitFacts unreachable = new RabbitFacts(false, "connection refused", false, List.of(), "", List.of());
        assertCause(missing, unreachable, CauseCode.BROKER_UNREACHABLE, "connection refused");
        assertCause(
                facts(StartMode.ON_DEMAND, READY, new Backlog.Unknown()),
                unreachable,
                CauseCode.BROKER_UNREACHABLE,
                "connection refused");
        assertCause(
                facts(StartMode.ON_DEMAND, new Launchable.NotYet("the user is missing"), EMPTY),
                unreachable,
                CauseCode.BROKER_UNREACHABLE,
                "connection refused");
    }

    @Test
    void fullDiskIsTheCauseForRunningAndWaitingInstances() {
        RabbitFacts full = new RabbitFacts(
                true, "", false, List.of(), "RabbitMQ accepts no kanban: its disk has 1 MB free", List.of());
        assertCause(facts(StartMode.ON_DEMAND, READY, EMPTY), full, CauseCode.BROKER_FULL, "its disk has 1 MB free");
        assertCause(
                facts(StartMode.ALWAYS, READY, EMPTY, run(Optional.empty(), false)),
                full,
                CauseCode.BROKER_FULL,
                "its disk has 1 MB free");
        // An instance without a queue is not affected.
        assertThat(InstanceCauses.diagnose(
                        factsWithoutQueue(StartMode.ALWAYS, READY, run(Optional.empty(), false)), full, NOW))
                .isEmpty();
    }

    @Test
    void stoppedRabbitMqIsTheCauseEvenForARunningInstance() {
        RabbitFacts unreachable = new RabbitFacts(
                false,
                "connection refused",
                false,
                List.of(),
                "RabbitMQ accepts no kanban: it is unreachable",
                List.of());
        InstanceFacts runs = facts(StartMode.ALWAYS, READY, EMPTY, run(Optional.empty(), false));
        assertCause(runs, unreachable, CauseCode.BROKER_UNREACHABLE, "it is unreachable: connection refused");
        // Without the alarm, only the management API is unreachable, which does not affect a running instance.
        RabbitFacts onlyManagement = new RabbitFacts(false, "connection refused", false, List.of(), "", List.of());
        assertThat(InstanceCauses.diagnose(runs, onlyManagement, NOW)).isEmpty();
    }

    @Test
    void explainsHowTheLastRunExited() {
        for (Object[] each : new Object[][] {
            {127, CauseCode.COMMAND_NOT_FOUND, "exited 127"},
            {126, CauseCode.COMMAND_NOT_EXECUTABLE, "exited 126"},
            {137, CauseCode.KILLED, "killed by signal 9"},
            {3, CauseCode.EXITED, "exited 3, next try in 1 s; last lines: no camera"},
            {0, CauseCode.EXITED, "exited 0, next try in 1 s"},
        }) {
            InstanceFacts facts = factsWithoutQueue(StartMode.ALWAYS, READY, exitedRun((int) each[0]));
            assertCause(facts, (CauseCode) each[1], (String) each[2]);
        }
        InstanceFacts neverStarted = factsWithoutQueue(
                StartMode.ALWAYS, READY, exitedRun(OptionalInt.empty(), "could not be started: no memory"));
        assertCause(neverStarted, CauseCode.NOT_STARTED, "no memory");
        InstanceFacts unknown =
                factsWithoutQueue(StartMode.ALWAYS, READY, exitedRun(OptionalInt.empty(), "No space left"));
        assertCause(unknown, CauseCode.EXITED, "an unknown exit code");
        assertCause(
                factsWithoutQueue(StartMode.STARTUP, READY, exitedRun(0)),
                CauseCode.FINISHED,
                "exited 0; it runs again");
        assertCause(
                factsWithoutQueue(StartMode.STARTUP, READY, exitedRun(4)), CauseCode.EXITED, "last lines: no camera");
    }

    @Test
    void instanceWaitingAfterAFailureIsNotReportedAsHealthy() {
        for (StartMode mode : List.of(StartMode.INTERVAL, StartMode.ON_DEMAND)) {
            assertThat(InstanceCauses.diagnose(facts(mode, READY, EMPTY, exitedRun(5)), HEALTHY_RABBIT, NOW))
                    .as("%s", mode)
                    .singleElement()
                    .satisfies(cause -> assertThat(cause.advice())
                            .contains("aionctl logs camera -n 1")
                            .doesNotContain("Nothing is wrong"));
        }
    }

    @Test
    void repeatedExitsAreACrashLoop() {
        DesiredInstance wanted = wanted(StartMode.ALWAYS, READY, "");
        PlannerState memory = PlannerState.empty();
        List<InstanceStatus> statuses = List.of();
        for (int i = 1; i <= 3; i++) {
            Run run = run("run" + i, Optional.of(exit(OptionalInt.of(3), "no camera")), false);
            InstancePlan.PlanOutcome outcome = InstancePlan.plan(
                    List.of(wanted),
                    Map.of(),
                    new ObservedInstances(List.of(run), Map.of(), Map.of(), Map.of(), Map.of()),
                    memory,
                    InstanceLimits.DEFAULT,
                    NOW);
            memory = outcome.plannerState();
            statuses = outcome.statuses();
        }
        InstanceFacts facts = new InstanceFacts(statuses.getFirst(), Optional.of(READY), "", new Backlog.None(), false);
        // The clock stands still. The backoff doubles with each failure: 1, 2, 4 s.
        assertCause(facts, CauseCode.CRASH_LOOP, "exited 3, 3 times in 0 ms, next try in 4 s");
    }

    @Test
    void reportsARunThatAcknowledgedNothing() {
        DesiredInstance wanted = wanted(StartMode.ON_DEMAND, READY, "");
        Run run = run(Optional.of(exit(OptionalInt.of(0), "")), false);
        // The planner reports this for an on-demand instance that exited with 0 and left its kanban in the queue.
        InstanceFacts facts = facts(wanted, new Backlog.Known(1, 0, 0), List.of(run));
        // One failure, of an instance that need not keep running.
        Cause cause = ExitCauses.diagnose(facts.status(), "camera-001: exited 0", 1, false);
        assertThat(cause.code()).isEqualTo(CauseCode.NOTHING_ACKNOWLEDGED);
    }

    @Test
    void explainsWhyAnInstanceCannotStartOnThisDevice() {
        assertCause(
                facts(
                        StartMode.ON_DEMAND,
                        new Launchable.NoCommand("it has no command, and run does not exist"),
                        EMPTY),
                CauseCode.NO_COMMAND,
                "run does not exist");
        assertCause(
                facts(StartMode.ON_DEMAND, new Launchable.Invalid("secret key is not there"), EMPTY),
                CauseCode.DEFINITION_INVALID,
                "secret key is not there");
        assertCause(
                facts(StartMode.ON_DEMAND, new Launchable.Elsewhere("its targetNode is edge-9"), EMPTY),
                CauseCode.OTHER_NODE,
                "edge-9");
    }

    @Test
    void explainsAStoppingOrDrainingInstance() {
        assertCause(
                facts(StartMode.ALWAYS, READY, EMPTY, run(Optional.empty(), true)), CauseCode.ENDING, "is stopping");
        InstancePlan.PlanOutcome removed = InstancePlan.plan(
                List.of(),
                Map.of(),
                new ObservedInstances(
                        List.of(run(Optional.empty(), false)),
                        Map.of(ID.withoutCopy(), new Backlog.Known(3, 1, 0)),
                        Map.of(),
                        Map.of(),
                        Map.of()),
                PlannerState.empty(),
                InstanceLimits.DEFAULT,
                NOW);
        InstanceFacts facts =
                new InstanceFacts(removed.statuses().getFirst(), Optional.empty(), "", new Backlog.None(), false);
        assertCause(facts, CauseCode.DRAINING, "is no longer in services.yml; 3 kanban are still in its queue");
    }

    private static void assertCause(InstanceFacts facts, CauseCode code, String expectedText) {
        assertCause(facts, HEALTHY_RABBIT, code, expectedText);
    }

    private static void assertCause(InstanceFacts facts, RabbitFacts rabbit, CauseCode code, String expectedText) {
        List<Cause> causes = InstanceCauses.diagnose(facts, rabbit, NOW);
        assertThat(causes).extracting(Cause::code).containsExactly(code);
        assertThat(causes.getFirst().problem()).startsWith("camera-001: ").contains(expectedText);
        assertThat(causes.getFirst().advice()).isNotBlank();
    }

    private static InstanceFacts facts(StartMode mode, Launchable launch, Backlog backlog, Run... runs) {
        return facts(wanted(mode, launch, QUEUE), backlog, List.of(runs));
    }

    private static InstanceFacts factsWithoutQueue(StartMode mode, Launchable launch, Run... runs) {
        return facts(wanted(mode, launch, ""), new Backlog.None(), List.of(runs));
    }

    private static DesiredInstance wanted(StartMode mode, Launchable launch, String queue) {
        return new DesiredInstance(
                ID.withoutCopy(),
                mode,
                false,
                1,
                1,
                mode == StartMode.INTERVAL ? Optional.of(Duration.ofMinutes(1)) : Optional.empty(),
                queue,
                launch,
                false);
    }

    /** Runs the planner once, and returns the resulting status with the other inputs of the diagnosis. */
    private static InstanceFacts facts(DesiredInstance wanted, Backlog backlog, List<Run> runs) {
        Map<InstanceNumber, Backlog> backlogs = Map.of(ID.withoutCopy(), backlog);
        InstancePlan.PlanOutcome outcome = InstancePlan.plan(
                List.of(wanted),
                Map.of(),
                new ObservedInstances(runs, backlogs, Map.of(), Map.of(), Map.of()),
                PlannerState.empty(),
                InstanceLimits.DEFAULT,
                NOW);
        return new InstanceFacts(
                outcome.statuses().getFirst(),
                Optional.of(wanted.launch()),
                wanted.queue(),
                backlog,
                outcome.evaluating().contains(ID.withoutCopy()));
    }

    private static Run exitedRun(int code) {
        return exitedRun(OptionalInt.of(code), "no camera");
    }

    private static Run exitedRun(OptionalInt code, String lines) {
        return run(Optional.of(exit(code, lines)), false);
    }

    private static Exit exit(OptionalInt code, String lines) {
        return new Exit(code, NOW, false, lines);
    }

    /** Returns a run, which is one process of the instance. It is alive if {@code exit} is empty. */
    private static Run run(Optional<Exit> exit, boolean stopping) {
        return run("run1", exit, stopping);
    }

    private static Run run(String runId, Optional<Exit> exit, boolean stopping) {
        return new Run(
                ID, runId, "v1", QUEUE, OptionalInt.empty(), NOW.minusSeconds(1), OptionalLong.of(7), stopping, exit);
    }
}
