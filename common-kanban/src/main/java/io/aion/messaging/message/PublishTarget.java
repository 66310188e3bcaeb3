package io.aion.messaging.message;

import io.aion.kanban.Kanban;
import io.aion.messaging.KanbanRefused;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;

/**
 * Where a kanban is sent: an exchange of RabbitMQ and a routing key.
 *
 * <p>A microservice publishes its outputs to its <em>after</em> exchange. Each output has a connection key, a label
 * that selects its receivers in services.yml. The <em>before</em> exchange leads to the microservice's own input
 * queues.
 *
 * @param exchange empty for RabbitMQ's default exchange, whose routing keys are queue names
 * @param routingKey at most 255 bytes, AMQP's limit
 */
public record PublishTarget(String exchange, String routingKey) {

    private static final int MAX_NAME_BYTES = 255;

    public PublishTarget {
        checkLength("exchange", exchange);
        checkLength("routing key", routingKey);
    }

    /** Returns the target of an output that is routed by its connection key. */
    public static PublishTarget onAfterExchange(String service, String connectionKey, int instanceNumber) {
        return new PublishTarget(Names.afterExchange(service), Names.afterKey(connectionKey, instanceNumber));
    }

    /** Returns the target of an output for another device. Such an output bypasses the routes of its connection key. */
    public static PublishTarget onAfterExchange(
            String service, String connectionKey, int instanceNumber, String device) {
        return new PublishTarget(Names.afterExchange(service), Names.afterKey(connectionKey, instanceNumber, device));
    }

    /**
     * Returns the target of an output: the device that {@code nextDeviceName} names, or else the route of its
     * connection key.
     *
     * @param exchange the microservice's output exchange
     * @param ownDevice this device's name. If it is empty, every name means another device
     */
    public static PublishTarget forOutput(String exchange, Kanban kanban, String ownDevice) {
        String key = kanban.routingConnectionKey();
        String device = kanban.nextDeviceName();
        boolean isLocal = device.isEmpty() || device.equals(ownDevice);
        return new PublishTarget(
                exchange,
                isLocal
                        ? Names.afterKey(key, kanban.processNumber())
                        : Names.afterKey(key, kanban.processNumber(), device));
    }

    /** Returns the target for sending directly to an instance of a microservice. */
    public static PublishTarget forInstance(String service, int instanceNumber) {
        return new PublishTarget(Names.beforeExchange(service), Names.directKey(instanceNumber));
    }

    /** Returns the target for a named queue. */
    public static PublishTarget forQueue(String name) {
        return new PublishTarget("", name);
    }

    /** Returns the target for dead letters from the given queue. */
    public static PublishTarget forDeadLetters(String queue) {
        return new PublishTarget(Names.DEAD, queue);
    }

    private static void checkLength(String subject, String value) {
        // A char takes at most three bytes in UTF-8, so a short value need not be encoded.
        if (value.length() * 3 > MAX_NAME_BYTES && value.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw new KanbanRefused("the " + subject + " '" + value.substring(0, 40) + "...' has more than "
                    + MAX_NAME_BYTES + " bytes, AMQP's limit; use a shorter connection key or name");
        }
    }
}
