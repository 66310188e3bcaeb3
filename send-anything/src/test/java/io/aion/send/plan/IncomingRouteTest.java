package io.aion.send.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.message.PublishTarget;
import io.aion.send.plan.IncomingRoute.Address;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests where the device edge-2 delivers a kanban (message) from another device. The sender names either the target
 * microservice or, with {@code byKey}, the producing one. In that case, the connection key (routing key) "alert"
 * selects the target from the producer's {@code nextService}.
 */
class IncomingRouteTest {

    private static final ServicesFile FILE = PeerTest.file("""
            microservices:
              recorder: {scale: 2}
              sensor: {nextService: {alert: [{name: recorder}]}}
              clock: {withoutKanban: yes, command: [sleep]}
            """);

    /** Returns the route for this instance number of the microservice, without checking permissions. */
    private static IncomingRoute routeTo(String service, int number, boolean byKey) {
        return IncomingRoute.of(FILE, "edge-2", new Address(service, number, byKey, "alert"));
    }

    private static String refusal(IncomingRoute route) {
        assertThat(route).isInstanceOf(IncomingRoute.Refused.class);
        return ((IncomingRoute.Refused) route).reason();
    }

    @Test
    void kanbanGoesToTheInstanceWithItsNumberOrToAnExistingOne() {
        assertThat(routeTo("recorder", 2, false))
                .isEqualTo(new IncomingRoute.Direct(PublishTarget.forInstance("recorder", 2), "recorder_2"));
        assertThat(routeTo("recorder", 3, false))
                .isEqualTo(new IncomingRoute.Direct(PublishTarget.forInstance("recorder", 1), "recorder_1"));
    }

    @Test
    void kanbanSentByDeviceNameIsRoutedAsALocalOutputOfItsSender() {
        assertThat(routeTo("sensor", 5, true))
                .isEqualTo(
                        new IncomingRoute.AsOutput(PublishTarget.onAfterExchange("sensor", "alert", 1), "sensor_1", 1));
    }

    /** An erasure is a request to delete data, which the cleanup service reads from its own queue. */
    @Test
    void anErasureOfTheOtherDeviceGoesToTheDataSweeper() {
        assertThat(routeTo(Names.ERASURES_QUEUE, 1, true))
                .isEqualTo(
                        new IncomingRoute.Direct(PublishTarget.forQueue(Names.ERASURES_QUEUE), Names.ERASURES_QUEUE));
    }

    @Test
    void refusalNamesTheDeviceAndTheFix() {
        assertThat(refusal(routeTo("recoder", 1, false))).contains("'edge-2'", "'recoder'", "add it");
        assertThat(refusal(routeTo("clock", 1, false))).contains("'edge-2'", "'clock'", "withoutKanban");
        assertThat(refusal(routeTo("camera", 1, true))).contains("'edge-2'", "'camera'", "nextService");
    }

    /** Returns the route for a kanban from this device. edge-1 may send only to recorder, and edge-3 to all. */
    private static IncomingRoute routeFrom(String device, String service, boolean byKey) {
        Permits permits = new Permits(Map.of("edge-1", Set.of("recorder"), "edge-3", Set.of(Permits.ALL)), false);
        return IncomingRoute.of(FILE, "edge-2", new Address(service, 1, byKey, "alert"), device, permits);
    }

    @Test
    void deviceReachesOnlyItsAllowedMicroservices() {
        assertThat(routeFrom("edge-1", "recorder", false)).isInstanceOf(IncomingRoute.Direct.class);
        assertThat(refusal(routeFrom("edge-1", "sensor", false)))
                .contains("'edge-2' does not let 'edge-1' send to 'sensor'", "aionctl device allow edge-1 sensor");
        assertThat(routeFrom("edge-3", "sensor", false)).isInstanceOf(IncomingRoute.Direct.class);
        assertThat(refusal(routeFrom("edge-4", "recorder", false))).contains("'edge-4'");
        assertThat(routeFrom("edge-1", "sensor", true))
                .as("leads to recorder")
                .isInstanceOf(IncomingRoute.AsOutput.class);
        assertThat(refusal(routeFrom("edge-4", "sensor", true))).contains("send to 'recorder'");
        assertThat(routeFrom("edge-1", Names.ERASURES_QUEUE, true)).isInstanceOf(IncomingRoute.Direct.class);
    }
}
