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

class RoutesInPlaceTest {

    private static final Microservice ALONE = Files.startup("a", 1, Map.of());
    private static final Microservice SENDER = Files.startup("a", 1, Map.of("default", List.of(Files.to("b"))));
    private static final ServicesFile OLD = Files.file(ALONE);
    private static final ServicesFile NEW = Files.file(SENDER, Files.startup("b", 1, Map.of()));

    @TempDir
    Path home;

    private Instant now = Instant.EPOCH;

    @Test
    void keepsThePreviousRoutesAcrossARestartAndReportsAWaitAfterThirtySeconds() {
        RoutesFile store = new RoutesFile(new AionHome(home));
        RoutesInPlace first = new RoutesInPlace(store, () -> now);
        first.record(OLD, Set.of());
        first.publish(TopologyStatus.UNKNOWN);

        RoutesInPlace routes = new RoutesInPlace(store, () -> now);
        routes.setDesired(NEW);
        routes.record(NEW, Set.of("a"));
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(routes.has(OLD, ALONE)).isTrue();
        assertThat(routes.has(NEW, SENDER)).isFalse();
        assertThat(store.read().orElseThrow().overdue()).isEmpty();

        assertThat(routes.outdatedRoutes("a")).isEmpty();

        now = now.plusSeconds(31);
        assertThat(routes.outdatedRoutes("a")).contains(InstanceRoutes.of(OLD).fingerprint(ALONE));
        routes.setWaitReasons(Map.of("a", "before.c.001 still has a consumer", "other", "before.d.001 is full"));
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(store.read().orElseThrow().overdue().get("a")).endsWith("before.c.001 still has a consumer");
        routes.publish(TopologyStatus.UNKNOWN.asUnreachable(now, "connection refused", ""));
        assertThat(store.read().orElseThrow().overdue()).containsOnlyKeys("a");
        assertThat(store.read().orElseThrow().overdue().get("a")).endsWith("connection refused");

        routes.record(NEW, Set.of());
        routes.publish(TopologyStatus.UNKNOWN);
        assertThat(routes.has(NEW, SENDER)).isTrue();
        assertThat(store.read().orElseThrow().overdue()).isEmpty();
    }
}
