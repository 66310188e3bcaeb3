package io.aion.messaging.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Trail;
import io.aion.topology.Names;
import java.util.List;

/** A {@link LogBatch} or a {@link Receipt} as it is published: with a {@link BatchSummary} if its kanban allow that. */
@SuppressWarnings("ArrayRecordComponent") // not copied and not compared
public record LogMessage(AMQP.BasicProperties properties, byte[] body) {

    /**
     * A batch of at least one kanban, all of one instance.
     *
     * @param now microseconds since the epoch
     */
    public static LogMessage batch(Names.Instance sender, List<LogBatch.Copy> copies, long now) {
        LogMessage plain = plain(sender, LogBatch.CONTENT_TYPE, LogBatch.write(copies), now);
        String key = copies.getFirst().routingKey();
        return copies.stream().allMatch(copy -> copy.routingKey().equals(key) && namesNoFiles(copy.body()))
                ? plain.summarised(
                        key, copies.stream().map(LogBatch.Copy::trail).toList())
                : plain;
    }

    /** The same for a receipt, from the trails that the first outputs would have had. */
    public static LogMessage receipt(Names.Instance sender, List<Trail> handled, long now) {
        return plain(sender, Receipt.CONTENT_TYPE, Receipt.write(handled), now).summarised("", handled);
    }

    private static LogMessage plain(Names.Instance sender, String contentType, byte[] body, long now) {
        return new LogMessage(TrailHeaders.write(sender.service(), sender.number(), now, contentType), body);
    }

    private LogMessage summarised(String routingKey, List<Trail> trails) {
        return BatchSummary.add(properties, routingKey, trails)
                .map(summarised -> new LogMessage(summarised, body))
                .orElse(this);
    }

    /** The codec writes these two members before the metadata, which may have members of the same names. */
    private static boolean namesNoFiles(byte[] body) {
        String json = new String(body, ISO_8859_1);
        return json.startsWith("\"dataPath\":\"\",\"fileList\":[]", json.indexOf("\"dataPath\":"))
                && !json.contains("aion-payloads");
    }
}
