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

    private static final int MIN_PIECE = 8 << 10;
    private static final int MAX_PIECE = 256 << 10;

    /** The target duration of a piece. A piece delays the worker's reports, so pieces shrink on a slow link. */
    private static final Duration PIECE_TIME = Duration.ofSeconds(1);

    /** Limits the file indexes per request, because they must fit into a URL. */
    private static final int MAX_FILES_PER_CALL = 200;

    /** Calls the master. */
    interface Master {
        LinkAnswer get(String path) throws InterruptedException;
    }

    /** Thrown if the master does not respond or has assigned another part. A later fetch may succeed. */
    static final class NoAnswerException extends IOException {
        private NoAnswerException(String problem) {
            super(problem);
        }
    }

    private final ProgramStore store;
    private final Master master;
    private final String id;
    private int pieceBytes = 4 * MIN_PIECE;
    private long received;

    ProgramFetch(ProgramStore store, Master master, String id) {
        this.store = store;
        this.master = master;
        this.id = id;
    }

    long received() {
        return received;
    }

    /**
     * Downloads and verifies all missing files.
     *
     * @throws IOException with a message for the operator, if that fails
     */
    ProgramManifest run() throws IOException, InterruptedException {
        Optional<ProgramManifest> stored = store.readManifest(id);
        ProgramManifest manifest = stored.isPresent() ? stored.get() : fetchManifest();
        store.add(manifest);
        List<ProgramFile> files = manifest.files();
        List<Integer> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        long bytes = 0;
        for (int number = 0; number < files.size(); number++) {
            ProgramFile file = files.get(number);
            if (seen.add(file.hash()) && !store.hasContent(file)) {
                missing.add(number);
                bytes += file.size() - resumeOffset(file);
            }
        }
        store.requireSpace(bytes);
        int done = 0;
        while (done < missing.size()) {
            // Keep the store's cleanup from deleting this version during a long download.
            store.touch(id);
            int end = done + 1;
            // Only the first file of a request can resume, so end the request before the next partly downloaded file.
            while (end < Math.min(missing.size(), done + MAX_FILES_PER_CALL)
                    && !Files.exists(partial(files.get(missing.get(end))))) {
                end++;
            }
            done += nextPiece(files, missing.subList(done, end));
        }
        return manifest;
    }

    /** Throws unless this worker's part on the master still includes this version. */
    void checkStillAssigned() throws IOException, InterruptedException {
        // Request zero bytes. The master refuses if this worker should no longer run the version.
        get("", 0, 0);
    }

    private ProgramManifest fetchManifest() throws IOException, InterruptedException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        boolean more = true;
        while (more && text.size() <= ProgramManifest.MAX_BYTES) {
            int requested = pieceBytes;
            byte[] piece = get("", text.size(), requested);
            text.writeBytes(piece);
            more = piece.length == requested;
        }
        if (!ContentHash.of(text.toByteArray()).equals(id)) {
            throw hashMismatch("its list of files");
        }
        return ProgramManifest.parse(text.toByteArray());
    }

    /** Downloads one piece, and returns how many of the files it has completed. */
    private int nextPiece(List<ProgramFile> files, List<Integer> numbers) throws IOException, InterruptedException {
        long from = resumeOffset(files.get(numbers.getFirst()));
        int requested = pieceBytes;
        byte[] piece = get(numbers.stream().map(String::valueOf).collect(Collectors.joining(",")), from, requested);
        int used = 0;
        int completed = 0;
        for (int number : numbers) {
            ProgramFile file = files.get(number);
            if (used == requested) {
                break;
            }
            int length = (int) Math.min(file.size() - from, piece.length - used);
            try (OutputStream out = Files.newOutputStream(
                    partial(file),
                    StandardOpenOption.CREATE,
                    from == 0 ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND)) {
                out.write(piece, used, length);
            }
            used += length;
            // A full piece may end inside a file. After a short piece, an incomplete file fails the hash check below.
            if (from + length < file.size() && piece.length == requested) {
                break;
            }
            if (!store.verifyAndCommit(file)) {
                throw hashMismatch(file.path());
            }
            from = 0;
            completed++;
        }
        return completed;
    }

    /** Returns how many bytes of the file are already here, after deleting an unusable partial download. */
    private long resumeOffset(ProgramFile file) throws IOException {
        if (Files.exists(partial(file))
                && (!Files.isWritable(partial(file)) || Files.size(partial(file)) > file.size())) {
            Files.delete(partial(file));
        }
        return Files.exists(partial(file)) ? Files.size(partial(file)) : 0;
    }

    private Path partial(ProgramFile file) {
        return ProgramStore.partialPath(store.contentPath(file.hash()));
    }

    /**
     * Requests a byte range of the concatenated files, and adapts the piece size to the link's speed.
     *
     * @param files comma-separated indexes into the manifest; empty for the manifest itself
     */
    private byte[] get(String files, long from, int bytes) throws IOException, InterruptedException {
        long start = System.nanoTime();
        LinkAnswer answer = master.get("/api/programs/" + id + "?files=" + files + "&from=" + from + "&bytes=" + bytes);
        if (answer.status() != 200) {
            throw answer.status() == 503 || answer.status() == 404
                    ? new NoAnswerException(answer.problem())
                    : new IOException(answer.problem());
        }
        boolean quick = System.nanoTime() - start < PIECE_TIME.toNanos();
        pieceBytes = Math.clamp(quick ? pieceBytes * 2L : pieceBytes / 2, MIN_PIECE, MAX_PIECE);
        received += answer.body().length;
        return answer.body();
    }

    private static IOException hashMismatch(String subject) {
        return new IOException(
                subject + " arrived with a wrong hash. If that persists, apply the file on the master again");
    }
}
