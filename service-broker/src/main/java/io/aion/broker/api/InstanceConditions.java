package io.aion.broker.api;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.explain.Explainer;
import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceStall;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.StartMode;
import io.aion.spring.HealthFacts;
import io.aion.spring.HealthFacts.Condition;
import io.aion.topology.StuckQueue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Derives the health condition of each instance, with the same cause and advice that {@code aionctl explain} shows.
 * Kubernetes is queried in the background, so callers never block.
 */
final class InstanceConditions {

    /**
     * The interval between diagnoses of an instance. Each diagnosis takes several requests to Kubernetes. Most pods are
     * running before their first diagnosis is due.
     */
    private static final long DIAGNOSIS_INTERVAL_MILLIS = 15_000;

    /** How long a scheduled run may take to start and still count as on schedule. */
    private static final long START_GRACE_MILLIS = 30_000;

    private static final Set<CauseCode> TRANSIENT_CAUSES =
            Set.of(CauseCode.STARTING, CauseCode.NOT_YET, CauseCode.ENDING, CauseCode.NOT_READY);

    private final Explainer explainer;
    private final Map<InstanceId, StartAttempt> attempts = new HashMap<>();

    /** The period during which an instance is trying to start or keeps failing. */
    private static final class StartAttempt {

        private final long startedAtMillis;
        private long diagnosedAtMillis;
        private volatile List<Cause> platformCauses = List.of();

        private StartAttempt(long startedAtMillis) {
            this.startedAtMillis = startedAtMillis;
            diagnosedAtMillis = startedAtMillis;
        }
    }

    InstanceConditions(Explainer explainer) {
        this.explainer = explainer;
    }

    /**
     * Returns the condition of each instance.
     *
     * @param nowMillis the current time on a monotonic clock
     */
    synchronized List<HealthFacts.Instance> evaluate(List<InstanceFacts> instances, Instant now, long nowMillis) {
        attempts.keySet().retainAll(instances.stream().map(InstanceFacts::id).collect(Collectors.toSet()));
        return instances.stream()
                .map(facts -> evaluateInstance(facts, now, nowMillis))
                .toList();
    }

    private HealthFacts.Instance evaluateInstance(InstanceFacts facts, Instant now, long nowMillis) {
        InstanceStatus status = facts.status();
        StartAttempt attempt = attempts.computeIfAbsent(facts.id(), _ -> new StartAttempt(nowMillis));
        if (status.failures() == 0 && !isTryingToStart(facts)) {
            attempts.remove(facts.id());
            attempt.platformCauses = List.of();
        } else if (nowMillis - attempt.diagnosedAtMillis >= DIAGNOSIS_INTERVAL_MILLIS) {
            attempt.diagnosedAtMillis = nowMillis;
            Thread.startVirtualThread(() -> attempt.platformCauses = explainer.platformCauses(facts));
        }
        Optional<Cause> cause =
                explainer.causes(facts, attempt.platformCauses, now).stream().findFirst();
        // If a stalled instance reports an outage itself, use that as the reason. The exception is a full queue
        // downstream, because only the diagnosis can name that queue. Otherwise use the diagnosed cause or, if there is
        // none, the state's own reason.
        String reason = status.state() instanceof InstanceState.NotHandling(InstanceStall stall)
                        && !stall.outage().isEmpty()
                        && !stall.outage().contains(StuckQueue.NEXT_QUEUE_FULL)
                ? stall.outage().replace(StuckQueue.CANNOT_JUDGE_PREFIX, "")
                : cause.map(first -> first.problem().replace(facts.id() + ": ", ""))
                        .orElse(status.state().reason(now));
        // Count the wait from the last exit if that is later, because a job may have run and exited between two calls.
        long waitedMillis = Math.min(
                nowMillis - attempt.startedAtMillis, ageMillis(status.lastExit().map(Exit::endedAt), now));
        Condition condition = isTryingToStart(facts)
                ? conditionWhileStarting(cause.orElseThrow().code())
                : conditionOf(status);
        // Report a job that runs on schedule as RESTING, just as between its runs. Otherwise each run would look like a
        // retry.
        boolean onSchedule = status.mode() == StartMode.INTERVAL
                && (condition == Condition.RUNNING
                        || (condition == Condition.STARTING && ageMillis(status.since(), now) < START_GRACE_MILLIS));
        return new HealthFacts.Instance(
                facts.id().service(),
                facts.id().number(),
                status.state().apiName(),
                onSchedule ? Condition.RESTING : condition,
                status.state().runs() && status.since().isPresent() ? ageMillis(status.since(), now) : waitedMillis,
                status.failures(),
                status.restarts(),
                cause.map(first -> first.code().apiName()).orElse(""),
                reason,
                cause.map(Cause::advice).orElse(""));
    }

    /**
     * Returns whether the instance is starting, or would start if its queue or another prerequisite were not missing.
     */
    private static boolean isTryingToStart(InstanceFacts facts) {
        InstanceState state = facts.status().state();
        boolean blocked =
                facts.launch().orElse(null) instanceof Launchable.NotYet || facts.backlog() instanceof Backlog.Missing;
        return state instanceof InstanceState.Starting || (blocked && state instanceof InstanceState.Waiting);
    }

    /**
     * Returns the condition of an instance that is trying to start. If RabbitMQ is unreachable, the instance counts as
     * {@code RESTING}, because that failure raises one health alert of its own.
     */
    private static Condition conditionWhileStarting(CauseCode cause) {
        if (cause == CauseCode.BROKER_UNREACHABLE) {
            return Condition.RESTING;
        }
        return TRANSIENT_CAUSES.contains(cause) ? Condition.STARTING : Condition.OBSTRUCTED;
    }

    /**
     * Maps a state to a condition. {@code RESTING} means that the instance need not run now, and {@code CANT_JUDGE}
     * that a rule cannot evaluate its input. A draining instance without a start time stands for a leftover queue that
     * has no consumer.
     */
    private static Condition conditionOf(InstanceStatus status) {
        return switch (status.state()) {
            case InstanceState.Running _, InstanceState.Crashing _ -> Condition.RUNNING;
            case InstanceState.Starting _ -> Condition.STARTING;
            case InstanceState.Failed _, InstanceState.NoCommand _ -> Condition.FAILED;
            case InstanceState.BackingOff _ -> Condition.BACKING_OFF;
            case InstanceState.NotHandling(InstanceStall stall)
            when stall.outage().isEmpty() -> Condition.NOT_HANDLING;
            case InstanceState.NotHandling(InstanceStall stall) ->
                stall.outage().startsWith(StuckQueue.CANNOT_JUDGE_PREFIX) ? Condition.CANT_JUDGE : Condition.OUTAGE;
            case InstanceState.NotConnected _ -> Condition.NOT_HANDLING;
            case InstanceState.Draining _ -> status.since().isEmpty() ? Condition.NOT_HANDLING : Condition.RESTING;
            case InstanceState.Waiting _, InstanceState.Stopping _, InstanceState.Stopped _ -> Condition.RESTING;
        };
    }

    /** Returns the milliseconds since the time, or {@link Long#MAX_VALUE} if there is none. */
    private static long ageMillis(Optional<Instant> time, Instant now) {
        return time.map(then -> then.until(now, ChronoUnit.MILLIS)).orElse(Long.MAX_VALUE);
    }
}
