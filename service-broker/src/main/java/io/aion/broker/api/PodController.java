package io.aion.broker.api;

import io.aion.broker.runtime.pods.PodFinder;
import io.aion.broker.runtime.pods.PodHealth;
import io.aion.broker.runtime.pods.PodSurvey;
import io.aion.spring.AionService;
import io.aion.spring.ProblemException;
import io.aion.spring.leadership.Leadership;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the health of AION's own pods.
 *
 * @param finder the pod finder, or {@code null} outside Kubernetes
 */
@RestController
public record PodController(@Nullable PodFinder finder, Leadership leadership) {

    /** Returns the health and version of each pod of AION's services, or an empty list outside Kubernetes. */
    @AllowedOnStandby
    @GetMapping("/api/pods")
    public List<PodHealth> pods() throws InterruptedException {
        try {
            return finder == null
                    ? List.of()
                    : PodSurvey.query(AionService.all(), finder.find(), leadership.leaderName());
        } catch (IOException e) {
            throw ProblemException.unavailable("could not list AION's pods: " + e.getMessage());
        }
    }
}
