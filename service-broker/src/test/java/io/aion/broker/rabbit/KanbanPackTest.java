package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.impl.LongStringHelper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests {@code KanbanPack}, which serializes many kanban (AMQP messages) into one gzipped message body. */
class KanbanPackTest {
    private static final AMQP.BasicProperties PROPERTIES = new AMQP.BasicProperties.Builder()
            .messageId("k1")
            .appId("温度")
            .headers(Map.of("aion-sent", 5L, "parents", List.of(LongStringHelper.asLongString("k0"))))
            .build();
    private static final List<Delivery> KANBAN = List.of(
            new Delivery(null, PROPERTIES, new byte[] {0, -1, '\n'}),
            new Delivery(null, new AMQP.BasicProperties(), new byte[0]));

    @Test
    void keepsPropertiesAndBodies() throws IOException {
        List<Delivery> read = KanbanPack.read(KanbanPack.write(KANBAN));

        assertThat(read).extracting(Delivery::getProperties).containsExactly(PROPERTIES, new AMQP.BasicProperties());
        assertThat(read).extracting(Delivery::getBody).containsExactly(new byte[] {0, -1, '\n'}, new byte[0]);
    }

    @Test
    void rejectsAPackWithAWrongChecksum() throws IOException {
        byte[] pack = KanbanPack.write(KANBAN);
        pack[pack.length - 6] ^= 1; // A gzip stream ends with 4 bytes of CRC-32 and 4 bytes of length.

        assertThatIOException().isThrownBy(() -> KanbanPack.read(pack));
    }
}
