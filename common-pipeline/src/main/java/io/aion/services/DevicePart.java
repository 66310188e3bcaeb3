package io.aion.services;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The {@code services.yml} that a master generates for one device, known as that device's <em>part</em>. A master is a
 * device that manages other devices. The master's own file describes them all, and is the source of every part.
 *
 * @param text the generated file; empty if there are errors
 * @param file the parsed file; without microservices if there are errors
 * @param errors the errors, whose line numbers refer to the master's file
 */
public record DevicePart(String text, ServicesFile file, List<Fault> errors) {

    private static final String HEADER_PREFIX = "# This file comes from the master: ";

    public DevicePart {
        errors = List.copyOf(errors);
    }

    /** Returns the comment lines that start a generated file and name its master. */
    public static String header(String master) {
        return HEADER_PREFIX + master + "\n# Change services.yml there. The master replaces what is changed here.\n";
    }

    /** Returns the name of the master that generated the text, or empty for any other file. */
    public static Optional<String> masterOf(String text) {
        return text.lines()
                .limit(1)
                .filter(line -> line.startsWith(HEADER_PREFIX))
                .map(line -> line.substring(HEADER_PREFIX.length()))
                .findFirst();
    }

    /** Returns the name of the master that generated the UTF-8 text, or empty for any other file. */
    public static Optional<String> masterOf(byte[] text) {
        return masterOf(new String(text, StandardCharsets.UTF_8));
    }
}
