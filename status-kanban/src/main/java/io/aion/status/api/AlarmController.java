package io.aion.status.api;

import io.aion.spring.Problem;
import io.aion.status.rules.RuleHost;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The alarms of this device's rules. */
@RestController
public final class AlarmController {

    private final RuleHost rules;

    public AlarmController(RuleHost rules) {
        this.rules = rules;
    }

    /** Those that are raised, oldest first. An empty list would say that all is well, so an unknown state gives 503. */
    @GetMapping("/api/board/alarms")
    public List<RuleHost.Alarm> alarms() {
        return rules.alarms()
                .orElseThrow(
                        () -> Problem.unavailable(
                                "the state of the alarms has not been read from Redis yet; if this lasts, check that Redis runs"));
    }
}
