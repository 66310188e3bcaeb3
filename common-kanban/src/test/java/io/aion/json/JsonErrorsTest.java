package io.aion.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Tests that messages about invalid JSON are fit for users, without Jackson's hints about its own settings. */
class JsonErrorsTest {

    @Test
    void noErrorNamesASettingOrAClassOfTheLibrary() {
        for (String text : List.of(
                "{\"a\": NaN}",
                "{\"a\": -Infinity}",
                "{\"a\": +1}",
                "{\"a\": 01}",
                "{\"a\": .5}",
                "{\"a\": 1.}",
                "{\"a\": 1 // load\n}",
                "/* a */ {}",
                "# a\n{}",
                "{'a': 1}",
                "{a: 1}",
                "{\"a\": 1,}",
                "[1,,2]",
                "{\"a\": True}",
                "{\"a\": \"\\x\"}",
                "{\"a\": \"\n\"}",
                "{\"a\": [1}",
                "{\"a\": 1",
                "{\"a\": \"b",
                "}",
                "\u001E{}",
                "[".repeat(2_000),
                "1".repeat(2_000))) {
            assertThat(error(text))
                    .as(text)
                    .doesNotContainPattern("`|Feature|ALLOW_|(?i)enabl|Source|REDACTED|Constraints");
        }
    }

    @Test
    void errorKeepsItsCauseAndPosition() {
        assertThat(error("{\n\"a\": NaN}")).startsWith("Non-standard token 'NaN' (line 2, column ");
    }

    private static String error(String text) {
        return JsonErrors.describe(catchThrowableOfType(JacksonException.class, () -> {
            try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
                while (parser.nextToken() != null) {
                    parser.finishToken();
                }
            }
        }));
    }
}
