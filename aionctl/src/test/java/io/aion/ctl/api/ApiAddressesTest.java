package io.aion.ctl.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests to which of AION's services aionctl sends each API path: the service broker (the default), the live status, or
 * the log of kanban (messages). The three base URLs are replaced with the words "broker", "status" and "log".
 */
class ApiAddressesTest {

    private final ApiAddresses addresses = new ApiAddresses("broker", "status", "log");

    @Test
    void eachCallGoesToTheServiceThatAnswersIt() {
        assertRoutedTo(
                "status",
                "/api/board",
                "/api/board/alarms?all=true",
                "/api/services/a/1/kanban",
                "/api/services/a/1/kanban?replayOf=f");
        assertRoutedTo("log", "/api/kanban?limit=1", "/api/kanban/lag", "/api/trace/f");
        // These paths contain "kanban", "board" or "trace" only as a name or in a nested path.
        assertRoutedTo(
                "broker",
                "/api/services/kanban",
                "/api/services/board/1/log",
                "/api/workers/*/api/board/cycles",
                "/api/workers/trace/f",
                "/api/data?path=a/1/kanban");
    }

    private void assertRoutedTo(String address, String... paths) {
        assertThat(Stream.of(paths).map(addresses::urlFor)).containsOnly(address);
    }
}
