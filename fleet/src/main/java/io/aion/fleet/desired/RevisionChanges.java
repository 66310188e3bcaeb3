package io.aion.fleet.desired;

import io.aion.services.change.Change;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the changes that a revision of services.yml made. */
public final class RevisionChanges {

    private RevisionChanges() {}

    /**
     * Returns the changes from the previous revision, without secrets. Returns empty if either revision is missing or
     * is invalid in this version of AION.
     */
    public static Optional<List<Change>> of(DesiredFile file, String id) throws IOException {
        List<String> ids = file.revisions().stream().map(Revision::id).toList();
        int index = ids.indexOf(id);
        if (index < 0 || index == ids.size() - 1) {
            return Optional.empty();
        }
        Optional<SplitFile> newFile = parseRevision(file, id);
        // The IDs are sorted newest first, so the next ID is the previous revision.
        return parseRevision(file, ids.get(index + 1))
                .flatMap(oldFile ->
                        newFile.map(next -> withWorkerChanges(ApplyResult.between(oldFile, next, true, List.of()))));
    }

    /** Returns the changes on worker devices, followed by those on this device. Identical changes appear only once. */
    private static List<Change> withWorkerChanges(ApplyResult result) {
        Stream<Change> workerChanges = result.workers().stream().flatMap(worker -> worker.changes().stream());
        return Stream.concat(workerChanges, result.changes().stream())
                .distinct()
                .toList();
    }

    private static Optional<SplitFile> parseRevision(DesiredFile file, String id) throws IOException {
        return file.revisionText(id)
                .map(file::parseAccepted)
                .filter(split -> split.masterFile().isPresent());
    }
}
