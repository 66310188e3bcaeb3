package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.status.gateway.Receivers.Receiver;
import io.aion.topology.Names.Instance;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests which instance of a microservice the gRPC gateway credits with an output that names instance 1, as the original
 * AION's clients do by default. {@code resolveSender(named, address)} decides by the receive streams that are open from
 * the sender's IP address.
 */
class ReceiversTest {

    private static final Instance ONE = new Instance("a", 1);
    private static final Instance TWO = new Instance("a", 2);

    private final Receivers receivers = new Receivers();

    @Test
    void defaultNumberResolvesToTheInstanceOfTheSendingPod() throws Exception {
        openStream(ONE, 1);
        openStream(TWO, 2);
        assertThat(receivers.resolveSender(ONE, podAddress(2))).isEqualTo(TWO);
        assertThat(receivers.resolveSender(ONE, podAddress(1))).isEqualTo(ONE);
        assertThat(receivers.resolveSender(TWO, podAddress(1)))
                .as("told by the client")
                .isEqualTo(TWO);
    }

    @Test
    void namedInstanceIsKeptIfTheAddressIsAmbiguousOrUnknown() throws Exception {
        openStream(ONE, 1);
        openStream(TWO, 1);
        assertThat(receivers.resolveSender(ONE, podAddress(1))).isEqualTo(ONE);
        openStream(TWO, 2);
        openStream(new Instance("a", 3), 2);
        assertThat(receivers.resolveSender(ONE, podAddress(2)))
                .as("two instances")
                .isEqualTo(ONE);
        assertThat(receivers.resolveSender(ONE, podAddress(3)))
                .as("nobody receives there")
                .isEqualTo(ONE);
    }

    @Test
    void namedInstanceIsKeptWhileItHasNoReceiveStream() throws Exception {
        Receiver one = openStream(ONE, 1);
        openStream(TWO, 2);
        openStream(TWO, 2);
        receivers.remove(one);
        assertThat(receivers.resolveSender(ONE, podAddress(2))).isEqualTo(ONE);
    }

    /** Registers a receive stream of the instance from the pod with this number. */
    private Receiver openStream(Instance instance, int pod) throws Exception {
        Receiver receiver = new Receiver(instance, podAddress(pod), new CompletableFuture<>());
        receivers.add(receiver);
        return receiver;
    }

    private static InetAddress podAddress(int number) throws Exception {
        return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) number});
    }
}
