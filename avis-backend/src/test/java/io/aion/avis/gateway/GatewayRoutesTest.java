package io.aion.avis.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the table that tells the web page's gateway (avis-backend) which of AION's services handles an API path. */
class GatewayRoutesTest {

    /**
     * Matches a row of the table that is generated from the controllers: {@code | service-broker | `GET /api/dead` |}.
     */
    private static final Pattern CALL = Pattern.compile("\\| ([\\w-]+) \\| `[A-Z]+ (/api/\\S*)` \\|");

    /** A service's new call needs an entry in {@link GatewayRoutes}, unless its parent path has one. */
    @Test
    void everyDocumentedCallIsRoutedToItsService() throws IOException {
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
    void otherPathsHaveNoRoute() {
        for (String path : List.of("/api", "/api/", "/api/boards", "/api/page/codes", "/api/nothing")) {
            assertThat(GatewayRoutes.serviceFor(path)).as(path).isEmpty();
        }
    }
}
