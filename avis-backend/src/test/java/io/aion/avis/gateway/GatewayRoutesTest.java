package io.aion.avis.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class GatewayRoutesTest {

    /** A line of the table that the controllers make: {@code | service-broker | `GET /api/dead` |}. */
    private static final Pattern CALL = Pattern.compile("\\| ([\\w-]+) \\| `[A-Z]+ (/api/\\S*)` \\|");

    /** A new call of a service needs a line in {@link GatewayRoutes}, unless the path above it has one. */
    @Test
    void everyCallInTheDocsHasItsWay() throws IOException {
        List<MatchResult> calls = CALL.matcher(Files.readString(Path.of("../docs/reference/ports.md")))
                .results()
                .toList();
        assertThat(calls).hasSizeGreaterThan(20);
        for (MatchResult call : calls) {
            String service = call.group(1);
            String path = call.group(2).replaceAll("\\{\\w+}", "x");
            if (!service.equals("avis-backend")) {
                assertThat(GatewayRoutes.serviceFor(path)).as(call.group()).contains(service);
            }
        }
    }

    @Test
    void otherPathsHaveNone() {
        for (String path : List.of("/api", "/api/", "/api/boards", "/api/page/codes", "/api/nothing")) {
            assertThat(GatewayRoutes.serviceFor(path)).as(path).isEmpty();
        }
    }
}
