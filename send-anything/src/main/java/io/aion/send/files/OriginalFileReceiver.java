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
    private final String transferKey;
    /** The entries of {@code fileList}, in order. */
    private final List<String> fileListEntries = new ArrayList<>();
    /** The same entries as a set, for detecting name conflicts. */
    private final Set<String> usedNames = new HashSet<>();
    /** The ancestor folders of the entries. */
    private final Set<String> parentFolders = new HashSet<>();

    private final MessageDigest digest = ContentHash.newDigest("MD5");
    private @Nullable IncomingFiles incoming;
    private int fileCount;
    private long announcedBytes;
    /** The folder that is being received; empty for single files. */
    private String currentFolder = "";

    private @Nullable CurrentFile currentFile;

    /** The file that is being received. */
    private static final class CurrentFile {
        private final String name;
        private final FileInfo info;

        private long offset;
        private int chunkCount;

        private CurrentFile(String name, FileInfo info) {
            this.name = name;
            this.info = info;
        }
    }

    /**
     * Creates a receiver for one kanban.
     *
     * @param owner the receiving instance
     * @param transferKey identifies the transfer; must be a valid folder name
     */
    public OriginalFileReceiver(IncomingFileStore fileStore, String owner, String transferKey) {
        this.fileStore = fileStore;
        this.owner = owner;
        this.transferKey = transferKey;
    }

    /** Returns the number of files started so far. */
    public int fileCount() {
        return fileCount;
    }

    /** Returns the announced size of the files started so far. */
    public long announcedBytes() {
        return announcedBytes;
    }

    /** Returns the number of bytes received. */
    public long receivedBytes() {
        return incoming == null ? 0 : announcedBytes - incoming.remainingBytes();
    }

    /** Starts a file. */
    public void begin(FileInfo info) throws IOException {
        checkNoFileOpen();
        String sentName = joinPath(currentFolder, info.getRelDir(), info.getName());
        String name = currentFolder.isEmpty() ? uniqueName(sentName) : sentName;
        if (++fileCount > OutgoingFiles.MAX_ENTRIES) {
            throw new ProtocolViolationException(
                    "more than " + OutgoingFiles.MAX_ENTRIES + " files were sent; put them into one archive");
        }
        if (info.getSize() < 0) {
            throw new ProtocolViolationException("file " + name + " has a negative size");
        }
        CurrentFile file = new CurrentFile(name, info);
        if (currentFolder.isEmpty()) {
            addEntry(name);
        }
        digest.reset();
        fileStore.reserve(getOrBeginTransfer(), info.getSize());
        announcedBytes += info.getSize();
        if (info.getSize() == 0) {
            write(file, ByteBuffer.allocate(0));
        }
        currentFile = file;
    }

    /** Appends a chunk to the current file. */
    public void append(Chunk chunk) throws IOException {
        CurrentFile file = requireCurrentFile();
        if (chunk.getRefNum() != file.chunkCount) {
            throw new ProtocolViolationException("chunk " + chunk.getRefNum() + " of file " + file.name
                    + " arrived, but chunk " + file.chunkCount + " was expected");
        }
        file.chunkCount++;
        // aion-core's protocol calls the content "context".
        ByteString content = chunk.getContext();
        if (content.isEmpty()) {
            return;
        }
        ByteBuffer data = content.asReadOnlyByteBuffer();
        digest.update(data.duplicate());
        write(file, data);
    }

    /** Ends the current file, and verifies its size and hash. */
    public void end(FileInfo info) throws IOException {
        CurrentFile file = requireCurrentFile();
        if (file.offset != file.info.getSize()) {
            throw new ProtocolViolationException(
                    "file " + file.name + " ended after " + file.offset + " of its " + file.info.getSize() + " bytes");
        }
        byte[] hash = digest.digest();
        // aion-core sends the hash before and after the content. Either one is enough.
        if (info.getHash().isEmpty() && file.info.getHash().isEmpty()) {
            throw new ProtocolViolationException("file " + file.name + " arrived without its MD5");
        }
        checkHash(file, info.getHash(), hash);
        checkHash(file, file.info.getHash(), hash);
        currentFile = null;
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
        checkNoFileOpen();
        if (!currentFolder.isEmpty()) {
            throw new ProtocolViolationException(
                    "the sender started a new folder before it had finished sending folder " + currentFolder);
        }
        currentFolder = uniqueName(joinPath(info.getRelParentPath(), info.getDirName()));
        getOrBeginTransfer().write(new FileSegment(toTransferPath(currentFolder), true, 0, 0, ByteBuffer.allocate(0)));
    }

    /** Ends the current folder. */
    public void endFolder() throws IOException {
        checkNoFileOpen();
        if (currentFolder.isEmpty()) {
            throw new ProtocolViolationException(
                    "received an end-of-folder message without a preceding start-of-folder message");
        }
        addEntry(currentFolder);
        currentFolder = "";
    }

    private void addEntry(String entry) throws ProtocolViolationException {
        if (fileListEntries.size() == KanbanLimits.GRPC.maxFiles()) {
            throw new ProtocolViolationException("more than " + KanbanLimits.GRPC.maxFiles()
                    + " files were sent with one kanban; list their folder in fileList instead");
        }
        fileListEntries.add(entry);
        usedNames.add(entry);
        for (int slashIndex = entry.lastIndexOf('/');
                slashIndex > 0;
                slashIndex = entry.lastIndexOf('/', slashIndex - 1)) {
            parentFolders.add(entry.substring(0, slashIndex));
        }
    }

    /**
     * Returns a unique name. aion-core sends only the last segment of each path, so names can collide. A colliding
     * entry gets its own folder, named after its position in {@code fileList}, as in {@code ~2/photo.jpg}.
     */
    private String uniqueName(String name) {
        String candidate = name;
        for (int number = fileListEntries.size() + 1; isTaken(candidate); number++) {
            candidate = "~" + number + "/" + name;
        }
        return candidate;
    }

    private boolean isTaken(String name) {
        return parentFolders.contains(name) || TransferPaths.isInside(name + "/", usedNames);
    }

    /** Joins the parts to a path within the transfer's folder. Rejects a path that escapes the folder. */
    private static String joinPath(String... parts) throws ProtocolViolationException {
        String name = Arrays.stream(parts)
                .flatMap(part -> Arrays.stream(part.split("/")))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/"));
        String nameError = TransferPaths.validationError(toTransferPath(name));
        if (!nameError.isEmpty()) {
            throw new ProtocolViolationException(
                    "a file can't be called '" + FileSegment.abbreviate(name) + "' here: " + nameError);
        }
        return name;
    }

    private static String toTransferPath(String name) {
        return TransferPaths.FILES_FOLDER + "/" + name;
    }

    private void write(CurrentFile file, ByteBuffer data) throws IOException {
        int length = data.remaining();
        getOrBeginTransfer()
                .write(new FileSegment(toTransferPath(file.name), false, file.info.getSize(), file.offset, data));
        file.offset += length;
    }

    private IncomingFiles getOrBeginTransfer() throws IOException {
        IncomingFiles transfer = incoming;
        if (transfer == null) {
            transfer = fileStore.begin(owner, transferKey);
            incoming = transfer;
        }
        return transfer;
    }

    private CurrentFile requireCurrentFile() throws ProtocolViolationException {
        if (currentFile == null) {
            throw new ProtocolViolationException("received file data without a preceding start-of-file message");
        }
        return currentFile;
    }

    private void checkNoFileOpen() throws ProtocolViolationException {
        if (currentFile != null) {
            throw new ProtocolViolationException("file " + currentFile.name + " was not sent completely");
        }
    }

    /**
     * Syncs the files and moves them into place, after the last file.
     *
     * @param callback receives null on success, or the failure
     */
    public void finish(Consumer<@Nullable IOException> callback) throws IOException {
        checkNoFileOpen();
        if (!currentFolder.isEmpty()) {
            throw new ProtocolViolationException("folder " + currentFolder + " was not sent completely");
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
        return fileListEntries.isEmpty() ? fileStore.instanceFolder(owner) : fileStore.destination(owner, transferKey);
    }

    /** Returns the kanban's {@code fileList} with local paths. */
    public List<String> fileList() {
        return fileListEntries.stream()
                .map(entry -> targetPath().resolve(entry).toString())
                .toList();
    }

    /** Deletes the files from their final location, because their kanban was refused. */
    public void discard() throws IOException {
        if (!fileListEntries.isEmpty()) {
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
