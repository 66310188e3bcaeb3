package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The state of an instance, with the reason if it is not running. */
public sealed interface InstanceState {

    /** Returns the state's name in the HTTP API. */
    default String apiName() {
        return switch (this) {
            case Starting _ -> "starting";
            case Running _, Crashing _, NotHandling _ -> "running";
            case Stopping _, Stopped _ -> "stopped";
            case NotConnected(String _, boolean running) -> running ? "running" : "waiting";
            case Draining _ -> "draining";
            case Waiting _ -> "waiting";
            case BackingOff _ -> "backing-off";
            case NoCommand _ -> "no-command";
            case Failed _ -> "failed";
        };
    }

    /** Returns a one-sentence explanation for the operator, which may be empty. */
    String reason(Instant now);

    /**
     * Returns whether the instance is in services.yml and its process is up, healthy or not. In {@link NotConnected},
     * the record component {@code runs} supplies this value.
     */
    default boolean runs() {
        return this instanceof Running || this instanceof Crashing || this instanceof NotHandling;
    }

    /** Returns the time of the next automatic start, if known. */
    default Optional<Instant> nextStart() {
        return Optional.empty();
    }

    /** Returns a copy with times converted from the planner's monotonic clock to wall-clock time. */
    default InstanceState toWallClock(UnaryOperator<Instant> convert) {
        return this;
    }

    /** The start was requested, but the instance is not up yet. */
    record Starting(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return detail;
        }
    }

    /** The instance is running. {@code note} may hold a remark for the operator. */
    record Running(String note) implements InstanceState {

        /** The instance has no command, but a program reads its queue. */
        public static final Running OUTSIDE = new Running("runs outside AION, for example in an IDE");

        @Override
        public String reason(Instant now) {
            return note;
        }
    }

    /**
     * The instance is running, but its previous runs failed and the current run has not yet lasted long enough to count
     * as stable.
     *
     * @param failures the number of consecutive failures
     * @param firstFailureAt the time of the first failure
     * @param lastExit how the previous run ended
     */
    record Crashing(int failures, Instant firstFailureAt, Exit lastExit) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "keeps exiting: " + lastExit.describe() + ", " + failures + " times in "
                    + Exit.formatDuration(Duration.between(firstFailureAt, now)) + lastExit.lastLinesClause();
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new Crashing(failures, convert.apply(firstFailureAt), lastExit);
        }
    }

    /** The instance is running, but handles none of its waiting kanban, or waits for a remote system. */
    record NotHandling(InstanceStall stall) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return stall.describe(now);
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new NotHandling(stall.withSince(convert.apply(stall.since())));
        }
    }

    /**
     * The queue that the instance names in {@code env} has no consumer.
     *
     * @param runs whether the instance is running nevertheless
     */
    record NotConnected(String queue, boolean runs) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return (runs ? "is not connected to its queue " : "does not run, although messages wait in its queue ")
                    + queue;
        }
    }

    /** The instance was asked to stop and has not exited yet. */
    record Stopping(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "is stopping: " + detail;
        }
    }

    /** The instance was removed from services.yml, but it still runs or has waiting kanban. */
    record Draining(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "is no longer in services.yml; " + detail;
        }
    }

    /** The instance waits for a kanban, a scheduled time or a prerequisite. */
    record Waiting(String detail, Optional<Instant> until) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return detail
                    + until.map(time -> ", in " + Exit.formatDuration(Duration.between(now, time)))
                            .orElse("");
        }

        @Override
        public Optional<Instant> nextStart() {
            return until;
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new Waiting(detail, until.map(convert));
        }
    }

    /**
     * The instance waits for its backoff to expire.
     *
     * @param detail how the last run failed
     * @param failures the number of consecutive failures
     * @param firstFailureAt the time of the first failure
     * @param until the time of the next attempt
     * @param lastLinesClause a clause with the last lines of output
     */
    record BackingOff(String detail, int failures, Instant firstFailureAt, Instant until, String lastLinesClause)
            implements InstanceState {
        @Override
        public String reason(Instant now) {
            String repetitionClause = failures > 1
                    ? ", " + failures + " times in " + Exit.formatDuration(Duration.between(firstFailureAt, now))
                    : "";
            return detail + repetitionClause + ", next try in " + Exit.formatDuration(Duration.between(now, until))
                    + lastLinesClause;
        }

        @Override
        public Optional<Instant> nextStart() {
            return Optional.of(until);
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new BackingOff(
                    detail, failures, convert.apply(firstFailureAt), convert.apply(until), lastLinesClause);
        }
    }

    /** The instance has finished its work, or runs on another node. */
    record Stopped(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return detail;
        }
    }

    /** The microservice has no program to run. */
    record NoCommand(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return detail;
        }
    }

    /** The instance has failed and is not retried automatically. */
    record Failed(String detail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return detail;
        }
    }
}
