package io.aion.services.yaml;

import java.util.Set;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;

/**
 * A parsed YAML document.
 *
 * @param root the root node
 * @param lines the lines of the source text
 * @param unusedAnchors the scalars with an anchor ({@code &name}) that no alias uses; the user may have meant the
 *     anchor as part of the value
 */
public record YamlDocument(Node root, String[] lines, Set<Node> unusedAnchors) {

    /** The maximum length that {@link #restOfLine} returns. A whole file may be on one line. */
    private static final int MAX_REST_LENGTH = 200;

    /**
     * Returns up to 200 characters of the line after a position. Returns an empty text for a line of more than 2,000
     * characters.
     */
    public String restOfLine(Mark mark) {
        String line = mark.getLine() < lines.length ? lines[mark.getLine()] : "";
        if (line.length() > 10 * MAX_REST_LENGTH || mark.getColumn() > line.codePointCount(0, line.length())) {
            return "";
        }
        String remainder = line.substring(line.offsetByCodePoints(0, mark.getColumn()));
        return remainder.substring(0, Math.min(MAX_REST_LENGTH, remainder.length()));
    }
}
