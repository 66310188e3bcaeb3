package io.aion.rules.jsonata;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds constructs that are valid JSONata but almost certainly unintended. */
public final class ExpressionLinter {

    /** The hint on how to quote a field name. */
    public static final String BACKTICKS_HINT =
            "a field with a space or a special character in its name needs backticks, as in: `Motor State`";

    /** Spaces and symbols from Japanese keyboards and word processors, which JSONata treats as letters. */
    private static final Pattern LOOKS_LIKE_SYNTAX = Pattern.compile("[\\p{Zs}＜＞＝≤≥≦≧≠“”‘’]");

    /** Digits of any script, with signs and separators. JSONata reads only ASCII digits as a number. */
    private static final Pattern LOOKS_LIKE_NUMBER = Pattern.compile("(?=.*\\p{Nd})[\\p{Nd}\\p{Pd}−ー＋．，。、٫٬％]+");

    /**
     * A construct that is probably unintended.
     *
     * @param offset the character position, from 0
     * @param message the text to follow the setting's name, such as "compares the result of a comparison"
     */
    public record Finding(int offset, String message, String hint) {}

    private final String text;
    /**
     * The names of the defined variables, without their leading dollar sign. {@code $}, {@code $$} and {@code $sender}
     * are predefined.
     */
    private final Set<String> definedVariables = new HashSet<>(Set.of("", "$", "sender"));

    private final Set<Finding> findings = new LinkedHashSet<>();

    private ExpressionLinter(String text) {
        this.text = text;
    }

    /** Returns the findings for a valid expression, in order of position. */
    public static List<Finding> lint(String text, boolean isCondition) {
        ExpressionLinter linter = new ExpressionLinter(text);
        Set<Symbol> nodes = SyntaxTree.nodes(Jsonata.jsonata(text));
        nodes.forEach(linter::collectVariables);
        nodes.forEach(linter::check);
        boolean readsInput = nodes.stream()
                .map(SyntaxTree::type)
                .anyMatch(Set.of("name", "variable", "wildcard", "descendant")::contains);
        if (isCondition
                && !readsInput
                && linter.findings.isEmpty()
                && !text.strip().matches("true|false")) {
            return List.of(new Finding(0, "uses no field, so its result is the same for every kanban", BACKTICKS_HINT));
        }
        return linter.findings.stream()
                .sorted(Comparator.comparingInt(Finding::offset))
                .toList();
    }

    /** Returns whether the node is a string, a number, or a {@code value} node (true, false or null). */
    static boolean isLiteral(Symbol node) {
        return Set.of("string", "number", "value").contains(SyntaxTree.type(node));
    }

    /** Records the variables that a node defines: by assignment, as parameters, or with {@code #} and {@code @}. */
    private void collectVariables(Symbol node) {
        switch (SyntaxTree.type(node)) {
            case "bind", "lambda" ->
                SyntaxTree.children(node, "lhs", "arguments")
                        .forEach(name -> definedVariables.add(SyntaxTree.value(name)));
            case "index" -> definedVariables.add(SyntaxTree.value(node));
            default ->
                Stream.of(node.focus, node.index)
                        .filter(Objects::nonNull)
                        .forEach(name -> definedVariables.add(name.toString()));
        }
    }

    private void check(Symbol node) {
        String value = SyntaxTree.value(node);
        switch (SyntaxTree.type(node)) {
            case "variable" -> {
                // A built-in function such as $sum also parses as a variable. Evaluating it gives a value, so it is not
                // reported.
                if (!definedVariables.contains(value)
                        && Jsonata.jsonata("$" + value).evaluate(null) == null) {
                    findings.add(new Finding(
                            Math.max(0, SyntaxTree.position(node) - value.length() - 1),
                            "uses $" + value + ", which is not a defined variable",
                            "write a field without the dollar sign: " + value));
                }
            }
            case "name" -> {
                if (LOOKS_LIKE_SYNTAX.matcher(value).find()
                        && Stream.of("`", "\"", "'").noneMatch(quote -> text.contains(quote + value + quote))) {
                    addFinding(
                            node,
                            "reads '" + value + "' as the name of a field",
                            "use only ASCII spaces, operators and quotes; " + BACKTICKS_HINT);
                } else if (LOOKS_LIKE_NUMBER.matcher(value).matches()
                        // The token of a quoted name ends with the quote instead.
                        && text.startsWith(value, SyntaxTree.position(node) - value.length())) {
                    addFinding(
                            node,
                            "reads '" + value + "' as the name of a field, not as a number",
                            "write a number with the ASCII digits 0 to 9, or a field in backticks: `" + value + "`");
                }
            }
            case "function" -> checkCall(node);
            case "binary" -> checkOperands(node, value, SyntaxTree.children(node, "lhs", "rhs"));
            default -> {}
        }
    }

    private void checkCall(Symbol node) {
        String field =
                SyntaxTree.fieldPath(SyntaxTree.children(node, "procedure").getFirst());
        // Calling the field 'next' is valid, because JSONata's regular expression matches have a function of that name.
        if (!field.isEmpty() && !field.equals("next")) {
            addFinding(
                    node,
                    "calls the field " + field + " like a function",
                    "a function begins with $; " + BACKTICKS_HINT);
        }
        List<Symbol> arguments = SyntaxTree.children(node, "arguments");
        // The argument count at which the last argument is a time zone, or -1 if the function takes no time zone.
        int arityWithZone = Map.of("now", 2, "fromMillis", 3).getOrDefault(SyntaxTree.calledName(node), -1);
        if (arguments.size() == arityWithZone && isStringLiteral(arguments.getLast())) {
            try {
                TimeFunctions.parseZone(SyntaxTree.value(arguments.getLast()));
            } catch (UncomputableException e) {
                addFinding(arguments.getLast(), "uses an unknown time zone", e.getError());
            }
        }
    }

    /** Reports a quoted text where a field was probably meant, and a chained comparison such as {@code 2 < x < 8}. */
    private void checkOperands(Symbol node, String operator, List<Symbol> operands) {
        boolean hasStringLiteral = operands.stream().anyMatch(ExpressionLinter::isStringLiteral);
        boolean isComparison = StrictComparison.OPERATORS.contains(operator);
        // A string literal is expected only in a concatenation ('&') or in a comparison with a non-literal.
        if (hasStringLiteral && (operator.equals("and") || operator.equals("or"))) {
            addFinding(
                    node,
                    "has a quoted text instead of a condition on one side of '" + operator + "'",
                    "to test several values, write: state in ['jam', 'fault']; " + BACKTICKS_HINT);
        } else if (hasStringLiteral
                && (isComparison ? operands.stream().allMatch(ExpressionLinter::isLiteral) : !operator.equals("&"))) {
            addFinding(node, "uses '" + operator + "' on a text in quotes, not on a field", BACKTICKS_HINT);
        } else if (operator.matches("[<>]=?")
                && StrictComparison.OPERATORS.contains(SyntaxTree.operator(operands.getFirst()))) {
            addFinding(
                    node,
                    "chains two comparisons, which JSONata does not support",
                    "use 'and', as in: 2 < x and x < 8");
        }
    }

    private static boolean isStringLiteral(Symbol node) {
        return SyntaxTree.type(node).equals("string");
    }

    private void addFinding(Symbol node, String message, String hint) {
        findings.add(new Finding(
                Math.max(0, SyntaxTree.position(node) - SyntaxTree.value(node).length()), message, hint));
    }
}
