package io.aion.sweeper.erase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.state.JournalRecord;
import io.aion.messaging.state.StateJournal;
import io.aion.messaging.state.StoredState;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the erasure of personal data from journals. A journal is a JSON Lines file in which a microservice's message
 * handler records its state, its outputs, and which outputs were sent.
 */
class HandlerJournalsTest {

    /** Handling the input "a" has set a counter, and produced an output that names the person P-4711. */
    private static final String RECORD_WITH_OUTPUT = """
            {"state":{"count":"1"},"handled":"a","unsent":{"id":"a","flow":"a","traceparent":"","entered":1,"left":2,"outputs":[{"key":"default.1","body":"{\\"who\\":\\"P-4711 山田\\"}"}]}}
            """;
    /** Marks the output for the input "a" as sent, so the handler no longer needs it. */
    private static final String SENT = "{\"sent\":\"a\"}\n";

    private final List<String> unerasedReports = new ArrayList<>();

    @TempDir
    Path data;

    @Test
    void sentOutputsAreErasedWhileTheClientKeepsRunning() throws IOException {
        Path journal = journal("door_1", (RECORD_WITH_OUTPUT + SENT).repeat(200));
        StoredState running = open("door_1");
        erasePerson(true);
        assertThat(Files.readString(journal)).contains("P-4711");

        erasePerson(false);
        running.commit(new JournalRecord(Map.of("later", "2"), Map.of(), "", null, ""));

        assertThat(Files.readString(journal)).doesNotContain("4711", "山", "who");
        assertThat(unerasedReports).isEmpty();
        assertThat(open("door_1").entries()).isEqualTo(Map.of("count", "1", "later", "2"));
        assertThat(open("door_1").unsent()).isEmpty();
    }

    @Test
    void dataThatAHandlerStillNeedsIsKeptAndReported() throws IOException {
        // The record that would mark the output as sent is cut off.
        Path unsent = journal("door_1", RECORD_WITH_OUTPUT + "{\"sen");
        journal("desk_2", "{\"state\":{\"P-4711\":\"1\"}}\n");
        journal("other_1", "{\"state\":{\"P-47110\":\"1\"}}\n");
        erasePerson(false);
        assertThat(Files.readString(unsent)).startsWith(RECORD_WITH_OUTPUT);
        assertThat(String.join("\n", unerasedReports))
                .contains("Data/door_1/.state", "Data/desk_2/.state")
                .doesNotContain("other");
    }

    @Test
    void timeRangeErasesOnlyTheJournalOfItsMicroservice() throws IOException {
        Path door = journal("door_1", RECORD_WITH_OUTPUT + SENT);
        Path other = journal("other_1", RECORD_WITH_OUTPUT + SENT);
        Instant now = Instant.now();
        new HandlerJournals(data)
                .erase(
                        new ErasureCriteria(
                                null, new ServiceTimeRange("door", Instant.EPOCH, now), now, List.of(), false),
                        unerasedReports::add);
        assertThat(Files.readString(door)).doesNotContain("4711");
        assertThat(Files.readString(other)).contains("4711");
        assertThat(unerasedReports).singleElement().asString().contains("door_1");
    }

    @Test
    void redactionInterruptedAtAnyByteLeavesValidJson() throws IOException {
        byte[] old = "\\\"é\\\\\\\"\\u00e9 ก山힣😀\\\\".getBytes(UTF_8);
        byte[] blank = HandlerJournals.redact(old);
        for (int cut = 0; cut <= old.length; cut++) {
            for (List<byte[]> halves : List.of(List.of(old, blank), List.of(blank, old))) {
                ByteBuffer torn = ByteBuffer.wrap(halves.getLast().clone()).put(0, halves.getFirst(), 0, cut);
                assertThat(JsonMapper.shared()
                                .readTree("\"" + UTF_8.newDecoder().decode(torn) + "\"")
                                .isString())
                        .isTrue();
            }
        }
    }

    private void erasePerson(boolean dryRun) {
        // Hash key, the person's ID, and the metadata fields to search.
        Person person = Person.of("00ff", "P-4711", List.of("who"));
        new HandlerJournals(data)
                .erase(new ErasureCriteria(person, null, Instant.now(), List.of(), dryRun), unerasedReports::add);
    }

    private StoredState open(String instance) {
        return new StoredState(new StateJournal(data.resolve(instance + "/.state")));
    }

    private Path journal(String instance, String records) throws IOException {
        return Files.writeString(
                Files.createDirectories(data.resolve(instance + "/.state")).resolve("journal"), records);
    }
}
