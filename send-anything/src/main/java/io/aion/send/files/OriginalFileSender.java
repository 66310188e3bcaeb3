package io.aion.send.files;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.kanbanpb.devices.Chunk;
import io.aion.kanbanpb.devices.DirInfo;
import io.aion.kanbanpb.devices.FileInfo;
import io.aion.kanbanpb.devices.StreamInfo;
import io.aion.kanbanpb.devices.UploadRequestCode;
import io.aion.programs.ContentHash;
import io.aion.send.plan.TransferPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Converts the files of one kanban to the messages that aion-core's server expects (see its
 * {@code cmd/send-anything/app/server.go}). Each file is read twice, because its MD5 hash precedes its content.
 */
public final class OriginalFileSender implements AutoCloseable {

    private static final int CHUNK_BYTES = 128 * 1024;
    private static final String CURRENT_FOLDER = ".";

    /** Receives the messages in order. */
    public interface MessageSink {
        /**
         * Sends a message.
         *
         * @throws IOException if the connection is closed
         */
        void send(UploadRequestCode code, Message content) throws IOException, InterruptedException;
    }

    private record HashedFile(OutgoingEntry entry, ByteString md5) {}

    /**
     * An entry of {@code fileList}.
     *
     * @param name the name on the receiving device
     * @param files the file itself, or all files below the folder
     */
    private record ListEntry(String name, OutgoingEntry root, Collection<HashedFile> files) {}

    private final OutgoingFiles outgoingFiles;
    private final List<ListEntry> entries = new ArrayList<>();
    private final ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);

    private OriginalFileSender(OutgoingFiles outgoingFiles) {
        this.outgoingFiles = outgoingFiles;
    }

    /**
     * Finds and hashes all files. This must happen before the first message, because after that message aion-core
     * delivers the kanban even if the transfer fails.
     *
     * @param dataFolder the folder {@code AION_HOME/Data}
     */
    public static OriginalFileSender prepare(Path dataFolder, Kanban kanban, Trail trail) throws UnsendableException {
        try {
            OriginalFileSender sender = new OriginalFileSender(OutgoingFiles.listBlocking(dataFolder, kanban, trail));
            try {
                sender.collectEntries(TransferPaths.relativePaths(kanban.dataPath(), kanban.fileList()));
                return sender;
            } catch (IOException | UnsendableException | RuntimeException e) {
                sender.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UnsendableException("the kanban's files can't be read: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new UnsendableException(
                    "the device runs the original AION, which puts all entries of fileList into one folder. As a result, "
                            + e.getMessage() + ". Rename the file, or list only its folder in fileList");
        }
    }

    private void collectEntries(List<String> paths) throws IOException, UnsendableException {
        List<String> names = TransferPaths.flatNames(paths);
        Map<String, OutgoingEntry> entriesByName = new HashMap<>();
        NavigableMap<String, HashedFile> filesByName = new TreeMap<>();
        for (OutgoingEntry entry : outgoingFiles.entries()) {
            entriesByName.put(entry.name(), entry);
            if (!entry.isFolder()) {
                filesByName.put(entry.name(), hash(entry));
            }
        }
        for (int i = 0; i < paths.size(); i++) {
            String name = TransferPaths.FILES_FOLDER + "/" + paths.get(i);
            OutgoingEntry root = Objects.requireNonNull(entriesByName.get(name));
            // For a folder, the range holds all names that start with "name/", because '0' is the character after '/'.
            // For a file, it holds only that file.
            var contents = root.isFolder()
                    ? filesByName.subMap(name + '/', name + '0')
                    : filesByName.subMap(name, true, name, true);
            entries.add(new ListEntry(names.get(i), root, contents.values()));
        }
    }

    private HashedFile hash(OutgoingEntry entry) throws IOException, UnsendableException {
        MessageDigest digest = ContentHash.newDigest("MD5");
        try (FileChannel in = entry.open()) {
            while (in.read(buffer.clear()) >= 0) {
                digest.update(buffer.flip());
            }
        }
        entry.checkUnchanged();
        return new HashedFile(entry, ByteString.copyFrom(digest.digest()));
    }

    /** Returns the number of files. */
    public int fileCount() {
        return entries.stream().mapToInt(entry -> entry.files().size()).sum();
    }

    /** Returns the total size, including holes, because aion-core's protocol has no sparse files. */
    public long totalBytes() {
        return entries.stream()
                .flatMap(entry -> entry.files().stream())
                .mapToLong(file -> file.entry().size())
                .sum();
    }

    /** Sends all files, followed by the end-of-stream message. */
    public void send(MessageSink sink) throws IOException, UnsendableException, InterruptedException {
        for (ListEntry entry : entries) {
            if (entry.root().isFolder()) {
                sendFolder(sink, entry);
            } else {
                sendFile(sink, entry.files().iterator().next(), CURRENT_FOLDER, entry.name());
            }
        }
        sink.send(
                UploadRequestCode.EOS,
                StreamInfo.newBuilder().setFileCount(fileCount()).build());
    }

    private void sendFolder(MessageSink sink, ListEntry entry)
            throws IOException, UnsendableException, InterruptedException {
        DirInfo folder = DirInfo.newBuilder()
                .setFileCnt(entry.files().size())
                .setDirName(entry.name())
                .setRelParentPath(CURRENT_FOLDER)
                .build();
        sink.send(UploadRequestCode.SendingDirInfo, folder);
        for (HashedFile file : entry.files()) {
            String relativePath =
                    file.entry().name().substring(entry.root().name().length() + 1);
            int slash = relativePath.lastIndexOf('/');
            sendFile(
                    sink,
                    file,
                    slash < 0 ? CURRENT_FOLDER : relativePath.substring(0, slash),
                    relativePath.substring(slash + 1));
        }
        sink.send(UploadRequestCode.EndOfSendingDir, folder);
    }

    /**
     * Sends one file. The server builds the file's path by joining the {@code relDir} of the last and the first
     * message, but it creates only the folder that the last message names. Therefore, only the last message may name
     * the subfolder.
     */
    private void sendFile(MessageSink sink, HashedFile file, String subfolder, String name)
            throws IOException, UnsendableException, InterruptedException {
        long size = file.entry().size();
        FileInfo info = FileInfo.newBuilder()
                .setName(name)
                .setRelDir(CURRENT_FOLDER)
                .setSize(size)
                .setChunkCnt(Math.toIntExact(Math.ceilDiv(size, CHUNK_BYTES)))
                .setHash(file.md5())
                .build();
        sink.send(UploadRequestCode.SendingFile_Info, info);
        try (FileChannel in = file.entry().open()) {
            for (int chunkNumber = 0; chunkNumber < info.getChunkCnt(); chunkNumber++) {
                buffer.clear();
                while (buffer.hasRemaining() && in.read(buffer) >= 0) {
                    // Read until the chunk is full or the file ends.
                }
                sink.send(
                        UploadRequestCode.SendingFile_CONT,
                        Chunk.newBuilder()
                                .setContext(ByteString.copyFrom(buffer.flip()))
                                .setName(name)
                                .setRefNum(chunkNumber)
                                .build());
            }
        }
        file.entry().checkUnchanged();
        sink.send(
                UploadRequestCode.SendingFile_EOF,
                info.toBuilder().setRelDir(subfolder).build());
    }

    @Override
    public void close() {
        outgoingFiles.close();
    }
}
