package io.aion.broker.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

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
        assertThat(CyclePriority.isAllowed("100")).isFalse();
    }

    private static String warning(String keys, boolean allowed) {
        byte[] file = ("microservices: {press: {" + keys + "}}").getBytes(StandardCharsets.UTF_8);
        var press = ServicesParser.parse(file, "").file().orElseThrow().microservice("press");
        return CyclePriority.findWarning(press.orElseThrow(), _ -> allowed)
                .map(Fault::toString)
                .orElse("");
    }
}
