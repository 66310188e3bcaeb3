package io.aion.avis.logs;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.journal.JournalImporter;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the import of the systemd journal, with a script that stands in for {@code journalctl}. */
@Timeout(60)
class JournalTest {

    /**
     * Three entries: a kernel error, a line of AION itself that the import skips, and a message given as UTF-8 bytes.
     */
    private static final String ENTRIES = """
            {"__CURSOR":"s=1","__REALTIME_TIMESTAMP":"1769853600123456","SYSLOG_IDENTIFIER":"kernel","PRIORITY":"3","MESSAGE":"Out of memory"}
            {"__CURSOR":"s=2","__REALTIME_TIMESTAMP":"1769853601000000","SYSLOG_IDENTIFIER":"aion","PRIORITY":"6","MESSAGE":"camera-001: hello"}
            {"__CURSOR":"s=3","__REALTIME_TIMESTAMP":"1769853602000000","PRIORITY":"6","MESSAGE":[27,91,49,109,226,130,172]}
            """;

    @TempDir
    Path folder;

    @Test
    void entriesAreStoredAsLinesOnceEvenAfterARestart() throws Exception {
        Path callLog = folder.resolve("said");
        // The script logs its arguments, and prints the entries unless it is asked for those after the last cursor.
        Path program = Files.writeString(
                folder.resolve("journalctl"),
                "echo \"$@\" >>" + callLog + "\ncase \"$*\" in *--after-cursor=s=3*) ;; *) cat <<'END'\n" + ENTRIES
                        + "END\nesac\necho 'No journal files were found.'\n");
        try (EmbeddedStore database = EmbeddedStore.open(StoreOptions.inMemory())) {
            try (Logs logs = new Logs(database, "journal");
                    JournalImporter journal = journal(logs, program)) {
                journal.start();
                await().until(() -> Files.exists(callLog)
                        && Files.readAllLines(callLog).size() > 1
                        && !journal.problem().isEmpty());
                assertThat(journal.problem()).endsWith("No journal files were found.");
                assertThat(logs.stored())
                        .containsExactly(
                                line(LineLevel.ERROR, 1_769_853_600_123L, "kernel: Out of memory"),
                                line(LineLevel.INFO, 1_769_853_602_000L, "\u001b[1m€"));
                // Flushes explicitly, because close() waits only briefly for the write.
                logs.writer.flush().get(30, TimeUnit.SECONDS);
            }
            try (Logs logs = new Logs(database, "journal");
                    JournalImporter journal = journal(logs, program)) {
                journal.start();
                await().until(() -> Files.readAllLines(callLog).size() > 2);
            }
        }
        List<String> calls = Files.readAllLines(callLog);
        assertThat(calls.getFirst()).startsWith("--quiet --follow").endsWith("--lines=1000");
        assertThat(calls.subList(1, calls.size())).allMatch(call -> call.endsWith("--no-tail --after-cursor=s=3"));
    }

    private static JournalImporter journal(Logs logs, Path program) {
        return new JournalImporter(
                new JournalSettings(List.of("sh", program.toString(), "--quiet")),
                logs.writer,
                logs.index,
                Clock.systemUTC());
    }

    private static LogLine line(LineLevel level, long at, String text) {
        return new LogLine("journal", 0, StandardStream.ANY, level, at, text);
    }
}
