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

class PortBinderTest {

    @Test
    void bindsAsSoonAsListeningIsAllowed() throws Exception {
        PortBinder binder =
                new PortBinder(new PortBinder.Endpoint("others", "127.0.0.1", 0, "port"), Duration.ofMillis(100));
        Queue<String> refusedHosts = new ConcurrentLinkedQueue<>(List.of("the disk is full", "the disk is full"));
        CountDownLatch listening = new CountDownLatch(1);
        binder.open(_ -> Objects.requireNonNullElse(refusedHosts.poll(), ""), address -> {
            binder.markOpened(address.getPort());
            listening.countDown();
        });
        assertThat(listening.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(binder.error()).isEmpty();
        binder.close();
    }
}
