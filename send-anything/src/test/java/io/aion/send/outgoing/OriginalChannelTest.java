package io.aion.send.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.plan.Peer;
import io.aion.services.Device;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests which ports are tried to reach a device that runs the original AION, the Go implementation. Its process listens
 * on 11011. On Kubernetes, it has one of three node ports, depending on its namespace and role.
 */
class OriginalChannelTest {

    @Test
    void defaultPortAlsoTriesTheNodePortsOfAllOriginalNamespaces() {
        assertThat(OriginalChannel.candidatePorts(new Peer("old", "192.0.2.1", Device.DEFAULT_AION_PORT, Set.of())))
                .containsExactly(11_011, 30_100, 31_100, 32_100);
    }

    @Test
    void explicitPortIsTheOnlyCandidate() {
        assertThat(OriginalChannel.candidatePorts(new Peer("old", "192.0.2.1", 31_100, Set.of())))
                .containsExactly(31_100);
    }
}
