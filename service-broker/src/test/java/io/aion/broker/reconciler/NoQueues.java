package io.aion.broker.reconciler;

import io.aion.broker.instances.Action;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.HeadInspection;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A RabbitMQ that does not answer. */
final class NoQueues implements InstanceQueues {
    @Override
    public Map<String, Backlog> backlogs(Collection<String> queues) {
        Map<String, Backlog> backlogs = new HashMap<>();
        queues.forEach(queue -> backlogs.put(queue, new Backlog.Unknown()));
        return backlogs;
    }

    @Override
    public HeadInspection inspectHead(Action.InspectHead question) {
        return new HeadInspection.Failed(question.runId(), "no RabbitMQ");
    }

    @Override
    public void subscribeToHints(Set<String> services, Consumer<String> hinted) {}

    @Override
    public void releaseHint(String service) {}

    @Override
    public void close() {}
}
