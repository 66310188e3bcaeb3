package io.aion.status.api;

import io.aion.kanban.Kanban;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.status.statics.StaticEntry;
import io.aion.status.statics.StaticStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Erases personal data from the static kanban, which are messages retained under a topic. A request selects either the
 * kanban that mention a person, or those that refer to a microservice's files within a time range.
 */
@RestController
public record StaticErasureController(StaticStore store) {

    /** The maximum number of kanban that one call erases. The next call continues with the rest. */
    private static final int MAX_ERASED_PER_CALL = 1_000;
    /**
     * Matches an instance's data directory, {@code Data/SERVICE_NUMBER}. That path is the only indication of which
     * microservice owns a static kanban.
     */
    private static final Pattern DATA_DIRECTORY = Pattern.compile("(?:^|/)Data/([^/]+)_[0-9]+(?:/|$)");

    /**
     * Erases the matching static kanban and returns their files. A dry run returns the files too, so that the caller
     * can delete them first.
     */
    @PostMapping(ErasureCriteria.STATIC_KANBAN_PATH)
    public ErasureResponse erase(@RequestBody ErasureCriteria request) {
        ErasureCriteria.ItemMatcher matcher = request.new ItemMatcher();
        List<String> files = new ArrayList<>();
        long[] matchCount = {0};
        store.forEach((topic, entry) -> {
            // A dry run counts all matches, but lists only the files of the kanban that one call would erase. A real
            // run counts only the kanban that it has deleted.
            if ((request.dryRun() || matchCount[0] < MAX_ERASED_PER_CALL) && matches(matcher, entry)) {
                matchCount[0] += request.dryRun() || store.delete(topic, entry.id()) ? 1 : 0;
                if (matchCount[0] <= MAX_ERASED_PER_CALL) {
                    files.addAll(filePaths(entry.kanban()));
                }
            }
        });
        return new ErasureResponse(matchCount[0], "", files);
    }

    private static List<String> filePaths(Kanban kanban) {
        String folder = kanban.dataPath();
        return kanban.fileList().stream()
                .flatMap(name -> {
                    Stream<String> inFolder = Stream.of(folder + "/" + name);
                    return name.startsWith("/") || folder.isEmpty()
                            ? Stream.of(name)
                            // The path may also be relative to AION's home, so return both candidates.
                            : name.startsWith("Data/") ? Stream.concat(Stream.of(name), inFolder) : inFolder;
                })
                .toList();
    }

    private static boolean matches(ErasureCriteria.ItemMatcher matcher, StaticEntry entry) {
        Kanban kanban = entry.kanban();
        // A Redis stream ID is <milliseconds>-<sequence>.
        Instant storedAt = Instant.ofEpochMilli(
                Long.parseLong(entry.id().substring(0, entry.id().indexOf('-'))));
        // Test the kanban for each microservice that owns one of its paths, and once without an owner ("").
        return Stream.concat(Stream.of("", kanban.dataPath()), kanban.fileList().stream())
                .map(StaticErasureController::ownerOf)
                .distinct()
                .anyMatch(service -> matcher.matchesKanban(kanban.metadata(), service, storedAt));
    }

    private static String ownerOf(String path) {
        Matcher matcher = DATA_DIRECTORY.matcher(path);
        return matcher.find() ? matcher.group(1) : "";
    }
}
