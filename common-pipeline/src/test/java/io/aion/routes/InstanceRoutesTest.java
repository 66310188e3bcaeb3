package io.aion.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Device;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Pattern;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests where a microservice's outputs go. {@code destinations} takes the sender, the connection key that selects an
 * entry of its {@code nextService}, and its instance number. A target with the pattern SAME gets the sender's number,
 * and one with FIRST number 1.
 *
 * <p>This device is called "me". {@code endsFlow} is true if an output has no receiver on purpose, and not because its
 * key is unknown.
 */
class InstanceRoutesTest {

    private final InstanceRoutes routes = InstanceRoutes.of(file(
            service(
                    "source",
                    3,
                    false,
                    Map.of(
                            "alert", List.of(next("one", Pattern.SAME), next("two", Pattern.SAME)),
                            "first", List.of(next("two", Pattern.FIRST)),
                            "far", List.of(new Next("two", Pattern.SAME, "other")),
                            "here", List.of(new Next("two", Pattern.SAME, "me")),
                            "default", List.of(next("two", Pattern.SAME), next("two", Pattern.SAME)))),
            service("keyed", 1, false, Map.of("alert", List.of(next("one", Pattern.SAME)))),
            service("loop", 1, false, Map.of("done", List.of(), "default", List.of(next("one", Pattern.SAME)))),
            service("last", 1, false, Map.of("default", List.of(), "alert", List.of(next("one", Pattern.SAME)))),
            service("one", 1, false, Map.of()),
            service("two", 2, false, Map.of()),
            service("run-only", 1, true, Map.of())));

    @Test
    void routeKeepsTheInstanceNumberAndWrapsAroundTheTargetsScale() {
        // "source" has three instances, "two" has two, and "one" has one.
        assertThat(routes.destinations("source", "alert", 2)).containsExactly(here("one", 1), here("two", 2));
        assertThat(routes.destinations("source", "alert", 3)).containsExactly(here("one", 1), here("two", 1));
        assertThat(routes.destinations("source", "first", 3)).containsExactly(here("two", 1));
    }

    @Test
    void unknownKeyUsesDefaultAndUnknownInstanceHasNoDestination() {
        // The entry "default" lists "two" twice, which gives one destination.
        assertThat(routes.destinations("source", "nonsense", 2)).containsExactly(here("two", 2));
        assertThat(routes.destinations("source", "", 1)).containsExactly(here("two", 1));
        assertThat(routes.destinations("source", "alert", 4)).isEmpty();
        assertThat(routes.destinations("source", "alert", 0)).isEmpty();
        assertThat(routes.destinations("nobody", "alert", 1)).isEmpty();
    }

    @Test
    void remoteDeviceHasItsOwnQueueAndThisDeviceIsLocal() {
        assertThat(routes.destinations("source", "far", 3)).containsExactly(new Destination("other", "two", 3));
        assertThat(routes.destinations("source", "here", 3)).containsExactly(here("two", 1));
        // Device, service, instance number and, in the second line, whether the route is urgent.
        assertThat(new Destination("o.x", "two", 3).queue()).isEqualTo("device.o%2Ex.two.003");
        assertThat(new Destination("o.x", "two", 3, true).queue()).isEqualTo("device.o%2Ex.two.003.high");
        assertThat(Names.deviceOf("device.o%2Ex.two.003.high")).isEqualTo("o.x");
        assertThat(Names.deviceOf("before.two.001")).isEmpty();
        assertThat(here("two", 1).queue()).isEqualTo("before.two.001");
    }

    @Test
    void otherDevicesExcludeThisDevice() {
        Map<String, Device> devices = new LinkedHashMap<>();
        List.of("far", "me")
                .forEach(name -> devices.put(
                        name,
                        new Device(
                                name, "192.0.2.1", 22, "", "", "/aion", Device.DEFAULT_AION_PORT, 0, List.of(), "")));
        assertThat(InstanceRoutes.of(new ServicesFile("me", false, devices, Map.of()))
                        .otherDevices())
                .containsExactly("far");
    }

    @Test
    void endOfAFlowIsDistinguishedFromAnUnroutedKey() {
        // "one" has no routes at all. "keyed" has only "alert", so an output without a key ends there, but a wrong key
        // is unrouted.
        assertThat(routes.endsFlow("one", "anything")).isTrue();
        assertThat(routes.endsFlow("keyed", "")).isTrue();
        assertThat(routes.endsFlow("keyed", "default")).isTrue();
        assertThat(routes.endsFlow("keyed", "nonsense")).isFalse();
        assertThat(routes.endsFlow("source", "default")).isFalse();
    }

    @Test
    void anEmptyListEndsTheFlow() {
        assertThat(routes.destinations("loop", "done", 1)).isEmpty();
        assertThat(routes.endsFlow("loop", "done")).isTrue();
        assertThat(routes.endsFlow("loop", "again")).isFalse();
        assertThat(routes.endsFlow("last", "")).isTrue();
        assertThat(routes.endsFlow("last", "default")).isTrue();
        assertThat(routes.endsFlow("last", "nonsense"))
                .as("an unknown key takes the empty default route")
                .isTrue();
        assertThat(routes.endsFlow("last", "alert")).isFalse();
    }

    /** Returns an instance on this device. */
    private static Destination here(String service, int number) {
        return new Destination("", service, number);
    }

    private static Next next(String name, Pattern pattern) {
        return new Next(name, pattern, "");
    }

    private static ServicesFile file(Microservice... services) {
        Map<String, Microservice> byName = new LinkedHashMap<>();
        for (Microservice service : services) {
            byName.put(service.name(), service);
        }
        return new ServicesFile("me", false, Map.of(), byName);
    }

    /**
     * Returns a microservice with {@code scale} instances, and no input queue if {@code withoutKanban} is set. The
     * other values don't affect routing.
     */
    private static Microservice service(
            String name, int scale, boolean withoutKanban, Map<String, List<Next>> nextService) {
        return new Microservice(
                name,
                List.of(),
                false,
                false,
                true,
                scale,
                false,
                1,
                4,
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                nextService,
                List.of(),
                Microservice.Network.CLUSTER_IP,
                "latest",
                Microservice.Position.RUNTIME,
                name,
                List.of(),
                false,
                "default",
                withoutKanban,
                "",
                new Microservice.Resources(Map.of(), Map.of()),
                "",
                0,
                List.of(),
                Microservice.Order.NORMAL,
                false,
                false,
                Optional.empty(),
                false,
                "",
                false,
                Optional.empty(),
                Optional.empty(),
                1);
    }
}
