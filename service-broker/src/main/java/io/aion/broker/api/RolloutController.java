package io.aion.broker.api;

import io.aion.fleet.master.Workers;
import io.aion.fleet.rollout.Rollout.State;
import io.aion.fleet.rollout.RolloutView;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** A master's newest roll-out over HTTP. Each call answers how it stands, or 409 if its state does not allow the call. */
@RestController
@RequestMapping("/api/rollout")
public final class RolloutController {

    private final Workers workers;

    public RolloutController(Workers workers) {
        this.workers = workers;
    }

    /** The current roll-out, or else the last one. */
    @GetMapping
    public RolloutView rollout() {
        return workers.rollout();
    }

    /** No further step begins. The current one is still judged. */
    @PostMapping("/pause")
    public RolloutView pause() {
        return workers.steer(State.PAUSED);
    }

    /** Goes on after a pause, and begins anew after a take-back. */
    @PostMapping("/resume")
    public RolloutView resume() {
        return workers.steer(State.RUNNING);
    }

    /** Takes all devices back to the earlier file. */
    @PostMapping("/undo")
    public RolloutView undo() {
        return workers.steer(State.UNDONE);
    }

    /** Gives all workers the change now. If no kanban has tried it, AION still takes it back when they fail. */
    @PostMapping("/promote")
    public RolloutView promote() {
        return workers.steer(State.PROMOTED);
    }

    /** Chooses the worker that gets each change first, from the next roll-out on. Without a name, AION chooses again. */
    @PostMapping("/first")
    public RolloutView first(@RequestParam(defaultValue = "") String worker) {
        workers.chooseFirst(worker);
        return workers.rollout();
    }
}
