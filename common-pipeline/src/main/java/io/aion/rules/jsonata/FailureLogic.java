package io.aion.rules.jsonata;

import static io.aion.rules.jsonata.SyntaxTree.calledName;
import static io.aion.rules.jsonata.SyntaxTree.children;
import static io.aion.rules.jsonata.SyntaxTree.writeField;

import com.dashjoin.jsonata.Functions;
import com.dashjoin.jsonata.JException;
import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Parser.Symbol;
import com.dashjoin.jsonata.Utils;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites an expression so that a {@link Failure} decides nothing. A failure may be copied, chosen, or put into a list or
 * object. Any other use aborts the evaluation up to the nearest part that can do without the value: an operand of
 * {@code and} or {@code or}, a member of a list or object, a test for null, or the left side of {@code ?:}.
 */
public final class FailureLogic {

    /** The functions that pass on the members of a list or object without using their values. */
    private static final Set<String> STRUCTURAL_FUNCTIONS =
            Set.of("each", "exists", "filter", "keys", "lookup", "map", "merge", "reduce", "reverse", "sift");

    /** Bound while an operand must decide without any null, because it is to overrule a failed operation. */
    private static final ScopedValue<Boolean> REJECTS_NULL = ScopedValue.newInstance();

    /** The nodes whose result may be a failure. */
    private final Set<Symbol> mayFail = SyntaxTree.subtree(null);
    /** The nodes whose result may have a failure as a member. */
    private final Set<Symbol> mayHaveFailedMembers = SyntaxTree.subtree(null);

    private final Set<Symbol> optionalNodes;

    /**
     * Rewrites an expression to which {@link JsonataCorrections} has been applied.
     *
     * @param optionalNodes the result of the corrections, which this extends
     * @param isFilter whether {@code $exists} accepts a failed field. A filter uses it to tell kinds of kanban apart
     */
    public FailureLogic(Jsonata expression, Set<Symbol> optionalNodes, boolean isFilter) {
        this.optionalNodes = optionalNodes;
        Set<Symbol> nodes = SyntaxTree.nodes(expression);
        List<String> acceptingFunctions = Stream.concat(
                        isFilter ? Stream.of("append", "exists") : Stream.of("append"),
                        nodes.stream()
                                .filter(node -> SyntaxTree.type(node).equals("bind"))
                                .map(node ->
                                        SyntaxTree.value(children(node, "lhs").getFirst())))
                .toList();
        mayFail.add(SyntaxTree.root(expression, null));
        for (Symbol node : nodes) {
            boolean isChained = SyntaxTree.type(node).equals("apply");
            String function = calledName(isChained ? children(node, "rhs").getFirst() : node);
            if (acceptingFunctions.contains(function) || STRUCTURAL_FUNCTIONS.contains(function)) {
                (acceptingFunctions.contains(function) ? mayFail : mayHaveFailedMembers)
                        .addAll(children(node, "lhs", "arguments"));
            }
            mayFail.addAll(children(node, "steps", "expressions", "then", "_else"));
            rewrite(node);
        }
    }

    /** Aborts the evaluation of a node that would look into a failure. */
    public void checkInput(Symbol node, @Nullable Object input) {
        if (input instanceof Failure failure
                && Set.of("name", "wildcard", "descendant").contains(SyntaxTree.type(node))) {
            throw new UsedFailureException(failure);
        }
    }

    /** Aborts the evaluation if the node's parent, or its own index or filter, would use a failure. */
    public void checkResult(Symbol node, @Nullable Object result) {
        Object value = Utils.isSequence(result) && result instanceof List<?> list && list.size() == 1
                ? list.getFirst()
                : result;
        if (value instanceof Failure failure
                && !(mayFail.contains(node) && children(node, "stages").isEmpty())) {
            throw new UsedFailureException(failure);
        }
        if (!mayFail.contains(node) && !mayHaveFailedMembers.contains(node)) {
            Failure.in(value).ifPresent(failure -> {
                throw new UsedFailureException(failure);
            });
            if (REJECTS_NULL.isBound()
                    && Jsonata.NULL_VALUE.equals(value)
                    && SyntaxTree.type(node).equals("path")) {
                throw new UsedFailureException(Failure.OPERATION);
            }
        }
    }

    private void rewrite(Symbol node) {
        if (Set.of("and", "or").contains(SyntaxTree.operator(node))) {
            boolean deciding = SyntaxTree.operator(node).equals("or");
            List<Symbol> operands = children(node, "lhs", "rhs");
            SyntaxTree.makeCall(
                    node,
                    operands.stream().map(FailureLogic::deferred).toList(),
                    (_, values) -> combine(deciding, values.getFirst(), values.getLast()));
        } else if (NullTests.isTest(node) && !calledName(node).equals("exists")) {
            List<Symbol> operands = children(node, "arguments");
            operands.stream()
                    .filter(operand -> SyntaxTree.type(operand).equals("path"))
                    .forEach(optionalNodes::add);
            writeField(node, "arguments", operands.stream().map(this::handled).toList());
        } else if (NullTests.isElvis(node)) {
            writeField(node, "condition", handled(children(node, "condition").getFirst()));
        } else if (SyntaxTree.type(node).equals("bind")) {
            mayFail.addAll(children(node, "rhs"));
        } else if (SyntaxTree.type(node).equals("unary")
                && SyntaxTree.value(node).equals("[")) {
            writeField(
                    node,
                    "expressions",
                    children(node, "expressions").stream().map(this::member).toList());
        } else if (SyntaxTree.readField(node, "lhsObject") instanceof List<?> pairs) {
            pairs.stream().map(Symbol[].class::cast).forEach(pair -> pair[1] = member(pair[1]));
        }
    }

    /** Evaluates {@code and} or {@code or}, whose result is certain if either operand has the deciding value. */
    private static Object combine(boolean deciding, Object leftOperand, Object rightOperand) {
        Object left = attempt(leftOperand);
        if (!(left instanceof Failure) && Jsonata.boolize(left) == deciding) {
            return deciding;
        }
        Object[] right = new Object[1];
        Runnable evaluateRight = () -> right[0] = attempt(rightOperand);
        if (left == Failure.OPERATION) {
            ScopedValue.where(REJECTS_NULL, true).run(evaluateRight);
        } else {
            evaluateRight.run();
        }
        if (right[0] instanceof Failure) {
            return left == Failure.OPERATION ? left : right[0];
        }
        return left instanceof Failure && Jsonata.boolize(right[0]) != deciding ? left : Jsonata.boolize(right[0]);
    }

    /** Returns a node that gives a failure in place of aborting. */
    private Symbol member(Symbol node) {
        mayFail.add(node);
        // The library would flatten a nested list that is wrapped.
        if (SyntaxTree.value(node).equals("[")) {
            return node;
        }
        Symbol wrapper = SyntaxTree.newNode("true");
        SyntaxTree.makeCall(wrapper, List.of(deferred(node)), (_, values) -> attempt(values.getFirst()));
        mayFail.add(wrapper);
        return wrapper;
    }

    /** Returns a node that gives null in place of the failure of a field. */
    private Symbol handled(Symbol node) {
        Symbol wrapper = SyntaxTree.newNode("true");
        SyntaxTree.makeCall(
                wrapper,
                List.of(member(node)),
                (_, values) -> values.getFirst() == Failure.FIELD ? Jsonata.NULL_VALUE : values.getFirst());
        mayHaveFailedMembers.add(wrapper);
        return wrapper;
    }

    /** Returns a lambda without parameters, because the library evaluates any other argument before the call. */
    private static Symbol deferred(Symbol node) {
        Symbol lambda = SyntaxTree.newNode("function() { true }");
        writeField(lambda, "body", node);
        return lambda;
    }

    private static @Nullable Object attempt(Object lambda) {
        try {
            return Functions.funcApply(lambda, List.of());
        } catch (Throwable thrown) {
            for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
                if (cause instanceof UsedFailureException used) {
                    return used.failure;
                }
            }
            return Failure.OPERATION;
        }
    }

    private static final class UsedFailureException extends JException {
        private final Failure failure;

        UsedFailureException(Failure failure) {
            super("a value could not be computed");
            this.failure = failure;
        }
    }
}
