package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Tests the extraction of Spring Boot's description of a failed start from a program's plain or JSON output. */
class StartFailureTest {

    private static final String REPORT = """


            ***************************
            APPLICATION FAILED TO START
            ***************************

            Description:

            The folder "C:\\new" is missing.

            Action:

            Create the folder.
            """;
    private static final String JSON_REPORT = JsonMapper.shared().writeValueAsString(Map.of("message", REPORT));

    @Test
    void plainAndJsonReportsGiveTheSameLines() {
        assertThat(StartFailure.describe("starting\n" + JSON_REPORT + "\n"))
                .containsExactly("The folder \"C:\\new\" is missing.", "Action:", "Create the folder.")
                .isEqualTo(StartFailure.describe(REPORT));
    }

    @Test
    void jsonLineMayBeCutOffAnywhere() {
        for (int length = JSON_REPORT.indexOf("folder"); length < JSON_REPORT.length(); length++) {
            assertThat(StartFailure.describe(JSON_REPORT.substring(0, length)).getFirst())
                    .startsWith("The");
        }
    }

    @Test
    void failureWithoutAReportGivesItsRootCause() {
        String line = """
                {"message":"Application run failed","level":"ERROR","stack_trace":"a.Outer: no bean\\n\\tat a.B.c(B.java:1)\\nCaused by: a.Root: no key\\n\\tat shop.Stock.<init>(Stock.java:7)\\n\\t... 9 more\\n"}""";

        assertThat(StartFailure.describe(line))
                .endsWith("Caused by: a.Root: no key", "at shop.Stock.<init>(Stock.java:7)");
    }

    @Test
    void otherOutputIsNotAStartFailure() {
        assertThat(StartFailure.describe("Description:\nno lens")).isEmpty();
        assertThat(StartFailure.describe("no match for APPLICATION FAILED TO START\nno lens"))
                .isEmpty();
    }
}
