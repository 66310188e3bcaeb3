package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.messaging.message.ByHand;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban as a rule gets it. Times are milliseconds since the epoch.
 *
 * @param sender the microservice that sent it; empty if a person or a page did
 * @param time when its flow began
 * @param arrived the device's wall clock as the rule gets it, or in a trial the time at which it was sent. It may go back: a
 *     rule uses it only to tell a clock that was set back from a late kanban
 */
public record RuleInput(Kanban kanban, String sender, long time, long arrived) {

    /** Also takes the log's name for a person as the sender, so that a trial sees what the live rule saw. */
    public RuleInput {
        sender = sender.equals(ByHand.SERVICE) ? "" : sender;
    }

    Map<String, @Nullable Object> metadata() {
        return kanban.metadata();
    }
}
