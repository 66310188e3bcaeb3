package io.aion.status.api;

import io.aion.status.history.BestCycleStore;
import io.aion.status.history.BoardHistory;
import io.aion.status.history.LastDay;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the history of the board, which is the live status of all instances. */
@RestController
public record HistoryController(BoardHistory history) {

    /**
     * Returns the counts of the last 24 hours.
     *
     * @param service the microservice to report on; empty for all
     */
    @GetMapping("/api/board/history")
    public LastDay lastDay(@RequestParam(defaultValue = "") String service) {
        return history.lastDay(name -> service.isEmpty() || service.equals(name));
    }

    /** Returns the best on-time percentage that this device has reached for each cycle length. */
    @GetMapping("/api/board/cycles/kept")
    public List<BestCycleStore.BestCycle> keptCycles() {
        return history.bestCycles().all();
    }
}
