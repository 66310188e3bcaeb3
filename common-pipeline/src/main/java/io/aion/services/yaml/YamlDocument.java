package io.aion.services.yaml;

import java.util.Set;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;

/**
 * What was read.
 *
 * @param root of the nodes
 * @param lines of the text
 * @param lonely values with an anchor that no alias repeats
 */
public record YamlDocument(Node root, String[] lines, Set<Node> lonely) {

    /** Far more than what a person writes behind a key; a line can have all of a file. */
    private static final int REST = 200;

    /** What follows a place in its line. */
    public String after(Mark mark) {
        String line = mark.getLine() < lines.length ? lines[mark.getLine()] : "";
        if (line.length() > 10 * REST || mark.getColumn() > line.codePointCount(0, line.length())) {
            return "";
        }
        String rest = line.substring(line.offsetByCodePoints(0, mark.getColumn()));
        return rest.substring(0, Math.min(REST, rest.length()));
    }
}
