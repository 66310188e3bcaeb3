package io.aion.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Trail;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.topology.Names;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GzippedBodyTest {

    @Test
    void compressedReceiptIsParsedOnceForAllFollowers() {
        List<Trail> handled = IntStream.range(0, 50)
                .mapToObj(i -> new Trail("r" + i, "f", List.of("k" + i), "rule", 1, 9, 7, 8, ""))
                .toList();

        LogEntry entry = GzippedBody.decompress(receipt(GzippedBody.compress(Receipt.write(handled))));

        assertThat(entry.receipt()).isEqualTo(handled).isSameAs(entry.receipt());
    }

    @Test
    void damagedOrOversizedBodyIsLeftUnchanged() {
        for (byte[] body : List.of(new byte[] {1, 2, 3}, GzippedBody.compress(new byte[2 << 20]))) {
            assertThat(GzippedBody.decompress(receipt(body)).body()).isEqualTo(body);
        }
    }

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
