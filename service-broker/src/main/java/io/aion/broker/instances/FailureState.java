package io.aion.broker.instances;

import io.aion.broker.instances.HeadInspection.Head;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The backoff state of one microservice instance. It also remembers the head, the first kanban in the instance's queue,
 * which is suspected of causing the failures. A run is one process or pod of the instance.
 *
 * @param failures the number of consecutive failures
 * @param first the time of the first failure
 * @param nextTry the earliest next start if no kanban is waiting
 * @param kanbanTry the earliest next start if a kanban is waiting
 * @param head the first kanban of the queue at the last inspection
 * @param headFailures the number of failed runs blamed on that kanban
 */
record FailureState(
        int failures,
        Optional<Instant> first,
        Optional<Instant> nextTry,
        Optional<Instant> kanbanTry,
        Optional<Head> head,
        int headFailures) {

    static final FailureState NONE = cleared(Optional.empty());

    /** Records a failure. The backoff doubles, or starts over if the run had been stable. */
    FailureState withFailure(Instant ended, Duration duration, Limits limits) {
        FailureState before = duration.compareTo(limits.stableAfter()) >= 0 ? resetBackoff() : this;
        int count = before.failures + 1;
        Optional<Instant> next = Optional.of(ended.plus(limits.pause(count)));
        return new FailureState(
                count,
                before.first.isPresent() ? before.first : Optional.of(ended),
                next,
                next,
                before.head,
                before.headFailures);
    }

    /**
     * Records the failure of a run whose queue was empty. That run may have handled every kanban that arrived. A start
     * for the next kanban is therefore delayed only by the shortest backoff.
     */
    FailureState withIdleFailure(Instant ended, Duration duration, Limits limits) {
        FailureState failed = withFailure(ended, duration, limits);
        Optional<Instant> soon = Optional.of(ended.plus(limits.firstPause()));
        return new FailureState(failed.failures, failed.first, failed.nextTry, soon, Optional.empty(), 0);
    }

    /** Resets the backoff but keeps the suspected kanban. */
    FailureState resetBackoff() {
        return new FailureState(0, Optional.empty(), Optional.empty(), Optional.empty(), head, headFailures);
    }

    /**
     * Returns a state without failures, which remembers only the given head. It applies after a run has acknowledged a
     * kanban.
     */
    static FailureState cleared(Optional<Head> head) {
        return new FailureState(0, Optional.empty(), Optional.empty(), Optional.empty(), head, 0);
    }

    /** Records the current head of the queue, and whether that kanban is blamed for the failed run. */
    FailureState withHead(Head found, boolean blamed) {
        boolean same = head.isPresent() && head.get().id().equals(found.id());
        return new FailureState(
                failures, first, nextTry, kanbanTry, Optional.of(found), (same ? headFailures : 0) + (blamed ? 1 : 0));
    }

    /**
     * Forgets the head of the queue, after that kanban was dead-lettered or AION stopped a run. The backoff remains,
     * because the next run may fail too.
     */
    FailureState withoutHead() {
        return new FailureState(failures, first, nextTry, kanbanTry, Optional.empty(), 0);
    }
}
