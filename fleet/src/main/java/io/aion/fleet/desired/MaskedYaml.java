package io.aion.fleet.desired;

import io.aion.services.Secrets;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Replaces the secrets in a valid services.yml with {@code ***}, and leaves the rest of the text unchanged. */
public final class MaskedYaml {

    /** Matches a YAML comment. It may also match inside a string, which is safe: at worst, too much is masked. */
    private static final Pattern COMMENT = Pattern.compile("(?<!\\S)#.*");
    /**
     * Matches a key or a command-line option up to its value, as in {@code token: x} or {@code --token x}. Group 1 is
     * the name.
     */
    private static final Pattern NAME_WITH_VALUE =
            Pattern.compile("(?<![\\w.-]|\\$\\{)([\\w.-]+)[\"']?(?:\\s*[:=,]\\s*|(?<=-[\\w.-]{1,99})\\s+)(?=\\S)");
    /** Matches a name at the end of a comment line, whose value is on the following lines, as in {@code # token: |}. */
    private static final Pattern TRAILING_NAME = Pattern.compile(
            "(?<![\\w.-])([\\w.-]+)[\"']?(?:\\s*[:=]\\s*(?:[|>]\\S*)?|(?<=-[\\w.-]{1,99}[\"']?),?)\\s*$");
    /**
     * Matches an option with a value inside one string, as in {@code sh -c "run --token x"}. Skips an option whose
     * value is only a reference to a stored secret.
     */
    private static final Pattern OPTION_WITH_VALUE =
            Pattern.compile("(?<![\\w.-])(-[\\w.-]+)\\s+(?=\\S)(?!\\$\\{secret:[^}]*}(?:\\s|$))");

    private MaskedYaml() {}

    /**
     * Returns the text with its secrets masked, including those in comments.
     *
     * @param content a text that the services.yml parser has accepted
     * @throws IllegalArgumentException if the text is not YAML, and so cannot be shown safely
     */
    public static String mask(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Math.max(1, text.length()));
        // Lift SnakeYAML's alias limit. The parser of services.yml has already checked its own, higher limit.
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        // Aliases lead to the same node several times, but it must be replaced only once.
        Set<ScalarNode> secretNodes = Collections.newSetFromMap(new IdentityHashMap<>());
        try {
            // A line '---' at the end begins another document, which is empty.
            for (Node root : new Yaml(options).composeAll(new StringReader(text))) {
                collectSecrets("", root, secretNodes, 0);
            }
        } catch (YAMLException e) {
            // Omit the cause, because it quotes the text.
            throw new IllegalArgumentException("cannot mask the secrets, because the text is not valid YAML");
        }
        List<ScalarNode> secrets = new ArrayList<>(secretNodes);
        // Replace from the end, so that earlier offsets stay valid.
        secrets.sort(Comparator.comparingInt(node -> -node.getStartMark().getIndex()));
        StringBuilder out = new StringBuilder(text);
        for (ScalarNode secret : secrets) {
            // SnakeYAML's positions (marks) count code points, whereas String indexes count chars.
            int start = text.offsetByCodePoints(0, secret.getStartMark().getIndex());
            int end = text.offsetByCodePoints(0, secret.getEndMark().getIndex());
            boolean endsWithNewline = end > start && text.charAt(end - 1) == '\n';
            out.replace(start, end, Secrets.MASK + (endsWithNewline ? "\n" : ""));
        }
        return maskComments(out.toString());
    }

    /**
     * Masks secrets in comments. If a line ends with the name of a secret, the rest of that comment block is masked.
     */
    private static String maskComments(String text) {
        StringBuilder out = new StringBuilder();
        Matcher comment = COMMENT.matcher(text);
        int previousEnd = 0;
        boolean isInSecretBlock = false;
        while (comment.find()) {
            String between = text.substring(previousEnd, comment.start());
            // Any text other than whitespace ends the comment block.
            isInSecretBlock &= between.isBlank();
            out.append(between).append(isInSecretBlock ? "# " + Secrets.MASK : maskComment(comment.group()));
            isInSecretBlock |= containsSecretName(TRAILING_NAME, comment.group());
            previousEnd = comment.end();
        }
        return out.append(text.substring(previousEnd)).toString();
    }

    private static boolean containsSecretName(Pattern pattern, String text) {
        return pattern.matcher(text).results().anyMatch(match -> Secrets.isSecret(match.group(1)));
    }

    private static String maskComment(String text) {
        Matcher matcher = NAME_WITH_VALUE.matcher(text);
        while (matcher.find()) {
            if (Secrets.containsSecret(
                            matcher.group(1), text.substring(matcher.end()).strip())
                    && Secrets.isSecret(matcher.group(1))) {
                return text.substring(0, matcher.end()) + Secrets.MASK;
            }
        }
        return Secrets.mask(text);
    }

    /**
     * Adds the scalars at or below {@code node} that hold a secret. {@code key} is the nearest enclosing mapping key.
     */
    private static void collectSecrets(String key, Node node, Set<ScalarNode> secrets, int depth) {
        if (depth > 300) {
            return; // The parser rejects deeper nesting.
        }
        switch (node) {
            case ScalarNode scalar -> {
                if (Secrets.containsSecret(key, scalar.getValue())
                        || containsSecretName(OPTION_WITH_VALUE, scalar.getValue())) {
                    secrets.add(scalar);
                }
            }
            case SequenceNode sequence -> {
                List<Node> items = sequence.getValue();
                List<String> texts = items.stream()
                        .map(item -> item instanceof ScalarNode scalar ? scalar.getValue() : "")
                        .toList();
                // A list may be a command line such as [--token, x], in which an item is secret because of the one
                // before it.
                List<String> masked = Secrets.maskArguments(texts);
                for (int i = 0; i < items.size(); i++) {
                    if (items.get(i) instanceof ScalarNode scalar
                            && !masked.get(i).equals(texts.get(i))) {
                        secrets.add(scalar);
                    } else {
                        collectSecrets(key, items.get(i), secrets, depth + 1);
                    }
                }
            }
            case MappingNode mapping -> {
                for (NodeTuple entry : mapping.getValue()) {
                    String name = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                    collectSecrets(name, entry.getValueNode(), secrets, depth + 1);
                }
            }
            default -> {
                // Aliases are already resolved, and there are no other node types.
            }
        }
    }
}
