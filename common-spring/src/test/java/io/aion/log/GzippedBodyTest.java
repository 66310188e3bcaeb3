package io.aion.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Trail;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests the decompression of entries in the message log. The entries here are receipts, which list the messages that a
 * microservice has handled without an output. All readers of the log (followers) share one entry object.
 */
class GzippedBodyTest {

    @Test
    void compressedReceiptIsParsedOnceForAllFollowers() {
        List<Trail> handled = IntStream.range(0, 50)
                // ID, flow, parent IDs, service, instance number, three timestamps, trace context
                .mapToObj(i -> new Trail("r" + i, "f", List.of("k" + i), "rule", 1, 9, 7, 8, ""))
                .toList();

        LogEntry entry = GzippedBody.decompress(receipt(GzippedBody.compress(Receipt.write(handled))));

        assertThat(entry.receipt()).isEqualTo(handled).isSameAs(entry.receipt());
    }

    @Test
    void damagedOrOversizedBodyIsLeftUnchanged() {
        // The first is not gzip, and the second exceeds the limit of 1 MiB when decompressed.
        for (byte[] body : List.of(new byte[] {1, 2, 3}, GzippedBody.compress(new byte[2 << 20]))) {
            assertThat(GzippedBody.decompress(receipt(body)).body()).isEqualTo(body);
        }
    }

    /** Returns a log entry that is marked as a gzipped receipt from instance 1 of the service "rule". */
    private static LogEntry receipt(byte[] body) {
        return new LogEntry(
                0,
                0,
                TrailHeaders.toProperties("rule", 1, 9, Receipt.CONTENT_TYPE + GzippedBody.CONTENT_TYPE_SUFFIX),
                Names.afterExchange("rule"),
                Names.receiptKey(1),
                body);
    }
}
