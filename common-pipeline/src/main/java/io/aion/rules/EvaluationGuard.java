package io.aion.rules;

import com.dashjoin.jsonata.JException;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.Frame;
import com.dashjoin.jsonata.Parser.Symbol;
import com.dashjoin.jsonata.Utils;
import io.aion.rules.jsonata.ExpressionLinter;
import io.aion.rules.jsonata.FailureLogic;
import io.aion.rules.jsonata.JsonataCorrections;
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
final class EvaluationGuard {

    /** The maximum length of a list, which equals the maximum number of values in a kanban. */
    static final int MAX_ELEMENTS = 200_000;

    private static final int MAX_STEPS = 1_000_000;
    /** The maximum nesting depth, which fits the stack of any thread. */
    private static final int MAX_DEPTH = 200;
    /** The maximum length of a string, as in a received kanban. */
    private static final int MAX_TEXT_LENGTH = 4 * 1024 * 1024;
    /** The maximum size in bytes of the intermediate values that may still be referenced. */
    private static final long MAX_RETAINED_BYTES = 20 << 20;
    /** The number of bytes that a function processes in about the time of one step. */
    private static final int BYTES_PER_STEP = 128;
    /** The limit up to which doubles, which JSONata uses, represent all integers exactly. */
    private static final long MAX_EXACT_INTEGER = 1L << 53;
    /** The operators whose result would be wrong if a large integer operand were rounded. */
    private static final Set<String> EXACT_OPERATORS = Set.of("=", "!=", "+", "-", "%");
    /** The node types that can create objects. Other nodes only pass them on. */
    private static final Set<String> OBJECT_CREATING_TYPES = Set.of("unary", "function", "apply");

    private final Set<Symbol> optionalNodes;
    private final Set<String> fieldNames;
    /** The nodes that are being evaluated, innermost first. */
    private final Deque<Symbol> openNodes = new ArrayDeque<>();

    private final WorkBudget budget;
    /** The retained bytes at the time when each open node was entered. */
    private final Deque<Long> retainedBytesOnEntry = new ArrayDeque<>();

    private long retainedBytes;
    private int steps;
    private String failureReason = "";
    /**
     * The last field that was null, to explain a failure. It is reset when the evaluation leaves the node that used the
     * field. {@link #lastNullDepth} is the depth of that node.
     */
    private String lastNullField = "";

    private int lastNullDepth;

    /**
     * Creates the guard for one evaluation.
     *
     * @param optionalNodes the nodes that may refer to a missing field
     * @param fieldNames the top-level field names of the metadata
     */
    EvaluationGuard(Set<Symbol> optionalNodes, Set<String> fieldNames, WorkBudget budget) {
        this.budget = budget;
        this.optionalNodes = optionalNodes;
        this.fieldNames = fieldNames;
    }

    /**
     * Returns the frame with the bindings and callbacks for the evaluation.
     *
     * @param failureLogic the logic with which the expression was rewritten, if any
     */
    Frame newFrame(String sender, @Nullable FailureLogic failureLogic) {
        Frame frame = new Frame(null);
        frame.bind("sender", sender);
        frame.setEvaluateEntryCallback((node, input, _) -> {
            enter(node);
            if (failureLogic != null) {
                failureLogic.checkInput(node, input);
            }
        });
        frame.setEvaluateExitCallback((node, _, _, result) -> {
            if (failureLogic != null) {
                closeAbortedNodes(node);
                failureLogic.checkResult(node, result);
            }
            leave(node, result);
        });
        return frame;
    }

    /** Returns whether one of the nodes is being evaluated. */
    boolean isInside(Set<Symbol> nodes) {
        return openNodes.stream().anyMatch(nodes::contains);
    }

    /** Explains to the user why the evaluation threw the given exception. */
    String explainFailure(Throwable thrown) {
        if (!failureReason.isEmpty()) {
            return failureReason;
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof UncomputableException uncomputable) {
                return uncomputable.getError();
            }
            if (cause instanceof OutOfMemoryError) {
                return "the expression needs more memory than AION has; change it to produce smaller values";
            }
        }
        if (!lastNullField.isEmpty()) {
            return lastNullField + " is null";
        }
        // JSONata's own errors have a code such as T1006.
        if (!(thrown instanceof JException jsonataError)
                || !jsonataError.getError().matches("[A-Z][0-9]+")) {
            // Name only the function, because a Java exception's message may contain personal data.
            return openNodes.stream()
                    .map(SyntaxTree::calledName)
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .map(name -> "$" + name
                            + " can't work with these arguments; check their types and the format string or pattern")
                    .orElse("JSONata could not evaluate the expression for these values");
        }
        // Replace two of the library's messages, which have their arguments in the wrong places.
        return switch (jsonataError.getError()) {
            case "T1006" -> "the expression calls something that is not a function; " + ExpressionLinter.BACKTICKS_HINT;
            case "D1001" -> "a number is out of range, for example after a division by zero";
            default -> String.valueOf(jsonataError.getMessage()).replace("Object", "function");
        };
    }

    private void enter(Symbol node) {
        // Correct the node as Expression does after parsing (see JsonataCorrections), because the nodes that $eval
        // creates at run time are not corrected yet. Such nodes count as not optional.
        JsonataCorrections.apply(node, false);
        openNodes.push(node);
        retainedBytesOnEntry.push(retainedBytes);
        if (++steps > MAX_STEPS) {
            fail("the expression takes more than " + MAX_STEPS + " steps to evaluate");
        }
        if (openNodes.size() > MAX_DEPTH) {
            fail("the expression is nested more than " + MAX_DEPTH + " levels deep");
        }
    }

    /** Forgets the inner nodes that a caught failure has left open. */
    private void closeAbortedNodes(Symbol node) {
        while (!node.equals(openNodes.getFirst())) {
            openNodes.pop();
        }
        while (retainedBytesOnEntry.size() > openNodes.size()) {
            retainedBytesOnEntry.pop();
        }
    }

    /** Checks a node's result. Java's null means "undefined" here, and {@code Jsonata.NULL_VALUE} is JSON's null. */
    private void leave(Symbol node, @Nullable Object result) {
        openNodes.pop();
        Symbol parent = openNodes.isEmpty() ? node : openNodes.getFirst();
        if (openNodes.size() < lastNullDepth) {
            lastNullField = "";
        }
        boolean isNull = Jsonata.NULL_VALUE.equals(result);
        if ((result == null || isNull) && SyntaxTree.type(node).equals("name") && !optionalNodes.contains(node)) {
            String field = SyntaxTree.pathTo(parent, node);
            if (!isNull) {
                fail(Metadata.missingFieldMessage(field) + backtickHint(field));
            }
            lastNullField = field;
            lastNullDepth = openNodes.size() - 1;
        }
        if ((result == null || (Utils.isSequence(result) && ((List<?>) result).isEmpty()))
                && !optionalNodes.contains(node)) {
            checkUndefined(node, parent);
        }
        switch (result) {
            case String text
            when text.length() > MAX_TEXT_LENGTH ->
                fail("the expression would create a text longer than " + MAX_TEXT_LENGTH + " characters");
            case List<?> list -> checkList(list, parent);
            case Number number -> checkNumber(number, node, parent);
            case null, default -> {}
        }
        trackMemory(node, result instanceof List<?> list && list.size() == 1 ? list.getFirst() : result);
    }

    /**
     * Adds the memory of a result to the retained bytes, and charges the node to the budget. A list or object may
     * retain all values that were created for it, while any other result releases them.
     */
    private void trackMemory(Symbol node, @Nullable Object result) {
        // Rough sizes on the heap. A list that is read from a variable exists already.
        long bytes = switch (result) {
            case String text -> text.length();
            case List<?> list when !SyntaxTree.type(node).equals("variable") -> 8L * list.size();
            case Map<?, ?> map when OBJECT_CREATING_TYPES.contains(SyntaxTree.type(node)) -> 128 + 32L * map.size();
            case null, default -> 0;
        };
        long bytesOnEntry = retainedBytesOnEntry.pop();
        retainedBytes = bytes + (result instanceof List || result instanceof Map ? retainedBytes : bytesOnEntry);
        if (retainedBytes > MAX_RETAINED_BYTES) {
            fail("the expression creates more than " + (MAX_RETAINED_BYTES >> 20) + " MiB of texts, lists and objects");
        }
        // In a $reduce, each $append releases the previous list.
        if (SyntaxTree.calledName(node).equals("append") && openNodes.stream().anyMatch(EvaluationGuard::isReduce)) {
            retainedBytes -= bytes;
        }
        try {
            budget.addSteps(1 + bytes / BYTES_PER_STEP);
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
            fail("a division has no result, because an operand is missing or the divisor is 0");
        }
        if (SyntaxTree.calledName(node).equals("not")) {
            fail("$not(...) of a missing value is never true; write $not($exists(...))");
        }
        // A path into a list, such as rows[0].heat, must exist unless it is only being tested.
        boolean isOnlyTested = isOperator(parent, Set.of("!=", "in"))
                || SyntaxTree.children(parent, "condition").contains(node);
        if (!isOnlyTested && SyntaxTree.fieldPath(node).contains("].")) {
            fail(Metadata.missingFieldMessage(SyntaxTree.fieldPath(node)));
        }
    }

    /** Suggests backticks if JSONata has parsed only the start of a field name such as {@code motor-load}. */
    private String backtickHint(String missingField) {
        return fieldNames.stream()
                .filter(name -> name.matches(Pattern.quote(missingField) + "[-+*/%&.(\\[ ].*"))
                .findFirst()
                .map(name -> "; for the field " + name + ", use backticks: `" + name + "`")
                .orElse("");
    }

    private void checkList(List<?> list, Symbol parent) {
        if (list.size() > MAX_ELEMENTS) {
            fail("the expression would create a list of more than " + MAX_ELEMENTS + " elements");
        }
        // A path returns a single value wrapped in a list.
        if (list.size() == 1 && list.getFirst() instanceof Number number) {
            checkNumber(number, parent, parent);
        }
    }

    /** Fails if a number would be rounded, or is too large for the function that receives it. */
    private void checkNumber(Number number, Symbol node, Symbol parent) {
        boolean isBeyondExactRange = number instanceof BigInteger
                || (number instanceof Long integer && (integer > MAX_EXACT_INTEGER || integer < -MAX_EXACT_INTEGER));
        if (isBeyondExactRange && (isOperator(parent, EXACT_OPERATORS) || producesNumber(node))) {
            fail(
                    "JSONata would round a whole number above 2^53. Do not calculate with such a number. To compare it, convert it with $string(...)");
        }
        if (Math.abs(number.doubleValue()) >= 0x1p63
                && Set.of("formatInteger", "formatBase").contains(SyntaxTree.calledName(parent))) {
            fail("$" + SyntaxTree.calledName(parent) + " takes only numbers below 2^63");
        }
        if (SyntaxTree.calledName(parent).equals("pad") && Math.abs(number.doubleValue()) > MAX_TEXT_LENGTH) {
            fail("the expression would create a text longer than " + MAX_TEXT_LENGTH + " characters");
        }
    }

    private static boolean producesNumber(Symbol node) {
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
        failureReason = reason;
        throw new JException(reason);
    }
}
