package io.aion.messaging;

import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import io.aion.kanban.BadKanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.messaging.message.ReadingBatch;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.FuzzTarget;
import io.aion.testing.ReadingBatches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Fuzzes the parsers of compressed message batches, the kanban (messages) in them, receipts and progress reports.
 * {@code FuzzTarget} mutates the examples, and a parser may throw only {@code BadKanban}.
 */
class BatchFuzzTest extends FuzzTarget {

    @Override
    protected void parse(byte[] input) throws IOException {
        // The fuzzer changes the text, because gzip's checksum would reject nearly every change of its output.
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(input);
        }
        Envelope envelope = new Envelope(1, false, "", "");
        for (Delivery single :
                ReadingBatch.unpack(new Delivery(envelope, ReadingBatches.PROPERTIES, packed.toByteArray()))) {
            TrailHeaders.read(single.getProperties(), Clock.systemUTC());
            allowRefusal(() ->
                    KanbanCodec.decode(single.getProperties().getContentType(), single.getBody(), KanbanLimits.GRPC));
        }
        allowRefusal(() -> Receipt.read(ReadingBatches.PROPERTIES, input));
        allowRefusal(() -> Progress.read(input));
    }

    private static void allowRefusal(Runnable parser) {
        try {
            parser.run();
        } catch (BadKanban e) {
            // The receivers dead-letter or skip such a message.
        }
    }

    /** Returns a batch (a line of headers, then a body), a receipt for a handled kanban, and a progress report. */
    @Override
    protected List<byte[]> examples() {
        return Stream.of(
                        """
                        {"key":"default.1","id":"a","flow":"f","parent":"p","sent":1,"entered":"2","left":3}
                        {"metadata":{"bar":1.5,"on":[true,null,"x"]},"fileList":["a"],"dataPath":"/d"}
                        """,
                        "[{\"id\":\"x\",\"flow\":\"f\",\"parent\":\"p\",\"entered\":1,\"left\":2}]",
                        "{\"parent\":\"k\",\"flow\":\"f\",\"done\":0.5,\"text\":\"tile\"}")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
