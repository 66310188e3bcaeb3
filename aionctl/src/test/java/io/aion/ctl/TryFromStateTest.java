package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests which state snapshot a dry run ({@code aionctl try}) starts from, and which logged messages (kanban) it adds to
 * that state. The rule "total" keeps a running sum of the parts that the press reports, and {@code aion} is a fake
 * server. {@code TrialStateTest} in system-tests uses a real device.
 */
class TryFromStateTest extends CommandTest {

    private static final Instant SNAPSHOT = Instant.parse("2026-11-22T10:00:00Z");
    private static final String FILE = """
            microservices:
              press: {nextService: {default: [{name: total}]}}
              total:
                readyMade: {compute: {keep: {sum: 0}, set: {sum: sum + parts}}}
                nextService: {default: [{name: history}]}
              history: {always: yes}
            """;

    /**
     * Stubs a snapshot whose sum of 100 includes the first kanban. The second kanban is still queued when the snapshot
     * is taken, and the third is sent before the compared time range.
     */
    @BeforeEach
    void stubDevice() throws IOException {
        Files.writeString(Path.of(file()), FILE);
        aion.text("GET /api/file", FILE);
        aion.on(
                "GET /api/kanban/lag",
                200,
                "{\"behind\": false, \"storedUntil\": \"" + SNAPSHOT.plusSeconds(30) + "\"}");
        aion.on(
                "GET /api/board/snapshots",
                200,
                "[{\"at\": " + SNAPSHOT.toEpochMilli() + ", \"blank\": false, \"idle\": false}]");
        // "taken" is the send time, in microseconds, of the last kanban that the snapshot includes.
        aion.on("GET /api/board/snapshots/" + SNAPSHOT.toEpochMilli(), 200, """
                [{"instance": {"service": "total", "number": 1}, "kind": "compute", "taken": {"press.1": %d},
                  "entries": {"\\n\\n": {"value": {"fields": {"sum": 100}, "changed": 1}, "due": %d, "evictable": false}}}]
                """.formatted(
                        SNAPSHOT.minusSeconds(5).toEpochMilli() * 1_000, Long.MAX_VALUE));
        stubLog(-60, -30);
        stubLog(
                -30,
                30,
                // 114 = 100 in the snapshot + 2 + 4 + 8
                entry(20, "total", "8, \"sum\": 114"),
                entry(20, "press", "8"),
                entry(5, "press", "4"),
                entry(-1, "press", "2"),
                entry(-5, "press", "1"));
    }

    @Test
    void eachKanbanSinceTheSnapshotCountsOnceAndOnlyTheTimeRangeIsCompared() {
        aion.on("GET /api/kanban?limit=1&to=" + SNAPSHOT, 200, "{\"kanban\": [{}]}");

        CommandResult result = run("try", "-f", file(), "--run=total", "--since=" + SNAPSHOT.plusSeconds(10));

        assertThat(result.out())
                .as(result.err())
                .startsWith("1 kanban")
                .contains("finished 1, and would produce the same outputs");
        assertThat(result.code()).isZero();
    }

    @Test
    void replayRefusesIfTheLogNoLongerReachesBackToTheSnapshot() {
        aion.on("GET /api/kanban?limit=1&to=" + SNAPSHOT, 200, "{\"kanban\": []}");

        assertThat(run("replay", "--to=history", "-y", "--since=" + SNAPSHOT.plusSeconds(10))
                        .err())
                .contains(
                        "nothing was sent: AION does not know which field values the rule total had stored at the start of the time range");
    }

    @Test
    void timeRangeBeforeTheFirstSnapshotGetsTheEarliestPossibleStart() {
        aion.on("GET /api/kanban?limit=1&to=" + SNAPSHOT, 200, "{\"kanban\": [{}]}");

        assertThat(run("try", "-f", file(), "--run=total", "--since=" + SNAPSHOT.minusSeconds(60))
                        .err())
                .contains("does not know the state of total", "--since " + SNAPSHOT);
    }

    /** Stubs the logged kanban of a time range, given in seconds relative to the snapshot. */
    private void stubLog(int from, int to, String... newestFirst) {
        aion.on(
                "GET /api/kanban?limit=1000&from=%s&to=%s&receipts=false"
                        .formatted(SNAPSHOT.plusSeconds(from), SNAPSHOT.plusSeconds(to)),
                200,
                "{\"next\": null, \"kanban\": [" + String.join(",", newestFirst) + "]}");
    }

    /** Returns a logged kanban that was sent {@code second} seconds after the snapshot. */
    private static String entry(int second, String service, String parts) {
        return """
                {"id": "%2$s%1$d", "flow": "%1$d", "service": "%2$s", "number": 1, "key": "default", "at": "%3$s", "metadata": {"parts": %4$s}}""".formatted(second, service, SNAPSHOT.plusSeconds(second), parts);
    }
}
