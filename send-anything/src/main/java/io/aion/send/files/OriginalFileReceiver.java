package io.aion.send.files;

import com.google.protobuf.ByteString;
import io.aion.kanban.KanbanLimits;
import io.aion.kanbanpb.devices.Chunk;
import io.aion.kanbanpb.devices.DirInfo;
import io.aion.kanbanpb.devices.FileInfo;
import io.aion.programs.ContentHash;
import io.aion.send.plan.TransferPaths;
import io.aion.send.protocol.ProtocolViolationException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * Receives the files of one kanban from a device that runs aion-core, the original AION. The files arrive in sequence,
 * each with its MD5 hash. Not thread-safe.
 */
public final class OriginalFileReceiver implements AutoCloseable {

    private final IncomingFileStore fileStore;
    private final String owner;
    private final String key;
    /** The entries of {@code fileList}, in order. */
    private final List<String> entries = new ArrayList<>();
    /** The same entries as a set, for detecting name conflicts. */
    private final Set<String> usedNames = new HashSet<>();
    /** The ancestor folders of the entries. */
    private final Set<String> parents = new HashSet<>();

    private final MessageDigest digest = ContentHash.newDigest("MD5");
    private @Nullable IncomingFiles incoming;
    private int files;
    private long bytes;
    /** The folder that is being received; empty for single files. */
    private String folder = "";

    private @Nullable CurrentFile current;

    /** The file that is being received. */
    private static final class CurrentFile {
        private final String name;
        private final FileInfo info;

        private long offset;
        private int chunks;

        private CurrentFile(String name, FileInfo info) {
            this.name = name;
            this.info = info;
        }
    }

    /**
     * Creates a receiver for one kanban.
     *
     * @param owner the receiving instance
     * @param key identifies the transfer; must be a valid folder name
     */
    public OriginalFileReceiver(IncomingFileStore fileStore, String owner, String key) {
        this.fileStore = fileStore;
        this.owner = owner;
        this.key = key;
    }

    /** Returns the number of files started so far. */
    public int files() {
        return files;
    }

    /** Returns the announced size of the files started so far. */
    public long bytes() {
        return bytes;
    }

    /** Returns the number of bytes received. */
    public long receivedBytes() {
        return incoming == null ? 0 : bytes - incoming.remainingBytes();
    }

    /** Starts a file. */
    public void begin(FileInfo info) throws IOException {
        checkNoneOpen();
        String sent = targetPath(folder, info.getRelDir(), info.getName());
        String name = folder.isEmpty() ? uniqueName(sent) : sent;
        if (++files > OutgoingFiles.MAX_ITEMS) {
            throw new ProtocolViolationException(
                    "more than " + OutgoingFiles.MAX_ITEMS + " files came; pack them into one file");
        }
        if (info.getSize() < 0) {
            throw new ProtocolViolationException("file " + name + " has a negative size");
        }
        CurrentFile file = new CurrentFile(name, info);
        if (folder.isEmpty()) {
            add(name);
        }
        digest.reset();
        fileStore.reserve(incoming(), info.getSize());
        bytes += info.getSize();
        if (info.getSize() == 0) {
            write(file, ByteBuffer.allocate(0));
        }
        current = file;
    }

    /** Appends a chunk to the current file. */
    public void append(Chunk chunk) throws IOException {
        CurrentFile file = requireCurrent();
        if (chunk.getRefNum() != file.chunks) {
            throw new ProtocolViolationException("part " + chunk.getRefNum() + " of file " + file.name + " came, where "
                    + file.chunks + " was expected");
        }
        file.chunks++;
        // aion-core's protocol calls the content "context".
        ByteString content = chunk.getContext();
        if (content.isEmpty()) {
            return;
        }
        ByteBuffer bytes = content.asReadOnlyByteBuffer();
        digest.update(bytes.duplicate());
        write(file, bytes);
    }

    /** Ends the current file, and verifies its size and hash. */
    public void end(FileInfo info) throws IOException {
        CurrentFile file = requireCurrent();
        if (file.offset != file.info.getSize()) {
            throw new ProtocolViolationException(
                    "file " + file.name + " ended after " + file.offset + " of its " + file.info.getSize() + " bytes");
        }
        byte[] hash = digest.digest();
        // aion-core sends the hash before and after the content. Either one is enough.
        if (info.getHash().isEmpty() && file.info.getHash().isEmpty()) {
            throw new ProtocolViolationException("file " + file.name + " came without its MD5");
        }
        checkHash(file, info.getHash(), hash);
        checkHash(file, file.info.getHash(), hash);
        current = null;
    }

    private static void checkHash(CurrentFile file, ByteString expected, byte[] hash)
            throws ProtocolViolationException {
        if (!expected.isEmpty() && !MessageDigest.isEqual(expected.toByteArray(), hash)) {
            HexFormat hex = HexFormat.of();
            throw new ProtocolViolationException("file " + file.name + " is damaged: its MD5 is " + hex.formatHex(hash)
                    + ", not " + hex.formatHex(expected.toByteArray()));
        }
    }

    /** Starts a folder, which contains the following files. */
    public void begin(DirInfo info) throws IOException {
        checkNoneOpen();
        if (!folder.isEmpty()) {
            throw new ProtocolViolationException("a folder came within folder " + folder);
        }
        folder = uniqueName(targetPath(info.getRelParentPath(), info.getDirName()));
        incoming().write(new FileSegment(inTransfer(folder), true, 0, 0, ByteBuffer.allocate(0)));
    }

    /** Ends the current folder. */
    public void endFolder() throws IOException {
        checkNoneOpen();
        if (folder.isEmpty()) {
            throw new ProtocolViolationException("a folder ended that had not begun");
        }
        add(folder);
        folder = "";
    }

    private void add(String entry) throws ProtocolViolationException {
        if (entries.size() == KanbanLimits.GRPC.maxFiles()) {
            throw new ProtocolViolationException(
                    "more than " + KanbanLimits.GRPC.maxFiles() + " files came; send their folder instead");
        }
        entries.add(entry);
        usedNames.add(entry);
        for (int end = entry.lastIndexOf('/'); end > 0; end = entry.lastIndexOf('/', end - 1)) {
            parents.add(entry.substring(0, end));
        }
    }

    /**
     * Returns a unique name. aion-core sends only the last segment of each path, so names can collide. A colliding
     * entry gets its own folder, named after its position in {@code fileList}, as in {@code ~2/photo.jpg}.
     */
    private String uniqueName(String name) {
        String candidate = name;
        for (int number = entries.size() + 1; isTaken(candidate); number++) {
            candidate = "~" + number + "/" + name;
        }
        return candidate;
    }

    private boolean isTaken(String name) {
        return parents.contains(name) || TransferPaths.isInside(name + "/", usedNames);
    }

    /** Joins the parts to a path within the transfer's folder. Rejects a path that escapes the folder. */
    private static String targetPath(String... parts) throws ProtocolViolationException {
        String name = Arrays.stream(parts)
                .flatMap(part -> Arrays.stream(part.split("/")))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/"));
        String fault = TransferPaths.validate(inTransfer(name));
        if (!fault.isEmpty()) {
            throw new ProtocolViolationException(
                    "a file can't be called '" + FileSegment.shortened(name) + "' here: " + fault);
        }
        return name;
    }

    private static String inTransfer(String name) {
        return TransferPaths.FILES + "/" + name;
    }

    private void write(CurrentFile file, ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        incoming().write(new FileSegment(inTransfer(file.name), false, file.info.getSize(), file.offset, bytes));
        file.offset += length;
    }

    private IncomingFiles incoming() throws IOException {
        IncomingFiles existing = incoming;
        if (existing == null) {
            existing = fileStore.begin(owner, key);
            incoming = existing;
        }
        return existing;
    }

    private CurrentFile requireCurrent() throws ProtocolViolationException {
        if (current == null) {
            throw new ProtocolViolationException("a part of a file came, and no file had begun");
        }
        return current;
    }

    private void checkNoneOpen() throws ProtocolViolationException {
        if (current != null) {
            throw new ProtocolViolationException("file " + current.name + " has no end");
        }
    }

    /**
     * Syncs the files and moves them into place, after the last file.
     *
     * @param callback receives null on success, or the failure
     */
    public void finish(Consumer<@Nullable IOException> callback) throws IOException {
        checkNoneOpen();
        if (!folder.isEmpty()) {
            throw new ProtocolViolationException("folder " + folder + " has no end");
        }
        if (incoming == null) {
            callback.accept(null);
        } else {
            // This protocol has no numbered chunks, so their count is 0.
            incoming.finish(0, callback);
        }
    }

    /** Returns the final folder of the files, or the instance's folder if there are none. */
    public Path targetPath() {
        return entries.isEmpty() ? fileStore.folder(owner) : fileStore.destination(owner, key);
    }

    /** Returns the kanban's {@code fileList} with local paths. */
    public List<String> fileList() {
        return entries.stream()
                .map(entry -> targetPath().resolve(entry).toString())
                .toList();
    }

    /** Deletes the files from their final location, because their kanban was refused. */
    public void discard() throws IOException {
        if (!entries.isEmpty()) {
            FileSystemUtils.deleteRecursively(targetPath());
        }
    }

    /** Deletes the staged files. */
    @Override
    public void close() throws IOException {
        if (incoming != null) {
            fileStore.discard(incoming);
        }
    }
}
