package io.aion.send.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.plan.Peer.DeviceQueue;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how services.yml yields the peers: the other devices that this one sends to, each with its outgoing queues.
 *
 * <p>A peer has one general queue, and one per target instance. The targets take the sender's instance numbers, unless
 * {@code pattern: "0"} sends everything to the first. The default port is 11012.
 */
class PeerTest {

    static ServicesFile file(String yaml) {
        return ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    @Test
    void peersHaveEachQueueThatLeadsToTheirDevice() {
        Map<String, Peer> peers = Peer.of(file("""
                deviceName: edge-1
                devices:
                  edge-1: {addr: 127.0.0.1}
                  edge-2: {addr: 127.0.0.1, aionPort: 12012}
                  edge-3: {addr: localhost}
                  edge-4:
                microservices:
                  sensor:
                    scale: 2
                    nextService:
                      default: [{name: recorder, device: edge-2}, {name: sensor-log}]
                      alert: [{name: siren, device: edge-2, pattern: "0"}]
                  sensor-log: {}
                """));
        assertThat(peers.keySet()).containsExactly("edge-2", "edge-3", "edge-4");
        assertThat(peers.get("edge-2"))
                .isEqualTo(new Peer(
                        "edge-2",
                        "127.0.0.1",
                        12_012,
                        Set.of(
                                new DeviceQueue("device.edge-2", "", 0),
                                new DeviceQueue("device.edge-2.recorder.001", "recorder", 1),
                                new DeviceQueue("device.edge-2.recorder.002", "recorder", 2),
                                new DeviceQueue("device.edge-2.siren.001", "siren", 1))));
        assertThat(peers.get("edge-3"))
                .isEqualTo(new Peer("edge-3", "localhost", 11_012, Set.of(new DeviceQueue("device.edge-3", "", 0))));
        assertThat(peers.values()).extracting(Peer::hasAddress).containsExactly(true, true, false);
    }

    @Test
    void thereAreNoPeersIfNoMicroserviceSends() {
        assertThat(Peer.of(file("{devices: {edge-2: {addr: 127.0.0.1}}, microservices: {recorder: {}}}")))
                .isEmpty();
    }
}
