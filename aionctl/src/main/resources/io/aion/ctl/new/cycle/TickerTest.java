package microservice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TickerTest {

    @Test
    void noCycleBeginsEarly() {
        long before = System.nanoTime();
        Ticker ticker = new Ticker(Duration.ofMillis(1));
        for (int i = 0; i < 100; i++) {
            long cycle = ticker.await();
            assertTrue(System.nanoTime() - before >= cycle * 1_000_000);
        }
    }

    @Test
    void aLateCycleStillRunsAndMissedCyclesAreSkipped() {
        // The arguments are the last cycle, the elapsed time and the cycle length. Cycle 4 lasts from 40 to 49.
        assertEquals(4, Ticker.next(3, 35, 10));
        assertEquals(4, Ticker.next(3, 49, 10));
        assertEquals(7, Ticker.next(3, 72, 10));
    }
}
