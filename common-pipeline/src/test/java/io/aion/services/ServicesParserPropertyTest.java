package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.SampleFiles.Sample;
import io.aion.services.change.ServicesDiff;
import io.aion.services.parser.ServicesParser;
import io.aion.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the parser of services.yml returns a {@code ParsedServices} in bounded time for any input. The inputs are
 * random mutations of the valid ("right") and invalid ("wrong") sample files.
 */
@Tag("more")
class ServicesParserPropertyTest {

    @Test
    void parserNeverThrowsOnAMutatedFile() {
        List<Sample> samples = new ArrayList<>(SampleFiles.in("right"));
        samples.addAll(SampleFiles.in("wrong"));
        samples.removeIf(sample -> sample.content().length > 4_000);
        AtomicInteger wrong = new AtomicInteger();
        int runs = Seeds.forEach(4_000, random -> {
            byte[] content = samples.get(random.nextInt(samples.size())).content();
            for (int i = random.nextInt(4); i >= 0; i--) {
                content = mutated(content, samples, random);
            }
            if (!parseAndCheck(content)) {
                wrong.incrementAndGet();
            }
        });
        // Both outcomes must occur: 10 % to 99 % of the mutated files are invalid.
        if (runs > 1) {
            assertThat(wrong.get()).as("invalid files among the mutations").isBetween(runs / 10, runs - runs / 100);
        }
    }

    /** Parses the content, asserts that the result is consistent, and returns whether the file is valid. */
    private static boolean parseAndCheck(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        try {
            ParsedServices parsed = ServicesParser.parse(content, "f");
            boolean errors = parsed.faults().stream().anyMatch(fault -> fault.severity() == Fault.Severity.ERROR);
            assertThat(parsed.file().isEmpty())
                    .as("the result has no file if and only if it has errors")
                    .isEqualTo(errors);
            // YAML also ends lines at characters other than \n.
            int lines = text.split("\\R", -1).length + 1;
            assertThat(parsed.faults()).allSatisfy(fault -> {
                assertThat(fault.line()).isBetween(1, lines);
                assertThat(fault.column()).isPositive();
                assertThat(fault.message()).isNotEmpty();
            });
            parsed.file()
                    .ifPresent(
                            file -> assertThat(ServicesDiff.between(file, file)).isEmpty());
            return !errors;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(e + "\nThe file:\n" + text, e);
        }
    }

    /** Makes one random edit: removes, copies, indents or changes a line, inserts another sample, or changes a byte. */
    private static byte[] mutated(byte[] content, List<Sample> samples, Random random) {
        String text = new String(content, StandardCharsets.UTF_8);
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        int line = random.nextInt(lines.size());
        String old = lines.get(line);
        switch (random.nextInt(9)) {
            case 0 -> lines.remove(line);
            case 1 -> lines.add(random.nextInt(lines.size()), old);
            case 2 -> lines.set(line, " ".repeat(random.nextInt(9)) + old.strip());
            case 3 -> lines.set(line, old.replaceFirst(":.*", Matcher.quoteReplacement(": " + unusualValue(random))));
            case 4 -> lines.set(line, old.isEmpty() ? unusualValue(random) : replaceOneCharacter(old, random));
            case 5 -> {
                byte[] other = samples.get(random.nextInt(samples.size())).content();
                lines.addAll(line, List.of(new String(other, StandardCharsets.UTF_8).split("\n", -1)));
            }
            case 6 -> lines.set(line, old + unusualValue(random));
            case 7 ->
                lines.set(line, old.replaceFirst("(\\w+):", Matcher.quoteReplacement(unusualValue(random) + ":")));
            default -> {
                byte[] bytes = Arrays.copyOf(content, content.length);
                if (bytes.length > 0) {
                    bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
                }
                return bytes;
            }
        }
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    private static String replaceOneCharacter(String line, Random random) {
        int at = random.nextInt(line.length());
        return line.substring(0, at) + (char) (32 + random.nextInt(95)) + line.substring(at + 1);
    }

    private static String unusualValue(Random random) {
        List<String> values = List.of(
                "~",
                "",
                "[]",
                "{}",
                "[[[]]]",
                "{a: {b: c}}",
                "&a",
                "*a",
                "&a [*a]",
                "<<: *a",
                "!!set {x}",
                "'",
                "\"",
                "|",
                ">-",
                "yes",
                "no",
                "-1",
                "0",
                "1e309",
                "99999999999999999999999",
                "0x",
                "0b2",
                ".inf",
                ".nan",
                "1:30:00",
                "2001-01-01",
                "? x",
                "- - -",
                "---",
                "...",
                "\u0000",
                "\u2028",
                "\uD83D\uDE00",
                "a: b: c",
                "#",
                "%TAG ! x",
                "x".repeat(2_000),
                "/a:/b:c",
                "${secret:",
                "amqp://%",
                "-",
                "0777",
                "default",
                "service-broker",
                "name",
                "1.5Gi",
                "9".repeat(400));
        return values.get(random.nextInt(values.size()));
    }
}
