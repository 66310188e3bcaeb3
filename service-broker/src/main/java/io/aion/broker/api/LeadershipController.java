package io.aion.broker.api;

import io.aion.spring.leadership.Leadership;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the state of the leader election. */
@RestController
@AllowedOnStandby
public record LeadershipController(Leadership election) {

    /** Returns whether this service broker is active or on standby. */
    @GetMapping("/api/leadership")
    public LeadershipView leadership() {
        return new LeadershipView(election.name(), election.isLeader(), election.leaderName());
    }

    /**
     * The leader election as one service broker sees it.
     *
     * @param name the name of the responding service broker
     * @param acts whether the responding service broker is the active one (the leader)
     * @param leader the name of the active service broker; empty if unknown
     */
    public record LeadershipView(String name, boolean acts, String leader) {}
}
