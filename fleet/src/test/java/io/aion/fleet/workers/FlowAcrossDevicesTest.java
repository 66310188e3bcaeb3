package io.aion.fleet.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.workers.DeviceCalls.DeviceAnswer;
import io.aion.kanban.KanbanId;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

/**
 * Tests how the traces of several devices are merged into one. A flow is a first message and all that result from it,
 * and a hop is one of those messages. A message that crosses devices is in both devices' traces.
 */
class FlowAcrossDevicesTest {

    @Test
    void eachHopAppearsOnceAndAfterItsParentEvenIfAClockIsBehind() {
        // The office broadcasts "order", and press-1 logs its copy under a derived ID. press-1 answers with "pressed",
        // which the office turns into "stored". The clock of press-1 is behind, so its "sent" times are lower.
        String copy = KanbanId.derive("order", "press-1", 0, 0);
        DeviceAnswer office = trace("office", """
                {"id":"order","sent":"5"},
                {"id":"pressed","parents":["%s"],"toService":"sink","sent":"6"},
                {"id":"stored","parents":["pressed"],"sent":"7"}""".formatted(copy));
        DeviceAnswer press = trace("press-1", """
                {"id":"%s","parents":["order"],"toService":"press","sent":"1"},
                {"id":"pressed","parents":["%1$s"],"sent":"2"}""".formatted(copy));
        DeviceAnswer unreachable = new DeviceAnswer("press-2", 503, NullNode.instance, "away", null, NullNode.instance);

        // The two lists are the devices' responses with their traces, and with their dead letters.
        FlowAcrossDevices flow =
                FlowAcrossDevices.of("order", List.of(office, press, unreachable), List.of(unreachable));

        assertThat(flow.hops())
                .extracting(hop ->
                        hop.path("id").asString() + " " + hop.path("device").asString() + " " + hop.path("parents"))
                .containsExactly("order office []", "pressed press-1 [\"order\"]", "stored office [\"pressed\"]");
        assertThat(flow.missing()).containsExactly(unreachable);
    }

    private static DeviceAnswer trace(String device, String hops) {
        return new DeviceAnswer(
                device, 200, JsonMapper.shared().readTree("{\"hops\":[" + hops + "]}"), "", 0L, NullNode.instance);
    }
}
