package io.aion.status.gateway;

import io.aion.kanban.Kanban;
import io.aion.topology.Names.Instance;
import org.jspecify.annotations.Nullable;

/** What a microservice sends that is about to end. */
final class Terminate {

    /** The connection key by which it speaks to the service broker instead of a next service. */
    static final String KEY = "service-broker";

    private static final String TYPE = "terminate";

    private Terminate() {}

    /** Whether a kanban is for the service broker and not for a next service. */
    static boolean isForBroker(Kanban kanban) {
        return kanban.connectionKey().equals(KEY);
    }

    /**
     * Whether the original's Python client says that its handler has thrown: a terminate kanban without a connection key and
     * without success. The client then waits until its stream ends.
     */
    static boolean isAfterFailure(Kanban kanban, Instance sender) {
        return kanban.connectionKey().isEmpty()
                && !kanban.priorSuccess()
                && TYPE.equals(kanban.metadata().get("type"))
                && sender.service().equals(kanban.metadata().get("name"))
                && kanban.metadata().containsKey("number");
    }

    /**
     * Which instance ends, by name and number in the metadata; where they are missing it is the sender itself. Throws
     * where the kanban says something else.
     */
    static Instance instance(Kanban kanban, Instance sender) {
        if (!TYPE.equals(kanban.metadata().get("type"))) {
            throw GrpcStatuses.wrong("the connection key " + KEY
                    + " is kept for terminate kanban (metadata type 'terminate');" + " use another key");
        }
        Object name = kanban.metadata().get("name");
        return new Instance(
                name instanceof String text && !text.isEmpty() ? text : sender.service(),
                number(kanban.metadata().get("number"), sender.number()));
    }

    /** A text from Go, a number from Python. */
    private static int number(@Nullable Object value, int otherwise) {
        int number = switch (value) {
            case Number given -> given.intValue();
            case String text -> parse(text);
            case null, default -> 0;
        };
        return number > 0 ? number : otherwise;
    }

    private static int parse(String text) {
        try {
            return Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
