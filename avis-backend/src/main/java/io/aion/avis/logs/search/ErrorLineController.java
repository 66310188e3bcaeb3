package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.StoredLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts the error lines of each service as they come in. A worker reports them to its master, without asking the store. */
@RestController
public final class ErrorLineController implements LineListener {

    /** Any sender may make up names. */
    private static final int MOST_SERVICES = 1_000;

    private final Map<String, Long> counts = new HashMap<>();

    @Override
    public synchronized void accept(List<StoredLine> lines) {
        for (StoredLine stored : lines) {
            String service = stored.line().service();
            if (stored.line().level() == Level.ERROR
                    && (counts.size() < MOST_SERVICES || counts.containsKey(service))) {
                counts.merge(service, 1L, Long::sum);
            }
        }
    }

    /** By service, since avis-backend has started. */
    @GetMapping("/api/logs/errors")
    public synchronized Map<String, Long> counts() {
        return Map.copyOf(counts);
    }
}
