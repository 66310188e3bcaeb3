package io.aion.broker.runtime;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.AionHome;
import io.aion.spring.Notices;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code HangWatch} kills a built-in connector whose heartbeat has stopped, with a real process and the real
 * heartbeat module. Each check counts as 10 s. The test triggers the checks itself, so it need not wait for minutes.
 */
class HangWatchTest extends RealProcesses {

    /** Beats once at the start, and once more for each SIGUSR1. */
    private static final String PROGRAM = """
            import signal
            from readymade import heartbeat
            heart = heartbeat.Heartbeat()
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
            for count in range(1, 99):
                heart.beat()
                print("beat", count, flush=True)
                signal.sigwait([signal.SIGUSR1])
            """;

    @Test
    void killsOnlyAfterTwoMinutesWithoutABeat() throws Exception {
        String modules = Path.of("../microservices").toAbsolutePath().toString();
        start("exec python3 -B -c \"$PROGRAM\"", Map.of("PROGRAM", PROGRAM, "PYTHONPATH", modules));
        long pid = awaitPid();
        HangWatch watch = new HangWatch(new Notices(new AionHome(home)));
        await().until(() -> log().contains("beat 1") && !ProcessTable.isBusy(pid));
        // The first check sees the beat, and the other 11 add up to 110 s.
        runChecks(watch, 12);
        new ProcessBuilder("sh", "-c", "kill -USR1 " + pid).start().waitFor();
        await().until(() -> log().contains("beat 2") && !ProcessTable.isBusy(pid));
        runChecks(watch, 12);
        assertThat(home.resolve("notices")).doesNotExist();

        runChecks(watch, 1);

        assertThat(awaitEnd().code()).hasValue(137); // 128 + SIGKILL
        assertThat(home.resolve("notices/restarted.sensor-001")).content().contains("hung");
    }

    @Test
    void leavesAProgramWithoutAHeartbeatAlone() {
        start("exec sleep 1000", Map.of());
        awaitPid();
        runChecks(new HangWatch(new Notices(new AionHome(home))), 100);
        assertThat(home.resolve("notices")).doesNotExist();
    }

    private void runChecks(HangWatch watch, int times) {
        for (int i = 0; i < times; i++) {
            watch.check(runtime.observe());
        }
    }
}
