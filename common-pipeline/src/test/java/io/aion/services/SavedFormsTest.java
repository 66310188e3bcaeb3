package io.aion.services;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.SampleFiles.Sample;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.Key;
import io.aion.services.shape.Shape;
import io.aion.services.shape.UnknownKeyReporter;
import io.aion.services.yaml.MappingEntries.Entry;
import io.aion.services.yaml.TextEncoding;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Tests the encodings and line endings in which editors and shells save a file. The parser must read each the same way,
 * or name the encoding in its error.
 */
class SavedFormsTest {

    private static final String FILE = """
            # 温度の監視
            microservices:
              sensor:
                always: yes
                env: {LABEL: 温度}
            """;

    @Test
    void everyValidFileParsesTheSameInEachEncodingAndLineEnding() {
        // The folder "right" has the valid examples of services.yml.
        for (Sample sample : SampleFiles.in("right")) {
            String text = new String(sample.content(), UTF_8).replace("\uFEFF", "");
            ParsedServices plain = ServicesParser.parse(text.getBytes(UTF_8), "f");
            forms(text)
                    .forEach((form, content) -> assertThat(ServicesParser.parse(content, "f"))
                            .as("%s as %s", sample, form)
                            .isEqualTo(plain));
        }
    }

    /** Returns the text in each saved form, by the form's description. */
    private static Map<String, byte[]> forms(String text) {
        Map<String, byte[]> forms = new LinkedHashMap<>();
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            forms.put(charset.name(), text.getBytes(charset));
            forms.put(charset + " with a byte order mark", ("\uFEFF" + text).getBytes(charset));
        }
        if (!text.contains("\r")) {
            forms.put("Windows line ends", text.replace("\n", "\r\n").getBytes(UTF_8));
            forms.put("old Mac line ends", text.replace('\n', '\r').getBytes(UTF_8));
        }
        forms.put("a closing marker", (text + (text.endsWith("\n") ? "" : "\n") + "---\n").getBytes(UTF_8));
        return forms;
    }

    @Test
    void aDamagedOrMixedEncodingIsNamed() {
        byte[] utf16 = ("\uFEFF" + FILE).getBytes(UTF_16LE);
        assertThat(error(Arrays.copyOf(utf16, utf16.length - 1))).contains("the file is not valid UTF-16");
        // A UTF-8 file with a UTF-16 line appended, as by ">>" in Windows PowerShell.
        byte[] appended = Arrays.copyOf(FILE.getBytes(UTF_8), FILE.getBytes(UTF_8).length + 6);
        System.arraycopy("#ab".getBytes(UTF_16LE), 0, appended, appended.length - 6, 6);
        assertThat(error(appended)).contains("f:6:2", "U+0000", "a part of it may be UTF-16");
        assertThat(error(FILE.getBytes(Charset.forName("Shift_JIS")))).contains("f:1:3", "not UTF-8");
    }

    /** Returns the only error for this content. It starts with "f:line:column". */
    private static String error(byte[] content) {
        ParsedServices parsed = ServicesParser.parse(content, "f");
        assertThat(parsed.file()).isEmpty();
        assertThat(parsed.faults()).hasSize(1);
        return parsed.faults().getFirst().toString();
    }

    @Test
    void utf16IsConvertedToUtf8AndUtf8IsUnchanged() {
        byte[] utf8 = FILE.getBytes(UTF_8);
        assertThat(TextEncoding.toUtf8(("\uFEFF" + FILE).getBytes(UTF_16LE))).isEqualTo(utf8);
        assertThat(TextEncoding.toUtf8(FILE.getBytes(UTF_16BE))).isEqualTo(utf8);
        for (byte[] same : List.of(
                utf8,
                new byte[0],
                new byte[] {0},
                new byte[] {'a'},
                "a\0b: c\n".getBytes(UTF_8),
                "\uFEFFa".getBytes(UTF_8))) {
            assertThat(TextEncoding.toUtf8(same)).isSameAs(same);
        }
    }

    /**
     * If a user writes another tool's name for a key, the error suggests AION's key, not the nearest spelling.
     */
    @Test
    void synonymFromAnotherToolSuggestsAionsKey() {
        for (Shape.Group group : ServicesKeys.GROUPS) {
            for (Key key : group.keys()) {
                for (String other : key.synonyms()) {
                    assertThat(suggested(group, other))
                            .as("%s in %s", other, group.title())
                            .contains("did you mean " + key.name() + "?");
                }
            }
        }
    }

    /** Returns the messages for an unknown key in a group, which is one kind of mapping in services.yml. */
    private static String suggested(Shape.Group group, String written) {
        Faults faults = new Faults("f");
        ScalarNode value = new ScalarNode(Tag.STR, "x", null, null, ScalarStyle.PLAIN);
        Entry entry = new Entry(written, FilePosition.START, value);
        UnknownKeyReporter.report(entry, group, List.of(entry), faults);
        return faults.sorted().toString();
    }
}
