package io.aion.messaging.handling;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.KanbanSender;
import java.util.List;

/**
 * Derives the instance number, target and {@link Trail} of a handler's output. The trail holds the output's ID, origin
 * and timing. Uses no clock and no I/O.
 */
public record KanbanOutputs(ReceiverSettings settings) {

    /**
     * Validates an output, and returns it as it would be sent. Throws {@link KanbanRefused} for an invalid instance
     * number, connection key, size or value.
     */
    public Kanban validate(Kanban output) {
        Kanban numbered = assignInstanceNumber(output);
        // These two calls only validate: they throw if the output could not be sent.
        target(numbered);
        KanbanSender.encode(numbered, KanbanLimits.STANDARD);
        return numbered.withConnectionKey(numbered.routingConnectionKey());
    }

    /** Sets this instance's number if the kanban has none. */
    Kanban assignInstanceNumber(Kanban output) {
        return output.processNumber() == 0 ? output.withProcessNumber(settings.number()) : output;
    }

    /**
     * Returns the output's exchange and routing key. Rejects a {@code processNumber} that no instance has. RabbitMQ has
     * no binding for such a number, so the output would silently take the default route.
     */
    PublishTarget target(Kanban output) {
        int number = output.processNumber();
        boolean isValidNumber = number == settings.number() || (number >= 1 && number <= settings.scale());
        if (!isValidNumber) {
            String allowed = settings.scale() > 0
                    ? "only the instance numbers 1 to " + settings.scale()
                    : "instance number " + settings.number() + " in this process";
            throw new KanbanRefused("the output kanban has processNumber " + number + ", but " + settings.service()
                    + " has " + allowed + "; leave processNumber as it was received");
        }
        return PublishTarget.forOutput(
                settings.exchange(), output, settings.reader().deviceName());
    }

    /**
     * Returns an output's trail, without a send time. The ID is the same each time the same input is handled.
     *
     * @param outputIndex the zero-based index of the output
     * @param startMicros when the handler started, in epoch microseconds
     * @param endMicros when the handler returned, in epoch microseconds
     */
    Trail trail(Trail parent, int outputIndex, long startMicros, long endMicros) {
        return new Trail(
                KanbanId.derive(parent.id(), settings.service(), settings.number(), outputIndex),
                parent.flow(),
                List.of(parent.id()),
                settings.service(),
                settings.number(),
                0,
                startMicros,
                endMicros,
                parent.traceparent());
    }
}
