package io.aion.fleet.workers;

import io.aion.programs.ContentHash;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.spring.programs.ProgramStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Downloads the missing files of one program version from the master, in pieces. A piece is a byte range of several
 * concatenated files. An interrupted download resumes.
 *
 * <p>This class runs on a worker, a device that the master manages. The worker's <em>part</em> is the services.yml that
 * the master generates for it. The part names the versions that the worker may download. A version's manifest lists its
 * files, and the manifest's hash is the version's ID.
 */
final class ProgramFetch {

    private static final int MIN_PIECE_BYTES = 8 << 10;
    private static final int MAX_PIECE_BYTES = 256 << 10;

    /** The target duration of a piece. A piece delays the worker's reports, so pieces shrink on a slow link. */
    private static final Duration TARGET_PIECE_DURATION = Duration.ofSeconds(1);

    /** Limits the file indexes per request, because they must fit into a URL. */
    private static final int MAX_FILES_PER_CALL = 200;

    /** Calls the master. */
    interface MasterClient {
        LinkAnswer get(String path) throws InterruptedException;
    }

    /** Thrown if the master does not respond or has assigned another part. A later fetch may succeed. */
    static final class NoAnswerException extends IOException {
        private NoAnswerException(String problem) {
            super(problem);
        }
    }

    private final ProgramStore store;
    private final MasterClient master;
    private final String versionId;
    private int pieceBytes = 4 * MIN_PIECE_BYTES;
    private long bytesReceived;

    ProgramFetch(ProgramStore store, MasterClient master, String versionId) {
        this.store = store;
        this.master = master;
        this.versionId = versionId;
    }

    long bytesReceived() {
        return bytesReceived;
    }

    /**
     * Downloads and verifies all missing files.
     *
     * @throws IOException with a message for the operator, if that fails
     */
    ProgramManifest download() throws IOException, InterruptedException {
        Optional<ProgramManifest> stored = store.readManifest(versionId);
        ProgramManifest manifest = stored.isPresent() ? stored.get() : fetchManifest();
        store.add(manifest);
        List<ProgramFile> files = manifest.files();
        List<Integer> missingIndexes = new ArrayList<>();
        Set<String> seenHashes = new HashSet<>();
        long requiredBytes = 0;
        for (int index = 0; index < files.size(); index++) {
            ProgramFile file = files.get(index);
            if (seenHashes.add(file.hash()) && !store.hasContent(file)) {
                missingIndexes.add(index);
                requiredBytes += file.size() - resumeOffset(file);
            }
        }
        store.requireSpace(requiredBytes);
        int completedCount = 0;
        while (completedCount < missingIndexes.size()) {
            // Keep the store's cleanup from deleting this version during a long download.
            store.touch(versionId);
            int end = completedCount + 1;
            // Only the first file of a request can resume, so end the request before the next partly downloaded file.
            while (end < Math.min(missingIndexes.size(), completedCount + MAX_FILES_PER_CALL)
                    && !Files.exists(partialPath(files.get(missingIndexes.get(end))))) {
                end++;
            }
            completedCount += downloadPiece(files, missingIndexes.subList(completedCount, end));
        }
        return manifest;
    }

    /** Throws unless this worker's part on the master still includes this version. */
    void checkStillAssigned() throws IOException, InterruptedException {
        // Request zero bytes. The master refuses if this worker should no longer run the version.
        requestRange("", 0, 0);
    }

    private ProgramManifest fetchManifest() throws IOException, InterruptedException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        boolean hasMore = true;
        while (hasMore && text.size() <= ProgramManifest.MAX_BYTES) {
            int requestedBytes = pieceBytes;
            byte[] piece = requestRange("", text.size(), requestedBytes);
            text.writeBytes(piece);
            hasMore = piece.length == requestedBytes;
        }
        if (!ContentHash.of(text.toByteArray()).equals(versionId)) {
            throw hashMismatchError("the folder's file list");
        }
        return ProgramManifest.parse(text.toByteArray());
    }

    /** Downloads one piece, and returns how many of the files it has completed. */
    private int downloadPiece(List<ProgramFile> files, List<Integer> indexes) throws IOException, InterruptedException {
        long fileOffset = resumeOffset(files.get(indexes.getFirst()));
        int requestedBytes = pieceBytes;
        byte[] piece = requestRange(
                indexes.stream().map(String::valueOf).collect(Collectors.joining(",")), fileOffset, requestedBytes);
        int pieceOffset = 0;
        int completed = 0;
        for (int index : indexes) {
            ProgramFile file = files.get(index);
            if (pieceOffset == requestedBytes) {
                break;
            }
            int length = (int) Math.min(file.size() - fileOffset, piece.length - pieceOffset);
            try (OutputStream out = Files.newOutputStream(
                    partialPath(file),
                    StandardOpenOption.CREATE,
                    fileOffset == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND)) {
                out.write(piece, pieceOffset, length);
            }
            pieceOffset += length;
            // A full piece may end inside a file. After a short piece, an incomplete file fails the hash check below.
            if (fileOffset + length < file.size() && piece.length == requestedBytes) {
                break;
            }
            if (!store.verifyAndCommit(file)) {
                throw hashMismatchError(file.path());
            }
            fileOffset = 0;
            completed++;
        }
        return completed;
    }

    /** Returns how many bytes of the file are already here, after deleting an unusable partial download. */
    private long resumeOffset(ProgramFile file) throws IOException {
        if (Files.exists(partialPath(file))
                && (!Files.isWritable(partialPath(file)) || Files.size(partialPath(file)) > file.size())) {
            Files.delete(partialPath(file));
        }
        return Files.exists(partialPath(file)) ? Files.size(partialPath(file)) : 0;
    }

    private Path partialPath(ProgramFile file) {
        return ProgramStore.partialPath(store.contentPath(file.hash()));
    }

    /**
     * Requests a byte range of the concatenated files, and adapts the piece size to the link's speed.
     *
     * @param fileIndexes comma-separated indexes into the manifest; empty for the manifest itself
     */
    private byte[] requestRange(String fileIndexes, long offset, int length) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        LinkAnswer answer = master.get(
                "/api/programs/" + versionId + "?files=" + fileIndexes + "&from=" + offset + "&bytes=" + length);
        if (answer.status() != 200) {
            throw answer.status() == 503 || answer.status() == 404
                    ? new NoAnswerException(answer.errorMessage())
                    : new IOException(answer.errorMessage());
        }
        boolean isFast = System.nanoTime() - startNanos < TARGET_PIECE_DURATION.toNanos();
        pieceBytes = Math.clamp(isFast ? pieceBytes * 2L : pieceBytes / 2, MIN_PIECE_BYTES, MAX_PIECE_BYTES);
        bytesReceived += answer.body().length;
        return answer.body();
    }

    private static IOException hashMismatchError(String subject) {
        return new IOException(
                subject
                        + " arrived with a wrong hash, so the download is corrupt. If this error persists, run 'aionctl apply' on the master again");
    }
}
