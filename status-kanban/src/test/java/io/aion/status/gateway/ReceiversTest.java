package io.aion.status.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.status.gateway.Receivers.Receiver;
import io.aion.topology.Names.Instance;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Tests which instance gets credited with an output that names instance 1, as the original AION's clients do by
 * default.
 */
class ReceiversTest {

    private static final Instance ONE = new Instance("a", 1);
    private static final Instance TWO = new Instance("a", 2);

    private final Receivers receivers = new Receivers();

    @Test
    void defaultNumberResolvesToTheInstanceOfTheSendingPod() throws Exception {
        add(ONE, 1);
        add(TWO, 2);
        assertThat(receivers.resolveSender(ONE, pod(2))).isEqualTo(TWO);
        assertThat(receivers.resolveSender(ONE, pod(1))).isEqualTo(ONE);
        assertThat(receivers.resolveSender(TWO, pod(1)))
                .as("told by the client")
                .isEqualTo(TWO);
    }

    @Test
    void namedInstanceIsKeptIfTheAddressIsAmbiguousOrUnknown() throws Exception {
        add(ONE, 1);
        add(TWO, 1);
        assertThat(receivers.resolveSender(ONE, pod(1))).isEqualTo(ONE);
        add(TWO, 2);
        add(new Instance("a", 3), 2);
        assertThat(receivers.resolveSender(ONE, pod(2))).as("two instances").isEqualTo(ONE);
        assertThat(receivers.resolveSender(ONE, pod(3)))
                .as("nobody receives there")
                .isEqualTo(ONE);
    }

    @Test
    void namedInstanceIsKeptWhileItHasNoReceiveStream() throws Exception {
        Receiver one = add(ONE, 1);
        add(TWO, 2);
        add(TWO, 2);
        receivers.remove(one);
        assertThat(receivers.resolveSender(ONE, pod(2))).isEqualTo(ONE);
    }

    private Receiver add(Instance instance, int pod) throws Exception {
        Receiver receiver = new Receiver(instance, pod(pod), new CompletableFuture<>());
        receivers.add(receiver);
        return receiver;
    }

    private static InetAddress pod(int number) throws Exception {
        return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) number});
    }
}
