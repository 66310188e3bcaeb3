package io.aion.send.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests on which addresses a device may send or listen without TLS. The boolean argument is the setting that allows
 * plain text everywhere. The test only evaluates addresses, and never connects to them.
 */
class PlainTextPolicyTest {

    @Test
    void plainTextIsLimitedToLoopbackUnlessExplicitlyAllowed() {
        for (String here : List.of("127.0.0.1", "127.1.2.3", "::1")) {
            InetAddress address = InetAddress.ofLiteral(here);
            assertThat(PlainTextPolicy.refusalToSend(address, false)).isEmpty();
            assertThat(PlainTextPolicy.refusalToListen(address, false)).isEmpty();
        }
        for (String other : List.of("0.0.0.0", "192.0.2.1", "2001:db8::1", "::")) {
            InetAddress address = InetAddress.ofLiteral(other);
            assertThat(PlainTextPolicy.refusalToSend(address, false)).contains(PlainTextPolicy.PROPERTY_NAME + "=true");
            assertThat(PlainTextPolicy.refusalToListen(address, false))
                    .contains(PlainTextPolicy.PROPERTY_NAME + "=true");
            assertThat(PlainTextPolicy.refusalToSend(address, true)).isEmpty();
            assertThat(PlainTextPolicy.refusalToListen(address, true)).isEmpty();
        }
    }
}
