package io.aion.status.rules.journal;

import io.aion.cache.Payloads;
import io.aion.catalog.Trait;
import io.aion.kanban.InvalidKanbanException;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.LogBatch;
import io.aion.messaging.message.PublishTarget;
import io.aion.rules.RuleOutput;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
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
 * An instance of a rule (a built-in microservice such as {@code alarm}) that is linked to the downstream rules of its
 * group. A <em>group</em> consists of rules that pass kanban to each other in memory instead of through RabbitMQ.
 *
 * <p>A single call passes a kanban through all of them and changes only their <em>journals</em>, which hold their state
 * and unsent outputs. The {@link Host} commits the journals together between calls, so a kanban is never stored halfway
 * through the group.
 *
 * <p>A rule returns its outputs and state changes as a {@link Step}. Each output gets a {@link Trail}: its ID, parents,
 * times and <em>flow</em>, the chain of kanban that follow from a first one. <em>Payloads</em> are binary data that a
 * kanban refers to. A <em>window</em> is a time span over which a rule aggregates.
 */
public final class LinkedRule {

    /** Timers fire this much later than they are due, to allow for kanban that are still in transit. */
    public static final long SLACK = 1_000;

    /** The callbacks through which a rule instance queries and notifies its runtime. */
    public interface Host extends UpstreamWindows {

        /** Returns the wall-clock time in epoch microseconds. */
        long micros();

        /**
         * Offers the instance a kanban in memory, directly from the preceding rule. Returns {@code false} if the
         * instance can't take it now, in which case the caller must send the kanban to the instance's queue.
         */
        boolean takesDirectly();

        /**
         * Returns whether a flow that began at this time was in transit while AION moved kanban between queues. New
         * kanban can then overtake the moved ones.
         */
        boolean wasRerouted(long time);

        /**
         * Returns whether the instance has already received this kanban under another ID. That happens when a sender
         * resends it after a rule between the two was inserted or removed.
         */
        boolean cameByFormerRoute(Trail trail);

        /** Called when the rule starts handling a kanban. */
        void entered(Trail trail);

        /** Returns the kanban, annotated with the payloads that the runtime may save as files. */
        default Kanban annotatePayloads(Kanban kanban) {
            return kanban;
        }

        /**
         * Returns the step with the payloads of its outputs ready to be sent.
         *
         * @param received the kanban that caused the step, or {@code null} if a timer or a start caused it
         */
        default Step settlePayloads(@Nullable Kanban received, Step step) {
            return step;
        }

        /** Called when the rule has handled the kanban. */
        void handled(Kanban kanban, List<RuleOutput> outputs);

        /** Called when the rule has rejected the kanban. */
        void refused(String reason);

        /** Writes a receipt to the log, which records that a kanban was handled. */
        void receipt(Trail trail);

        /**
         * Logs an output that stays inside the group.
         *
         * @param ends whether no rule receives the output
         */
        void copy(LogBatch.KanbanCopy copy, boolean ends);
    }

    private record EncodedOutput(Kanban kanban, long time, LogBatch.KanbanCopy copy) {}

    private final RuleDefinition definition;
    private final Instance instance;
    private final RuleJournal journal;
    private final Function<Instance, LinkedRule> group;
    private final Host host;

    /** The variant of the rule that fires timers. It asks the runtime whether upstream windows are still pending. */
    private final Rule byClock;

    /** The variant of the rule for kanban that may arrive out of order. It leaves closing windows to the timers. */
    private final Rule outOfOrder;

    private final FlowIds flows;
    /** Whether the rule's outputs are transformed copies of its input, as with {@code compute}. */
    private final boolean forwardsEach;
    /**
     * Whether a later kanban fires the timers that were due before it. False for a schedule, which follows the wall
     * clock.
     */
    private final boolean wakesByKanban;

    /**
     * Creates a linked rule.
     *
     * @param group looks up the downstream rules
     */
    public LinkedRule(RuleDefinition definition, RuleJournal journal, Function<Instance, LinkedRule> group, Host host) {
        this.definition = definition;
        this.journal = journal;
        this.group = group;
        this.host = host;
        instance = definition.instance();
        byClock = journal.rule.withUpstream(host);
        // Pretend that upstream results are always pending, so that no kanban closes a window.
        outOfOrder = journal.rule.withUpstream((_, _) -> true);
        flows = new FlowIds(journal.seed);
        forwardsEach = definition.has(Trait.HANDS_ON_EACH);
        wakesByKanban = !definition.has(Trait.SOURCE);
    }

    /**
     * Lets the rule adapt its stored state, which may have been written under different settings. The downstream rules
     * must be started first.
     */
    public void start() {
        apply(journal.rule.start(journal.state, journal.now()));
    }

    /** Fires one timer that is due by the given time on the rule's clock. Returns whether there was one. */
    public boolean wake(long until) {
        boolean due = journal.nextTime() <= until;
        if (due) {
            apply(byClock.wake(journal.state, journal.state.nextDueName(), until));
        }
        return due;
    }

    /**
     * Handles a kanban from the rule's queue, unless it is a duplicate.
     *
     * @param time when the kanban's flow began, in epoch milliseconds
     * @param batched whether it came in a batch of readings
     * @return the reason for rejecting the kanban, if it must be sent to the dead-letter queue
     */
    public Optional<String> receive(Kanban kanban, Trail trail, long time, boolean batched) {
        if (journal.wasHandled(trail.id())) {
            return Optional.empty();
        }
        Optional<String> refusal = handle(kanban, trail, time);
        if (refusal.isEmpty()) {
            journal.remember(trail.id(), batched);
        }
        return refusal;
    }

    /** Handles an output of the preceding rule in memory, or diverts it to this rule's queue. */
    private void receiveDirect(EncodedOutput output) {
        Trail trail = output.copy().trail();
        // The kanban may already have arrived through the queue, before the two rules were in the same group.
        if (journal.wasHandled(trail.id())) {
            return;
        }
        if (host.takesDirectly()) {
            handle(output.kanban(), trail, output.time())
                    .ifPresent(reason -> add(output, trail, UnsentOutput.Way.DEAD, reason));
        } else {
            add(output, trail, UnsentOutput.Way.OWN_QUEUE, "");
        }
    }

    /** Fires earlier timers, runs the rule and forwards its outputs. Returns the reason if the kanban is rejected. */
    private Optional<String> handle(Kanban kanban, Trail trail, long time) {
        if (host.cameByFormerRoute(trail)) {
            host.receipt(childTrail(trail, 0, host.micros()));
            return Optional.empty();
        }
        boolean rerouted = host.wasRerouted(time);
        boolean inOrder = !rerouted && !definition.closesByClock();
        while (wakesByKanban && inOrder && journal.nextTime() <= time - SLACK) {
            wake(time - SLACK);
        }
        host.entered(trail);
        long entered = host.micros();
        long now = Math.max(journal.now(), time);
        List<EncodedOutput> encoded = new ArrayList<>(1);
        Step step;
        try {
            // Strip the payloads, unless the rule forwards each input at once. They are freed when the input is
            // acknowledged, and an alarm may forward the kanban long after that.
            Kanban stripped = forwardsEach ? kanban : Payloads.without(host.annotatePayloads(kanban));
            RuleInput input = new RuleInput(stripped, trail.service(), time, entered / 1_000, rerouted);
            step = (inOrder ? journal.rule : outOfOrder).receive(journal.state, input, now);
            if (forwardsEach && step.outputs().size() > 1) {
                dryRun(step, input, now);
            }
            step = host.settlePayloads(kanban, step);
            // The ordinal makes an output's ID unique. If a receipt is logged in addition to the outputs, the receipt
            // has ordinal 0 and the outputs start at 1.
            int ordinal = forwardsEach ? 0 : 1;
            for (RuleOutput output : step.outputs()) {
                // An output with another event time, such as a closed window, starts a flow of its own.
                Trail outTrail = output.time() == time ? childTrail(trail, ordinal++, entered) : newFlowTrail(output);
                if (forwardsEach) {
                    encoded.add(encode(output, outTrail));
                } else {
                    // Don't reject a kanban just because the window that it closes can't be sent.
                    encodeOrPark(output, outTrail).ifPresent(encoded::add);
                }
            }
        } catch (RuleRefusalException e) {
            journal.apply(e.stateChange());
            return refuse(e.reason());
        } catch (InvalidKanbanException | KanbanRefused e) {
            return refuse("its output can't be sent: " + e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            // Otherwise the kanban would be redelivered forever and block the whole group.
            return refuse("the rule failed with " + e);
        }
        journal.setNow(now);
        journal.apply(step);
        host.handled(kanban, step.outputs());
        if (!forwardsEach || encoded.isEmpty()) {
            host.receipt(childTrail(trail, 0, entered));
        }
        encoded.forEach(this::forward);
        return Optional.empty();
    }

    /**
     * Runs the outputs through the downstream rules without side effects, to find out whether they cause too much work.
     * If so, the input is dead-lettered once, instead of each of its outputs separately. Other rules that receive the
     * same input are not affected.
     *
     * @throws RuleRefusalException if the dry run exceeds the input's budget, the work that one kanban may cause
     */
    private void dryRun(Step step, RuleInput input, long now) {
        for (RuleOutput output : step.outputs()) {
            RuleInput forwarded = new RuleInput(
                    output.kanban(), instance.service(), input.time(), input.arrivedAt(), false, input.budget());
            for (Instance target : definition.targetsInside(output.key()).orElse(List.of())) {
                LinkedRule next = group.apply(target);
                try {
                    if (next.forwardsEach) {
                        next.dryRun(next.journal.rule.receive(next.journal.state, forwarded, now), forwarded, now);
                    }
                } catch (RuleRefusalException e) {
                    // Rethrow only if the budget is exhausted. Any other error affects just this output.
                    input.budget().check();
                }
            }
        }
    }

    private Optional<String> refuse(String reason) {
        host.refused(reason);
        return Optional.of(reason);
    }

    private void apply(Step step) {
        journal.apply(step);
        for (RuleOutput output : host.settlePayloads(null, step).outputs()) {
            encodeOrPark(output, newFlowTrail(output)).ifPresent(this::forward);
        }
    }

    /** Encodes an output. If it can't be sent, dead-letters its small fields and returns empty. */
    private Optional<EncodedOutput> encodeOrPark(RuleOutput output, Trail trail) {
        try {
            return Optional.of(encode(output, trail));
        } catch (InvalidKanbanException | KanbanRefused e) {
            journal.add(
                    SmallFields.of(output.metadata()),
                    trail,
                    UnsentOutput.Way.DEAD,
                    "this output of the rule can't be sent, and lacks its large fields here: " + e.getMessage(),
                    SmallFields.LIMITS.maxBytes());
            return Optional.empty();
        }
    }

    private void add(EncodedOutput output, Trail trail, UnsentOutput.Way way, String reason) {
        journal.add(output.kanban(), trail, way, reason, output.copy().body().length);
    }

    /**
     * Encodes an output. This validates its key and size, so that the group rejects the same outputs as a queue would.
     */
    private EncodedOutput encode(RuleOutput output, Trail trail) {
        Kanban kanban = output.kanban().withProcessNumber(instance.number());
        String key = PublishTarget.onAfterExchange(instance.service(), output.key(), instance.number())
                .routingKey();
        return new EncodedOutput(
                kanban,
                output.time(),
                new LogBatch.KanbanCopy(key, trail.withSent(host.micros()), KanbanCodec.toJson(kanban, KanbanLimits.GRPC)));
    }

    /** Passes an output to its targets in the group, or else stores it in the journal to be sent to RabbitMQ. */
    private void forward(EncodedOutput output) {
        Optional<List<Instance>> targets =
                definition.targetsInside(output.kanban().routingConnectionKey());
        if (targets.isEmpty()) {
            // The send time is filled in when the output is published.
            add(output, output.copy().trail().withSent(0), UnsentOutput.Way.NEXT, "");
            return;
        }
        host.copy(output.copy(), targets.get().isEmpty());
        targets.get().forEach(target -> group.apply(target).receiveDirect(output));
    }

    private Trail childTrail(Trail parent, int ordinal, long entered) {
        return new Trail(
                KanbanId.derive(parent.id(), journal.name, instance.number(), ordinal),
                parent.flow(),
                List.of(parent.id()),
                instance.service(),
                instance.number(),
                0,
                entered,
                host.micros(),
                parent.traceparent());
    }

    private Trail newFlowTrail(RuleOutput output) {
        return Trail.first(flows.next(output), instance.service(), instance.number(), 0);
    }
}
