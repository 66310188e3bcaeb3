package io.aion.send.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests that PortBinder keeps retrying while its policy forbids listening. The policy returns the reason for a refusal,
 * or an empty string to allow it.
 */
class PortBinderTest {

    @Test
    void bindsAsSoonAsListeningIsAllowed() throws Exception {
        // Port 0 picks a free port. The two names appear only in messages.
        PortBinder binder =
                new PortBinder(new PortBinder.Endpoint("others", "127.0.0.1", 0, "port"), Duration.ofMillis(100));
        Queue<String> refusals = new ConcurrentLinkedQueue<>(List.of("the disk is full", "the disk is full"));
        CountDownLatch listening = new CountDownLatch(1);
        binder.open(_ -> Objects.requireNonNullElse(refusals.poll(), ""), address -> {
            binder.markOpened(address.getPort());
            listening.countDown();
        });
        assertThat(listening.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(binder.error()).isEmpty();
        binder.close();
    }
}
