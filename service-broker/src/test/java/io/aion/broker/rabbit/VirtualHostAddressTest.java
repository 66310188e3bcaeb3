package io.aion.broker.rabbit;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.messaging.BrokerAddress;
import org.junit.jupiter.api.Test;

/**
 * Tests how the AMQP URL for microservices is derived from the service broker's own URL. {@code urlForUser} takes the
 * user, the password, and an optional host and port without TLS.
 */
class VirtualHostAddressTest {

    private static final String SECURE = "amqps://aion:own@rabbitmq:5671/prj?cacertfile=/etc/aion-tls/ca.crt";

    @Test
    void urlKeepsTheBrokersAddressAndReplacesTheCredentials() {
        assertThat(address(SECURE).urlForUser("aion-prj", "p/w", ""))
                .isEqualTo("amqps://aion-prj:p%2Fw@rabbitmq:5671/prj?cacertfile=/etc/aion-tls/ca.crt");
        assertThat(address("amqp://aion:own@rabbitmq/a%2Fb").urlForUser("u", "p", ""))
                .isEqualTo("amqp://u:p@rabbitmq/a%2Fb");
    }

    @Test
    void microservicesCanUseAPlainAddressWithoutTls() {
        assertThat(address(SECURE).urlForUser("aion-prj", "pw", "rabbitmq:5672"))
                .isEqualTo("amqp://aion-prj:pw@rabbitmq:5672/prj");
    }

    private static VirtualHostAddress address(String uri) {
        return VirtualHostAddress.of(new BrokerAddress(uri));
    }
}
