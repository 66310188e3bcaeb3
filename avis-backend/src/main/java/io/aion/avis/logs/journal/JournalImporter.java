package io.aion.avis.logs.journal;

import io.aion.avis.logs.forward.JsonRecord;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogSourceRunner;
import io.aion.avis.logs.store.LogWriter;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the systemd journal through {@code journalctl}, resuming after the last stored entry. All entries count as
 * one service, so that they share one storage quota and do not crowd out the microservices.
 */
public final class JournalImporter implements AutoCloseable {

    static final String SERVICE_NAME = "journal";
    /**
     * The syslog identifier under which an installed AION logs the microservices' output. These entries are skipped,
     * because that output is collected separately.
     */
    private static final String AION_IDENTIFIER = "aion";

    private static final String CURSOR_FIELD = "__CURSOR";
    private static final String OUTPUT_FIELDS_OPTION = "--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER";
    /** The amount of history to import on the first run. */
    private static final String INITIAL_LINES_OPTION = "--lines=1000";

    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final JournalSettings settings;
    private final LogWriter writer;
    private final BlockIndex index;
    private final Clock clock;
    /**
     * Uses a platform thread, because reading a process's output would block a virtual thread's carrier. The argument
     * {@code true} makes the runner log a warning on failure.
     */
    private final LogSourceRunner runner = new LogSourceRunner(
            "could not read the systemd journal",
            true,
            Thread.ofPlatform().daemon().name("journal"),
            this::read);

    private volatile @Nullable Process process;
    /** The journal's cursor of the last entry read, or empty if there is none. Accessed only by the reader thread. */
    private String cursor = "";

    public JournalImporter(JournalSettings settings, LogWriter writer, BlockIndex index, Clock clock) {
        this.settings = settings;
        this.writer = writer;
        this.index = index;
        this.clock = clock;
    }

    /** Starts the import in the background, if it is enabled. */
    public void start() {
        if (!settings.command().isEmpty()) {
            runner.start();
        }
    }

    /** Returns the reason why the journal can't be read, or an empty string. */
    public String problem() {
        return runner.problem();
    }

    private List<String> buildCommand() {
        List<String> command = new ArrayList<>(settings.command());
        // Without --merge, --follow omits the entries from before the last reboot.
        command.addAll(List.of("--follow", "--merge", "--output=json", "--all", OUTPUT_FIELDS_OPTION));
        command.addAll(
                cursor.isEmpty() ? List.of(INITIAL_LINES_OPTION) : List.of("--no-tail", "--after-cursor=" + cursor));
        return command;
    }

    /** Reads until journalctl exits, and then throws an {@link IOException} with journalctl's last message. */
    private void read() throws IOException, InterruptedException, ExecutionException {
        writer.indexLoaded().get();
        if (cursor.isEmpty()) {
            cursor = index.readPositions().getOrDefault(SERVICE_NAME, "");
        }
        String lastMessage = "journalctl has exited";
        Process journalctl =
                new ProcessBuilder(buildCommand()).redirectErrorStream(true).start();
        process = journalctl;
        try (BufferedReader out = journalctl.inputReader(StandardCharsets.UTF_8)) {
            List<LogLine> lines = new ArrayList<>();
            int batchBytes = 0;
            for (String text = out.readLine(); text != null && !runner.isClosed(); text = out.readLine()) {
                if (text.startsWith("{")) {
                    runner.markHealthy();
                    batchBytes += addEntry(text, lines);
                } else {
                    lastMessage = text;
                }
                if (batchBytes > MAX_BATCH_BYTES || !out.ready()) {
                    store(lines);
                    batchBytes = 0;
                }
            }
            store(lines);
        } finally {
            journalctl.destroy();
        }
        throw new IOException(lastMessage);
    }

    private void store(List<LogLine> lines) throws InterruptedException {
        if (!lines.isEmpty()) {
            // No need to wait for the write: after a crash, the import resumes from the stored cursor.
            writer.add(List.copyOf(lines), new LogWriter.SourcePosition(SERVICE_NAME, cursor));
            lines.clear();
        }
    }

    /**
     * Adds an entry's line and advances the cursor. Returns the line's approximate size in bytes, or 0 if it is
     * skipped.
     */
    private int addEntry(String text, List<LogLine> lines) {
        LogLine line;
        try {
            JsonNode entry = JsonMapper.shared().readTree(text);
            cursor = entry.path(CURSOR_FIELD).asString(cursor);
            if (entry.path("SYSLOG_IDENTIFIER").asString("").equals(AION_IDENTIFIER)) {
                return 0;
            }
            line = toLogLine(entry);
        } catch (JacksonException e) {
            // Keep an entry that is not valid JSON as plain text.
            line = new LogLine(SERVICE_NAME, 0, StandardStream.ANY, LineLevel.NONE, clock.millis(), text);
        }
        lines.add(line);
        return line.estimatedBytes();
    }

    private LogLine toLogLine(JsonNode entry) {
        long micros = entry.path("__REALTIME_TIMESTAMP").asLong(1_000 * clock.millis());
        if (entry.path("MESSAGE").isArray() && entry instanceof ObjectNode object) {
            object.put("MESSAGE", decodeByteArray(entry.path("MESSAGE")));
        }
        LogLine line =
                new JsonRecord(entry).toReceivedRecord("", micros / 1_000).toLogLine();
        String programPrefix = line.service().isEmpty() ? "" : line.service() + ": ";
        return new LogLine(
                SERVICE_NAME, 0, StandardStream.ANY, line.level(), line.timestamp(), programPrefix + line.text());
    }

    /** Decodes a message that journalctl prints as a byte array, as it does for text with colour codes. */
    private static String decodeByteArray(JsonNode message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(message.size());
        for (JsonNode item : message) {
            if (!item.isInt()) {
                // Several messages in one entry.
                return message.toString();
            }
            bytes.write(item.intValue());
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        runner.close();
        Process journalctl = process;
        if (journalctl != null) {
            journalctl.destroy();
        }
    }
}
