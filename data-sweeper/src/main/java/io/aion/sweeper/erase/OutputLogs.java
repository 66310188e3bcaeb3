package io.aion.sweeper.erase;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.sweeper.rules.RuleSet;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Scanner;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Erases lines from what microservices have printed: {@code run/INSTANCE/output.log} and its rotated copies. Lines are
 * overwritten with spaces, because the microservice is appending and readers keep their offsets.
 *
 * @param dataFolder AION's folder {@code Data}, which is beside {@code run}
 */
record OutputLogs(Path dataFolder) {

    /**
     * Erases the lines with a person's ID. A line has no reliable time, so for a time range this erases whole files of
     * that microservice. A dry run changes nothing.
     *
     * @param selectsFile selects the files by the time of their last write
     * @param onUnerasable receives a message if matching lines may remain
     */
    void erase(ErasureCriteria criteria, Predicate<Instant> selectsFile, Consumer<String> onUnerasable) {
        Path runs = dataFolder.resolveSibling(RuleSet.RUN_DIR);
        if (criteria.dryRun() || !Files.isDirectory(runs)) {
            return;
        }
        String service =
                criteria.span() == null ? ".+" : Pattern.quote(criteria.span().service());
        Predicate<String> isFound = criteria.person() instanceof Person person
                ? person.new Search()::isFoundIn
                : _ -> criteria.span() != null;
        try (var logs = Files.find(
                runs,
                2,
                (file, attributes) -> attributes.isRegularFile()
                        && runs.relativize(file).toString().matches(service + "-[0-9]+/output\\.log.*")
                        && selectsFile.test(attributes.lastModifiedTime().toInstant()))) {
            // A rotation moves lines only to names that sort later.
            for (Path file : logs.sorted().toList()) {
                if (criteria.span() == null
                        || !startsAfter(file, criteria.span().to())) {
                    eraseLines(file, isFound);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            onUnerasable.accept("could not erase personal data from the files run/*/output.log*: " + e);
        }
    }

    /** A file has only lines that were printed after the next older copy was made. */
    private static boolean startsAfter(Path file, Instant time) {
        String number = file.getFileName().toString().replaceAll("^output\\.log\\.(\\d{1,9})$|.+", "$1");
        Path older = file.resolveSibling("output.log." + (Integer.parseInt("0" + number) + 1));
        return older.toFile().lastModified() > time.toEpochMilli();
    }

    private static void eraseLines(Path path, Predicate<String> isFound) throws IOException {
        FileTime lastPrinted = Files.getLastModifiedTime(path);
        // ISO 8859-1 has one character for each byte, so lengths are offsets even if the output is not valid UTF-8.
        try (Scanner lines = new Scanner(path, ISO_8859_1).useDelimiter("(?<=\n)");
                RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            for (long offset = 0; lines.hasNext(); ) {
                String line = lines.next();
                String text = new String(line.getBytes(ISO_8859_1), UTF_8);
                // The length shows whether a rotation has truncated the file meanwhile.
                if (!line.isBlank() && Person.matchesRawOrUnescaped(text, isFound) && offset < file.length()) {
                    file.seek(offset);
                    file.write(line.replaceAll("[^\n]", " ").getBytes(ISO_8859_1));
                }
                offset += line.length();
            }
        }
        // Later erasures select a copy by this time. The current file may have got new lines meanwhile.
        if (!path.endsWith("output.log")) {
            Files.setLastModifiedTime(path, lastPrinted);
        }
    }
}
