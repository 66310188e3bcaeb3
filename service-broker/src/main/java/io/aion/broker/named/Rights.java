package io.aion.broker.named;

import io.aion.topology.Names;
import io.aion.topology.TracedRoute;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A RabbitMQ user's permissions in a virtual host, as regular expressions over object names.
 *
 * @param configure the objects that it may declare and delete
 * @param write the exchanges that it may publish to
 * @param read the queues that it may consume
 */
public record Rights(String configure, String write, String read) {

    /** The permissions of a user named in services.yml, which may read and write but not declare. */
    public static final Rights USER = new Rights("^$", ".*", ".*");
    /**
     * Matches the objects that AION needs to read. These are the dead-letter queue, and the queue that collects copies
     * of {@linkplain TracedRoute traced} messages for the log. The exchanges of both queues are included, because binding to
     * an exchange requires read permission on it.
     */
    private static final String AION_OBJECTS = "^(" + Names.DEAD + "|" + TracedRoute.EXCHANGE + "(\\.[^.]+)?)$";
    /** The permissions of AION's management user in virtual hosts where it declares and binds queues. */
    public static final Rights MANAGER = new Rights(".*", ".*", AION_OBJECTS);
    /** The value of {@link #MANAGER} in earlier versions, which is upgraded when found. */
    static final Rights LEGACY_MANAGER = new Rights(".*", "^" + Names.DEAD + "$", "^" + Names.DEAD + "$");

    private static final String DEFAULT_EXCHANGE = "amq.default";
    /**
     * The permissions of AION's AMQP user, if it is a separate one. It reads AION's queues and resends through the
     * default exchange.
     */
    public static final Rights AMQP_USER = new Rights("^$", "^amq\\.default$", AION_OBJECTS);

    /** Matches the input queues of instances, such as {@code before.camera.001}. */
    private static final String INSTANCE_QUEUES = "^" + prefix(Names.BEFORE_PREFIX) + "[^.]+\\.[0-9]+$";

    /**
     * Returns the permissions of microservices in AION's virtual host. Microservices may consume the queues of
     * instances. They may publish to:
     *
     * <ul>
     *   <li>the output and input exchanges of services, {@code after.*} and {@code before.*}
     *   <li>{@code dead}, for kanban that they fail to handle
     *   <li>{@code route.*}, for transient kanban, which are not logged
     *   <li>the default exchange, because the clients of AION's predecessor aion-core address queues by name
     * </ul>
     *
     * @param named the queues that they may consume in addition to the instance queues
     */
    public static Rights ofMicroservices(Collection<String> named) {
        return new Rights(
                "^$",
                "^(" + prefix(Names.AFTER_PREFIX) + "[^.]+|" + prefix(Names.ROUTE_PREFIX) + "[^.]+|"
                        + prefix(Names.BEFORE_PREFIX) + "[^.]+|" + Names.DEAD + "|amq\\.default)$",
                named.isEmpty() ? INSTANCE_QUEUES : INSTANCE_QUEUES + "|" + QueueNames.pattern(named));
    }

    /** Returns whether these are the permissions of microservices, for any set of named queues. */
    public boolean ofMicroservices() {
        Rights base = ofMicroservices(java.util.List.of());
        return configure.equals(base.configure)
                && write.equals(base.write)
                && (read.equals(INSTANCE_QUEUES) || read.startsWith(INSTANCE_QUEUES + "|"));
    }

    boolean mayRead(String queue) {
        return matches(read, queue);
    }

    /** Returns whether the user may publish through the default exchange. */
    boolean mayWriteToQueues() {
        return matches(write, DEFAULT_EXCHANGE);
    }

    private static boolean matches(String expression, String name) {
        try {
            return Pattern.compile(expression).matcher(name).find();
        } catch (PatternSyntaxException e) {
            return true; // RabbitMQ's regex dialect differs from Java's, so assume a match
        }
    }

    private static String prefix(String prefix) {
        return prefix.replace(".", "\\.");
    }
}
