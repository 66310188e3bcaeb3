package io.aion.ctl.trial.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a recording, a time range of logged messages (kanban), is written to and read from CSV. Each row is one
 * kanban: "at" is its time, "service" its sender, and unknown columns are its metadata.
 */
@SuppressWarnings("NullAway.Init") // set by JUnit
class CsvRecordingTest {

    /** Strings that are easily mistaken for numbers, formulas, CSV syntax or column names. */
    private static final List<String> TEXTS = List.of(
            "",
            "'",
            "''a",
            "007",
            "1",
            "1.50",
            "1e3",
            "-2",
            "=1+1",
            " @a",
            "TRUE",
            "null",
            "[]",
            "{a",
            "a,b",
            "1,5",
            "a;b",
            "\"",
            "\"a\"",
            "a\r\nb",
            "a\rb",
            "\n",
            " ",
            "圧力",
            "a.b",
            "a\\",
            "\\.",
            "0",
            "at",
            "metadata",
            "metadata.at",
            "left");

    private static final List<String> NON_TEXT_VALUES =
            List.of("0", "-1", "12.0", "0.1", "1E+30", "18446744073709551615", "true", "false", "null", "[]", "{}");
    private static final Json ENTRY = JsonReader.read("""
            {"at": "2026-11-22T10:00:00.000001Z", "service": "press", "number": 2, "key": "1", "flow": "f", "id": "i",
             "toService": "to-bar", "dataPath": "day.files/1", "fileList": ["a,b.jpg"], "priorSuccess": true}""");

    @TempDir
    private Path folder;

    @Test
    void recordOfAnOutageIsNotAKanbanToRecordOrPlay() {
        Json outage = JsonReader.read("{\"service\": \"press\", \"key\": \"aion-outage\"}");

        assertThat(RecordingEntries.isKanban(outage)).isFalse();
        assertThat(RecordingEntries.isKanban(ENTRY)).isTrue();
    }

    @Test
    void everyValueSurvivesARoundTrip() {
        Seeds.once(random -> {
            List<Json> entries = Stream.generate(() -> ENTRY.with("metadata", randomObject(random, 2)))
                    .limit(60)
                    .toList();

            assertThat(read(writeCsv(entries)))
                    .isEqualTo(entries.stream().map(RecordingEntries::toKanban).toList());
        });
    }

    @Test
    void textIsEscapedSoThatSpreadsheetsDoNotReadItAsAFormulaOrNumber() throws IOException {
        Json metadata =
                JsonReader.read("{\"=a\": \"=1+1\", \"part\": \"007\", \"bar\": {\"min\": -2.5}, \"note\": \"ok\"}");

        List<String> rows = Files.readAllLines(writeCsv(List.of(ENTRY.with("metadata", metadata))));

        assertThat(rows.getFirst()).contains("id,'=a,part,bar.min,note,toService");
        assertThat(rows.getLast()).contains("i,'=1+1,'007,-2.5,ok,to-bar");
    }

    @Test
    void handwrittenTableNeedsOnlyTimeAndSender() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
            Path file = Files.writeString(
                    folder.resolve("DAY.CSV"),
                    "at,service,raw,on,名前\n\n2026-03-01T09:00:00+09:00,press,21000,TRUE,007",
                    charset);

            assertThat(read(file)).singleElement().satisfies(kanban -> {
                assertThat(kanban.eventTime()).isEqualTo(Instant.parse("2026-03-01T00:00:00Z"));
                assertThat(kanban.kanban().metadata()).isEqualTo(Map.of("raw", 21_000L, "on", true, "名前", "007"));
            });
        }
    }

    @Test
    void readsLocalisedSpreadsheetExports() throws IOException {
        // German notation: 21.000 is 21000, 1,234 is 1.234, and WAHR is true. 09:00 in Berlin is 08:00 UTC.
        String table = """
        Presse 9;;;;;

        At; Service; raw; bar; on;
        01.03.2026 09:00; press ;21.000;1,234;WAHR;
        ;;;;;
        2026/3/1 9:00:01,5;press;7;-0,5;FALSE;
        """;
        for (String delimiter : List.of(";", "\t")) {
            Path file = Files.writeString(folder.resolve("a.csv"), table.replace(";", delimiter));
            List<OutputKanban> kanban = new ArrayList<>();
            new RecordingFile(file, Optional.of(ZoneId.of("Europe/Berlin")))
                    .read(entry -> kanban.add(RecordingEntries.toKanban(entry)));

            assertThat(kanban)
                    .extracting(one -> one.sender().service() + " " + one.eventTime())
                    .containsExactly("press 2026-03-01T08:00:00Z", "press 2026-03-01T08:00:01.500Z");
            assertThat(kanban)
                    .extracting(one -> one.kanban().metadata())
                    .containsExactly(
                            Map.of("raw", 21_000L, "bar", 1.234, "on", true),
                            Map.of("raw", 7L, "bar", -0.5, "on", false));
        }
    }

    @Test
    void invalidTableIsRejectedWithItsLineNumber() {
        String row = "\n2026-03-01T00:00:00Z,press,";
        // Pairs of an invalid CSV text and a pattern for its error, which starts with the line number.
        Map.of(
                        "time;service\n",
                        ":1: .*no header row has the columns",
                        "at;service;a\n2026-03-01T00:00:00Z;press;1.234",
                        ":2: .*1.234 is ambiguous",
                        "at,service,a" + row + "1\n2026-02-01T00:00:00Z,press",
                        ":3: .*oldest first",
                        "at,service,a,a\n",
                        ":1: .*same name",
                        "at,service\n01.03.2026 09:00,press",
                        ":2: .*'at' must be a time",
                        "at,service,a" + row + "1,5",
                        ":2: .*4 cells",
                        "at,service,a" + row + "\"open\n",
                        ":2: .*quote is not closed",
                        "at,service,a,a.b" + row + "1,2",
                        ":2: .*metadata.a has both a value and nested columns",
                        "at,service,a.1" + row + "1",
                        ":2: .*without a gap")
                .forEach((text, fault) -> assertThatThrownBy(
                                () -> read(Files.writeString(folder.resolve("a.csv"), text)))
                        .hasMessageFindingMatch(fault));
    }

    private Path writeCsv(List<Json> entries) {
        Path table = folder.resolve("day.csv");
        try {
            Path lines = Files.write(
                    folder.resolve("day.jsonl"),
                    entries.stream().map(JsonWriter::compact).toList());
            new RecordingWriter(new RecordingFile(lines), table, false).write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }

    private static List<OutputKanban> read(Path file) {
        List<OutputKanban> kanban = new ArrayList<>();
        new RecordingFile(file).read(entry -> kanban.add(RecordingEntries.toKanban(entry)));
        return kanban;
    }

    private static Json randomObject(Random random, int depth) {
        Json object = new Json.Obj(Map.of());
        for (int i = random.nextInt(4); i > 0; i--) {
            object = object.with(TEXTS.get(random.nextInt(TEXTS.size())), randomValue(random, depth));
        }
        return object;
    }

    private static Json randomValue(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 4)) {
            case 0 -> Json.of(TEXTS.get(random.nextInt(TEXTS.size())));
            case 1 -> JsonReader.read(NON_TEXT_VALUES.get(random.nextInt(NON_TEXT_VALUES.size())));
            case 2 -> randomObject(random, depth - 1);
            default -> new Json.Arr(List.of(randomValue(random, depth - 1), randomValue(random, depth - 1)));
        };
    }
}
