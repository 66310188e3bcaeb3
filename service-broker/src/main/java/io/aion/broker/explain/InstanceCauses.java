package io.aion.broker.explain;

import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceStall;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.StartMode;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a microservice instance is not working, and what the operator can do. The explanation uses only the
 * state of the instance and of RabbitMQ, so it applies to both local processes and pods.
 */
public final class InstanceCauses {

    private static final String BACKLOG_UNKNOWN_MESSAGE = "could not read the length of its queue from RabbitMQ";

    private InstanceCauses() {}

    /** Returns why an instance is not running or not doing its work. The list has at most one cause. */
    public static List<Cause> diagnose(InstanceFacts facts, RabbitFacts rabbit, Instant now) {
        String name = facts.id().toString();
        String reason = facts.status().state().reason(now);
        String problem = name + ": " + reason;
        return switch (facts.status().state()) {
            case InstanceState.Running running ->
                resourceAlarmCause(facts, rabbit).stream().toList();
            case InstanceState.Crashing crashing ->
                List.of(ExitCauses.diagnose(
                        facts.status(),
                        problem,
                        crashing.failures(),
                        facts.status().mode() == StartMode.ALWAYS));
            case InstanceState.NotHandling(InstanceStall stall)
            when facts.isRule() ->
                List.of(resourceAlarmCause(facts, rabbit)
                        .orElseGet(() -> stalledRuleCause(facts.id(), stall, problem, rabbit)));
            case InstanceState.Starting starting
            when facts.isRule() ->
                List.of(
                        new Cause(
                                CauseCode.RULE_NOT_RUN,
                                problem,
                                "Wait a moment. If nothing changes, check that the service status-kanban is running, and look for the cause in its log."));
            case InstanceState.NotHandling(InstanceStall stall) ->
                List.of(resourceAlarmCause(facts, rabbit)
                        .orElseGet(() -> stalledProgramCause(facts.id(), stall, problem, rabbit)));
            case InstanceState.Starting starting ->
                List.of(new Cause(CauseCode.STARTING, problem, "Wait a moment, then run the command again."));
            case InstanceState.NotConnected(String _, boolean isRunning) ->
                List.of(
                        new Cause(
                                CauseCode.NOT_CONNECTED,
                                problem,
                                isRunning
                                        ? "Check that the program connects to the queue specified in its 'env'. Run 'aionctl get queues', and read the program's output: aionctl logs "
                                                + facts.id().service()
                                        : "Messages in a queue named in 'env' do not start a microservice. Set `startup: yes` and `always: yes`."));
            case InstanceState.Stopping stopping ->
                List.of(new Cause(
                        CauseCode.ENDING,
                        problem,
                        "Wait. AION kills the process if it does not stop within the time limit."));
            case InstanceState.Draining draining ->
                List.of(new Cause(
                        CauseCode.DRAINING,
                        problem,
                        "To keep the microservice, add it to services.yml again. To move its waiting kanban, run: aionctl drain "
                                + facts.id().service()));
            case InstanceState.Waiting waiting -> List.of(waitingCause(facts, rabbit, problem));
            case InstanceState.BackingOff backingOff ->
                List.of(ExitCauses.diagnose(
                        facts.status(),
                        problem,
                        backingOff.failures(),
                        facts.status().mode() == StartMode.ALWAYS));
            case InstanceState.Stopped stopped ->
                List.of(
                        facts.launch().orElse(null) instanceof Launchable.Elsewhere
                                ? new Cause(
                                        CauseCode.OTHER_NODE,
                                        problem,
                                        "Run aionctl explain on the instance's node, or change targetNode in services.yml.")
                                : new Cause(
                                        CauseCode.FINISHED,
                                        problem,
                                        "Nothing is wrong. Set `always: yes` if the microservice should keep running."));
            case InstanceState.NoCommand noCommand ->
                List.of(new Cause(
                        CauseCode.NO_COMMAND,
                        problem,
                        "Set `command` in services.yml, or create the missing `run` file."));
            case InstanceState.Failed failed ->
                List.of(
                        facts.launch().orElse(null) instanceof Launchable.Invalid
                                ? new Cause(
                                        CauseCode.DEFINITION_INVALID,
                                        problem,
                                        "Fix the microservice's definition, then run: aionctl apply -f services.yml")
                                // Count one failure, and treat exit code 0 as an unexpected exit.
                                : ExitCauses.diagnose(facts.status(), problem, 1, true));
        };
    }

    /**
     * Diagnoses a stalled rule. A rule is a built-in microservice that runs inside the status-kanban service. The
     * stall's {@code outage} is the problem that the rule itself reports, if any.
     */
    private static Cause stalledRuleCause(InstanceId id, InstanceStall stall, String problem, RabbitFacts rabbit) {
        if (!rabbit.fullDownstream().isEmpty()
                && (stall.outage().isEmpty() || stall.outage().contains(StuckQueue.NEXT_QUEUE_FULL))) {
            return downstreamFullCause(
                    stall.outage().isEmpty() ? CauseCode.STUCK : CauseCode.RULE_CANT_JUDGE, id, rabbit);
        }
        return stall.outage().isEmpty()
                ? new Cause(
                        CauseCode.STUCK,
                        problem,
                        "A rule waits while a downstream queue is full. Run 'aionctl get services' to see which queues have a backlog.")
                : new Cause(
                        CauseCode.RULE_CANT_JUDGE,
                        problem,
                        "Fix the reported problem. The rule then resumes automatically. Until then, its outputs and alarms may be"
                                + " missing.");
    }

    private static Cause downstreamFullCause(CauseCode code, InstanceId id, RabbitFacts rabbit) {
        String firstQueue = rabbit.fullDownstream().getFirst();
        List<String> receivers = rabbit.fullDownstream().stream()
                .map(FullQueueEffects::receiverOf)
                .distinct()
                .toList();
        return new Cause(
                code,
                id + ": it is blocked, because the queue of " + String.join(" and of ", receivers) + " is full",
                "Processing resumes automatically when the full queue has space. For details, run: aionctl "
                        + (Names.deviceOf(firstQueue).isEmpty() ? "explain " + receivers.getFirst() : "get devices"));
    }

    private static Cause stalledProgramCause(InstanceId id, InstanceStall stall, String problem, RabbitFacts rabbit) {
        if (stall.outage().isEmpty() && !rabbit.fullDownstream().isEmpty()) {
            return downstreamFullCause(CauseCode.STUCK, id, rabbit);
        }
        String instanceArgs = id.service() + " -n " + id.number();
        if (!stall.outage().isEmpty()) {
            return new Cause(
                    CauseCode.COUNTERPART_AWAY,
                    problem,
                    "Check the remote system, the network, and the settings of " + id.service()
                            + " in services.yml. The microservice keeps retrying and resumes automatically. To see its output: aionctl logs "
                            + instanceArgs);
        }
        return new Cause(
                CauseCode.STUCK,
                problem,
                "Check the program's output (aionctl logs " + instanceArgs + ")"
                        + (stall.flowId().isEmpty() ? "" : " and the kanban (aionctl trace " + stall.flowId() + ")")
                        + ". If the program hangs, fix it and run: aionctl restart " + instanceArgs
                        + ". The program then receives the same kanban again. If the work is just slow, make the program"
                        + " report progress with work.progress() of the AION client library. A full downstream queue can also block the program.");
    }

    private static Cause waitingCause(InstanceFacts facts, RabbitFacts rabbit, String problem) {
        Optional<Launchable> launch = facts.launch();
        if (launch.orElse(null) instanceof Launchable.NotYet) {
            return rabbit.reachable()
                    ? new Cause(
                            CauseCode.NOT_YET,
                            problem,
                            "Wait a moment. If nothing changes, check AION's log for the reason.")
                    : unreachableCause(
                            facts,
                            rabbit,
                            "RabbitMQ is unreachable, and AION starts no microservice until it responds");
        }
        return switch (facts.backlog()) {
            case Backlog.Missing missing -> missingQueueCause(facts, rabbit, problem);
            case Backlog.Unknown unknown -> unreachableCause(facts, rabbit, BACKLOG_UNKNOWN_MESSAGE);
            case Backlog.Known known -> resourceAlarmCause(facts, rabbit).orElseGet(() -> idleCause(facts, problem));
            case Backlog.None none -> idleCause(facts, problem);
        };
    }

    /** Returns a cause if a RabbitMQ resource alarm keeps the instance from sending and receiving. */
    private static Optional<Cause> resourceAlarmCause(InstanceFacts facts, RabbitFacts rabbit) {
        if (facts.queue().isEmpty() || rabbit.resourceAlarm().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                rabbit.reachable()
                        ? new Cause(
                                CauseCode.BROKER_FULL,
                                facts.id() + ": " + rabbit.resourceAlarm(),
                                "Free space on RabbitMQ's disk, or let the microservices process the queued kanban that fill its"
                                        + " memory. Senders are blocked until then, and resume automatically.")
                        : unreachableCause(facts, rabbit, rabbit.resourceAlarm()));
    }

    private static Cause missingQueueCause(InstanceFacts facts, RabbitFacts rabbit, String problem) {
        if (!rabbit.reachable()) {
            return unreachableCause(facts, rabbit, BACKLOG_UNKNOWN_MESSAGE);
        }
        if (rabbit.queueIsNew()) {
            return new Cause(
                    CauseCode.QUEUE_TOO_NEW,
                    facts.id() + ": its queue " + facts.queue()
                            + " is new. AION sends nothing to it for two seconds, because RabbitMQ could"
                            + " lose such a new queue in a crash",
                    "Wait two seconds.");
        }
        List<String> rejections = rabbit.rejectedDeclarations().stream()
                .filter(message -> message.contains(facts.queue()))
                .toList();
        return rejections.isEmpty()
                ? new Cause(
                        CauseCode.QUEUE_MISSING,
                        problem,
                        "AION will create the queue shortly. If it stays missing, check AION's log and GET /api/topology.")
                : new Cause(
                        CauseCode.QUEUE_MISSING,
                        facts.id() + ": RabbitMQ refused to create its queue " + facts.queue() + ": "
                                + rejections.getFirst(),
                        "Fix the reported problem in RabbitMQ. AION retries every two seconds.");
    }

    private static Cause unreachableCause(InstanceFacts facts, RabbitFacts rabbit, String message) {
        String detail =
                rabbit.reachable() || rabbit.unreachableReason().isEmpty() ? "" : ": " + rabbit.unreachableReason();
        return new Cause(
                CauseCode.BROKER_UNREACHABLE,
                facts.id() + ": " + message + detail,
                "Check that RabbitMQ runs and aion.rabbitmq.url is correct. AION then resumes automatically.");
    }

    /**
     * Explains an instance that is idle although nothing blocks it. Such an instance waits for the evaluation of its
     * last run, for its interval, or for a kanban.
     */
    private static Cause idleCause(InstanceFacts facts, String problem) {
        if (facts.isEvaluating()) {
            return new Cause(CauseCode.LAST_RUN_OPEN, problem, "Wait a moment. AION is checking the instance's queue.");
        }
        String advice = failureAdvice(facts.status());
        if (facts.status().mode() == StartMode.INTERVAL) {
            return new Cause(
                    CauseCode.INTERVAL_NOT_DUE,
                    problem,
                    advice.isEmpty()
                            ? "Nothing is wrong. Set `startup: yes` to start the microservice immediately, or shorten `interval` to run"
                                    + " it more often."
                            : advice);
        }
        String service = facts.id().service();
        String sendAdvice = "To send this microservice a kanban, run: aionctl send " + service + " -n "
                + facts.id().number()
                + ". If you expected a kanban already, check the microservices that should send it.";
        return new Cause(
                CauseCode.WAITING_FOR_KANBAN,
                problem,
                advice.isEmpty()
                        ? sendAdvice
                        : advice + ". To see the kanban that it could not handle, run 'aionctl dead list'. "
                                + sendAdvice);
    }

    /** Returns advice for a waiting instance whose last run failed, or an empty string if it did not fail. */
    private static String failureAdvice(InstanceStatus status) {
        return status.lastExit()
                .filter(exit -> !exit.stopRequested() && !exit.isSuccess())
                .map(exit ->
                        "The last run failed. Fix the error in the program's last output lines. To see its full output: aionctl logs "
                                + status.id().service() + " -n " + status.id().number())
                .orElse("");
    }
}
