package io.aion.send.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.message.PublishTarget;
import io.aion.send.plan.IncomingRoute.Address;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IncomingRouteTest {

    private static final ServicesFile FILE = PeerTest.file("""
            microservices:
              recorder: {scale: 2}
              sensor: {nextService: {alert: [{name: recorder}]}}
              clock: {withoutKanban: yes, command: [sleep]}
            """);

    private static IncomingRoute of(String service, int number, boolean byKey) {
        return IncomingRoute.of(FILE, "edge-2", new Address(service, number, byKey, "alert"));
    }

    private static String refusal(IncomingRoute route) {
        assertThat(route).isInstanceOf(IncomingRoute.Refused.class);
        return ((IncomingRoute.Refused) route).reason();
    }

    @Test
    void kanbanGoesToTheInstanceWithItsNumberOrToAnExistingOne() {
        assertThat(of("recorder", 2, false))
                .isEqualTo(new IncomingRoute.Direct(PublishTarget.forInstance("recorder", 2), "recorder_2"));
        assertThat(of("recorder", 3, false))
                .isEqualTo(new IncomingRoute.Direct(PublishTarget.forInstance("recorder", 1), "recorder_1"));
    }

    @Test
    void kanbanSentByDeviceNameIsRoutedAsALocalOutputOfItsSender() {
        assertThat(of("sensor", 5, true))
                .isEqualTo(new IncomingRoute.AsOutput(PublishTarget.onAfterExchange("sensor", "alert", 1), "sensor_1"));
    }

    @Test
    void anErasureOfTheOtherDeviceGoesToTheDataSweeper() {
        assertThat(of(Names.ERASURES_QUEUE, 1, true))
                .isEqualTo(
                        new IncomingRoute.Direct(PublishTarget.forQueue(Names.ERASURES_QUEUE), Names.ERASURES_QUEUE));
    }

    @Test
    void refusalNamesTheDeviceAndTheFix() {
        assertThat(refusal(of("recoder", 1, false))).contains("'edge-2'", "'recoder'", "add it");
        assertThat(refusal(of("clock", 1, false))).contains("'edge-2'", "'clock'", "withoutKanban");
        assertThat(refusal(of("camera", 1, true))).contains("'edge-2'", "'camera'", "nextService");
    }

    private static IncomingRoute from(String device, String service, boolean byKey) {
        Permits permits = new Permits(Map.of("edge-1", Set.of("recorder"), "edge-3", Set.of(Permits.ALL)), false);
        return IncomingRoute.of(FILE, "edge-2", new Address(service, 1, byKey, "alert"), device, permits);
    }

    @Test
    void deviceReachesOnlyItsAllowedMicroservices() {
        assertThat(from("edge-1", "recorder", false)).isInstanceOf(IncomingRoute.Direct.class);
        assertThat(refusal(from("edge-1", "sensor", false)))
                .contains("'edge-2' does not let 'edge-1' send to 'sensor'", "aionctl device allow edge-1 sensor");
        assertThat(from("edge-3", "sensor", false)).isInstanceOf(IncomingRoute.Direct.class);
        assertThat(refusal(from("edge-4", "recorder", false))).contains("'edge-4'");
        assertThat(from("edge-1", "sensor", true)).as("leads to recorder").isInstanceOf(IncomingRoute.AsOutput.class);
        assertThat(refusal(from("edge-4", "sensor", true))).contains("send to 'recorder'");
        assertThat(from("edge-1", Names.ERASURES_QUEUE, true)).isInstanceOf(IncomingRoute.Direct.class);
    }
}
