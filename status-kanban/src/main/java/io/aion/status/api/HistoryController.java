package io.aion.status.api;

import io.aion.status.history.BoardHistory;
import io.aion.status.history.KeptCycles;
import io.aion.status.history.LastDay;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The past of the board. */
@RestController
public final class HistoryController {

    private final BoardHistory history;

    public HistoryController(BoardHistory history) {
        this.history = history;
    }

    /**
     * The counts of the last day.
     *
     * @param service only this microservice; empty for all
     */
    @GetMapping("/api/board/history")
    public LastDay lastDay(@RequestParam(defaultValue = "") String service) {
        return history.lastDay(name -> service.isEmpty() || service.equals(name));
    }

    /** The best share on time that this device has reached for each length of a cycle. */
    @GetMapping("/api/board/cycles/kept")
    public List<KeptCycles.Kept> keptCycles() {
        return history.keptCycles().all();
    }
}
