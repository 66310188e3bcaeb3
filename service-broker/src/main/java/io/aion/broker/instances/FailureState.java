package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The backoff state of one microservice instance. A run is one process or pod of the instance.
 *
 * <p>The state also remembers the <em>head</em>, the first kanban in the instance's queue. That kanban is suspected of
 * causing the failures.
 *
 * @param failures the number of consecutive failures
 * @param firstFailureAt the time of the first failure
 * @param retryAt the earliest next start if no kanban is waiting
 * @param kanbanRetryAt the earliest next start if a kanban is waiting
 * @param head the first kanban of the queue at the last inspection
 * @param headFailures the number of failed runs blamed on that kanban
 */
record FailureState(
        int failures,
        Optional<Instant> firstFailureAt,
        Optional<Instant> retryAt,
        Optional<Instant> kanbanRetryAt,
        Optional<Head> head,
        int headFailures) {

    static final FailureState NONE = cleared(Optional.empty());

    /** Records a failure. The backoff doubles, or starts over if the run had been stable. */
    FailureState withFailure(Instant endedAt, Duration runDuration, InstanceLimits limits) {
        FailureState previous = runDuration.compareTo(limits.stableAfter()) >= 0 ? withoutBackoff() : this;
        int count = previous.failures + 1;
        Optional<Instant> nextRetry = Optional.of(endedAt.plus(limits.backoff(count)));
        return new FailureState(
                count,
                previous.firstFailureAt.isPresent() ? previous.firstFailureAt : Optional.of(endedAt),
                nextRetry,
                nextRetry,
                previous.head,
                previous.headFailures);
    }

    /**
     * Records the failure of a run whose queue was empty. That run may have handled every kanban that arrived. A start
     * for the next kanban is therefore delayed only by the shortest backoff.
     */
    FailureState withIdleFailure(Instant endedAt, Duration runDuration, InstanceLimits limits) {
        FailureState failed = withFailure(endedAt, runDuration, limits);
        Optional<Instant> earlyRetry = Optional.of(endedAt.plus(limits.initialBackoff()));
        return new FailureState(
                failed.failures, failed.firstFailureAt, failed.retryAt, earlyRetry, Optional.empty(), 0);
    }

    /** Resets the backoff but keeps the suspected kanban. */
    FailureState withoutBackoff() {
        return new FailureState(0, Optional.empty(), Optional.empty(), Optional.empty(), head, headFailures);
    }

    /**
     * Returns a state without failures, which remembers only the given head. This state applies after a run has
     * acknowledged a kanban.
     */
    static FailureState cleared(Optional<Head> head) {
        return new FailureState(0, Optional.empty(), Optional.empty(), Optional.empty(), head, 0);
    }

    /** Records the current head of the queue, and whether that kanban is blamed for the failed run. */
    FailureState withHead(Head newHead, boolean blamed) {
        boolean isSameHead = head.isPresent() && head.get().id().equals(newHead.id());
        return new FailureState(
                failures,
                firstFailureAt,
                retryAt,
                kanbanRetryAt,
                Optional.of(newHead),
                (isSameHead ? headFailures : 0) + (blamed ? 1 : 0));
    }

    /**
     * Forgets the head of the queue, after that kanban was dead-lettered or AION stopped a run. The backoff remains,
     * because the next run may fail too.
     */
    FailureState withoutHead() {
        return new FailureState(failures, firstFailureAt, retryAt, kanbanRetryAt, Optional.empty(), 0);
    }
}
