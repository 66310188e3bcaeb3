package io.aion.rules;

import com.dashjoin.jsonata.Jsonata;
import com.dashjoin.jsonata.Jsonata.Frame;
import com.dashjoin.jsonata.Parser.Symbol;
import io.aion.rules.jsonata.CallContext;
import io.aion.rules.jsonata.ExpressionLinter;
import io.aion.rules.jsonata.Failure;
import io.aion.rules.jsonata.FailureLogic;
import io.aion.rules.jsonata.FieldsRead;
import io.aion.rules.jsonata.JsonataCorrections;
import io.aion.rules.jsonata.NullTests;
import io.aion.rules.jsonata.PathUse;
import io.aion.rules.jsonata.SyntaxTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A JSONata expression in the settings of a rule, evaluated on a kanban's metadata. {@link EvaluationGuard} makes it
 * stricter than JSONata: for example, a missing field is an error.
 */
final class Expression {

    private static final Set<String> CONDITION_SETTINGS = Set.of("when", "until", "where");

    private final String settingName;
    private final Jsonata jsonata;
    private final String text;
    /** The nodes that may refer to a missing field. */
    private final Set<Symbol> optionalNodes;

    private final Set<Symbol> nullTests;

    private record Rewritten(Jsonata jsonata, Set<Symbol> optionalNodes, FailureLogic logic) {}

    /** Created at the first failure, which most expressions never meet. */
    private @Nullable Rewritten rewritten;

    /**
     * Parses an expression.
     *
     * @param settingName the name used in error messages, such as {@code set.bar}
     * @throws InvalidTextException if the expression is invalid
     */
    Expression(String settingName, String text) {
        this.settingName = settingName;
        this.text = text;
        jsonata = ExpressionParser.parse(text);
        ExpressionParser.checkCalls(jsonata);
        nullTests = NullTests.find(SyntaxTree.nodes(jsonata));
        optionalNodes = JsonataCorrections.apply(jsonata);
    }

    /**
     * Returns the constructs that are valid but probably unintended. They are only warnings, because a services.yml
     * with them may already be in use.
     */
    List<ExpressionLinter.Finding> warnings() {
        return ExpressionLinter.lint(text, CONDITION_SETTINGS.contains(settingName));
    }

    /** Returns the top-level fields that the expression reads. */
    Set<String> fields() {
        return FieldsRead.analyze(text).all();
    }

    PathUse pathUse() {
        return PathUse.of(SyntaxTree.root(jsonata, null));
    }

    /** See {@link PathUse#onlyAddsTo}. */
    boolean onlyAddsTo(String path, Predicate<Set<String>> dependsOnPath) {
        return PathUse.onlyAddsTo(path, SyntaxTree.root(jsonata, null), dependsOnPath);
    }

    /** Returns the paths without whose values the result is not trustworthy. A path ends before its first index. */
    Set<String> neededPaths() {
        Set<String> tested = nullTests.stream().map(SyntaxTree::fieldPath).collect(Collectors.toSet());
        return SyntaxTree.nodes(jsonata).stream()
                .map(SyntaxTree::fieldPath)
                .filter(path -> !path.isEmpty() && !tested.contains(path))
                .map(path -> path.replaceFirst("\\[.*", ""))
                .collect(Collectors.toSet());
    }

    /**
     * Evaluates the expression as a condition, using JSONata's {@code $boolean}. An undefined result is false.
     *
     * @throws FailedFieldException if the result depends on a failed field
     * @throws RuleRefusalException for any other error
     */
    boolean isTrue(Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        return Jsonata.boolize(decide(metadata, failed, scope));
    }

    /** Evaluates an alarm's condition, and collects the reasons of the bad values on which the result depends. */
    private boolean isTrue(
            Jsonata expression, Map<String, @Nullable Object> metadata, ExpressionScope scope, List<Object> reasons) {
        List<BadValues.Read> reads = new ArrayList<>(0);
        try {
            Object result = evaluate(expression, metadata, Map.of(), scope, reads);
            return result != null && Jsonata.boolize(result);
        } finally {
            reads.stream().filter(read -> !read.isOnlyTested()).forEach(read -> reasons.add(read.reason()));
        }
    }

    /**
     * Evaluates the expression as an alarm's condition. If it reads a bad value, the other operands of {@code and} and
     * {@code or} may still decide the result.
     *
     * @throws RuleRefusalException instead of returning {@link Verdict#FAILED}
     */
    Verdict judge(Map<String, @Nullable Object> metadata, ExpressionScope scope) {
        List<Object> reasons = new ArrayList<>(0);
        try {
            boolean isTrue = isTrue(jsonata, metadata, scope, reasons);
            if (reasons.isEmpty()) {
                return isTrue ? Verdict.TRUE : Verdict.FALSE;
            }
            return judge(SyntaxTree.root(jsonata, null), metadata, scope);
        } catch (RuleRefusalException e) {
            Verdict verdict =
                    reasons.isEmpty() ? Verdict.FAILED : judge(SyntaxTree.root(jsonata, null), metadata, scope);
            if (verdict == Verdict.FAILED) {
                throw e;
            }
            return verdict;
        }
    }

    private Verdict judge(Symbol node, Map<String, @Nullable Object> metadata, ExpressionScope scope) {
        boolean isNot = SyntaxTree.calledName(node).equals("not");
        List<Symbol> inner = SyntaxTree.children(node, "expressions", "arguments");
        if (inner.size() == 1 && (isNot || SyntaxTree.type(node).equals("block"))) {
            Verdict verdict = judge(inner.getFirst(), metadata, scope);
            return isNot ? verdict.negate() : verdict;
        }
        if (List.of("and", "or").contains(SyntaxTree.operator(node))) {
            List<Verdict> operands = SyntaxTree.children(node, "lhs", "rhs").stream()
                    .map(operand -> judge(operand, metadata, scope))
                    .sorted()
                    .toList();
            return SyntaxTree.operator(node).equals("and") ? operands.getFirst() : operands.getLast();
        }
        // The library evaluates only whole expressions, so the operand becomes the root of a new one.
        Jsonata operand = ExpressionParser.parse("true");
        JsonataCorrections.apply(operand);
        SyntaxTree.root(operand, node);
        List<Object> reasons = new ArrayList<>(0);
        try {
            boolean isTrue = isTrue(operand, metadata, scope, reasons);
            Verdict ifTrue = reasons.isEmpty() ? Verdict.TRUE : Verdict.DOUBTFUL_TRUE;
            return isTrue ? ifTrue : ifTrue.negate();
        } catch (RuleRefusalException e) {
            return Verdict.FAILED;
        }
    }

    /** Evaluates the expression to a JSON value, with the errors of {@link #isTrue}. */
    @Nullable
    Object evaluateToJson(Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        return requireJson(decide(metadata, failed, scope));
    }

    /**
     * The value of a field.
     *
     * @param badReads the bad values that the expression has read
     * @param failedParts the parts that are null because they could not be computed, as {@link Failure#partsOf} names them
     * @param hasBroken whether an operation could not work with a null, even if the result does not depend on it
     */
    record Result(@Nullable Object value, List<BadValues.Read> badReads, List<String> failedParts, boolean hasBroken) {}

    /** Works like {@link #evaluateToJson}, but does not reject the kanban for an unreadable value or a failed field. */
    Result evaluateField(Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        Evaluation evaluation = evaluate(metadata, failed, scope);
        List<BadValues.Read> reads = evaluation.reads();
        if (evaluation.result() == null && reads.stream().anyMatch(BadValues.Read::isUnreadable)) {
            return new Result(null, reads, List.of(""), true);
        }
        Object value = requireJson(evaluation.result());
        return new Result(
                value,
                reads,
                reads.isEmpty() ? List.of() : Failure.partsOf(evaluation.result()),
                evaluation.error() != null);
    }

    private @Nullable Object decide(
            Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        Evaluation evaluation = evaluate(metadata, failed, scope);
        if (evaluation.reads().isEmpty() || Failure.in(evaluation.result()).isEmpty()) {
            return evaluation.result();
        }
        for (BadValues.Read read : evaluation.reads()) {
            if (failed.isReadBy(read)) {
                throw new FailedFieldException(read.path(), settingName);
            }
        }
        throw Objects.requireNonNull(evaluation.error());
    }

    /** @param error the error that JSONata's own logic has met on an unreadable value, if any */
    private record Evaluation(
            @Nullable Object result,
            List<BadValues.Read> reads,
            @Nullable RuleRefusalException error) {}

    /** Evaluates with JSONata's own logic. If that meets a failure, evaluates again with {@link FailureLogic}. */
    private Evaluation evaluate(Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        List<BadValues.Read> reads = new ArrayList<>(0);
        RuleRefusalException error = null;
        try {
            Object result = evaluate(jsonata, metadata, failed.reasons(), scope, reads);
            // Searching the result reads the members of a copied object, which may have failed.
            if (failed.paths().isEmpty()
                    || (Failure.in(result).isEmpty() && reads.stream().noneMatch(failed::isReadBy))) {
                return new Evaluation(result, reads, null);
            }
        } catch (RuleRefusalException e) {
            if (reads.stream().noneMatch(BadValues.Read::isUnreadable)) {
                throw e;
            }
            error = e;
        }
        if (rewritten == null) {
            Jsonata copy = ExpressionParser.parse(text);
            Set<Symbol> optional = JsonataCorrections.apply(copy);
            rewritten = new Rewritten(copy, optional, new FailureLogic(copy, optional, settingName.equals("where")));
        }
        EvaluationGuard guard = new EvaluationGuard(rewritten.optionalNodes(), metadata.keySet(), scope.budget());
        try {
            Frame frame = guard.newFrame(scope.sender(), rewritten.logic());
            return new Evaluation(run(rewritten.jsonata(), failed.expose(metadata), frame, scope), reads, error);
        } catch (RuntimeException | StackOverflowError e) {
            return new Evaluation(Failure.OPERATION, reads, error);
        }
    }

    private @Nullable Object requireJson(@Nullable Object result) {
        if (result == null) {
            throw new RuleRefusalException(
                    "'" + settingName + "' has no value for this kanban; add a default with ??, as in: a[0] ?? null");
        }
        return toJson(result, new int[1]);
    }

    /** Adds the bad values that it reads to the list. Returns null for JSONata's undefined. */
    private @Nullable Object evaluate(
            Jsonata expression,
            Map<String, @Nullable Object> metadata,
            Map<String, Object> failed,
            ExpressionScope scope,
            List<BadValues.Read> reads) {
        EvaluationGuard guard = new EvaluationGuard(optionalNodes, metadata.keySet(), scope.budget());
        Map<String, @Nullable Object> watched =
                BadValues.watch(metadata, failed, () -> guard.isInside(nullTests), reads::add);
        try {
            return run(expression, watched, guard.newFrame(scope.sender(), null), scope);
        } catch (RuntimeException | StackOverflowError e) {
            throw new RuleRefusalException(guard.explainFailure(e) + " (in '" + settingName + "')");
        }
    }

    private static @Nullable Object run(
            Jsonata expression, Map<String, @Nullable Object> metadata, Frame frame, ExpressionScope scope) {
        return new CallContext(scope.time(), scope.zone())
                .run(() -> expression.evaluate(JsonataCorrections.toLibraryValue(metadata), frame));
    }

    /**
     * Copies a result to plain JSON values.
     *
     * @param count a one-element array that counts the copied values. Their number is limited, because lists that
     *     contain the same inner list repeatedly can expand to billions of values
     */
    private @Nullable Object toJson(@Nullable Object value, int[] count) {
        if (++count[0] > EvaluationGuard.MAX_ELEMENTS) {
            throw new RuleRefusalException(
                    "'" + settingName + "' returns more than " + EvaluationGuard.MAX_ELEMENTS + " values");
        }
        return switch (value) {
            case null -> null;
            case Failure _ -> null;
            case Double number
            when !Double.isFinite(number) ->
                throw new RuleRefusalException("'" + settingName + "' returns a number that is not finite");
            case String _, Boolean _, Number _ -> value;
            case List<?> list -> {
                List<@Nullable Object> copy = new ArrayList<>();
                list.forEach(element -> copy.add(toJson(element, count)));
                yield copy;
            }
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> copy = new LinkedHashMap<>();
                map.forEach((key, fieldValue) -> copy.put(key.toString(), toJson(fieldValue, count)));
                yield copy;
            }
            case Object other when Jsonata.NULL_VALUE.equals(other) -> null;
            default ->
                throw new RuleRefusalException(
                        "'" + settingName + "' returns a function, not a value; call it, as in: $sum(a)");
        };
    }
}
