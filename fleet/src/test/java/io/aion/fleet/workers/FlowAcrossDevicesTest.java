package io.aion.fleet.workers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.workers.DeviceCalls.DeviceAnswer;
import io.aion.kanban.KanbanId;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

class FlowAcrossDevicesTest {

    @Test
    void eachHopAppearsOnceAndAfterItsParentEvenIfAClockIsBehind() {
        String copy = KanbanId.derive("order", "press-1", 0, 0);
        DeviceAnswer office = trace("office", """
                {"id":"order","sent":"5"},
                {"id":"pressed","parents":["%s"],"toService":"sink","sent":"6"},
                {"id":"stored","parents":["pressed"],"sent":"7"}""".formatted(copy));
        DeviceAnswer press = trace("press-1", """
                {"id":"%s","parents":["order"],"toService":"press","sent":"1"},
                {"id":"pressed","parents":["%1$s"],"sent":"2"}""".formatted(copy));
        DeviceAnswer away = new DeviceAnswer("press-2", 503, NullNode.instance, "away", null, NullNode.instance);

        FlowAcrossDevices flow = FlowAcrossDevices.of("order", List.of(office, press, away), List.of(away));

        assertThat(flow.hops())
                .extracting(hop ->
                        hop.path("id").asString() + " " + hop.path("device").asString() + " " + hop.path("parents"))
                .containsExactly("order office []", "pressed press-1 [\"order\"]", "stored office [\"pressed\"]");
        assertThat(flow.missing()).containsExactly(away);
    }

    private static DeviceAnswer trace(String device, String hops) {
        return new DeviceAnswer(
                device, 200, JsonMapper.shared().readTree("{\"hops\":[" + hops + "]}"), "", 0L, NullNode.instance);
    }
}
