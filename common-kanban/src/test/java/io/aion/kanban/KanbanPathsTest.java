package io.aion.kanban;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanbanpb.StatusKanban;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests rewriting the paths in an encoded kanban (a message) after its files have moved. {@code withPaths} takes the
 * content type, the body, the new {@code dataPath}, the new {@code fileList}, and the metadata entries to replace.
 */
class KanbanPathsTest {

    /** A reference to large data: the image is now in a file of the instance recorder_1. */
    private static final Map<String, Object> PAYLOADS =
            Map.of("aion-payloads", Map.of("image", Map.of("in", "file", "of", "recorder_1")));

    @Test
    void rewritingJsonPathsKeepsAllOtherMembers() {
        String json = """
                {"connectionKey":"a","own":{"n":12345678901234567890,"f":1.50},"dataPath":"/a/b","fileList":["x"],\
                "metadata":{"aion-payloads":{"image":{"in":"cache","of":"camera_1"}},"list":[1,{"metadata":{}}]}}""";
        byte[] replaced = KanbanCodec.withPaths(
                "application/json; charset=utf-8",
                json.getBytes(StandardCharsets.UTF_8),
                "/d",
                List.of("/d/ü", "/d/y"),
                PAYLOADS);
        assertThat(new String(replaced, StandardCharsets.UTF_8))
                .startsWith("{\"dataPath\":\"/d\",\"fileList\":[\"/d/ü\",\"/d/y\"],\"connectionKey\":\"a\",\"own\":"
                        + "{\"n\":12345678901234567890,\"f\":1.50},\"metadata\":{\"aion-payloads\":{\"image\":{")
                .endsWith("}},\"list\":[1,{\"metadata\":{}}]}}");
        Kanban kanban = KanbanCodec.fromJson(replaced);
        assertThat(kanban.metadata()).containsAllEntriesOf(PAYLOADS);
        assertThat(kanban.fileList()).containsExactly("/d/ü", "/d/y");
    }

    @Test
    void jsonWithoutATypeIsReadAsJson() {
        byte[] body = "{\"fileList\":[\"x\"],\"own\":1}".getBytes(StandardCharsets.UTF_8);
        assertThat(KanbanCodec.decode(null, body).foreign()).isFalse();
        assertThat(new String(
                        KanbanCodec.withPaths(null, body, "/d", List.of("/d/x"), Map.of()), StandardCharsets.UTF_8))
                .isEqualTo("{\"dataPath\":\"/d\",\"fileList\":[\"/d/x\"],\"own\":1}");
    }

    @Test
    void rewritingProtobufPathsKeepsAllOtherFields() throws Exception {
        Kanban kanban = Kanban.of(Map.of("n", 1, "aion-payloads", Map.of())).withFiles("/a/b", List.of("x", "y"));
        byte[] body = KanbanCodec.toProto(kanban).toByteArray();
        byte[] replaced =
                KanbanCodec.withPaths(KanbanCodec.PROTOBUF_CONTENT_TYPE, body, "/d", List.of("/d/x"), PAYLOADS);
        Kanban read = KanbanCodec.fromProto(StatusKanban.parseFrom(replaced));
        assertThat(read)
                .isEqualTo(kanban.withFiles("/d", List.of("/d/x"))
                        .withMetadata(Map.of("n", 1, "aion-payloads", PAYLOADS.get("aion-payloads"))));
        assertThat(KanbanCodec.fromProto(
                                StatusKanban.parseFrom(KanbanCodec.withPaths(null, body, "", List.of(), Map.of())))
                        .metadata())
                .isEqualTo(kanban.metadata());
    }
}
