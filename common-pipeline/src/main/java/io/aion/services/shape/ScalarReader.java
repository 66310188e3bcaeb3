package io.aion.services.shape;

import io.aion.catalog.NullSetting;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Secrets;
import io.aion.services.Spelling;
import io.aion.services.shape.ParsedItem.Leaf;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.Scalars;
import io.aion.text.TimeSpans;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses and validates scalar values. If a value is invalid, the method reports it and returns empty. The parameter
 * {@code label} is the value's key, which messages show. Messages mask the secrets that {@code Secrets} recognizes in a
 * value.
 */
public record ScalarReader(Faults faults) {

    Optional<ParsedItem> readBoolean(ScalarNode node, String label) {
        Optional<Boolean> value = Scalars.parseBoolean(node.getValue());
        if (value.isEmpty()) {
            String suggestion = Spelling.hint(node.getValue(), List.of("yes", "no", "true", "false"), "");
            return reject(node, label, "is not yes or no", suggestion);
        }
        warnIfQuoted(node, label);
        return Optional.of(new Leaf(value.get(), NodeInfo.positionOf(node)));
    }

    Optional<ParsedItem> readInteger(ScalarNode node, WholeNumber shape, String label) {
        FilePosition position = NodeInfo.positionOf(node);
        OptionalLong value = Scalars.parseInteger(node.getValue());
        if (value.isEmpty() && !Scalars.isNumber(node.getValue())) {
            if (shape.unitMillis() > 0) {
                return readDuration(node, shape, label);
            }
            String hint = "from " + shape.min() + " to " + shape.max();
            return reject(node, label, "is not a whole number", hint);
        }
        if (value.isEmpty() || value.getAsLong() < shape.min() || value.getAsLong() > shape.max()) {
            faults.error(position, message(label, node, "is not " + shape.describe()), shape.rangeReason());
            return Optional.empty();
        }
        if (Scalars.isOctal(node.getValue())) {
            faults.warning(
                    position,
                    message(label, node, "is octal and means " + value.getAsLong()),
                    "write it without the leading 0");
        }
        warnIfQuoted(node, label);
        return Optional.of(new Leaf(value.getAsLong(), position));
    }

    /**
     * Parses a value such as {@code 5s}, and converts it to the key's unit. An unparsable text is reported as out of
     * range.
     */
    private Optional<ParsedItem> readDuration(ScalarNode node, WholeNumber shape, String label) {
        FilePosition position = NodeInfo.positionOf(node);
        long unitMillis = shape.unitMillis();
        long millis =
                TimeSpans.tryParse(node.getValue(), "").map(Duration::toMillis).orElse(-1L);
        if (millis < shape.min() * unitMillis || millis > shape.max() * unitMillis) {
            String range = "from " + formatDuration(shape.min() * unitMillis) + " to "
                    + formatDuration(shape.max() * unitMillis);
            return reject(node, label, "is not a length of time " + range, "the units are ms, s, m, h and d");
        }
        if (millis % unitMillis != 0) {
            faults.error(
                    position, message(label, node, "is not a multiple of " + formatDuration(unitMillis)), "round it");
            return Optional.empty();
        }
        return Optional.of(new Leaf(millis / unitMillis, position));
    }

    private static String formatDuration(long millis) {
        return TimeSpans.format(Duration.ofMillis(millis));
    }

    Optional<ParsedItem> readText(ScalarNode node, Text text, String label) {
        if (node.getTag().equals(Tag.NULL)) {
            return Optional.of(new Leaf("", NodeInfo.positionOf(node)));
        }
        String problem = text.rule().problem(node.getValue());
        if (!problem.isEmpty()) {
            String example = text.rule().example();
            return reject(node, label, problem, example.isEmpty() ? "" : "as in: " + example);
        }
        return Optional.of(new Leaf(node.getValue(), NodeInfo.positionOf(node)));
    }

    /** Parses a scalar of any type. A value that is not a JSON number, such as {@code 007}, stays a string. */
    Optional<ParsedItem> readAny(ScalarNode node, Shape.Scalar shape, String label) {
        String text = node.getValue();
        FilePosition position = NodeInfo.positionOf(node);
        if (node.getTag().equals(Tag.NULL)) {
            if (shape.nullable()) {
                return Optional.of(new Leaf(NullSetting.NULL, position));
            }
            faults.error(position, "'" + label + "' has no value", "write a text, a number, true or false");
            return Optional.empty();
        }
        if (node.getScalarStyle() == ScalarStyle.PLAIN && text.matches("-?(0|[1-9][0-9]{0,39})(\\.[0-9]{1,40})?")) {
            return Optional.of(new Leaf(new BigDecimal(text), position));
        }
        return node.getTag().equals(Tag.BOOL) ? readBoolean(node, label) : Optional.of(new Leaf(text, position));
    }

    Optional<ParsedItem> readChoice(ScalarNode node, Choice choice, String label) {
        if (!choice.words().contains(node.getValue())) {
            String hint = Spelling.hint(node.getValue(), choice.words(), "");
            return reject(node, label, "is not " + choice.describe(), hint);
        }
        return Optional.of(new Leaf(node.getValue(), NodeInfo.positionOf(node)));
    }

    public static String didYouMean(String word) {
        return "did you mean " + word + "?";
    }

    /** Warns about a quoted number or boolean. The meaning is clear, but aion-core, AION's predecessor, rejects it. */
    private void warnIfQuoted(ScalarNode node, String label) {
        if (node.getScalarStyle() != ScalarStyle.PLAIN) {
            faults.warning(NodeInfo.positionOf(node), message(label, node, "is in quotes"), "remove the quotes");
        }
    }

    /** Reports an invalid value. A hint about foreign syntax in the value takes the place of the given hint. */
    private Optional<ParsedItem> reject(ScalarNode node, String label, String reason, String hint) {
        faults.error(NodeInfo.positionOf(node), message(label, node, reason), ShapeReader.hint(node.getValue(), hint));
        return Optional.empty();
    }

    private static String message(String label, ScalarNode node, String reason) {
        String maskedValue = ShapeReader.truncate(Secrets.mask(label, node.getValue()));
        return "'" + label + ": " + maskedValue.replaceAll("\\s+", " ") + "' " + reason;
    }
}
