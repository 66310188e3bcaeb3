package io.aion.kanban;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.aion.kanbanpb.Request;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the checks for kanban (messages) that a gRPC microservice could not read correctly. */
class KanbanForGrpcTest {

    /** Protobuf accepts 100 nested messages. Each metadata object counts as three of them, and each list as two. */
    @Test
    void nestingDeeperThanGrpcParsersAcceptIsRejected() throws Exception {
        Kanban deepest = Kanban.of(nested(33));
        KanbanCodec.checkGrpcNesting(deepest);
        Request passedOn =
                Request.newBuilder().setMessage(KanbanCodec.toProto(deepest)).build();
        assertThat(Request.parseFrom(passedOn.toByteArray())).isEqualTo(passedOn);
        assertThatExceptionOfType(BadKanban.class)
                .isThrownBy(() -> KanbanCodec.checkGrpcNesting(Kanban.of(nested(34))))
                .withMessageContaining("nested too deeply");
        Object list = 1;
        for (int level = 0; level < 49; level++) {
            list = List.of(list);
        }
        Map<String, Object> lists = Map.of("list", list);
        assertThatExceptionOfType(BadKanban.class)
                .isThrownBy(() -> KanbanCodec.checkGrpcNesting(Kanban.of(lists)))
                .withMessageContaining("nested too deeply");
        KanbanCodec.checkGrpcNesting(Kanban.of(Map.of("list", ((List<?>) list).getFirst())));
    }

    /** gRPC carries numbers as doubles. 9007199254740992 is 2^53, above which a double lacks some integers. */
    @Test
    void keyOfAnIntegerThatGrpcWouldRoundIsReported() {
        for (String exact :
                List.of("9007199254740992", "-9007199254740994", "18446744073709551616", "0.1", "\"x\"", "null")) {
            assertThat(KanbanCodec.findKeyRoundedByGrpc(kanbanWithId(exact)))
                    .as(exact)
                    .isNull();
        }
        for (String rounded : List.of(
                "9007199254740993",
                "-9007199254740993",
                "9223372036854775807",
                "18446744073709551615",
                "[1, {\"a\": 9007199254740993}]")) {
            assertThat(KanbanCodec.findKeyRoundedByGrpc(kanbanWithId(rounded)))
                    .as(rounded)
                    .isEqualTo("id");
        }
    }

    private static Kanban kanbanWithId(String id) {
        return KanbanCodec.fromJson(("{\"metadata\": {\"id\": " + id + "}}").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns metadata with {@code count} nested objects. */
    private static Map<String, Object> nested(int count) {
        Map<String, Object> metadata = Map.of("n", 1);
        for (int level = 1; level < count; level++) {
            metadata = Map.of("in", metadata);
        }
        return metadata;
    }
}
