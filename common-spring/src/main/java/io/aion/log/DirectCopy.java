package io.aion.log;

import com.rabbitmq.client.AMQP;
import io.aion.topology.Names;
import java.util.HashMap;
import java.util.Map;

/**
 * Marks the log copy of a kanban that was sent directly to a microservice, by an operator or another device. A header
 * records the target, because no route shows it.
 */
public final class DirectCopy {

    private static final String TARGET_HEADER = "aion-to";

    private DirectCopy() {}

    /**
     * Returns the properties for the log copy. The exchange is the target's input exchange, as {@link Names#beforeExchange}
     * names it.
     */
    public static AMQP.BasicProperties withTarget(AMQP.BasicProperties properties, String exchange) {
        Map<String, Object> headers =
                new HashMap<>(properties.getHeaders() == null ? Map.of() : properties.getHeaders());
        headers.put(TARGET_HEADER, exchange);
        return properties.builder().headers(headers).build();
    }

    /** Returns the target microservice, or an empty string if the entry is not such a copy. */
    public static String targetOf(LogEntry entry) {
        String exchange = entry.header(TARGET_HEADER);
        return exchange.startsWith(Names.BEFORE_PREFIX)
                ? Names.unescape(exchange.substring(Names.BEFORE_PREFIX.length()))
                : "";
    }
}
