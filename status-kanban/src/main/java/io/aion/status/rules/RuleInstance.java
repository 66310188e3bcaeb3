package io.aion.status.rules;

import io.aion.cache.Cache;
import io.aion.cache.Payloads;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.GiveUp;
import io.aion.messaging.ReaderSettings;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.Work;
import io.aion.messaging.handling.KanbanReceiver;
import io.aion.messaging.handling.Receipts;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.rules.ListedAlarm;
import io.aion.rules.Output;
import io.aion.rules.Refusal;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleState;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One instance of a rule as a microservice. It receives with the same code as a microservice in Java. */
final class RuleInstance implements AutoCloseable {

    /** Most kanban of a window or an alarm leave only a receipt, and one receipt for each would double RabbitMQ's work. */
    private static final Duration GATHER_RECEIPTS = Duration.ofMillis(20);
    /** What is unconfirmed then comes again after the start. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);

    private static final RuleState NO_STATE = new RuleState();

    final RuleDefinition definition;
    private final Rule rule;
    private final Clock clock;
    private final KanbanSender sender;
    private final OutputSender outputs;
    private final Payloads payloads;
    private final @Nullable StatefulRule stateful;
    private final KanbanReceiver receiver;

    RuleInstance(
            RuleDefinition definition,
            RuleHost.Settings host,
            RuleConnections connections,
            RuleStore store,
            Cache cache,
            Clock clock) {
        this.definition = definition;
        this.clock = clock;
        rule = definition.rule();
        Instance instance = definition.instance();
        String folder = instance.service() + "_" + instance.number();
        SenderSettings sending = SenderSettings.DEFAULT
                .withLimits(KanbanLimits.GRPC)
                .withWaitForExchange(true)
                .withCloseWait(STOP_WAIT);
        sender = KanbanSender.open(connections.sending, sending.withStrictOrder(definition.strictOrder()), clock);
        outputs = definition.inMemory().entries().containsValue(true) && !definition.hasState()
                ? OutputSender.inMemory(
                        sender,
                        KanbanSender.open(connections.logging(), sending, clock),
                        definition.inMemory(),
                        instance)
                : OutputSender.persistent(sender);
        payloads = new Payloads(folder, host.home().root(), cache, host.cache(), clock);
        stateful = definition.hasState()
                ? new StatefulRule(definition, rule, store, sender, connections.queues, clock)
                : null;
        ReceiverSettings receiving = ReceiverSettings.of(instance.service(), instance.number());
        ReaderSettings reader = receiving
                .reader()
                .withDeviceName(definition.device())
                .withFolder(host.home().data().resolve(folder))
                .withRemembered(definition.hasState() ? 0 : RuleJournal.REMEMBERED)
                .withStopWait(STOP_WAIT);
        boolean inMemory = definition.inMemory().applies();
        Duration gather = inMemory ? OutputSender.GATHER : GATHER_RECEIPTS;
        receiver = KanbanReceiver.open(
                connections.receiving,
                outputs,
                definition.queue(),
                receiving.withReader(inMemory ? reader.withMaxPrefetch(OutputSender.PREFETCH) : reader),
                this::handle,
                payloads,
                clock,
                stateful == null ? Receipts.after(gather) : new Receipts(gather, stateful::commit));
        if (stateful != null) {
            stateful.start(receiver::isReading);
        }
    }

    /** The alarms that are raised; empty while its state has not been read. */
    Optional<List<ListedAlarm>> raised() {
        return stateful == null ? Optional.of(List.of()) : stateful.raised();
    }

    <T> Optional<T> read(BiFunction<Rule, RuleState, T> look) {
        return stateful == null ? Optional.of(look.apply(rule, NO_STATE)) : stateful.look(look);
    }

    @Override
    public void close() {
        receiver.close();
        // Closing the sender first frees a thread that waits for a full queue.
        outputs.close();
        sender.close();
        if (stateful != null) {
            stateful.close();
        }
        payloads.close();
    }

    private void handle(Work work) throws InterruptedException {
        long time = work.trail().time(clock).toEpochMilli();
        try {
            if (stateful != null) {
                stateful.receive(work.kanban(), work.trail(), time);
                return;
            }
            for (Output output : rule.receive(
                            NO_STATE, new RuleInput(work.kanban(), work.trail().service(), time, clock.millis()), time)
                    .outputs()) {
                work.finish(output.kanban());
            }
        } catch (Refusal e) {
            throw new GiveUp(e.reason());
        }
    }
}
