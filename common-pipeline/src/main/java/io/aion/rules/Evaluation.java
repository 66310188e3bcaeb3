package io.aion.rules;

import com.dashjoin.jsonata.JException;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.Frame;
import com.dashjoin.jsonata.Parser.Symbol;
import com.dashjoin.jsonata.Utils;
import io.aion.rules.jsonata.Corrections;
import io.aion.rules.jsonata.ExpressionLinter;
import io.aion.rules.jsonata.SyntaxTree;
import io.aion.rules.jsonata.UncomputableException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Supervises one evaluation of a JSONata expression, node by node. It aborts the evaluation where JSONata would
 * silently continue: on a missing field, a rounded integer or an endless loop. It counts steps instead of time, so that
 * the result does not depend on the device's load.
 */
final class Evaluation {

    /** The maximum length of a list, which equals the maximum number of values in a kanban. */
    static final int MAX_ELEMENTS = 200_000;

    private static final int MAX_STEPS = 1_000_000;
    /** The maximum nesting depth, which fits the stack of any thread. */
    private static final int MAX_DEPTH = 200;
    /** The maximum length of a string, as in a received kanban. */
    private static final int MAX_TEXT = 4 * 1024 * 1024;
    /** The maximum size in bytes of the intermediate values that may still be referenced. */
    private static final long MAX_RETAINED = 20 << 20;
    /** The number of bytes that a function processes in about the time of one step. */
    private static final int BYTES_IN_STEP = 128;
    /** The limit up to which doubles, which JSONata uses, represent all integers exactly. */
    private static final long MAX_EXACT = 1L << 53;
    /** The operators whose result would be wrong if a large integer operand were rounded. */
    private static final Set<String> EXACT = Set.of("=", "!=", "+", "-", "%");
    /** The node types that can create objects. Other nodes only pass them on. */
    private static final Set<String> MAKE_OBJECTS = Set.of("unary", "function", "apply");

    private final Set<Symbol> optional;
    private final Set<String> fields;
    /** The nodes that are being evaluated, innermost first. */
    private final Deque<Symbol> stack = new ArrayDeque<>();
    private final Budget budget;
    /** The retained bytes at the time when each open node was entered. */
    private final Deque<Long> retainedBefore = new ArrayDeque<>();

    private long retained;
    private int steps;
    private String failure = "";
    /**
     * The last field that was null, to explain a failure. It is reset when the evaluation leaves the node that used the
     * field. {@link #nullDepth} is the depth of that node.
     */
    private String nullField = "";

    private int nullDepth;

    /**
     * Creates the guard for one evaluation.
     *
     * @param optional the nodes that may refer to a missing field
     * @param fields the top-level field names of the metadata
     */
    Evaluation(Set<Symbol> optional, Set<String> fields, Budget budget) {
        this.budget = budget;
        this.optional = optional;
        this.fields = fields;
    }

    /** Returns the frame with the bindings and callbacks for the evaluation. */
    Frame frame(String sender) {
        Frame frame = new Frame(null);
        frame.bind("sender", sender);
        frame.setEvaluateEntryCallback((node, _, _) -> enter(node));
        frame.setEvaluateExitCallback((node, _, _, result) -> leave(node, result));
        return frame;
    }

    /** Explains to the user why the evaluation threw the given exception. */
    String reason(Throwable thrown) {
        if (!failure.isEmpty()) {
            return failure;
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof UncomputableException failed) {
                return failed.getError();
            }
            if (cause instanceof OutOfMemoryError) {
                return "the expression needs more memory than AION has; let it make smaller values";
            }
        }
        if (!nullField.isEmpty()) {
            return nullField + " is null";
        }
        // JSONata's own errors have a code such as T1006.
        if (!(thrown instanceof JException known) || !known.getError().matches("[A-Z][0-9]+")) {
            // Name only the function, because a Java exception's message may contain personal data.
            return stack.stream()
                    .map(SyntaxTree::calledName)
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .map(name -> "$" + name
                            + " can't work with these arguments; check their types and its picture or pattern")
                    .orElse("JSONata can't compute it for these values");
        }
        // Replace two of the library's messages, which have their arguments in the wrong places.
        return switch (known.getError()) {
            case "T1006" -> "it calls something that is not a function; " + ExpressionLinter.BACKTICKS;
            case "D1001" -> "a number is out of range, as after a division by zero";
            default -> String.valueOf(known.getMessage()).replace("Object", "function");
        };
    }

    private void enter(Symbol node) {
        // Nodes that $eval has just created are not corrected yet. They count as not optional.
        Corrections.apply(node, false);
        stack.push(node);
        retainedBefore.push(retained);
        if (++steps > MAX_STEPS) {
            fail("the expression takes more than " + MAX_STEPS + " steps");
        }
        if (stack.size() > MAX_DEPTH) {
            fail("the expression goes more than " + MAX_DEPTH + " levels deep");
        }
    }

    /** Checks a node's result. Java's null means "undefined" here, and {@code Jsonata.NULL_VALUE} is JSON's null. */
    private void leave(Symbol node, @Nullable Object result) {
        stack.pop();
        Symbol parent = stack.isEmpty() ? node : stack.getFirst();
        if (stack.size() < nullDepth) {
            nullField = "";
        }
        boolean isNull = Jsonata.NULL_VALUE.equals(result);
        if ((result == null || isNull) && SyntaxTree.type(node).equals("name") && !optional.contains(node)) {
            String field = SyntaxTree.pathTo(parent, node);
            if (!isNull) {
                fail(Metadata.missing(field) + backtickHint(field));
            }
            nullField = field;
            nullDepth = stack.size() - 1;
        }
        if ((result == null || (Utils.isSequence(result) && ((List<?>) result).isEmpty()))
                && !optional.contains(node)) {
            checkUndefined(node, parent);
        }
        switch (result) {
            case String text when text.length() > MAX_TEXT -> fail("a text gets longer than " + MAX_TEXT);
            case List<?> list -> checkList(list, parent);
            case Number number -> checkNumber(number, node, parent);
            case null, default -> {}
        }
        account(node, result instanceof List<?> list && list.size() == 1 ? list.getFirst() : result);
    }

    /**
     * Adds the memory of a result to the retained bytes, and charges the node to the budget. A list or object may
     * retain all values that were created for it, while any other result releases them.
     */
    private void account(Symbol node, @Nullable Object result) {
        // Rough sizes on the heap. A list that is read from a variable exists already.
        long bytes = switch (result) {
            case String text -> text.length();
            case List<?> list when !SyntaxTree.type(node).equals("variable") -> 8L * list.size();
            case Map<?, ?> map when MAKE_OBJECTS.contains(SyntaxTree.type(node)) -> 128 + 32L * map.size();
            case null, default -> 0;
        };
        long before = retainedBefore.pop();
        retained = bytes + (result instanceof List || result instanceof Map ? retained : before);
        if (retained > MAX_RETAINED) {
            fail("the expression makes more than " + (MAX_RETAINED >> 20) + " MiB of texts, lists and objects");
        }
        // In a $reduce, each $append releases the previous list.
        if (SyntaxTree.calledName(node).equals("append") && stack.stream().anyMatch(Evaluation::isReduce)) {
            retained -= bytes;
        }
        try {
            budget.addSteps(1 + bytes / BYTES_IN_STEP);
        } catch (RuleRefusalException e) {
            fail(e.reason());
        }
    }

    private static boolean isReduce(Symbol node) {
        return SyntaxTree.calledName(node).equals("reduce");
    }

    /** Fails for the kinds of undefined results that a condition would silently treat as false. */
    private void checkUndefined(Symbol node, Symbol parent) {
        if (isOperator(node, Set.of("/", "%"))) {
            fail("a division has no result");
        }
        if (SyntaxTree.calledName(node).equals("not")) {
            fail("$not(...) of no value is never true; write $not($exists(...))");
        }
        // A path into a list, such as rows[0].heat, must exist unless it is only being tested.
        boolean tested = isOperator(parent, Set.of("!=", "in"))
                || SyntaxTree.children(parent, "condition").contains(node);
        if (!tested && SyntaxTree.field(node).contains("].")) {
            fail(Metadata.missing(SyntaxTree.field(node)));
        }
    }

    /** Suggests backticks if JSONata has parsed only the start of a field name such as {@code motor-load}. */
    private String backtickHint(String missing) {
        return fields.stream()
                .filter(name -> name.matches(Pattern.quote(missing) + "[-+*/%&.(\\[ ].*"))
                .findFirst()
                .map(name -> "; for the field " + name + ", use backticks: `" + name + "`")
                .orElse("");
    }

    private void checkList(List<?> list, Symbol parent) {
        if (list.size() > MAX_ELEMENTS) {
            fail("a list gets more than " + MAX_ELEMENTS + " elements");
        }
        // A path returns a single value wrapped in a list.
        if (list.size() == 1 && list.getFirst() instanceof Number number) {
            checkNumber(number, parent, parent);
        }
    }

    /** Fails if a number would be rounded, or is too large for the function that receives it. */
    private void checkNumber(Number number, Symbol node, Symbol parent) {
        boolean large = number instanceof BigInteger
                || (number instanceof Long whole && (whole > MAX_EXACT || whole < -MAX_EXACT));
        if (large && (isOperator(parent, EXACT) || makesNumber(node))) {
            fail("JSONata would round a whole number above 2^53; pass it on as it is, or compare $string(...) of it");
        }
        if (Math.abs(number.doubleValue()) >= 0x1p63
                && Set.of("formatInteger", "formatBase").contains(SyntaxTree.calledName(parent))) {
            fail("$" + SyntaxTree.calledName(parent) + " takes only numbers below 2^63");
        }
        if (SyntaxTree.calledName(parent).equals("pad") && Math.abs(number.doubleValue()) > MAX_TEXT) {
            fail("a text gets longer than " + MAX_TEXT);
        }
    }

    private static boolean makesNumber(Symbol node) {
        return isOperator(node, Set.of("*", "+", "-"))
                || SyntaxTree.type(node).equals("number")
                || Set.of("number", "sum", "min", "max", "round", "parseInteger")
                        .contains(SyntaxTree.calledName(node));
    }

    private static boolean isOperator(Symbol node, Set<String> operators) {
        return operators.contains(SyntaxTree.operator(node));
    }

    /** Aborts the evaluation. The reason is also stored, because the library replaces some exceptions. */
    private void fail(String reason) {
        failure = reason;
        throw new JException(reason);
    }
}
