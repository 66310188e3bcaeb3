package io.aion.send;

import static io.aion.send.DevicePair.arrivals;
import static io.aion.send.DevicePair.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.kanban.TraceContext;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.SenderSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.sending.KanbanSender;
import io.aion.testing.FreePorts;
import io.aion.testing.OnRabbitMq;
import io.aion.topology.Names;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests a pipeline that spans three devices: a sensor on edge-1 sends kanban (messages) through a relay on edge-2 to a
 * recorder on edge-3.
 *
 * <p>A proxy on each side of edge-2 counts the bytes in {@code passed}, stalls after {@code holdAfter} bytes, and
 * disconnects once at {@code cutAt}.
 */
// On loopback, not in network namespaces: those need root, and a RabbitMQ in each.
@OnRabbitMq
class ThreeDevicesTest {

    private static final int MB = 1_000_000;
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    private static final String EDGE_1 = """
            devices: {edge-2: {addr: 127.0.0.1, aionPort: %d}}
            microservices:
              sensor: {nextService: {default: [{name: relay, device: edge-2}]}}
            """;
    private static final String EDGE_2 = """
            devices: {edge-3: {}}
            microservices:
              relay: {nextService: {default: [{name: recorder, device: edge-3}]}}
            """;
    private static final String EDGE_3 = """
            devices: {edge-2: {addr: 127.0.0.1, aionPort: %d}}
            microservices: {recorder: {}}
            """;

    private final List<Path> files = new ArrayList<>();

    /** Sends kanban {@code k<i>} with one file each, until this many have been sent in total. */
    private void sendKanban(ChainedDevice edge1, int until) throws Exception {
        Path own = Files.createDirectories(edge1.home.resolve("Data/sensor_1"));
        try (KanbanSender sensor =
                KanbanSender.open(new BrokerAddress(edge1.rabbit.amqp()), SenderSettings.DEFAULT, DevicePair.CLOCK)) {
            String traceparent = "00-" + TRACE + "-b7ad6b7169203331-01";
            for (int i = files.size(); i < until; i++) {
                byte[] content = new byte[MB];
                new Random(i).nextBytes(content);
                files.add(Files.write(own.resolve("f" + i), content));
                Kanban kanban = Kanban.empty()
                        .withFiles(own.toString(), List.of(files.get(i).toString()));
                Trail trail = new Trail("k" + i, "flow" + i, List.of(), "sensor", 1, 0, 0, 0, traceparent);
                sensor.send(PublishTarget.forQueue(Names.deviceQueue("edge-2", "relay", 1)), kanban, trail)
                        .get();
            }
        }
    }

    /** Starts the microservice on edge-2, which forwards every kanban. */
    private static MicroserviceClient relay(ChainedDevice edge2) {
        MicroserviceClient relay = MicroserviceClient.connect(
                InstanceEnvironment.of(Map.of(
                        "SERVICE_NAME", "relay",
                        "AION_AMQP_URL", edge2.rabbit.amqp(),
                        "AION_HOME", edge2.home.toString())),
                SenderSettings.DEFAULT,
                DevicePair.CLOCK);
        relay.receive(work -> work.finish(work.kanban()));
        return relay;
    }

    /** edge-3 does not listen. It receives kanban over a connection that it opens itself. */
    @Test
    void kanbanAndFilesArriveOnceAndInOrderAlthoughTheMiddleDeviceIsKilledAndDisconnected() throws Exception {
        int port = FreePorts.next();
        List<Delivery> arrived = arrivals();
        try (ChainedDevice edge1 = new ChainedDevice("edge-1", "sensor", Names.deviceQueue("edge-2", "relay", 1));
                ChainedDevice edge2 = new ChainedDevice("edge-2", "relay", Names.deviceQueue("edge-3", "recorder", 1));
                ChainedDevice edge3 = new ChainedDevice("edge-3", "recorder", "");
                DeviceProxy in = new DeviceProxy(port);
                DeviceProxy out = new DeviceProxy(port, true)) {
            edge1.join(edge2);
            edge2.join(edge3);
            in.holdAfter = 8 * MB;
            out.holdAfter = 4 * MB;
            sendKanban(edge1, 12);
            Process killed = edge2.startInOwnProcess(EDGE_2, port);
            try (DuplexDevice first = edge1.start(EDGE_1.formatted(in.port), 0);
                    DuplexDevice last = edge3.start(EDGE_3.formatted(out.port), 0);
                    MicroserviceClient relay = relay(edge2);
                    KanbanReader recorder = DevicePair.record(edge3.rabbit, arrived)) {
                // One file is in transit on each side of edge-2, and more files wait on edge-2 and edge-1.
                soon().until(() -> in.passed.get() > 7.9 * MB && out.passed.get() > 3.9 * MB && !arrived.isEmpty());
                // Kills edge-2. It is restarted below, and then loses each of its two connections once.
                killed.destroyForcibly().waitFor();
                assertThat(arrived).hasSizeLessThan(files.size());
                in.release();
                out.release();
                soon().until(() -> !first.fault("edge-2").isEmpty());
                sendKanban(edge1, 16);

                // At least the last four files are still to come.
                in.cutAt = in.passed.get() + 2 * MB;
                out.cutAt = out.passed.get() + 2 * MB;
                try (DuplexDevice again = edge2.start(EDGE_2, port)) {
                    soon().until(() -> arrived.size() >= files.size());
                    assertThat(again.fault("edge-3")).isEmpty();
                }
                // A proxy resets cutAt after the cut, so both cuts have happened.
                assertThat(List.of(in.cutAt, out.cutAt)).containsOnly(Long.MAX_VALUE);
                assertThat(recorder.stats().repeated()).isZero();
                assertThat(last.port()).isZero();
                assertThat(relay.isConnected()).isTrue();
            } finally {
                killed.destroyForcibly();
            }
            // edge-3 has logged each kanban once, and each keeps its parent, flow ID and trace ID.
            assertThat(edge3.rabbit.countMessages(Names.LOG_STREAM)).isEqualTo(files.size());
            for (int i = 0; i < files.size(); i++) {
                Trail trail = arrived.get(i).trail();
                assertThat(trail.parents()).containsExactly("k" + i);
                assertThat(trail.flow()).isEqualTo("flow" + i);
                assertThat(trail.service()).isEqualTo("relay");
                assertThat(TraceContext.of(trail).traceId()).isEqualTo(TRACE);
                assertThat(Path.of(arrived.get(i).kanban().fileList().getFirst()))
                        .startsWith(edge3.home)
                        .hasSameBinaryContentAs(files.get(i));
            }
        }
    }
}
