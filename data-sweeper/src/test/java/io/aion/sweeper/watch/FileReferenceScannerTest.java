package io.aion.sweeper.watch;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.sweeper.waiting.FileReferences;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the quick scan of a message's (kanban's) raw JSON, which decides whether it must be decoded to find file
 * references. The scan may give false positives, but no false negatives. A kanban refers to files through its
 * {@code fileList}, a {@code dataPath} below its sender's own folder, or a payload.
 */
class FileReferenceScannerTest {
    private final FileReferences references = new FileReferences(List.of(Path.of("/aion/Data")));
    private final FileReferenceScanner scanner = new FileReferenceScanner(references);

    @Test
    void kanbanWithoutFilesNeedsNoDecoding() {
        for (String folder : List.of("", "/aion/Data/press_1")) {
            Kanban reading = Kanban.of(Map.of("圧力", 3, "note", "a \"b\"")).withFiles(folder, List.of());
            assertThat(scanner.mayReferToFiles(KanbanCodec.toJson(reading))).isFalse();
        }
    }

    @Test
    void fileReferenceIsFoundInAnyJsonSpelling() {
        String kanban = """
                {"fileList":["a.jpg"]}
                {"fileList" : [ "a.jpg" ]}
                {"metadata":{"fileList":[]},"fileList":["a.jpg"]}
                {"file\\u004cist":["a.jpg"]}
                {"dataPath":"/aion/Data/press_1/7","fileList":[]}
                {"dataPath": "/aion/Data/press_1/7"}
                {"dataPath":"/aion/Data/press_1\\/7"}
                {"metadata":{"aion-payloads":{"a":{"in":"file","of":"a_1","key":"0191e0a0-0000-7000-8000-000000000000","bytes":1}}}}
                """;
        kanban.lines().forEach(json -> {
            assertThat(references.pathsOf(KanbanCodec.fromJson(json.getBytes(UTF_8)), "press_1"))
                    .as(json)
                    .isNotEmpty();
            assertThat(scanner.mayReferToFiles(json.getBytes(UTF_8))).as(json).isTrue();
            assertThat(scanner.mayReferToFiles(json.getBytes(UTF_16LE)))
                    .as(json)
                    .isTrue();
        });
    }

    @Test
    void aBodyThatIsCutOffIsLeftToTheDecoder() {
        for (String json : List.of("{\"dataPath", "{\"dataPath\":\"", "{\"fileList\":[")) {
            assertThat(scanner.mayReferToFiles(json.getBytes(UTF_8))).isTrue();
        }
    }
}
