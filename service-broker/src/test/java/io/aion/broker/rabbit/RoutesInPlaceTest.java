package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.Files;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.RoutesFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code RoutesInPlace}, which tracks whether RabbitMQ already has the routes that services.yml gives each
 * microservice. The new file adds a route from "a" to "b". {@code record} takes the microservices whose routes are
 * still missing, and {@code publish} saves the state to a file.
 */
class RoutesInPlaceTest {

    private static final Microservice A_WITHOUT_ROUTES = Files.startup("a", 1, Map.of());
    private static final Microservice A_SENDING_TO_B = Files.startup("a", 1, Map.of("default", List.of(Files.to("b"))));
    private static final ServicesFile OLD = Files.file(A_WITHOUT_ROUTES);
    private static final ServicesFile NEW = Files.file(A_SENDING_TO_B, Files.startup("b", 1, Map.of()));

    @TempDir
    Path home;

    private Instant now = Instant.EPOCH;

    @Test
    void keepsThePreviousRoutesAcrossARestartAndReportsAWaitAfterThirtySeconds() {
        RoutesFile store = new RoutesFile(new AionHome(home));
        RoutesInPlace beforeRestart = new RoutesInPlace(store, () -> now);
        beforeRestart.record(OLD, Set.of(), Map.of());
        beforeRestart.publish(TopologyStatus.UNKNOWN);

        RoutesInPlace routes = new RoutesInPlace(store, () -> now);
        routes.setDesired(NEW);
        routes.record(NEW, Set.of("a"), Map.of());
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(routes.has(OLD, A_WITHOUT_ROUTES)).isTrue();
        assertThat(routes.has(NEW, A_SENDING_TO_B)).isFalse();
        assertThat(store.read().orElseThrow().overdue()).isEmpty();

        assertThat(routes.outdatedRoutes("a")).isEmpty();

        now = now.plusSeconds(31);
        assertThat(routes.outdatedRoutes("a")).contains(InstanceRoutes.of(OLD).fingerprint(A_WITHOUT_ROUTES));
        routes.setWaitReasons(Map.of("a", "before.c.001 still has a consumer", "other", "before.d.001 is full"));
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(store.read().orElseThrow().overdue().get("a")).endsWith("before.c.001 still has a consumer");
        routes.publish(TopologyStatus.UNKNOWN.asUnreachable(now, "connection refused", ""));
        assertThat(store.read().orElseThrow().overdue()).containsOnlyKeys("a");
        assertThat(store.read().orElseThrow().overdue().get("a")).endsWith("connection refused");

        routes.record(NEW, Set.of(), Map.of());
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(routes.has(NEW, A_SENDING_TO_B)).isTrue();
        assertThat(store.read().orElseThrow().overdue()).isEmpty();
    }

    @Test
    void keepsTheDetoursAcrossARestartAndSaysThatTheyAwaitAPlan() {
        RoutesFile store = new RoutesFile(new AionHome(home));
        Map<String, String> detours = Map.of("before.a.001.unpacked", "a");
        RoutesInPlace beforeRestart = new RoutesInPlace(store, () -> now);
        beforeRestart.setDesired(OLD);
        beforeRestart.record(OLD, Set.of(), detours);
        beforeRestart.publish(TopologyStatus.UNKNOWN);

        RoutesInPlace routes = new RoutesInPlace(store, () -> now);
        routes.setDesired(NEW);
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(store.read().orElseThrow().detours()).isEqualTo(detours);
        assertThat(store.read().orElseThrow().awaitsPlan()).isTrue();

        assertThat(routes.record(NEW, Set.of(), Map.of())).isTrue();
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(store.read().orElseThrow().detours()).isEmpty();
        assertThat(store.read().orElseThrow().awaitsPlan()).isFalse();
    }
}
