package io.aion.services;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Expands {@code $(NAME)} in commands and values. AION's predecessor, aion-core, left this to Kubernetes, so the rules
 * of Kubernetes apply: an unknown name is left unchanged, and {@code $$} is a literal dollar sign.
 */
public final class VariableExpansion {

    private VariableExpansion() {}

    /** Returns the text with the variables expanded. */
    public static String expand(String text, Map<String, String> variables) {
        if (text.indexOf('$') < 0) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length() + 16);
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            char next = i + 1 < text.length() ? text.charAt(i + 1) : '\0';
            int closingParenthesis = next == '(' ? text.indexOf(')', i + 2) : -1;
            if (c == '$' && next == '$') {
                out.append('$');
                i += 2;
            } else if (c == '$' && closingParenthesis > 0) {
                String name = text.substring(i + 2, closingParenthesis);
                @Nullable String value = variables.get(name);
                out.append(value == null ? text.substring(i, closingParenthesis + 1) : value);
                i = closingParenthesis + 1;
            } else {
                out.append(c);
                i++;
            }
        }
        return out.toString();
    }
}
