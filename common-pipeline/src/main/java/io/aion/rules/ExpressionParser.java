package io.aion.rules;

import com.dashjoin.jsonata.JException;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import io.aion.rules.jsonata.ExpressionLinter;
import io.aion.rules.jsonata.SyntaxTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Parses the text of an {@link Expression}. Throws {@link InvalidTextException} with a hint if the text is invalid. */
final class ExpressionParser {

    /** The functions that are forbidden, because a dry run would not reproduce their live results. */
    private static final Set<String> RANDOM_FUNCTIONS = Set.of("random", "shuffle");

    private ExpressionParser() {}

    /** Rejects calls of random functions, and of functions that are neither built in nor declared in the expression. */
    static void checkCalls(Jsonata expression) {
        List<Symbol> nodes = new ArrayList<>(SyntaxTree.nodes(expression));
        nodes.sort(Comparator.comparingInt(SyntaxTree::position));
        // Find the names that the expression declares itself. Each call of $f has one variable node for f. Any further
        // variable node for f is taken as its declaration: an assignment or a parameter.
        Set<String> declaredNames = new HashSet<>();
        List<String> unmatchedCalls =
                new ArrayList<>(nodes.stream().map(SyntaxTree::calledName).toList());
        for (Symbol node : nodes) {
            if (SyntaxTree.type(node).equals("variable") && !unmatchedCalls.remove(SyntaxTree.value(node))) {
                declaredNames.add(SyntaxTree.value(node));
            }
        }
        for (Symbol node : nodes) {
            String name = SyntaxTree.calledName(node);
            // A call's position is after its opening parenthesis, so step back over "$name(".
            int offset = Math.max(0, SyntaxTree.position(node) - name.length() - 2);
            if (RANDOM_FUNCTIONS.contains(name)) {
                throw new InvalidTextException(
                        offset,
                        "calls $" + name + ", which is not allowed: a rule must give the same result each time",
                        "");
            }
            // A built-in function evaluates to a value on its own, while an unknown name gives null.
            if (!name.isEmpty()
                    && !declaredNames.contains(name)
                    && Jsonata.jsonata("$" + name).evaluate(null) == null) {
                throw new InvalidTextException(offset, "calls $" + name + ", which is not a JSONata function", "");
            }
        }
    }

    /** Parses the text, without the corrections of {@code JsonataCorrections}. */
    static Jsonata parse(String text) {
        if (text.isBlank()) {
            throw new InvalidTextException(0, "has no expression", "for the value null, write \"null\" in quotes");
        }
        try {
            Jsonata parsed = Jsonata.jsonata(text);
            parsed.setValidateInput(false);
            // Otherwise the library would modify the kanban's own maps.
            parsed.setOutputConvertNulls(false);
            return parsed;
        } catch (JException e) {
            int position = Math.clamp(e.getLocation(), 1, text.length());
            throw new InvalidTextException(
                    position - 1,
                    "is not valid JSONata at character " + position + ": " + e.getMessage(),
                    syntaxHint(text));
        } catch (RuntimeException | StackOverflowError e) {
            throw new InvalidTextException(0, "is not valid JSONata", syntaxHint(text));
        }
    }

    /** Guesses the cause of a syntax error, and returns advice or an empty text. */
    private static String syntaxHint(String text) {
        if (text.contains("==") || text.contains("&&") || text.contains("||") || text.matches("(?s).*![^=].*")) {
            return "instead of ==, &&, || and !, JSONata uses '=', 'and', 'or' and $not(...)";
        }
        if (text.matches("(?s).*\\p{L}\\.[0-9].*")) {
            return "in an expression, write a list index as rows[0].max; rows.0.max works only in placeholders";
        }
        // Mask keywords and quoted text. Then look for field names that need backticks, such as "motor load", "2nd" or
        // "load %".
        String masked = text.replaceAll("\\b(and|or|in)\\b|'[^']*'|\"[^\"]*\"|`[^`]*`", "=");
        return masked.matches("(?s).*(\\p{L} +[\\p{L}0-9]|\\b[0-9]+\\p{L}|\\p{L} ?[(\\[]?[%#]).*")
                ? ExpressionLinter.BACKTICKS_HINT
                : "";
    }
}
