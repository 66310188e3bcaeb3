package io.aion.sweeper.watch;

import io.aion.sweeper.waiting.WaitingKanbanIndex.KanbanLocation;
import io.aion.topology.Names;

/** Formats the messages that explain why a kanban keeps a file from being deleted. */
final class InUseReasons {

    private InUseReasons() {}

    /** Returns the message, or an empty string if no kanban needs the file. */
    static String of(KanbanLocation location) {
        return switch (location) {
            case KanbanLocation.Nowhere() -> "";
            case KanbanLocation.Parked() -> "a kanban in the dead-letter queue may need the file (see 'aionctl dead')";
            case KanbanLocation.Queue(String queue) -> "a kanban " + describeQueue(queue) + "needs it";
        };
    }

    /**
     * Returns a phrase with a trailing space, such as "for device edge-1 ", or an empty string for an unknown queue.
     */
    private static String describeQueue(String queue) {
        Names.Instance instance = Names.instanceOf(queue);
        if (instance.number() > 0) {
            return "for " + Names.instanceName(instance.service(), instance.number()) + " ";
        }
        String device = Names.deviceOf(queue);
        if (!device.isEmpty()) {
            return "for device " + device + " ";
        }
        return queue.isEmpty() ? "" : "in " + queue + " ";
    }
}
