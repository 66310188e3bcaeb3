package io.aion.services.shape;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Secrets;
import io.aion.services.shape.Shape.Text;
import io.aion.services.yaml.ForeignSyntax;
import io.aion.services.yaml.Lookalikes;
import io.aion.services.yaml.MappingEntries.Entry;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlDocument;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Warns about valid values that YAML probably reads differently than the user intended, such as an unquoted {@code #}
 * or {@code &}.
 */
record ValueWarnings(YamlDocument document, Faults faults) {

    private static final String QUOTE_HINT = "put quotes around the value to keep it unchanged";
    /**
     * Matches a '#' followed directly by a single word, as in the color {@code #ff0000}. A real comment has a space
     * after the '#', or several words.
     */
    private static final Pattern HASH_WORD = Pattern.compile("\\s+#\\S+\\s*");

    void check(Entry entry, Shape shape) {
        if (!(entry.value() instanceof ScalarNode value)) {
            return;
        }
        FilePosition position = NodeInfo.positionOf(value);
        boolean isEmpty = value.getTag().equals(Tag.NULL) && value.getValue().isEmpty();
        if (document.unusedAnchors().contains(value)) {
            String anchor = ShapeReader.truncate(Secrets.mask(entry.key(), value.getAnchor()));
            faults.warning(
                    position,
                    "'&" + anchor + "' is read as a YAML anchor, not as part of the value"
                            + (isEmpty ? ", which is empty" : ""),
                    "a text that begins with '&' needs quotes");
        }
        if (!(shape instanceof Text)) {
            return;
        }
        if (isEmpty) {
            if (HASH_WORD.matcher(document.restOfLine(value.getStartMark())).matches()) {
                faults.warning(
                        position,
                        "'" + entry.key() + "' is empty, because '#' begins a comment",
                        "a text that begins with '#' needs quotes");
            }
        } else if (value.getScalarStyle() == ScalarStyle.PLAIN) {
            checkUnquoted(entry.key(), value.getValue(), position);
        }
    }

    /** Warns about comma lookalikes in a flow sequence, which do not separate its items. */
    void checkCommas(SequenceNode list, String label) {
        if (list.getFlowStyle() == DumperOptions.FlowStyle.FLOW) {
            list.getValue().stream()
                    .filter(item -> item instanceof ScalarNode scalar && scalar.getScalarStyle() == ScalarStyle.PLAIN)
                    .forEach(item -> Lookalikes.findComma(((ScalarNode) item).getValue())
                            .ifPresent(comma -> faults.warning(
                                    NodeInfo.positionOf(item),
                                    "an entry of '" + label + "' includes the character " + Lookalikes.describe(comma)
                                            + ", which does not separate entries",
                                    "write ',' instead, or " + QUOTE_HINT)));
        }
    }

    private void checkUnquoted(String key, String value, FilePosition position) {
        ForeignSyntax.find(value)
                .filter(ForeignSyntax::isComment)
                .ifPresent(syntax -> faults.warning(
                        position,
                        "the value of '" + key + "' includes " + syntax.description()
                                + ", which does not start a YAML comment",
                        "use '#' for a comment, or " + QUOTE_HINT));
        Lookalikes.findOuterBlank(value)
                .ifPresent(blank -> faults.warning(
                        position,
                        "the value of '" + key + "' begins or ends with the character " + Lookalikes.describe(blank),
                        "remove the character, or " + QUOTE_HINT));
        Lookalikes.findOpeningQuote(value)
                .ifPresent(quote -> faults.warning(
                        position,
                        "the value of '" + key + "' includes the character " + Lookalikes.describe(quote)
                                + ", which is not a YAML quote",
                        "write \" or ' instead"));
    }
}
