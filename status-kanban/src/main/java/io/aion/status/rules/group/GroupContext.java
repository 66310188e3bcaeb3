package io.aion.status.rules.group;

import io.aion.cache.Payloads;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.sending.KanbanSender;
import io.aion.rules.StateBudget;
import io.aion.spring.AionHome;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.dao.DataAccessException;

/**
 * The dependencies that all rule groups share. A rule is a built-in microservice, such as an alarm or a time window. A
 * {@link RuleGroup} runs connected rules on one thread, and passes kanban between them without a queue.
 *
 * @param payloadsFactory opens an instance's payloads (large data that kanban carry by reference), given the name of
 *     the instance's directory
 * @param upstream tracks the kanban that are still in transit to a rule
 * @param resentOutputs the outputs that rules have resent after a start
 * @param feedsStatefulRule whether an instance's kanban reach a stateful rule
 * @param isUpToDate whether this process owns the rules, and the running groups match the current {@code services.yml}
 */
public record GroupContext(
        RuleConnections connections,
        RuleStore store,
        StateBudget budget,
        AionHome home,
        Function<String, Payloads> payloadsFactory,
        UpstreamTracker upstream,
        ResentOutputs resentOutputs,
        Predicate<Instance> feedsStatefulRule,
        BooleanSupplier isUpToDate,
        Clock clock) {

    /** Senders don't wait when they close, because a group waits for all its confirms together. */
    private static final SenderSettings SENDER_SETTINGS = SenderSettings.DEFAULT
            .withLimits(KanbanLimits.GRPC)
            .withWaitForExchange(true)
            .withCloseWait(Duration.ZERO);

    /**
     * Loads each rule's journal from Redis: its state, its unconfirmed outputs and the IDs of its latest inputs.
     *
     * <p>A group can start without Redis only if it neither keeps state nor feeds a stateful rule. A group that feeds a
     * stateful rule must know which kanban it has handled, or it could send one twice. The stateful rule can't always
     * detect that duplicate, because it records only the IDs of kanban from its queue. If both rules were formerly in
     * one group, the original arrived in memory and left no record.
     */
    List<RuleJournal> loadJournals(List<RuleDefinition> rules) {
        List<Map<String, String>> storedFields;
        try {
            storedFields = rules.stream().map(store::load).toList();
        } catch (DataAccessException e) {
            if (rules.stream()
                    .anyMatch(rule -> rule.createRule().keepsState() || feedsStatefulRule.test(rule.instance()))) {
                throw e;
            }
            storedFields = Collections.nCopies(rules.size(), Map.of());
        }
        List<RuleJournal> journals = new ArrayList<>();
        for (int i = 0; i < rules.size(); i++) {
            journals.add(new RuleJournal(
                    rules.get(i),
                    storedFields.get(i),
                    clock.millis(),
                    UUID.randomUUID().toString()));
            journals.getLast().join(budget, rules.get(i).instance());
        }
        return journals;
    }

    KanbanSender openSender(boolean strictOrder, boolean isForAlarms) {
        SenderSettings settings = SENDER_SETTINGS.withStrictOrder(strictOrder);
        return KanbanSender.open(connections.sendConnection(isForAlarms), settings, clock);
    }

    /** Opens a sender that refuses a message for a missing or unbound exchange, instead of holding up all later ones. */
    KanbanSender openFailFastSender(boolean isForAlarms) {
        SenderSettings settings = SENDER_SETTINGS.withWaitForExchange(false);
        return KanbanSender.open(connections.sendConnection(isForAlarms), settings, clock);
    }

    /** Opens a sender for the batches of copies that go to the kanban log. It uses a separate connection. */
    KanbanSender openBatchSender() {
        return KanbanSender.open(connections.logConnection(), SENDER_SETTINGS, clock);
    }
}
