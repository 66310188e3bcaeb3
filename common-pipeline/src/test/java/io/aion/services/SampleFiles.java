package io.aion.services;

import io.aion.testing.LongServicesFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the valid ("right") and invalid ("wrong") files in {@code src/test/resources/services}. Each file starts with a
 * comment for each expected fault: {@code # error 3:12 text that the fault contains}. The parser must report no other
 * faults.
 */
public final class SampleFiles {

    private static final Pattern EXPECTED = Pattern.compile("# (error|warning) (\\d+):(\\d+) (.+)");

    private SampleFiles() {}

    public record Sample(String name, byte[] content, List<Expected> expected) {
        @Override
        public String toString() {
            return name;
        }
    }

    public record Expected(Fault.Severity severity, int line, int column, String text) {
        boolean announces(Fault fault) {
            return fault.severity() == severity
                    && fault.line() == line
                    && fault.column() == column
                    && fault.toString().contains(text);
        }
    }

    public static List<Sample> in(String folder) {
        try (Stream<Path> files =
                Files.list(Path.of(Objects.requireNonNull(SampleFiles.class.getResource("/services/" + folder))
                        .toURI()))) {
            Stream<Path> generated = folder.equals("right") ? Stream.of(LongServicesFile.write()) : Stream.empty();
            return Stream.concat(files, generated)
                    .sorted(Comparator.comparing(Path::getFileName))
                    .map(SampleFiles::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Sample read(Path file) {
        try {
            byte[] content = Files.readAllBytes(file);
            List<Expected> expected = new ArrayList<>();
            for (String line : new String(content, StandardCharsets.UTF_8).split("\r?\n", -1)) {
                Matcher matcher = EXPECTED.matcher(line);
                if (!matcher.matches()) {
                    break;
                }
                expected.add(new Expected(
                        matcher.group(1).equals("error") ? Fault.Severity.ERROR : Fault.Severity.WARNING,
                        Integer.parseInt(matcher.group(2)),
                        Integer.parseInt(matcher.group(3)),
                        matcher.group(4)));
            }
            return new Sample(String.valueOf(file.getFileName()), content, expected);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
