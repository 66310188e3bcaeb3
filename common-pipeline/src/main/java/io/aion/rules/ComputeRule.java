package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code compute} rule, which transforms kanban with expressions. A {@link WorkBudget} limits the work and the
 * output size per kanban.
 *
 * <p>The rule first splits a kanban into one part per list element ({@code split}). To each part, it adds the fields
 * remembered from earlier kanban ({@code keep}). It then filters the parts ({@code where}), sets fields, chooses the
 * connection key, and drops fields.
 *
 * <p>Kanban that share a value of the {@code by} field, such as those of one machine, form a series.
 * {@link FieldKeeper} stores the remembered fields in one state entry per series.
 */
final class ComputeRule implements Rule {

    /** The maximum length of a list that is split. No microservice may send more outputs than this for one kanban. */
    private static final int MAX_SPLIT_ELEMENTS = 1_000;

    /** Copying this many fields is charged to the budget as one expression step. */
    private static final int FIELDS_PER_STEP = 16;

    private static final String HELD_BACK_REASON = "a kept field is held back, because another kept field has failed";

    /** The path of the list to split, or empty. */
    private final String splitPath;

    private final ZoneId zone;
    private final FieldKeeper keeper;
    private final Optional<Expression> where;
    private final FieldEdits edits;
    private final Optional<Expression> keyExpression;
    private final BlindFields blindFields;
    private final FieldDependencies dependencies = new FieldDependencies();

    ComputeRule(RuleSettings settings) {
        splitPath = settings.text("split");
        where = settings.parseExpression("where");
        where.ifPresent(dependencies::addDecision);
        edits = new FieldEdits(settings, dependencies);
        keyExpression = settings.parseExpression("key");
        keyExpression.ifPresent(dependencies::addDecision);
        zone = settings.context.zone();
        keeper = new FieldKeeper(settings, dependencies);
        blindFields = new BlindFields(settings.context.sources());
    }

    @Override
    public boolean keepsState() {
        return !keeper.keepsNothing();
    }

    @Override
    public boolean canSendKey(String connectionKey) {
        return keyExpression.isPresent();
    }

    @Override
    public Step start(RuleState state, long now) {
        return keeper.start(state, now);
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = keeper.series.withIdentity(received);
        Optional<OperatorAction> action = OperatorAction.of(input, keeper.series);
        if (action.isPresent()) {
            return keeper.forget(state, action.get());
        }
        KeptChanges changes = new KeptChanges(keeper, state);
        try {
            List<RuleOutput> outputs = transform(input, changes);
            // Record which machine the kept values came from, for the health alert about mixed machines.
            changes.recordOrigin(input);
            return changes.toStep(outputs, input, now);
        } catch (FailedFieldException e) {
            // The kanban counts in no total, but a stop command or a trip in it must not be forgotten.
            changes.undoCounting(input);
            throw new RuleRefusalException(String.valueOf(e.getMessage()), changes.toStep(List.of(), input, now));
        }
    }

    private List<RuleOutput> transform(RuleInput input, KeptChanges changes) {
        ExpressionScope scope = new ExpressionScope(input.time(), input.sender(), zone, input.budget());
        List<RuleOutput> outputs = new ArrayList<>(1);
        Set<String> blind = new HashSet<>();
        long allowanceBytes = Metadata.estimateSize(input.metadata());
        for (Map<String, @Nullable Object> part : splitIntoParts(input.metadata(), input.budget())) {
            Map<String, Object> group = keeper.series.groupIn(part);
            FailedFields failed = new FailedFields(part);
            Map<String, @Nullable Object> metadata = changes.mergeReading(group, part, input.sender(), failed);
            if (where.isEmpty() || where.get().isTrue(metadata, failed, scope)) {
                Set<String> brokenFields = new HashSet<>();
                metadata = edits.setFields(metadata, scope, failed, brokenFields);
                allowanceBytes = charge(input.budget(), Metadata.estimateSize(metadata), allowanceBytes);
                // Also remember the values that the expressions have given to kept fields.
                Set<String> heldBack = changes.storeResults(group, metadata, failed, brokenFields);
                for (String field : heldBack) {
                    markHeldBack(field, metadata, failed);
                }
                failed.paths().stream().filter(dependencies::isComputed).forEach(blind::add);
                blind.addAll(heldBack);
                String key = evaluateKey(metadata, failed, scope);
                outputs.add(RuleOutput.of(input.kanban(), key, edits.finish(metadata, failed), input.time()));
            }
        }
        if (!outputs.isEmpty() && !(blind.isEmpty() && blindFields.isEmpty())) {
            long expiresAt = blindFields.expiryOf(input, new Expiry(0));
            blindFields.record(OriginResolver.PLAIN.nameOf(input.metadata(), ""), expiresAt, blind, false, _ -> true);
        }
        return outputs;
    }

    /** Marks a held-back field and its dependents as bad, in metadata that {@code set} has copied. */
    private void markHeldBack(String field, Map<String, @Nullable Object> metadata, FailedFields failed) {
        BadValues.record(metadata, field, HELD_BACK_REASON);
        for (String dependent : dependencies.dependentsOf(field)) {
            BadValues.record(metadata, dependent, HELD_BACK_REASON);
            // The next good reading reports the difference to a previous value again, so a later sum would double it.
            if (!dependencies.isTotal(field)
                    && !keeper.initialValues.containsKey(dependent)
                    && TagValues.valueAt(metadata, dependent) instanceof Number) {
                Metadata.put(metadata, dependent, null);
                failed.add(dependent, HELD_BACK_REASON);
            }
        }
    }

    @Override
    public Step erase(RuleState state, ErasureFilter erasure) {
        blindFields.clear();
        return keeper.erase(state, erasure);
    }

    @Override
    public List<Coverage.BlindSpot> blindFields(long now) {
        return blindFields.list(now);
    }

    @Override
    public List<KeptFields> keptFields(RuleState state) {
        return keeper.list(state);
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return keeper.mixingDetector.currentAlert(now);
    }

    /** Removes the state entry whose timer is due. This rule uses timers only to expire entries. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        return new Step(List.of(), Map.of(), Set.of(name));
    }

    /**
     * Charges the part of an output's size that exceeds the allowance to the budget, and returns the remaining
     * allowance. The allowance starts at the size of the input, so only growth is charged.
     *
     * @param allowanceBytes the allowance that remains before this output
     */
    private long charge(WorkBudget budget, long size, long allowanceBytes) {
        if (!splitPath.isEmpty()) {
            budget.addSplitPart();
        }
        budget.addGrowth(Math.max(0, size - allowanceBytes));
        return Math.max(0, allowanceBytes - size);
    }

    /**
     * Returns the parts of a split. They are created lazily, so that the budget stops a split before it fills the heap.
     */
    private Iterable<Map<String, @Nullable Object>> splitIntoParts(
            Map<String, @Nullable Object> metadata, WorkBudget budget) {
        if (splitPath.isEmpty()) {
            return List.of(metadata);
        }
        Object value = Metadata.get(metadata, splitPath);
        if (!(value instanceof List<?> list)) {
            throw new RuleRefusalException(
                    splitPath + " is " + Metadata.describeType(value) + ", but 'split' needs a list");
        }
        if (list.size() > MAX_SPLIT_ELEMENTS) {
            throw new RuleRefusalException(
                    splitPath + " has " + list.size() + " elements, but 'split' takes at most " + MAX_SPLIT_ELEMENTS);
        }
        budget.addSteps(list.size() * (1L + metadata.size() / FIELDS_PER_STEP));
        return () -> list.stream()
                .map(element -> Metadata.with(metadata, splitPath, element))
                .iterator();
    }

    private String evaluateKey(Map<String, @Nullable Object> metadata, FailedFields failed, ExpressionScope scope) {
        if (keyExpression.isEmpty()) {
            return Kanban.DEFAULT_KEY;
        }
        Object value = keyExpression.get().evaluateToJson(metadata, failed, scope);
        if (value == null || value instanceof Map || value instanceof List) {
            throw new RuleRefusalException("the expression in 'key' returns " + Metadata.describeType(value)
                    + ", but a connection key must be a string");
        }
        return value.toString();
    }
}
