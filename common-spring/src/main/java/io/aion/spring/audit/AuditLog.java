package io.aion.spring.audit;

import io.aion.spring.AionHome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the audit log in {@code AION_HOME/audit} as JSON Lines, with one file per month (UTC). Several processes and
 * scripts append to the log, so each entry is a single write. Entries are not synced to disk: a program that sends
 * kanban over HTTP causes an entry per kanban, and would wear out the flash storage.
 */
public final class AuditLog {

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final Pattern MONTHLY_FILE_NAME = Pattern.compile("\\d{4}-\\d\\d\\.jsonl");

    /**
     * The number of monthly files to keep: a year, the current month, and two spare files for a wrong clock. Deleting
     * by count instead of by age keeps a clock far in the future from emptying the log.
     */
    private static final int MAX_FILES = 15;

    /**
     * The daily limit per kind of entry, so that a looping program cannot fill the disk or crowd out users' actions.
     * Each process counts on its own, and starts again at 0 after a restart.
     */
    static final int MAX_PER_DAY = 5_000;

    /**
     * Today's entry counts by kind. A kind is the action, whether the user is anonymous, and whether the call was
     * refused.
     */
    private final Map<List<Object>, Integer> dailyCounts = new HashMap<>();

    private Instant currentDay = Instant.EPOCH;
    private final Path folder;
    private final Clock clock;

    public AuditLog(AionHome home, Clock clock) {
        folder = home.root().resolve("audit");
        this.clock = clock;
    }

    /**
     * Appends an {@link AuditEntry}, unless its kind has exceeded {@link #MAX_PER_DAY}. If the write fails, the entry
     * goes to the application log instead, because a full disk must not lock the operator out.
     */
    public void add(String action, String person, String source, String subject, String result) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        // Count anonymous and refused calls separately, so that a flood of them can't use up the limit for real
        // actions.
        int count = incrementCount(now, List.of(action, person.isEmpty(), result.startsWith("refused")));
        if (count <= MAX_PER_DAY) {
            append(new AuditEntry(now, action, person, source, subject, result));
        }
        if (count == MAX_PER_DAY) {
            append(
                    new AuditEntry(
                            now,
                            action,
                            "",
                            "AION",
                            "",
                            "daily limit reached: further entries like the previous one are not recorded in the audit log today"));
        }
    }

    private synchronized int incrementCount(Instant now, List<Object> kind) {
        if (!now.truncatedTo(ChronoUnit.DAYS).equals(currentDay)) {
            currentDay = now.truncatedTo(ChronoUnit.DAYS);
            dailyCounts.clear();
        }
        return dailyCounts.merge(kind, 1, Integer::sum);
    }

    private void append(AuditEntry entry) {
        String line = JsonMapper.shared().writeValueAsString(entry);
        Path file = fileOf(entry.at());
        try {
            if (Files.notExists(file)) {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                // Delete the oldest files, leaving space for the one that is about to be created.
                for (Path oldFile :
                        files().reversed().stream().skip(MAX_FILES - 1).toList()) {
                    Files.deleteIfExists(oldFile);
                }
            }
            Files.write(
                    file,
                    (line + "\n").getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.warn("could not write to the audit log ({}), so this entry is missing from it: {}", e.toString(), line);
        }
    }

    /** Passes each entry since the given time to the consumer, oldest first. */
    public void read(Instant since, Consumer<AuditEntry> consumer) throws IOException {
        for (Path file : files()) {
            if (file.compareTo(fileOf(since)) >= 0) {
                try (BufferedReader in =
                        new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                    in.lines()
                            .flatMap(line -> parse(line).stream())
                            .filter(entry -> !entry.at().isBefore(since))
                            .forEach(consumer);
                }
            }
        }
    }

    /** Parses the last entry on a line, because a power cut can leave zeros or half an entry before it. */
    private static Optional<AuditEntry> parse(String line) {
        try {
            return Optional.ofNullable(JsonMapper.shared()
                    .readValue(line.substring(Math.max(0, line.lastIndexOf("{\"at\""))), AuditEntry.class));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    private Path fileOf(Instant time) {
        return folder.resolve(YearMonth.from(time.atZone(ZoneOffset.UTC)) + ".jsonl");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            MONTHLY_FILE_NAME.matcher(file.toFile().getName()).matches())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
