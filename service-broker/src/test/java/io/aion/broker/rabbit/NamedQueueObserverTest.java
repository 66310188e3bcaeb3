package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.ObservedNamedTopology;
import io.aion.spring.AionHome;
import io.aion.testing.Management;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestVirtualHost;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests on a real RabbitMQ that {@code NamedQueueObserver} returns a consistent snapshot of virtual hosts and their
 * details, while another thread keeps creating and deleting one of them.
 */
@OnRabbitMq
class NamedQueueObserverTest {

    /** With fewer polls, a deletion may never fall between listing the virtual hosts and reading their details. */
    private static final int POLLS = 60;

    @Test
    void concurrentlyDeletedVirtualHostIsObservedConsistently(TestVirtualHost own, @TempDir Path home)
            throws Exception {
        String host = own.name() + "-restless";
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Void> churn = CompletableFuture.runAsync(() -> {
            Management api = own.broker().api();
            while (!stop.get()) {
                api.put("/vhosts/" + host, Map.of());
                api.delete("/vhosts/" + host);
            }
        });
        Set<Boolean> observedExistence = new HashSet<>();
        try (ManagementApi api = new ManagementApi(URI.create(own.management()), Duration.ofSeconds(20))) {
            NamedQueueObserver observer = new NamedQueueObserver(
                    api, own.name(), "worker", new NamedHostHistory(new AionHome(home), Set::of));
            for (int i = 0; (i < POLLS || observedExistence.size() < 2) && !churn.isDone(); i++) {
                ObservedNamedTopology observed = observer.observe(Set.of(host));
                assertThat(observed.hostDetails().containsKey(host))
                        .isEqualTo(observed.virtualHosts().contains(host));
                observedExistence.add(observed.virtualHosts().contains(host));
            }
        } finally {
            stop.set(true);
            churn.join();
        }
    }
}
