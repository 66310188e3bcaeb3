package io.aion.avis.logs.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the text search in log lines. */
class LogQueryTest {

    private static boolean finds(String wanted, String printed) {
        return LogQuery.forLive(Map.of("text", List.of(wanted))).new LineMatcher()
                .matches(new LogLine("reader", 1, StandardStream.ANY, LineLevel.NONE, 1, printed));
    }

    @Test
    void searchIgnoresColourCodesAndUnicodeNormalization() {
        assertThat(finds("error: no port", "\u001B[31merror\u001B[39m: no port"))
                .isTrue();
        // U+00FC is the composed form of "u" followed by the combining diaeresis U+0308.
        assertThat(finds("Pr\u00FCfung", "read Pru\u0308fung.jpg")).isTrue();
        assertThat(finds("Pru\u0308fung", "read Pr\u00FCfung.jpg")).isTrue();
        assertThat(finds("Prufung", "read Pru\u0308fung.jpg")).isFalse();
    }
}
