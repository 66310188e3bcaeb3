package io.aion.log;

import com.rabbitmq.client.AMQP;
import io.aion.topology.Names;
import java.util.HashMap;
import java.util.Map;

/**
 * The log's copy of a kanban that went straight to a microservice: by hand, or from another device. No route says where such a
 * kanban went, so a header does.
 */
public final class DirectCopy {

    private static final String TO = "aion-to";

    private DirectCopy() {}

    /** The properties of the copy of a kanban that is published to this exchange, {@link Names#before}. */
    public static AMQP.BasicProperties of(AMQP.BasicProperties properties, String exchange) {
        Map<String, Object> headers =
                new HashMap<>(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
        headers.put(TO, exchange);
        return properties.builder().headers(headers).build();
    }

    /** The microservice that the kanban went to; empty if the entry is no such copy. */
    public static String receiver(LogEntry entry) {
        String to = entry.header(TO);
        return to.startsWith(Names.BEFORE_PREFIX) ? Names.unescape(to.substring(Names.BEFORE_PREFIX.length())) : "";
    }
}
