package io.aion.send.plan;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the paths of a kanban's files on the receiving device. The files are stored below one folder and keep their
 * relative layout. Both devices derive the paths from the kanban. This class also validates the names that another
 * device sends.
 *
 * <p>An <em>entry</em> is a file or folder in the kanban's {@code fileList}.
 */
public final class TransferPaths {

    /** The subfolder for the entries of {@code fileList}. */
    public static final String FILES_FOLDER = "files";

    /** The subfolder for payloads, the binary data to which a kanban's metadata refers. */
    public static final String PAYLOAD_FOLDER = "payload";

    /** The maximum folder depth. The data-sweeper, which deletes old files, has the same limit. */
    public static final int MAX_DEPTH = 100;

    /** The maximum length of a file name. Linux allows 255 bytes. */
    private static final int MAX_NAME_LENGTH = 255;

    private static final Path ROOT = Path.of("/");
    private static final Pattern PAYLOAD_ID = Pattern.compile("[0-9a-f-]{36}");

    private TransferPaths() {}

    /**
     * Returns the path of each entry, relative to the common ancestor of all entries.
     *
     * @param dataPath the folder against which relative entries are resolved
     * @throws IllegalArgumentException if an entry is not a valid path
     */
    public static List<String> relativePaths(String dataPath, List<String> fileList) {
        Path base = ROOT.resolve(dataPath);
        List<Path> entries = new ArrayList<>(fileList.size());
        for (String entry : fileList) {
            Path path = base.resolve(entry).normalize();
            if (entry.isEmpty() || path.getParent() == null) {
                throw new IllegalArgumentException("'" + entry + "' is not a file path");
            }
            entries.add(path);
        }
        Path ancestor = commonAncestor(entries);
        return entries.stream()
                .map(path -> ancestor.relativize(path).toString())
                .toList();
    }

    private static Path commonAncestor(List<Path> entries) {
        Path ancestor = null;
        for (Path entry : entries) {
            Path folder = parentOrRoot(entry);
            while (ancestor != null && !folder.startsWith(ancestor)) {
                ancestor = parentOrRoot(ancestor);
            }
            ancestor = ancestor == null ? folder : ancestor;
        }
        return ancestor == null ? ROOT : ancestor;
    }

    private static Path parentOrRoot(Path path) {
        @Nullable Path parent = path.getParent();
        return parent == null ? ROOT : parent;
    }

    /**
     * Returns the indexes of the entries to send, omitting duplicates and entries inside a listed folder.
     *
     * @param paths the relative paths of all entries
     */
    public static List<Integer> indexesToSend(List<String> paths) {
        Set<String> allPaths = new HashSet<>(paths);
        Set<String> seen = new HashSet<>();
        List<Integer> indexes = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            if (!isInside(paths.get(i), allPaths) && seen.add(paths.get(i))) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /** Returns whether one of the folders is an ancestor of the path. */
    public static boolean isInside(String path, Set<String> folders) {
        for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
            if (folders.contains(path.substring(0, end))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the name of each entry for aion-core, AION's predecessor, which puts all entries into one folder. The
     * name is the last path segment. Colliding entries get their whole path, with {@code _} instead of {@code /}.
     *
     * @param paths the relative paths of all entries
     * @throws IllegalArgumentException if names still collide, or a name is too long
     */
    public static List<String> flatNames(List<String> paths) {
        Map<String, Long> countByName = paths.stream()
                .distinct()
                .collect(Collectors.groupingBy(TransferPaths::lastSegment, Collectors.counting()));
        Map<String, String> pathByName = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (String path : paths) {
            String name =
                    countByName.getOrDefault(lastSegment(path), 0L) > 1 ? path.replace('/', '_') : lastSegment(path);
            if (!pathByName.computeIfAbsent(name, _ -> path).equals(path)
                    || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_LENGTH) {
                throw new IllegalArgumentException(
                        "'" + path + "' can't be given a unique name on the receiving device");
            }
            names.add(name);
        }
        return names;
    }

    private static String lastSegment(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns whether a name from another device is safe to use as an instance's folder name. */
    public static boolean isFolderName(String name) {
        return !name.isEmpty()
                && !name.equals(".")
                && !name.equals("..")
                && name.indexOf('/') < 0
                && name.indexOf('\0') < 0
                && name.length() <= MAX_NAME_LENGTH;
    }

    /**
     * Validates a path from another device, which must start with {@link #FILES_FOLDER} or {@link #PAYLOAD_FOLDER}.
     * Returns the error, or an empty string if the path is valid.
     */
    public static String validationError(String path) {
        String[] parts = path.split("/", -1);
        if (parts.length < 2) {
            return "the path has no file name";
        }
        if (parts[0].equals(PAYLOAD_FOLDER)) {
            return parts.length == 2 && PAYLOAD_ID.matcher(parts[1]).matches()
                    ? ""
                    : "the path is not a valid payload path";
        }
        if (!parts[0].equals(FILES_FOLDER)) {
            return "the path is outside the folder for transferred files";
        }
        // The two extra parts are the leading "files" and the file's own name.
        if (parts.length > MAX_DEPTH + 2) {
            return "the path is more than " + MAX_DEPTH + " folders deep";
        }
        for (int i = 1; i < parts.length; i++) {
            String part = parts[i];
            if (part.isEmpty() || part.equals(".") || part.equals("..") || part.indexOf('\0') >= 0) {
                return "the path has an empty, '.' or '..' component, or a NUL character";
            }
            if (part.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_LENGTH) {
                return "a name in the path has more than " + MAX_NAME_LENGTH + " bytes";
            }
        }
        return "";
    }
}
