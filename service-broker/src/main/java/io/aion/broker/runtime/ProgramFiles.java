package io.aion.broker.runtime;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Computes a checksum of a microservice's program. It covers the executable and any source files that the command
 * names. It also covers the source files below the folders of those source files, and below the working directory.
 * Other files are ignored, because a failing program may write them itself.
 */
final class ProgramFiles {

    private static final Pattern SOURCE_FILE = Pattern.compile(
            "(?i).*\\.(py|[cm]?[jt]s|go|java|jar|sh|rb|pl|php|lua)|run|requirements\\.txt|package\\.json|go\\.mod|pom\\.xml");
    /** Folders with generated content, which often changes at each start. */
    private static final Pattern GENERATED_FOLDER =
            Pattern.compile("\\..*|node_modules|__pycache__|venv|target|build|dist");

    private static final int MAX_DEPTH = 4;
    /** The maximum number of entries scanned per folder tree, since a script may be in a large home directory. */
    private static final int MAX_ENTRIES = 500;
    /** Files up to this size are compared by content, so that regenerating the same code is not a change. */
    private static final long MAX_CONTENT_BYTES = 64 << 10;

    private ProgramFiles() {}

    /** Returns a checksum that changes when a file is modified, added, removed or made executable. */
    static long checksum(List<String> command, Path directory) {
        SortedSet<File> files = new TreeSet<>();
        Set<File> folders = new HashSet<>(Set.of(directory.toFile()));
        for (int i = 0; i < command.size(); i++) {
            File argument = new File(command.get(i));
            File file = argument.isAbsolute() ? argument : new File(directory.toFile(), command.get(i));
            boolean isSource = SOURCE_FILE.matcher(file.getName()).matches();
            if ((i == 0 || isSource) && file.isFile()) {
                files.add(file);
                if (isSource) {
                    folders.add(Objects.requireNonNull(file.getParentFile()));
                }
            }
        }
        folders.forEach(folder -> addSources(folder, MAX_DEPTH, MAX_ENTRIES, files));
        CRC32C checksum = new CRC32C();
        for (File file : files) {
            checksum.update((file + " " + file.canExecute()).getBytes(StandardCharsets.UTF_8));
            checksum.update(checksumInput(file));
        }
        return checksum.getValue();
    }

    /**
     * Adds the source files of a folder tree and returns the remaining budget of entries. Skips a folder that exceeds
     * the budget.
     */
    private static int addSources(File folder, int depth, int entryBudget, Set<File> files) {
        File[] entries = folder.listFiles();
        if (entries == null || entries.length > entryBudget) {
            return entryBudget;
        }
        Arrays.sort(entries);
        int remaining = entryBudget - entries.length;
        for (File entry : entries) {
            if (SOURCE_FILE.matcher(entry.getName()).matches() && entry.isFile()) {
                files.add(entry);
            } else if (depth > 1 && !GENERATED_FOLDER.matcher(entry.getName()).matches()) {
                remaining = addSources(entry, depth - 1, remaining, files);
            }
        }
        return remaining;
    }

    /** Returns the content of a small file, or the size and modification time of a large one. */
    private static byte[] checksumInput(File file) {
        try {
            return file.length() <= MAX_CONTENT_BYTES
                    ? Files.readAllBytes(file.toPath())
                    : (file.length() + " " + file.lastModified()).getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            return new byte[0]; // The checksum changes once the file is readable again.
        }
    }
}
