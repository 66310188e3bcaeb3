package io.aion.programs;

import io.aion.services.ProgramPins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The list of files of one version of a folder. It has only plain files, so unpacking it can't write outside a folder.
 *
 * @param files in the order of their paths
 */
public record ProgramManifest(List<ProgramFile> files) {

    /** More is rather a folder of data than a program. */
    public static final int MOST_FILES = 20_000;

    /** Of its text: 400 bytes for each of the most files. */
    public static final int MOST_BYTES = 8 << 20;

    private static final Pattern LINE = Pattern.compile("(?s)(" + ProgramPins.ID + ") (\\d{1,14}) ([x-]) (.+)");

    /**
     * One file.
     *
     * @param path below the folder, with {@code /}
     * @param hash SHA-256 of its content
     * @param size in bytes
     */
    public record ProgramFile(String path, String hash, long size, boolean executable) {

        /** The same file, as the list of the folder above names it. */
        public ProgramFile below(String folder) {
            return new ProgramFile(folder + "/" + path, hash, size, executable);
        }
    }

    public ProgramManifest {
        files = files.stream().sorted(Comparator.comparing(ProgramFile::path)).toList();
    }

    /** Reads what {@link #text} has written. @throws IOException if a line is wrong, or its path leaves the folder */
    public static ProgramManifest read(byte[] text) throws IOException {
        List<ProgramFile> files = new ArrayList<>();
        for (String line : new String(text, StandardCharsets.UTF_8).lines().toList()) {
            Matcher file = LINE.matcher(line);
            if (!file.matches() || !isValidPath(file.group(4))) {
                throw new IOException(
                        "line " + (files.size() + 1) + " of its list of files names no file inside the folder");
            }
            files.add(new ProgramFile(
                    file.group(4),
                    file.group(1),
                    Long.parseLong(file.group(2)),
                    file.group(3).equals("x")));
        }
        return new ProgramManifest(files);
    }

    /** Whether a path stays inside its folder and fits into a line. Java shows a name that it can't decode with U+FFFD. */
    public static boolean isValidPath(String path) {
        return path.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xFFFD)
                && Arrays.stream(path.split("/", -1)).noneMatch(List.of("", ".", "..")::contains);
    }

    /** A line for each file. */
    public byte[] text() {
        return files.stream()
                .map(file -> file.hash() + " " + file.size() + (file.executable() ? " x " : " - ") + file.path() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Names this version. */
    public String id() {
        return ContentHash.of(text());
    }
}
