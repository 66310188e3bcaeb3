package io.aion.broker.api;

import io.aion.fleet.master.Workers;
import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutView;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Shows and controls a master's latest roll-out, the staged deployment of a change to its workers. Each call returns
 * the state of the roll-out, or 409 if that state does not allow the call.
 */
@RestController
@RequestMapping("/api/rollout")
public final class RolloutController {

    private final Workers workers;

    public RolloutController(Workers workers) {
        this.workers = workers;
    }

    /** Returns the current roll-out, or else the last one. */
    @GetMapping
    public RolloutView rollout() {
        return workers.rollout();
    }

    /** Pauses the roll-out. No further step begins, but the current step is still evaluated. */
    @PostMapping("/pause")
    public RolloutView pause() {
        return workers.changeRollout(State.PAUSED);
    }

    /** Resumes a paused roll-out, or restarts one that was rolled back. */
    @PostMapping("/resume")
    public RolloutView resume() {
        return workers.changeRollout(State.RUNNING);
    }

    /** Rolls all devices back to the previous file. */
    @PostMapping("/undo")
    public RolloutView undo() {
        return workers.changeRollout(State.UNDONE);
    }

    /**
     * Delivers the change to all workers now. If no kanban has exercised the change yet, AION keeps watching the
     * workers, and rolls the change back if they fail.
     */
    @PostMapping("/promote")
    public RolloutView promote() {
        return workers.changeRollout(State.PROMOTED);
    }

    /**
     * Chooses the worker that gets each change first, starting with the next roll-out. If the name is empty, AION
     * chooses the worker.
     */
    @PostMapping("/first")
    public RolloutView first(@RequestParam(defaultValue = "") String worker) {
        workers.setFirstWorker(worker);
        return workers.rollout();
    }
}
