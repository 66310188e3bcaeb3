package io.aion.broker.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The state of an instance, with the reason if it is not running. */
public sealed interface InstanceState {

    /** Returns the state's name in the HTTP API. */
    default String text() {
        return switch (this) {
            case Starting _ -> "starting";
            case Running _, Crashing _, NotHandling _ -> "running";
            case Stopping _, Stopped _ -> "stopped";
            case NotConnected(String _, boolean runs) -> runs ? "running" : "waiting";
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
     * Returns whether the instance is in services.yml and its process is up, healthy or not. {@link NotConnected}
     * overrides this method with a component of the same name.
     */
    default boolean runs() {
        return this instanceof Running || this instanceof Crashing || this instanceof NotHandling;
    }

    /** Returns the time of the next automatic start, if known. */
    default Optional<Instant> nextTry() {
        return Optional.empty();
    }

    /** Returns a copy with times converted from the planner's monotonic clock to wall-clock time. */
    default InstanceState toWallClock(UnaryOperator<Instant> convert) {
        return this;
    }

    /** The start was requested, but the instance is not up yet. */
    record Starting(String what) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return what;
        }
    }

    /** The instance is running. {@code note} may hold a remark for the operator. */
    record Running(String note) implements InstanceState {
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
     * @param first the time of the first failure
     * @param last how the previous run ended
     */
    record Crashing(int failures, Instant first, Exit last) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "keeps exiting: " + last.describe() + ", " + failures + " times in "
                    + Exit.formatDuration(Duration.between(first, now)) + last.lastLinesClause();
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new Crashing(failures, convert.apply(first), last);
        }
    }

    /** The instance is running, but handles none of its waiting kanban. */
    record NotHandling(InstanceStall stuck) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return stuck.describe(now);
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new NotHandling(stuck.withSince(convert.apply(stuck.since())));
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
    record Stopping(String why) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "is stopping: " + why;
        }
    }

    /** The instance was removed from services.yml, but it still runs or has waiting kanban. */
    record Draining(String what) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return "is no longer in services.yml; " + what;
        }
    }

    /** The instance waits for a kanban, a scheduled time or a prerequisite. */
    record Waiting(String what, Optional<Instant> until) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return what
                    + until.map(at -> ", in " + Exit.formatDuration(Duration.between(now, at)))
                            .orElse("");
        }

        @Override
        public Optional<Instant> nextTry() {
            return until;
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new Waiting(what, until.map(convert));
        }
    }

    /**
     * The instance waits for its backoff to expire.
     *
     * @param what how the last run failed
     * @param failures the number of consecutive failures
     * @param first the time of the first failure
     * @param until the time of the next attempt
     * @param tail a clause with the last lines of output
     */
    record BackingOff(String what, int failures, Instant first, Instant until, String tail) implements InstanceState {
        @Override
        public String reason(Instant now) {
            String times = failures > 1
                    ? ", " + failures + " times in " + Exit.formatDuration(Duration.between(first, now))
                    : "";
            return what + times + ", next try in " + Exit.formatDuration(Duration.between(now, until)) + tail;
        }

        @Override
        public Optional<Instant> nextTry() {
            return Optional.of(until);
        }

        @Override
        public InstanceState toWallClock(UnaryOperator<Instant> convert) {
            return new BackingOff(what, failures, convert.apply(first), convert.apply(until), tail);
        }
    }

    /** The instance has finished its work, or runs on another node. */
    record Stopped(String why) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return why;
        }
    }

    /** The microservice has no program to run. */
    record NoCommand(String why) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return why;
        }
    }

    /** The instance has failed and is not retried automatically. */
    record Failed(String why) implements InstanceState {
        @Override
        public String reason(Instant now) {
            return why;
        }
    }
}
