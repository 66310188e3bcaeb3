package io.aion.rules;

import com.dashjoin.jsonata.Functions;
import com.dashjoin.jsonata.JException;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.Frame;
import com.dashjoin.jsonata.Jsonata.JFunction;
import com.dashjoin.jsonata.Parser.Symbol;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Watches one evaluation of an expression, node by node. It ends it where JSONata would go on in silence: at a missing field, a
 * rounded whole number, or an endless loop. It counts steps instead of time, so that a busy device decides as an idle one does.
 */
final class Evaluation {

    /** As many values as a kanban may have. */
    static final int MAX_ELEMENTS = 200_000;

    private static final int MAX_STEPS = 1_000_000;
    /** Fits the stack of any thread. */
    private static final int MAX_DEPTH = 200;
    /** As long as a text in a received kanban. */
    private static final int MAX_TEXT = 4 * 1024 * 1024;
    /** JSONata computes with doubles, which have all whole numbers up to this one. */
    private static final long MAX_EXACT = 1L << 53;
    /** Operators whose result depends on the last digits. */
    private static final Set<String> EXACT = Set.of("=", "!=", "+", "-", "%");

    private final Set<Symbol> optional;
    private final Scope scope;
    private final Deque<Symbol> open = new ArrayDeque<>();
    private int steps;
    private String failure = "";
    /** The last field that was null, and the depth of the node that got it. */
    private String nullField = "";

    private int nullDepth;

    /**
     * @param optional nodes that may name a missing field
     */
    Evaluation(Set<Symbol> optional, Scope scope) {
        this.optional = optional;
        this.scope = scope;
    }

    /** The bindings to evaluate with. */
    Frame frame() {
        long time = scope.time();
        Frame frame = new Frame(null);
        frame.bind("sender", scope.sender());
        frame.setEvaluateEntryCallback((node, _, _) -> enter(node));
        frame.setEvaluateExitCallback((node, _, _, result) -> leave(node, result));
        frame.bind("millis", new JFunction((_, _) -> time, null));
        frame.bind(
                "now",
                new JFunction(
                        (_, arguments) -> arguments.isEmpty()
                                ? Times.text(time)
                                : Functions.dateTimeFromMillis(time, text(arguments, 0), text(arguments, 1)),
                        null));
        return frame;
    }

    /** Why the evaluation has ended with this exception. */
    String reason(Throwable thrown) {
        if (!failure.isEmpty()) {
            return failure;
        }
        if (!nullField.isEmpty()) {
            return nullField + " is null";
        }
        if (!(thrown instanceof JException known)) {
            return "JSONata can't compute it: " + thrown.getClass().getSimpleName();
        }
        // The library's texts for these have their arguments in the wrong places.
        return switch (known.getError()) {
            case "T2009", "T2010" -> "only two numbers or two texts can be compared; $number(...) reads a text";
            case "D1001" -> "a number is out of range, as after a division by zero";
            default -> String.valueOf(known.getMessage()).replace("Object", "function");
        };
    }

    private void enter(Symbol node) {
        open.push(node);
        if (++steps > MAX_STEPS) {
            fail("the expression takes more than " + MAX_STEPS + " steps");
        }
        if (open.size() > MAX_DEPTH) {
            fail("the expression goes more than " + MAX_DEPTH + " levels deep");
        }
    }

    private void leave(Symbol node, @Nullable Object result) {
        open.pop();
        Symbol parent = open.isEmpty() ? node : open.getFirst();
        if (open.size() < nullDepth) {
            nullField = "";
        }
        boolean isNull = Jsonata.NULL_VALUE.equals(result);
        if ((result == null || isNull) && SyntaxTree.type(node).equals("name") && !optional.contains(node)) {
            String field = SyntaxTree.pathTo(parent, node);
            if (!isNull) {
                fail(Metadata.missing(field));
            }
            nullField = field;
            nullDepth = open.size() - 1;
        }
        switch (result) {
            case null -> {
                // The library makes "no value" of 0 / 0, and a condition would take that for false.
                if (isOperator(node, Set.of("/", "%")) && !optional.contains(node)) {
                    fail("a division has no result");
                }
            }
            case String text when text.length() > MAX_TEXT -> fail("a text gets longer than " + MAX_TEXT);
            case List<?> list -> list(list, parent);
            case Number number -> number(number, node, parent);
            default -> {}
        }
    }

    private void list(List<?> list, Symbol parent) {
        if (list.size() > MAX_ELEMENTS) {
            fail("a list gets more than " + MAX_ELEMENTS + " elements");
        }
        // A path gives its one value in a list.
        if (list.size() == 1 && list.getFirst() instanceof Number number) {
            number(number, parent, parent);
        }
    }

    private void number(Number number, Symbol node, Symbol parent) {
        boolean large = number instanceof BigInteger
                || (number instanceof Long whole && (whole > MAX_EXACT || whole < -MAX_EXACT));
        if (large && (isOperator(parent, EXACT) || makesNumber(node))) {
            fail("JSONata would round a whole number above 2^53; pass it on as it is, or compare $string(...) of it");
        }
        if (SyntaxTree.called(parent).equals("pad") && Math.abs(number.doubleValue()) > MAX_TEXT) {
            fail("a text gets longer than " + MAX_TEXT);
        }
    }

    private static boolean makesNumber(Symbol node) {
        return isOperator(node, Set.of("*", "+", "-"))
                || SyntaxTree.type(node).equals("number")
                || Set.of("number", "sum", "min", "max", "round").contains(SyntaxTree.called(node));
    }

    private static boolean isOperator(Symbol node, Set<String> signs) {
        return SyntaxTree.type(node).equals("binary") && signs.contains(SyntaxTree.value(node));
    }

    /** The library replaces some exceptions on their way up, so the reason stays here. */
    private void fail(String reason) {
        failure = reason;
        throw new JException(reason);
    }

    private static @Nullable String text(List<?> arguments, int index) {
        return index < arguments.size() && arguments.get(index) instanceof String text ? text : null;
    }
}
