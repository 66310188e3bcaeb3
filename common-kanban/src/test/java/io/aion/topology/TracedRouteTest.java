package io.aion.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the routing key under which AION logs a message for a user's own queue:
 * {@code to.SERVICE.NNN.QUEUE[.VIRTUAL_HOST]}, with percent-encoded parts and the instance number as NNN. The message
 * passes through a bridge queue, whose name lacks the virtual host.
 */
class TracedRouteTest {

    @Test
    void logRoutingKeyEncodesTheWholeRoute() {
        for (String target : List.of("q", "my.queue", "a*b#c%d", "100%25", "größe")) {
            for (String host : List.of("", "/", "vision", "a.b")) {
                TracedRoute traced = new TracedRoute("s.1", 12, target, host);
                assertThat(TracedRoute.parse(traced.logRoutingKey())).contains(traced);
                assertThat(traced.bridgeQueue().split("\\.")).hasSize(4);
                assertThat(traced.logRoutingKey().split("\\.")).hasSize(host.isEmpty() ? 4 : 5);
            }
        }
        assertThat(new TracedRoute("a", 1, "q", "v").logRoutingKey()).isEqualTo("to.a.001.q.v");
        assertThat(TracedRoute.bindingKeyFor("my.queue")).isEqualTo("to.*.*.my%2Equeue");
    }

    @Test
    void otherKeysDoNotParseAsTracedRoutes() {
        for (String key : List.of(
                "",
                "to",
                "to.a.001",
                "to.a.01.q",
                "to.a.x.q",
                "to.a.1234567890.q",
                "to.a.001.q.v.w",
                "to.a.001.%zz",
                "to..001.q",
                "before.a.001.q",
                "default.1")) {
            assertThat(TracedRoute.parse(key)).as(key).isEmpty();
        }
        // A valid key on another exchange.
        assertThat(TracedRoute.parse("after.a", "to.a.001.q")).isEmpty();
    }
}
