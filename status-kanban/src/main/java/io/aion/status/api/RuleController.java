package io.aion.status.api;

import io.aion.spring.RulesRevision;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.Wanted;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.snapshots.SnapshotKeeper;
import io.aion.status.watch.LiveBoard;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The trouble of this device's rules, and erasure from their states. */
@RestController
public final class RuleController {

    private final RuleHost rules;
    private final LiveBoard board;
    private final SnapshotKeeper snapshots;

    public RuleController(RuleHost rules, LiveBoard board, SnapshotKeeper snapshots) {
        this.rules = rules;
        this.board = board;
        this.snapshots = snapshots;
    }

    /** The rules that can't judge now, each with its cause. Their alarms may be missing. */
    @GetMapping("/api/board/rules/trouble")
    public List<RuleTrouble> trouble() {
        return rules.troubles(board.stuck()).all();
    }

    /** The revision of services.yml by which the rules hand on. The service broker waits for it when it moves an edge. */
    @GetMapping(RulesRevision.PATH)
    public RulesRevision revision() {
        return new RulesRevision(rules.revision());
    }

    /** Erases what rules remember of a person, or of a microservice in a span of time. */
    @PostMapping(Wanted.RULES)
    public Erased erase(@RequestBody Wanted wanted) {
        Erased erased = rules.erase(wanted);
        if (!wanted.dryRun()) {
            snapshots.erase(wanted);
        }
        return erased;
    }
}
