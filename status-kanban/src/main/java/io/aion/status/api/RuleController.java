package io.aion.status.api;

import io.aion.spring.RulesRevision;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.snapshots.SnapshotScheduler;
import io.aion.status.watch.LiveBoard;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Reports problems of this device's rules, and erases data from their state. A rule is a built-in microservice that
 * runs inside this process.
 */
@RestController
public record RuleController(RuleHost rules, LiveBoard board, SnapshotScheduler snapshots) {

    /** Lists the rules that currently can't evaluate their input, with the cause. These rules may miss alarms. */
    @GetMapping("/api/board/rules/trouble")
    public List<RuleTrouble> trouble() {
        return rules.troubles(board.stuckQueues()).all();
    }

    /**
     * Returns the revision of services.yml by which the rules route their output. When a route changes, the service
     * broker waits until the rules use the new revision.
     */
    @GetMapping(RulesRevision.PATH)
    public RulesRevision revision() {
        return new RulesRevision(rules.revision(), rules.readyFor());
    }

    /** Erases the rule state that concerns a person, or a microservice within a time range. */
    @PostMapping(ErasureCriteria.RULE_STATES_PATH)
    public ErasureResponse erase(@RequestBody ErasureCriteria request) {
        ErasureResponse response = rules.erase(request);
        if (!request.dryRun()) {
            snapshots.erase(request);
        }
        return response;
    }
}
