package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.StoredLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Counts each service's error lines in memory, so that a worker can report them to its master without querying the
 * store.
 */
@RestController
public final class ErrorLineController implements LineListener {

    /** Limits memory use, because senders can use arbitrary names. */
    private static final int MAX_SERVICES = 1_000;

    private final Map<String, Long> errorCounts = new HashMap<>();

    @Override
    public synchronized void accept(List<StoredLine> lines) {
        for (StoredLine stored : lines) {
            String service = stored.line().service();
            if (stored.line().level() == LineLevel.ERROR
                    && (errorCounts.size() < MAX_SERVICES || errorCounts.containsKey(service))) {
                errorCounts.merge(service, 1L, Long::sum);
            }
        }
    }

    /** Returns the number of error lines of each service since avis-backend started. */
    @GetMapping("/api/logs/errors")
    public synchronized Map<String, Long> counts() {
        return Map.copyOf(errorCounts);
    }
}
