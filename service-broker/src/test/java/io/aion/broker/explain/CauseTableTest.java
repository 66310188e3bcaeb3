package io.aion.broker.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Checks that the table in {@code docs/reference/explain.md} lists every {@code CauseCode}. These are the causes that
 * {@code aionctl explain} reports for a microservice that is not working.
 */
class CauseTableTest {

    @Test
    void manualListsEveryCauseUnderAUniqueCode() throws IOException {
        StringBuilder table = new StringBuilder("| code | where | meaning |\n|---|---|---|\n");
        for (CauseCode code : CauseCode.values()) {
            table.append("| `")
                    .append(code.apiName())
                    .append("` | ")
                    .append(code.platform().label())
                    .append(" | ");
            table.append(code.description()).append(" |\n");
        }
        // Fails if the page's section "causes" differs from the table.
        Generated.part(Path.of("..", "docs", "reference", "explain.md"), "causes", table.toString());
        assertThat(Arrays.stream(CauseCode.values()).map(CauseCode::apiName)).doesNotHaveDuplicates();
    }
}
