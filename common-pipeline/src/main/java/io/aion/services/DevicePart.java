package io.aion.services;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What one device runs of a file for several: a {@code services.yml} of its own.
 *
 * @param text that file; empty if there are errors
 * @param file what it says; empty if there are errors
 * @param errors with their lines in the whole file
 */
public record DevicePart(String text, ServicesFile file, List<Fault> errors) {

    private static final String HEADER = "# This file comes from the master: ";

    public DevicePart {
        errors = List.copyOf(errors);
    }

    public static String header(String master) {
        return HEADER + master + "\n# Change services.yml there. The master replaces what is changed here.\n";
    }

    /** The name of the master that wrote this text; empty for any other file. */
    public static Optional<String> masterOf(String text) {
        return text.lines()
                .limit(1)
                .filter(line -> line.startsWith(HEADER))
                .map(line -> line.substring(HEADER.length()))
                .findFirst();
    }

    /** The same for a text in UTF-8. */
    public static Optional<String> masterOf(byte[] text) {
        return masterOf(new String(text, StandardCharsets.UTF_8));
    }
}
