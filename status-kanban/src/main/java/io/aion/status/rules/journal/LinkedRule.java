package io.aion.status.rules.journal;

import io.aion.cache.Payloads;
import io.aion.catalog.Trait;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.Step;
import io.aion.rules.UpstreamWindows;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a rule that is linked to the downstream rules of its group. A rule is a built-in microservice, such as
 * {@code alarm}. A <em>group</em> consists of rules that pass kanban to each other in memory instead of through
 * RabbitMQ.
 *
 * <p>A single call passes a kanban through all rules of the group. It changes only their <em>journals</em>, which hold
 * their state and unsent outputs. The {@link RuleRuntime} commits the journals together between calls, so a kanban is
 * never stored halfway through the group.
 *
 * <p>A rule returns its outputs and state changes as a {@link Step}. Each output gets a {@link Trail}, which holds its
 * ID, parents, timestamps and flow. A <em>flow</em> is a first kanban and all kanban derived from it.
 *
 * <p>A <em>payload</em> is binary data that a kanban refers to. A <em>window</em> is a time span over which a rule
 * aggregates.
 */
public final class LinkedRule {

    /** Timers fire this much later than they are due, to allow for kanban that are still in transit. */
    public static final long TIMER_SLACK_MILLIS = 1_000;

    /** The callbacks through which a rule instance queries and notifies its runtime. */
    public interface RuleRuntime extends UpstreamWindows {

        /** Returns the wall-clock time in epoch microseconds. */
        long nowMicros();

        /**
         * Offers the instance a kanban in memory, directly from the preceding rule. Returns {@code false} if the
         * instance can't take it now, in which case the caller must send the kanban to the instance's queue.
         */
        boolean tryAcceptDirect();

        /**
         * Returns whether a flow that began at this time was in transit while AION moved kanban between queues. New
         * kanban can then overtake the moved ones.
         */
        boolean wasRerouted(long flowStart);

        /**
         * Returns whether the instance has already received this kanban under another ID. That happens when a sender
         * resends it after a rule between the two was inserted or removed.
         */
        boolean wasReceivedByFormerRoute(Trail trail);

        /** Called when the rule starts handling a kanban. */
        void onHandlerStart(Trail trail);

        /** Returns the kanban, annotated with the payloads that the runtime may save as files. */
        default Kanban annotatePayloads(Kanban kanban) {
            return kanban;
        }

        /**
         * Returns the step with the payloads of its outputs ready to be sent.
         *
         * @param received the kanban that caused the step, or {@code null} if a timer or a start caused it
         */
        default Step preparePayloads(@Nullable Kanban received, Step step) {
            return step;
        }

        /** Called when the rule has handled the kanban. */
        void onHandled(Kanban kanban, List<RuleOutput> outputs);

        /** Called when the rule has rejected the kanban. */
        void onRejected(String reason);

        /** Writes a receipt to the log, which records that a kanban was handled. */
        void logReceipt(Trail trail);

        /**
         * Logs an output that stays inside the group.
         *
         * @param endsFlow whether no rule receives the output
         */
        void logCopy(LogBatch.KanbanCopy copy, boolean endsFlow);
    }

    private record EncodedOutput(Kanban kanban, long eventTime, LogBatch.KanbanCopy copy) {}

    private final RuleDefinition definition;
    private final Instance instance;
    private final RuleJournal journal;
    private final Function<Instance, LinkedRule> ruleLookup;
    private final RuleRuntime runtime;

    /**
     * The variant of the rule that fires timers. Before it closes a window, it asks the runtime whether upstream
     * windows are still pending.
     */
    private final Rule timerRule;

    /**
     * The variant of the rule for kanban that may arrive out of order. It never closes a window on input; only a timer
     * does.
     */
    private final Rule outOfOrderRule;

    private final FlowIds flowIds;
    /** Whether the rule's outputs are transformed copies of its input, as with {@code compute}. */
    private final boolean forwardsEachInput;
    /**
     * Whether a later kanban fires the timers that were due before it. False for a schedule, which follows the wall
     * clock.
     */
    private final boolean firesTimersOnInput;

    /**
     * Creates a linked rule.
     *
     * @param ruleLookup looks up the downstream rules
     */
    public LinkedRule(
            RuleDefinition definition,
            RuleJournal journal,
            Function<Instance, LinkedRule> ruleLookup,
            RuleRuntime runtime) {
        this.definition = definition;
        this.journal = journal;
        this.ruleLookup = ruleLookup;
        this.runtime = runtime;
        instance = definition.instance();
        timerRule = journal.rule.withUpstream(runtime);
        // Pretend that upstream results are always pending, so that no kanban closes a window.
        outOfOrderRule = journal.rule.withUpstream((_, _) -> true);
        flowIds = new FlowIds(journal.seed);
        forwardsEachInput = definition.has(Trait.HANDS_ON_EACH);
        firesTimersOnInput = !definition.has(Trait.SOURCE);
    }

    /**
     * Lets the rule adapt its stored state, which may have been written under different settings. The downstream rules
     * must be started first.
     */
    public void start() {
        applyAndForward(journal.rule.start(journal.state, journal.now()));
    }

    /** Fires one timer that is due by the given time on the rule's clock. Returns whether there was one. */
    public boolean fireNextTimer(long until) {
        boolean isDue = journal.nextTimerAt() <= until;
        if (isDue) {
            applyAndForward(timerRule.wake(journal.state, journal.state.nextDueName(), until));
        }
        return isDue;
    }

    /**
     * Handles a kanban from the rule's queue, unless it is a duplicate.
     *
     * @param flowStart when the kanban's flow began, in epoch milliseconds
     * @param isBatched whether it came in a batch of readings
     * @return the reason for rejecting the kanban, if it must be sent to the dead-letter queue
     */
    public Optional<Rejection> receive(Kanban kanban, Trail trail, long flowStart, boolean isBatched) {
        if (journal.wasHandled(trail.id())) {
            return Optional.empty();
        }
        Optional<Rejection> rejection = handle(kanban, trail, flowStart);
        if (rejection.isEmpty()) {
            journal.markHandled(trail.id(), isBatched);
        }
        return rejection;
    }

    /** Handles an output of the preceding rule in memory, or diverts it to this rule's queue. */
    private void receiveDirect(EncodedOutput output) {
        Trail trail = output.copy().trail();
        // The kanban may already have arrived through the queue, before the two rules were in the same group.
        if (journal.wasHandled(trail.id())) {
            return;
        }
        if (runtime.tryAcceptDirect()) {
            handle(output.kanban(), trail, output.eventTime())
                    .ifPresent(why -> addToJournal(output, trail, UnsentOutput.OutputDestination.DEAD, why));
        } else {
            addToJournal(output, trail, UnsentOutput.OutputDestination.OWN_QUEUE, Rejection.NONE);
        }
    }

    /** Fires earlier timers, runs the rule and forwards its outputs. Returns the reason if the kanban is rejected. */
    private Optional<Rejection> handle(Kanban kanban, Trail trail, long flowStart) {
        if (runtime.wasReceivedByFormerRoute(trail)) {
            runtime.logReceipt(childTrail(trail, 0, runtime.nowMicros()));
            return Optional.empty();
        }
        boolean isRerouted = runtime.wasRerouted(flowStart);
        // closesByTimerOnly: the rule is a window whose input can arrive out of order, so only its timer may close it.
        boolean isInOrder = !isRerouted && !definition.closesByTimerOnly();
        while (firesTimersOnInput && isInOrder && journal.nextTimerAt() <= flowStart - TIMER_SLACK_MILLIS) {
            fireNextTimer(flowStart - TIMER_SLACK_MILLIS);
        }
        runtime.onHandlerStart(trail);
        long handlerStartMicros = runtime.nowMicros();
        long now = Math.max(journal.now(), flowStart);
        List<EncodedOutput> encodedOutputs = new ArrayList<>(1);
        Step step;
        try {
            // Strip the payloads, unless the rule forwards each input at once. The payloads are freed when the input is
            // acknowledged, and an alarm may forward the kanban long after that.
            Kanban inputKanban = forwardsEachInput ? kanban : Payloads.without(runtime.annotatePayloads(kanban));
            RuleInput input =
                    new RuleInput(inputKanban, trail.service(), flowStart, handlerStartMicros / 1_000, isRerouted);
            step = (isInOrder ? journal.rule : outOfOrderRule).receive(journal.state, input, now);
            if (forwardsEachInput && step.outputs().size() > 1) {
                checkBudgetByDryRun(step, input, now);
            }
            step = runtime.preparePayloads(kanban, step);
            // The ordinal makes an output's ID unique. If a receipt is logged in addition to the outputs, the receipt
            // has ordinal 0 and the outputs start at 1.
            int ordinal = forwardsEachInput ? 0 : 1;
            for (RuleOutput output : step.outputs()) {
                // An output with another event time, such as a closed window, starts a flow of its own.
                Trail outputTrail = output.time() == flowStart
                        ? childTrail(trail, ordinal++, handlerStartMicros)
                        : newFlowTrail(output);
                if (forwardsEachInput) {
                    encodedOutputs.add(encode(output, outputTrail));
                } else {
                    // Don't reject a kanban just because the window that it closes can't be sent.
                    encodeOrDeadLetter(output, outputTrail).ifPresent(encodedOutputs::add);
                }
            }
        } catch (RuleRefusalException e) {
            journal.apply(e.stateChange());
            return reject(e.reason(), e.code());
        } catch (BadKanban | KanbanRefused e) {
            return reject("the rule's output can't be sent: " + e.getMessage(), "");
        } catch (RuntimeException | StackOverflowError e) {
            // Otherwise the kanban would be redelivered forever and block the whole group.
            return reject("the rule failed with " + e, "");
        }
        journal.setNow(now);
        journal.apply(step);
        runtime.onHandled(kanban, step.outputs());
        if (!forwardsEachInput || encodedOutputs.isEmpty()) {
            runtime.logReceipt(childTrail(trail, 0, handlerStartMicros));
        }
        encodedOutputs.forEach(this::forward);
        return Optional.empty();
    }

    /**
     * Runs the outputs through the downstream rules without side effects, to find out whether they cause too much work.
     * If so, the input is dead-lettered once, instead of each of its outputs separately. Other rules that receive the
     * same input are not affected.
     *
     * @throws RuleRefusalException if the dry run exceeds the input's budget, the work that one kanban may cause
     */
    private void checkBudgetByDryRun(Step step, RuleInput input, long now) {
        for (RuleOutput output : step.outputs()) {
            RuleInput forwarded = new RuleInput(
                    output.kanban(), instance.service(), input.time(), input.arrivedAt(), false, input.budget());
            for (Instance target : definition.targetsInGroup(output.key()).orElse(List.of())) {
                LinkedRule next = ruleLookup.apply(target);
                try {
                    if (next.forwardsEachInput) {
                        next.checkBudgetByDryRun(
                                next.journal.rule.receive(next.journal.state, forwarded, now), forwarded, now);
                    }
                } catch (RuleRefusalException e) {
                    // Rethrow only if the budget is exhausted. Any other error affects just this output.
                    input.budget().check();
                }
            }
        }
    }

    private Optional<Rejection> reject(String reason, String cause) {
        runtime.onRejected(reason);
        return Optional.of(new Rejection(reason, cause));
    }

    private void applyAndForward(Step step) {
        journal.apply(step);
        for (RuleOutput output : runtime.preparePayloads(null, step).outputs()) {
            encodeOrDeadLetter(output, newFlowTrail(output)).ifPresent(this::forward);
        }
    }

    /**
     * Encodes an output. If the output can't be sent, dead-letters a copy that has only its small fields, and returns
     * empty.
     */
    private Optional<EncodedOutput> encodeOrDeadLetter(RuleOutput output, Trail trail) {
        try {
            return Optional.of(encode(output, trail));
        } catch (BadKanban | KanbanRefused e) {
            journal.addOutput(
                    SmallFields.of(output.metadata()),
                    trail,
                    UnsentOutput.OutputDestination.DEAD,
                    new Rejection(
                            "this output of the rule can't be sent (the copy in the dead-letter queue omits large fields): "
                                    + e.getMessage()),
                    SmallFields.LIMITS.maxBytes());
            return Optional.empty();
        }
    }

    private void addToJournal(
            EncodedOutput output, Trail trail, UnsentOutput.OutputDestination destination, Rejection rejection) {
        journal.addOutput(
                output.kanban(), trail, destination, rejection, output.copy().body().length);
    }

    /**
     * Encodes an output. This validates its key and size, so that the group rejects the same outputs as a queue would.
     */
    private EncodedOutput encode(RuleOutput output, Trail trail) {
        Kanban kanban = output.kanban().withProcessNumber(instance.number());
        String routingKey = PublishTarget.onAfterExchange(instance.service(), output.key(), instance.number())
                .routingKey();
        return new EncodedOutput(
                kanban,
                output.time(),
                new LogBatch.KanbanCopy(
                        routingKey,
                        trail.withSent(runtime.nowMicros()),
                        KanbanCodec.toJson(kanban, KanbanLimits.GRPC)));
    }

    /** Passes an output to its targets in the group, or else stores it in the journal to be sent to RabbitMQ. */
    private void forward(EncodedOutput output) {
        Optional<List<Instance>> targets =
                definition.targetsInGroup(output.kanban().routingConnectionKey());
        if (targets.isEmpty()) {
            // The send time is filled in when the output is published.
            addToJournal(
                    output, output.copy().trail().withSent(0), UnsentOutput.OutputDestination.NEXT, Rejection.NONE);
            return;
        }
        runtime.logCopy(output.copy(), targets.get().isEmpty());
        targets.get().forEach(target -> ruleLookup.apply(target).receiveDirect(output));
    }

    private Trail childTrail(Trail parent, int ordinal, long handlerStartMicros) {
        return new Trail(
                KanbanId.derive(parent.id(), journal.nameForIds, instance.number(), ordinal),
                parent.flow(),
                List.of(parent.id()),
                instance.service(),
                instance.number(),
                // The send time is filled in later.
                0,
                handlerStartMicros,
                runtime.nowMicros(),
                parent.traceparent());
    }

    private Trail newFlowTrail(RuleOutput output) {
        return Trail.first(flowIds.next(output), instance.service(), instance.number(), 0);
    }
}
