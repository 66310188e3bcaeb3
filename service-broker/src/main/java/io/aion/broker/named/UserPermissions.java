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
public record UserPermissions(String configure, String write, String read) {

    /** The permissions of a user that services.yml names. The user may read and write, but not declare. */
    public static final UserPermissions PROGRAM_USER = new UserPermissions("^$", ".*", ".*");
    /**
     * Matches the objects that AION needs to read. These are the dead-letter queue, and the queue that collects copies
     * of {@linkplain TracedRoute traced} messages for the log. The exchanges of both queues are included, because binding to
     * an exchange requires read permission on it.
     */
    private static final String AION_OBJECTS_PATTERN = "^(" + Names.DEAD + "|" + TracedRoute.EXCHANGE + "(\\.[^.]+)?)$";
    /** The permissions of AION's management user in virtual hosts where it declares and binds queues. */
    public static final UserPermissions MANAGEMENT_USER = new UserPermissions(".*", ".*", AION_OBJECTS_PATTERN);
    /** The value of {@link #MANAGEMENT_USER} in earlier versions. AION replaces it with the current value. */
    static final UserPermissions LEGACY_MANAGEMENT_USER =
            new UserPermissions(".*", "^" + Names.DEAD + "$", "^" + Names.DEAD + "$");

    private static final String DEFAULT_EXCHANGE = "amq.default";
    /**
     * The permissions of AION's AMQP user, if that differs from the management user. The AMQP user reads AION's queues
     * and resends through the default exchange.
     */
    public static final UserPermissions AMQP_USER = new UserPermissions("^$", "^amq\\.default$", AION_OBJECTS_PATTERN);

    /** Matches the input queues of instances, such as {@code before.camera.001}. */
    private static final String INSTANCE_QUEUES_PATTERN = "^" + escapeDots(Names.BEFORE_PREFIX) + "[^.]+\\.[0-9]+$";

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
     * @param namedQueues the queues that they may consume in addition to the instance queues
     */
    public static UserPermissions ofMicroservices(Collection<String> namedQueues) {
        return new UserPermissions(
                "^$",
                "^(" + escapeDots(Names.AFTER_PREFIX) + "[^.]+|" + escapeDots(Names.ROUTE_PREFIX) + "[^.]+|"
                        + escapeDots(Names.BEFORE_PREFIX) + "[^.]+|" + Names.DEAD + "|amq\\.default)$",
                namedQueues.isEmpty()
                        ? INSTANCE_QUEUES_PATTERN
                        : INSTANCE_QUEUES_PATTERN + "|" + QueueNamePattern.of(namedQueues));
    }

    /** Returns whether these are the permissions of microservices, for any set of named queues. */
    public boolean isForMicroservices() {
        UserPermissions base = ofMicroservices(java.util.List.of());
        return configure.equals(base.configure)
                && write.equals(base.write)
                && (read.equals(INSTANCE_QUEUES_PATTERN) || read.startsWith(INSTANCE_QUEUES_PATTERN + "|"));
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

    private static String escapeDots(String prefix) {
        return prefix.replace(".", "\\.");
    }
}
