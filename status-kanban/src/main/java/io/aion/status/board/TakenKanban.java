package io.aion.status.board;

import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How many kanban have left each queue since RabbitMQ's first count. Nothing else shows the work of a plain AMQP consumer. */
final class TakenKanban {

    private final Map<Instance, Long> taken = new HashMap<>();
    private @Nullable Map<Instance, Depths.Count> last;

    void counted(Depths newest) {
        Map<Instance, Depths.Count> before = last == null ? newest.counted() : last;
        newest.counted().forEach((instance, count) -> {
            long earlier = before.get(instance) instanceof Depths.Count known ? known.left() : 0;
            // After its restart, RabbitMQ counts from 0.
            taken.merge(instance, count.left() < earlier ? count.left() : count.left() - earlier, Long::sum);
        });
        taken.keySet().retainAll(newest.counted().keySet());
        last = newest.counted();
    }

    long of(Instance instance) {
        return taken.getOrDefault(instance, 0L);
    }
}
