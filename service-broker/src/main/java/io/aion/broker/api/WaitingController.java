package io.aion.broker.api;

import io.aion.broker.dead.QueueEmptier;
import io.aion.broker.dead.QueueEmptier.EmptyingProgress;
import io.aion.spring.ProblemException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Removes all kanban that wait for a microservice. They are either moved to the dead-letter queue ("set aside") or
 * deleted ("dropped"). Instances that read the microservice's queues are restarted.
 */
@RestController
public record WaitingController(QueueEmptier emptier) {

    /** Starts moving the kanban that wait for a microservice to {@code dead}. */
    @PostMapping("/api/services/{name}/waiting/set-aside")
    @ResponseStatus(HttpStatus.ACCEPTED)
    public void setAside(@PathVariable String name) {
        startEmptying(name, true);
    }

    /** Starts deleting the kanban that wait for a microservice. */
    @PostMapping("/api/services/{name}/waiting/drop")
    @ResponseStatus(HttpStatus.ACCEPTED)
    public void drop(@PathVariable String name) {
        startEmptying(name, false);
    }

    /** Returns the progress of the last request to set aside or drop waiting kanban. */
    @GetMapping("/api/services/{name}/waiting/emptying")
    public EmptyingProgress emptying(@PathVariable String name) {
        return emptier.progress(name)
                .orElseThrow(() -> ProblemException.notFound("there has been no request to empty the queues of " + name
                        + " since the service broker started"));
    }

    private void startEmptying(String name, boolean setAside) {
        if (emptier.inputQueues(name).isEmpty()) {
            throw ProblemException.notFound(
                    "there is no queue for " + name + "; GET /api/services lists the microservices");
        }
        if (!emptier.start(name, setAside)) {
            throw ProblemException.conflict(
                    "the queues of " + name + " are already being emptied; wait until that has finished");
        }
    }
}
