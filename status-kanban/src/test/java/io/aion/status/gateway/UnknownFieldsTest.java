package io.aion.status.gateway;

import static io.aion.status.gateway.Microservice.kanban;
import static io.aion.status.gateway.Microservice.statusOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.kanbanpb.StatusKanban;
import io.aion.messaging.message.TrailHeaders;
import io.aion.testing.OnRabbitMq;
import io.grpc.Status;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that unknown protobuf fields of a newer client pass from one gRPC microservice to the next. Through RabbitMQ,
 * they travel in a header of the kanban (message). A client's {@code answer} sends a kanban, and {@code next} receives
 * one.
 */
@OnRabbitMq
class UnknownFieldsTest {

    private static final String YML = """
            microservices:
              a: {always: yes, nextService: {default: [{name: b}]}}
              b: {always: yes}
            """;
    private static final int LIMIT = 64 * 1024;

    private final Wires wires = new Wires("a", "b").edge("a", "b");
    private final Gateway gateway = new Gateway(wires, Gateway.RULES, YML);

    UnknownFieldsTest() throws Exception {}

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        wires.close();
    }

    @Test
    void unknownFieldsAreForwardedUnchanged() throws Exception {
        // 536,870,911 is the highest field number that protobuf allows.
        UnknownFieldSet fields = UnknownFieldSet.newBuilder()
                .addField(10, Field.newBuilder().addVarint(-1).build())
                .addField(
                        15,
                        Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8("new"))
                                .addLengthDelimited(ByteString.copyFrom(new byte[] {0, (byte) 0xff}))
                                .build())
                .addField(536_870_911, Field.newBuilder().addFixed64(7).build())
                .build();
        StatusKanban sent = kanban(1).toBuilder().setUnknownFields(fields).build();
        try (Microservice b = gateway.microservice("b").receive()) {
            gateway.microservice("a").answer(sent);
            StatusKanban received = b.next();
            assertThat(received.getUnknownFields()).isEqualTo(fields);
            assertThat(Microservice.n(received)).isEqualTo(1);
            // The next kanban does not inherit them.
            gateway.microservice("a").answer(2);
            assertThat(b.next().getUnknownFields().asMap()).isEmpty();
        }
    }

    @Test
    void unknownFieldsAreKeptUpToTheSizeLimit() throws Exception {
        try (Microservice b = gateway.microservice("b").receive()) {
            // The field's tag takes one byte, and its length three.
            gateway.microservice("a").answer(withUnknownBytes(LIMIT - 4));
            assertThat(b.next().getUnknownFields().getSerializedSize()).isEqualTo(LIMIT);
            Status status = statusOf(() -> gateway.microservice("a").answer(withUnknownBytes(LIMIT - 3)));
            assertThat(status.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(status.getDescription()).contains("65537 bytes in fields that this AION version does not know");
        }
    }

    @Test
    void unknownFieldsHeaderCannotOverrideTheBodyAndIsIgnoredIfInvalid() throws Exception {
        try (Microservice b = gateway.microservice("b").receive()) {
            putWithHeader(
                    1,
                    StatusKanban.newBuilder()
                            .setDataPath("/elsewhere")
                            .setProcessNumber(9)
                            .build()
                            .toByteArray());
            StatusKanban first = b.next();
            assertThat(first.getDataPath()).isEmpty();
            assertThat(first.getProcessNumber()).isEqualTo(1);
            // Invalid protobuf, and then a header of the wrong type.
            putWithHeader(2, new byte[] {(byte) 0xff, 1, 2});
            assertThat(b.nextN()).isEqualTo(2);
            putWithHeader(3, "a text");
            assertThat(b.nextN()).isEqualTo(3);
        }
    }

    private static StatusKanban withUnknownBytes(int bytes) {
        return kanban(1).toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                15,
                                Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFrom(new byte[bytes]))
                                        .build())
                        .build())
                .build();
    }

    /** Queues the kanban with the number n for b, with this value in the header for unknown fields. */
    private void putWithHeader(int n, Object header) throws Exception {
        Trail trail = Trail.first(KanbanId.newFlowId(Clock.systemUTC()), "test", 1, 1);
        AMQP.BasicProperties properties = TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE);
        Map<String, Object> headers = new HashMap<>(properties.getHeaders());
        headers.put(TrailHeaders.UNKNOWN_FIELDS, header);
        wires.raw("b", properties.builder().headers(headers).build(), KanbanCodec.toJson(Kanban.of(Map.of("n", n))));
    }
}
