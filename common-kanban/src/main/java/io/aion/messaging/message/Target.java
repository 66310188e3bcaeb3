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
public record Target(String exchange, String routingKey) {

    private static final int MAX_BYTES = 255;

    public Target {
        check("exchange", exchange);
        check("routing key", routingKey);
    }

    /** Returns the target of an output that is routed by its connection key. */
    public static Target after(String service, String connectionKey, int number) {
        return new Target(Names.after(service), Names.afterKey(connectionKey, number));
    }

    /** Returns the target of an output for another device, which bypasses the routes of its connection key. */
    public static Target after(String service, String connectionKey, int number, String device) {
        return new Target(Names.after(service), Names.afterKey(connectionKey, number, device));
    }

    /**
     * Returns the target of an output: the device that {@code nextDeviceName} names, or else the route of its
     * connection key.
     *
     * @param exchange the microservice's output exchange
     * @param ownDevice this device's name. If it is empty, every name means another device
     */
    public static Target finished(String exchange, Kanban kanban, String ownDevice) {
        String key = kanban.routingConnectionKey();
        String device = kanban.nextDeviceName();
        boolean local = device.isEmpty() || device.equals(ownDevice);
        return new Target(
                exchange,
                local
                        ? Names.afterKey(key, kanban.processNumber())
                        : Names.afterKey(key, kanban.processNumber(), device));
    }

    /** Returns the target for sending directly to an instance of a microservice. */
    public static Target before(String service, int number) {
        return new Target(Names.before(service), Names.directKey(number));
    }

    /** Returns the target for a named queue. */
    public static Target queue(String name) {
        return new Target("", name);
    }

    /** Returns the target for dead letters from the given queue. */
    public static Target dead(String queue) {
        return new Target(Names.DEAD, queue);
    }

    private static void check(String what, String value) {
        // A char takes at most three bytes in UTF-8, so a short value need not be encoded.
        if (value.length() * 3 > MAX_BYTES && value.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new KanbanRefused("the " + what + " '" + value.substring(0, 40) + "...' has more than " + MAX_BYTES
                    + " bytes, AMQP's limit; use a shorter connection key or name");
        }
    }
}
