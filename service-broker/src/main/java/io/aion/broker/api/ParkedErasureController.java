package io.aion.broker.api;

import io.aion.broker.dead.DeadLetters;
import io.aion.broker.dead.ParkedKanban;
import io.aion.kanban.Trail;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Erases the parked kanban (failed or unroutable messages) that an erasure request selects. A kanban matches by its ID,
 * by the ID of a parent, or by its content.
 */
@RestController
public record ParkedErasureController(DeadLetters deadLetters) {

    /**
     * Erases the matching kanban from {@code dead} and {@code unrouted} in all virtual hosts. A dry run only counts
     * them.
     */
    @PostMapping(ErasureCriteria.PARKED_PATH)
    public ErasureResponse erase(@RequestBody ErasureCriteria request) throws IOException {
        ErasureCriteria.ItemMatcher matcher = request.new ItemMatcher();
        Set<String> ids = new HashSet<>(request.kanban());
        long erasedCount = 0;
        long previousCount;
        do {
            previousCount = erasedCount;
            erasedCount += deadLetters.erase(parked -> matches(matcher, ids, parked), request.dryRun());
            // Erasing may make room for kanban that were not read yet.
        } while (erasedCount > previousCount && deadLetters.hasMore() && !request.dryRun());
        return new ErasureResponse(
                erasedCount,
                deadLetters.hasMore()
                        ? "the dead-letter queue has more kanban than AION can search, so some were not checked for erasure. Resend or drop some kanban"
                                + " with 'aionctl dead', then erase again"
                        : "");
    }

    private static boolean matches(ErasureCriteria.ItemMatcher matcher, Set<String> ids, ParkedKanban parked) {
        Trail trail = parked.trail();
        Instant sentAt = Instant.EPOCH.plus(trail.sent(), ChronoUnit.MICROS);
        return ids.contains(trail.id())
                || trail.parents().stream().anyMatch(ids::contains)
                // A body that could not be decoded as a kanban is matched as plain text.
                || (parked.kanban() == null
                        ? matcher.matchesLine(parked.text(), trail.service(), sentAt)
                        : matcher.matchesKanban(parked.kanban().metadata(), trail.service(), sentAt));
    }
}
