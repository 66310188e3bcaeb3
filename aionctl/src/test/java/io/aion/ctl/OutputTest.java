package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import io.aion.ctl.json.YamlWriter;
import io.aion.ctl.output.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests aionctl's output formats: JSON, YAML and text tables. */
class OutputTest {

    @Test
    void jsonSurvivesARoundTrip() {
        String text = "{\"a\":[1,2.50,-3E+2,true,false,null,\"ü\\n\"],\"b\":{},\"c\":[]}";
        assertThat(JsonWriter.compact(JsonReader.read(text))).isEqualTo(text);
        for (String wrong : new String[] {"", "{", "[1,]", "{} {}", "{\"a\" 1}", "nul"}) {
            assertThatThrownBy(() -> JsonReader.read(wrong))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageNotContaining("Source");
        }
    }

    @Test
    void yamlQuotesAmbiguousStrings() {
        assertThat(YamlWriter.write(JsonReader.read("""
                {"plain":"load watch","yes":"yes","number":"1.10","empty":"","colon":"a: b","hash":"a #b","space":"a ",
                 "n":1.50,"list":[1,[2,3],{"x":[]},"- a"],"none":null,"nested":{"a":{"b":"c"}}}"""))).isEqualTo("""
                        plain: load watch
                        "yes": "yes"
                        number: "1.10"
                        empty: ""
                        colon: "a: b"
                        hash: "a #b"
                        space: "a "
                        "n": 1.50
                        list:
                        - 1
                        -
                          - 2
                          - 3
                        - x: []
                        - "- a"
                        none: null
                        nested:
                          a:
                            b: c
                        """);
        assertThat(YamlWriter.write(JsonReader.read("[]"))).isEqualTo("[]\n");
    }

    @Test
    void aTableIsCutToTheWidth() {
        // ">" right-aligns a column. The argument of lines() is the terminal width.
        Table table = new Table(List.of(Json.NULL))
                .column("NAME", _ -> "load-watch")
                .column("N>", _ -> "12")
                .column("REASON", _ -> "exited 1, three times in 20 s");
        assertThat(table.lines(30)).containsExactly("NAME         N  REASON", "load-watch  12  exited 1, thr…");
        assertThat(table.lines(1_000)).contains("load-watch  12  exited 1, three times in 20 s");
    }

    @Test
    void controlCharactersAreReplacedBeforePrinting() {
        assertThat(Table.printable("a\u001B[2J\r\n b\u0007\u009B")).isEqualTo("a·[2J | b··");
    }
}
