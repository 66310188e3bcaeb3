package io.aion.services;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands {@code $(NAME)} in commands and values. AION's predecessor, aion-core, left this to Kubernetes, so the rules
 * of Kubernetes apply: an unknown name is left unchanged, and {@code $$} is a literal dollar sign.
 */
public final class VariableExpansion {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*+)\\)");

    private VariableExpansion() {}

    /** Returns the text with the variables expanded. */
    public static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null ? "$" : variables.getOrDefault(match.group(1), match.group())));
    }
}
