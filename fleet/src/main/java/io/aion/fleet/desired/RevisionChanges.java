package io.aion.fleet.desired;

import io.aion.services.change.Change;
import io.aion.services.split.SplitFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a revision of services.yml changed. */
public final class RevisionChanges {

    private RevisionChanges() {}

    /**
     * The changes from the revision before it, without secrets. Empty if either one is not kept, or is not valid for this version
     * of AION.
     */
    public static Optional<List<Change>> of(DesiredFile file, String id) throws IOException {
        List<String> ids = file.revisions().stream().map(Revision::id).toList();
        int place = ids.indexOf(id);
        if (place < 0 || place == ids.size() - 1) {
            return Optional.empty();
        }
        Optional<SplitFile> after = parsed(file, id);
        return parsed(file, ids.get(place + 1))
                .flatMap(before ->
                        after.map(next -> withThoseOfWorkers(Applied.between(before, next, true, List.of()))));
    }

    /** What changes on workers comes first, and only once for all workers that change alike. */
    private static List<Change> withThoseOfWorkers(Applied applied) {
        Stream<Change> onWorkers = applied.workers().stream().flatMap(worker -> worker.changes().stream());
        return Stream.concat(onWorkers, applied.changes().stream()).distinct().toList();
    }

    private static Optional<SplitFile> parsed(DesiredFile file, String id) throws IOException {
        return file.revision(id)
                .map(file::parseAccepted)
                .filter(split -> split.own().isPresent());
    }
}
