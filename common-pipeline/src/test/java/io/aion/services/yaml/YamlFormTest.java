package io.aion.services.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.shape.ConfigFileParser;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Group;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the validation of a YAML file against a schema, which here has the single boolean key {@code dryRun}. */
class YamlFormTest {

    /** The schema. The key's default is "no", and {@code true} makes unknown keys an error. */
    private static final Group FILE =
            new Group("the file", List.of(Key.of("dryRun", new Bool(), "no", "nothing is deleted")), true);

    @Test
    void booleanWithoutAValueIsAnErrorInsteadOfFalse() {
        assertThat(read("dryRun: # yes"))
                .singleElement()
                .satisfies(fault -> assertThat(fault)
                        .hasToString("f:1:1: error: 'dryRun' has no value (write yes or no, or remove it)"));
        assertThat(read("dryRun: yes")).isEmpty();
    }

    /** Parses the text as a file named "f", and returns its errors and warnings. */
    private static List<Fault> read(String text) {
        return ConfigFileParser.parse(text.getBytes(StandardCharsets.UTF_8), "f", FILE, (fields, faults) -> {})
                .faults();
    }
}
