package io.aion.broker.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** Compares the table in {@code docs/reference/explain.md} with {@link CauseCode}. */
class CauseTableTest {

    @Test
    void theManualHasEveryCause() throws IOException {
        StringBuilder table = new StringBuilder("| code | where | meaning |\n|---|---|---|\n");
        for (CauseCode code : CauseCode.values()) {
            table.append("| `")
                    .append(code.apiName())
                    .append("` | ")
                    .append(code.platform().label())
                    .append(" | ");
            table.append(code.description()).append(" |\n");
        }
        Generated.part(Path.of("..", "docs", "reference", "explain.md"), "causes", table.toString());
        assertThat(Arrays.stream(CauseCode.values()).map(CauseCode::apiName)).doesNotHaveDuplicates();
    }
}
