package io.aion.send.files;

import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.programs.ContentHash;
import io.aion.send.plan.TransferPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists the files, folders and payloads that must reach the other device before their kanban. */
public final class OutgoingFiles implements AutoCloseable {

    /** The maximum number of files and folders per kanban. That many names take about 20 MB of memory. */
    public static final int MAX_ENTRIES = 100_000;

    /** Only one kanban with more entries than this is sent at a time, to limit memory. */
    private static final int LARGE_LIST_ENTRIES = 10_000;

    private static final Semaphore LARGE_LIST_PERMIT = new Semaphore(1);

    /** Matches errors that a retry cannot fix: a link loop, an overlong name, or a file in place of a folder. */
    private static final Pattern PERMANENT_ERROR = Pattern.compile("links|too long|Not a directory");

    private final Path dataFolder;
    private final Kanban kanban;
    private final boolean waitsForPermit;
    private final List<OutgoingEntry> entries = new ArrayList<>();
    private long totalBytes;
    private int fileCount;
    /** The number of holes: ranges of sparse files that read as zeros and take no disk space. */
    private int holeCount;

    private OutgoingFiles(Path dataFolder, Kanban kanban, boolean waitsForPermit) {
        this.dataFolder = dataFolder;
        this.kanban = kanban;
        this.waitsForPermit = waitsForPermit;
    }

    /**
     * Lists the files of a kanban without reading their content.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}; only files inside it may be sent
     * @param trail identifies the sender, for resolving relative paths
     * @throws IOException on a temporary failure, including while another kanban with very many files is being sent
     */
    public static OutgoingFiles list(Path dataFolder, Kanban kanban, Trail trail)
            throws IOException, UnsendableException {
        return list(dataFolder, kanban, trail, false);
    }

    /**
     * Lists the files for a caller that cannot retry. Blocks while another kanban with very many files is being sent.
     */
    static OutgoingFiles listBlocking(Path dataFolder, Kanban kanban, Trail trail)
            throws IOException, UnsendableException {
        return list(dataFolder, kanban, trail, true);
    }

    private static OutgoingFiles list(Path dataFolder, Kanban kanban, Trail trail, boolean waitsForPermit)
            throws IOException, UnsendableException {
        OutgoingFiles outgoing = new OutgoingFiles(dataFolder, kanban, waitsForPermit);
        try {
            if (!kanban.fileList().isEmpty()) {
                outgoing.addFiles(trail);
            }
            outgoing.addPayloads();
            return outgoing;
        } catch (IOException | UnsendableException | RuntimeException e) {
            outgoing.close();
            throw e;
        }
    }

    private void addFiles(Trail trail) throws IOException, UnsendableException {
        List<String> paths;
        try {
            paths = TransferPaths.relativePaths(kanban.dataPath(), kanban.fileList());
        } catch (IllegalArgumentException e) {
            throw new UnsendableException("fileList can't be read: " + e.getMessage());
        }
        // These are the indexes of the paths that neither repeat another path nor lie inside one.
        List<Integer> topLevelIndexes = TransferPaths.indexesToSend(paths);
        for (int i : topLevelIndexes) {
            addListedPath(trail, kanban.fileList().get(i), TransferPaths.FILES_FOLDER + "/" + paths.get(i));
        }
        if (topLevelIndexes.size() == paths.size()) {
            return;
        }
        // A path inside a listed folder was already added with that folder, unless it is missing or spelled differently
        // on disk. Try to add such paths separately.
        Set<String> addedNames =
                entries.stream().map(OutgoingEntry::name).collect(Collectors.toCollection(HashSet::new));
        for (int i : IntStream.range(0, paths.size())
                .boxed()
                .sorted(Comparator.comparing(paths::get))
                .toList()) {
            String name = TransferPaths.FILES_FOLDER + "/" + paths.get(i);
            if (!addedNames.contains(name)) {
                int sizeBefore = entries.size();
                addListedPath(trail, kanban.fileList().get(i), name);
                entries.subList(sizeBefore, entries.size()).forEach(entry -> addedNames.add(entry.name()));
            }
        }
    }

    private void addListedPath(Trail trail, String listedPath, String name) throws IOException, UnsendableException {
        try {
            OutgoingEntry.Root root =
                    new OutgoingEntry.Root(name, SourcePaths.resolve(dataFolder, kanban, trail, listedPath));
            addTree(root, name, root.path(), 0);
        } catch (NoSuchFileException e) {
            throw OutgoingEntry.missingError(e.getFile());
        } catch (AccessDeniedException e) {
            throw OutgoingEntry.unreadableError(e.getFile());
        } catch (FileSystemException e) {
            if (PERMANENT_ERROR.matcher(String.valueOf(e.getReason())).find()) {
                throw new UnsendableException("the file " + e.getFile() + " can't be read: " + e.getReason());
            }
            throw e;
        }
    }

    /**
     * Adds a file, or a folder with all its content. Rejects links, special files and names that could not be decoded.
     */
    private void addTree(OutgoingEntry.Root root, String name, Path source, int depth)
            throws IOException, UnsendableException {
        BasicFileAttributes attributes =
                Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (name.indexOf('\uFFFD') >= 0) {
            throw new UnsendableException(
                    "the name of the file " + source
                            + " is not UTF-8, or AION runs with another character set; rename the file, or start AION with LC_ALL=C.UTF-8");
        }
        if (attributes.isDirectory()) {
            if (depth >= TransferPaths.MAX_DEPTH) {
                throw new UnsendableException("the folder " + abbreviate(source) + " is more than "
                        + TransferPaths.MAX_DEPTH + " folders deep; send it as one archive");
            }
            add(new OutgoingEntry(name, root, true, 0, 0));
            for (Path child : sortedChildren(source)) {
                addTree(root, name + "/" + child, source.resolve(child), depth + 1);
            }
        } else if (attributes.isRegularFile()) {
            add(new OutgoingEntry(
                    name,
                    root,
                    false,
                    attributes.size(),
                    attributes.lastModifiedTime().toMillis(),
                    FileHole.find(source, attributes.size(), FileHole.MAX_HOLES - holeCount)));
        } else {
            throw new UnsendableException(
                    "the file " + source + " is " + (attributes.isSymbolicLink() ? "a link" : "not a plain file")
                            + ", which cannot be sent to another device; use a regular file");
        }
    }

    private static String abbreviate(Path path) {
        return path.subpath(0, Math.min(path.getNameCount(), 10)) + "/...";
    }

    /** Lists a folder in a stable order, because a resumed transfer skips chunks by number. */
    private static List<Path> sortedChildren(Path folder) throws IOException {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder)) {
            for (Path entry : stream) {
                children.add(entry.getFileName());
                if (children.size() > MAX_ENTRIES) {
                    break;
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        children.sort(null);
        return children;
    }

    private void add(OutgoingEntry entry) throws IOException, UnsendableException {
        if (entries.size() == MAX_ENTRIES) {
            throw new UnsendableException(
                    "the kanban has more than " + MAX_ENTRIES + " files and folders; put them into one archive");
        }
        if (entries.size() == LARGE_LIST_ENTRIES) {
            if (waitsForPermit) {
                LARGE_LIST_PERMIT.acquireUninterruptibly();
            } else if (!LARGE_LIST_PERMIT.tryAcquire()) {
                throw new IOException("another kanban with more than " + LARGE_LIST_ENTRIES
                        + " files is being sent; this kanban waits until that transfer has finished");
            }
        }
        entries.add(entry);
        totalBytes += entry.dataBytes();
        holeCount += entry.holes().size();
        fileCount += entry.isFolder() ? 0 : 1;
    }

    /**
     * Adds the payloads: large data in the cache or in a file, to which the kanban refers. A payload with several names
     * is added only once. The duplicate check searches only the last 100 entries, because payloads are added last and a
     * kanban has at most 100.
     */
    private void addPayloads() throws IOException, UnsendableException {
        for (var entry : Payloads.usable(kanban).entrySet()) {
            var reference = entry.getValue();
            String name = TransferPaths.PAYLOAD_FOLDER + "/" + reference.key();
            if (entries.stream()
                    .skip(Math.max(0, entries.size() - 100))
                    .anyMatch(item -> item.name().equals(name))) {
                continue;
            }
            if (reference.place() == Place.CACHE) {
                add(new OutgoingEntry(name, null, false, reference.bytes(), 0));
                continue;
            }
            Path file = dataFolder
                    .resolve(reference.of())
                    .resolve(TransferPaths.PAYLOAD_FOLDER)
                    .resolve(reference.key());
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) || Files.size(file) != reference.bytes()) {
                throw new UnsendableException("the file " + file + ", which holds the data of the kanban's payload '"
                        + entry.getKey() + "', is missing or has the wrong size. Send a new kanban with this payload");
            }
            add(new OutgoingEntry(
                    name,
                    new OutgoingEntry.Root(name, file),
                    false,
                    reference.bytes(),
                    Files.getLastModifiedTime(file).toMillis()));
        }
    }

    /** Returns whether the kanban has no files or payloads. */
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the total size, without holes. */
    public long totalBytes() {
        return totalBytes;
    }

    /** Returns the number of files and payloads, not counting folders. */
    public int fileCount() {
        return fileCount;
    }

    List<OutgoingEntry> entries() {
        return entries;
    }

    /** Reads a payload from the cache. */
    byte[] readCached(OutgoingEntry item, Payloads payloads) {
        String payloadName = Payloads.usable(kanban).entrySet().stream()
                .filter(entry -> item.name().endsWith(entry.getValue().key()))
                .findFirst()
                .orElseThrow()
                .getKey();
        return payloads.read(kanban, payloadName);
    }

    /** Returns a hash of all names, sizes, timestamps and holes, which determine the content of each chunk. */
    public long fingerprint() {
        MessageDigest digest = ContentHash.newDigest("SHA-256");
        for (OutgoingEntry entry : entries) {
            digest.update(entry.name().getBytes(StandardCharsets.UTF_8));
            digest.update(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                    .put((byte) 0)
                    .putLong(entry.size())
                    .putLong(entry.modifiedMillis())
                    .flip());
            for (FileHole hole : entry.holes()) {
                digest.update(ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(hole.start())
                        .putLong(hole.end())
                        .flip());
            }
        }
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    /** Releases the list, so that another kanban with very many files can be sent. */
    @Override
    public void close() {
        if (entries.size() > LARGE_LIST_ENTRIES) {
            LARGE_LIST_PERMIT.release();
        }
        entries.clear();
    }
}
