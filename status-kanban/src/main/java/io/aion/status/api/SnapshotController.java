package io.aion.status.api;

import io.aion.spring.ProblemException;
import io.aion.status.rules.group.RuleSnapshot;
import io.aion.status.snapshots.SnapshotStore;
import io.aion.status.snapshots.SnapshotSummary;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves snapshots of the state of this device's rules, for {@code aionctl try} and {@code replay}. A rule is a
 * built-in microservice that runs inside this process.
 */
@RestController
public record SnapshotController(SnapshotStore store) {

    /** Lists the stored snapshots of the rules' state, oldest first. */
    @GetMapping("/api/board/snapshots")
    public List<SnapshotSummary> snapshots() {
        return store.list();
    }

    /**
     * Returns the state of every rule in one snapshot. The format of an entry's value depends on the rule.
     *
     * @param at the timestamp that identifies the snapshot, as listed by {@link #snapshots}
     */
    @GetMapping("/api/board/snapshots/{at}")
    public List<RuleSnapshot> snapshot(@PathVariable long at) {
        return store.list().stream()
                .filter(summary -> summary.at() == at)
                .findFirst()
                .flatMap(store::read)
                .orElseThrow(() ->
                        ProblemException.notFound("there is no snapshot of the rules' state with the timestamp " + at));
    }
}
