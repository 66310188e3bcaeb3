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
 * The file list of one version of a folder. It contains only regular files, so unpacking can't write outside the target
 * folder.
 *
 * @param files the files, sorted by path
 */
public record ProgramManifest(List<ProgramFile> files) {

    /** The maximum number of files. A larger folder is probably data rather than a program. */
    public static final int MAX_FILES = 20_000;

    /** The maximum size of a manifest, which allows about 400 bytes per file. */
    public static final int MAX_BYTES = 8 << 20;

    /** Matches a line: the hash, the size, {@code x} for an executable file or else {@code -}, and the path. */
    private static final Pattern LINE = Pattern.compile("(?s)(" + ProgramPins.VERSION_ID + ") (\\d{1,14}) ([x-]) (.+)");

    /**
     * One file of a manifest.
     *
     * @param path the relative path, separated by {@code /}
     * @param hash the SHA-256 of its content
     * @param size its size in bytes
     */
    public record ProgramFile(String path, String hash, long size, boolean executable) {

        /** Returns a copy whose path is prefixed with the given folder. */
        public ProgramFile withPrefix(String folder) {
            return new ProgramFile(folder + "/" + path, hash, size, executable);
        }
    }

    public ProgramManifest {
        files = files.stream().sorted(Comparator.comparing(ProgramFile::path)).toList();
    }

    /**
     * Parses the format of {@link #toBytes}.
     *
     * @throws IOException if a line is malformed or its path leaves the folder
     */
    public static ProgramManifest parse(byte[] content) throws IOException {
        List<ProgramFile> files = new ArrayList<>();
        for (String line : new String(content, StandardCharsets.UTF_8).lines().toList()) {
            Matcher matcher = LINE.matcher(line);
            if (!matcher.matches() || !isValidPath(matcher.group(4))) {
                throw new IOException("line " + (files.size() + 1)
                        + " of the program's file list is not a valid entry for a file inside the folder");
            }
            files.add(new ProgramFile(
                    matcher.group(4),
                    matcher.group(1),
                    Long.parseLong(matcher.group(2)),
                    matcher.group(3).equals("x")));
        }
        return new ProgramManifest(files);
    }

    /**
     * Returns whether a path stays inside its folder and has no control characters. Also rejects U+FFFD, which marks a
     * name that Java could not decode.
     */
    public static boolean isValidPath(String path) {
        return path.chars().noneMatch(c -> Character.isISOControl(c) || c == 0xFFFD)
                && Arrays.stream(path.split("/", -1)).noneMatch(List.of("", ".", "..")::contains);
    }

    /** Serializes the manifest with one line per file. */
    public byte[] toBytes() {
        return files.stream()
                .map(file -> file.hash() + " " + file.size() + (file.executable() ? " x " : " - ") + file.path() + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the ID of this version, which is the hash of the manifest. */
    public String id() {
        return ContentHash.of(toBytes());
    }
}
