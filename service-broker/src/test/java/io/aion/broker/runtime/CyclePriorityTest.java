package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/**
 * Tests the warnings about Linux real-time priorities in services.yml. A microservice whose {@code cycle} (its deadline
 * per message) is 1 ms or less should start with {@code chrt}, which systemd must permit through {@code LimitRTPRIO}.
 */
class CyclePriorityTest {

    @Test
    void warnsThatAShortCycleNeedsRealTimePriority() {
        assertThat(warning("cycle: 1ms", true)).contains("chrt, --rr").doesNotContain("LimitRTPRIO");
        assertThat(warning("cycle: 500us", false)).contains("chrt, --rr", "LimitRTPRIO=10");
        assertThat(warning("cycle: 1ms, command: [chrt, --rr, '10', run]", true))
                .isEmpty();
        assertThat(warning("cycle: 10ms", false)).isEmpty();
    }

    @Test
    void warnsAboutAPriorityThatLinuxWouldRefuse() {
        assertThat(warning("command: [taskset, '1', /usr/bin/chrt, -f, '20', run]", false))
                .contains("can't start", "LimitRTPRIO=20");
        assertThat(warning("command: [chrt, --idle, '0', run]", false)).isEmpty();
        assertThat(CyclePriority.isAllowed("100")).isFalse(); // Linux's highest priority is 99.
    }

    /** Returns the warning for a microservice with the given YAML keys, or an empty string. */
    private static String warning(String keys, boolean priorityPermitted) {
        byte[] file = ("microservices: {press: {" + keys + "}}").getBytes(StandardCharsets.UTF_8);
        var press = ServicesParser.parse(file, "").file().orElseThrow().microservice("press");
        return CyclePriority.findWarning(press.orElseThrow(), _ -> priorityPermitted)
                .map(Fault::toString)
                .orElse("");
    }
}
