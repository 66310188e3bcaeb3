package io.aion.services.yaml;

import io.aion.services.FilePosition;
import io.aion.services.OrderedMaps;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses bytes to a graph of YAML nodes with positions. It never instantiates a type that the file names. */
public final class YamlReader {

    /** Maps a fragment of a SnakeYAML message to a hint about the likely cause. The first match wins. */
    private static final Map<String, String> HINTS = OrderedMaps.of(
            "\\t(TAB)", "indent with spaces, never with tabs",
            "cannot start any token", "put quotes around the value",
            "scanning an alias", "a text that begins with '*' needs quotes",
            "undefined alias", "a text that begins with '*' needs quotes",
            "scanning an anchor", "a text that begins with '&' needs quotes",
            "scanning a block scalar", "a text that begins with '|' or '>' needs quotes",
            "sequence entries are not allowed", "a text that begins with '- ' needs quotes",
            "unknown escape character", "write '\\\\' for a backslash in double quotes, or use single quotes",
            "unexpected end of stream", "a quote is not closed",
            "could not find expected ':'",
                    "the line before has no ': ' between key and value, or a quote is not closed",
            "mapping values are not allowed",
                    "look for two keys on one line, wrong indentation, or a value with ': ' that needs quotes",
            "expected <block end>", "the indentation differs from that of the lines around it",
            "expected '<document start>', but found '<block", "the indentation of the first key is too deep",
            "expected ',' or", "a bracket or brace is not closed");

    /** Matches the SnakeYAML messages that a wrongly indented line can cause. */
    private static final Pattern INDENTATION_PROBLEM =
            Pattern.compile("mapping values are not allowed|expected <block end>|<document start>', but found '<block");

    private YamlReader() {}

    /**
     * Parses a single document.
     *
     * @return the document, or empty if the file has no content
     * @throws InvalidYamlException if the bytes are not exactly one YAML document within the limits
     */
    public static Optional<YamlDocument> read(byte[] content) {
        String text = YamlText.decode(content);
        try {
            return parse(text);
        } catch (InvalidYamlException e) {
            throw SyntaxErrorCause.explain(e, text, YamlReader::parse);
        }
    }

    /** Parses a text like {@link #read}, but does not search the text for the underlying cause of a syntax error. */
    public static Optional<YamlDocument> parse(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(YamlText.MAX_BYTES);
        options.setMaxAliasesForCollections(LimitedParser.MAX_ALIASES);
        options.setNestingDepthLimit(LimitedParser.MAX_DEPTH + 1);
        Parser parser = new LimitedParser(new ParserImpl(new StreamReader(text), options));
        try {
            Composer composer = new Composer(parser, new Resolver(), options);
            if (!composer.checkNode()) {
                return Optional.empty();
            }
            Node root = composer.getNode();
            while (composer.checkNode()) {
                FilePosition extraDocumentStart =
                        LimitedParser.positionOf(parser.peekEvent().getStartMark());
                // Many users end a file with '---', which starts an empty second document.
                if (!NodeInfo.isNull(composer.getNode())) {
                    throw new InvalidYamlException(
                            extraDocumentStart,
                            "a second document begins here, but a file may have only one",
                            "remove the line '---'");
                }
            }
            return Optional.of(new YamlDocument(root, YamlText.lines(text), AliasCheck.check(root)));
        } catch (MarkedYAMLException e) {
            throw translate(e);
        } catch (YAMLException e) {
            throw new InvalidYamlException(currentPosition(parser), "not YAML: " + e.getMessage(), "");
        }
    }

    /** Converts an exception without using its full message, which quotes the file and could reveal a password. */
    private static InvalidYamlException translate(MarkedYAMLException e) {
        // Prefer the position of the problem, and then that of the construct that was being parsed.
        FilePosition position = e.getProblemMark() != null
                ? LimitedParser.positionOf(e.getProblemMark())
                : e.getContextMark() != null ? LimitedParser.positionOf(e.getContextMark()) : FilePosition.START;
        String problem = e.getProblem() == null ? "cannot be read" : e.getProblem();
        String context = e.getContext() == null ? "" : e.getContext();
        return new InvalidYamlException(
                position,
                "not YAML: "
                        // Remove SnakeYAML's own advice about tabs, and the name of an undefined alias, which may be a
                        // secret.
                        + problem.replaceAll("\\. \\(Do not use.*", "")
                                .replaceAll("(undefined alias) .*", "$1")
                                .replaceAll("\\s+", " ")
                                .strip(),
                hint(context + " " + problem),
                INDENTATION_PROBLEM.matcher(problem).find());
    }

    private static String hint(String problem) {
        return HINTS.entrySet().stream()
                .filter(hint -> problem.contains(hint.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private static FilePosition currentPosition(Parser parser) {
        try {
            return parser.checkEvent(Event.ID.StreamEnd)
                    ? FilePosition.START
                    : LimitedParser.positionOf(parser.peekEvent().getStartMark());
        } catch (YAMLException e) {
            return FilePosition.START;
        }
    }
}
