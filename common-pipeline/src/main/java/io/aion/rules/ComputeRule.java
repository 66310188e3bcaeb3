package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code compute} rule, which transforms kanban with expressions. It splits a kanban into one part per list element
 * ({@code split}), and adds the fields remembered from earlier kanban ({@code keep}). It then filters ({@code where}),
 * sets fields, chooses the connection key, and drops fields. A {@link Budget} limits the work and the output size per
 * kanban.
 *
 * <p>Fields are remembered separately for each series, which is one value of the field {@code by}, such as a machine.
 * {@link FieldKeeper} stores them in one state entry per series.
 */
final class ComputeRule implements Rule {

    /** The maximum length of a list that is split. No microservice may send more outputs than this for one kanban. */
    private static final int MAX_ELEMENTS = 1_000;

    /** Copying this many fields is charged to the budget as one expression step. */
    private static final int FIELDS_IN_STEP = 16;

    /** The path of the list to split, or empty. */
    private final String split;
    private final ZoneId zone;
    private final FieldKeeper keeper;
    private final Optional<Expression> where;
    private final FieldEdits edits;
    private final Optional<Expression> key;

    ComputeRule(RuleSettings settings) {
        split = settings.text("split");
        where = settings.expression("where");
        edits = new FieldEdits(settings);
        key = settings.expression("key");
        zone = settings.context.zone();
        keeper = new FieldKeeper(settings);
    }

    @Override
    public boolean keepsState() {
        return !keeper.isEmpty();
    }

    @Override
    public boolean sends(String connectionKey) {
        return key.isPresent();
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
        Scope scope = new Scope(input.time(), input.sender(), zone, input.budget());
        FieldKeeper.Changes kept = keeper.new Changes(state);
        List<Output> outputs = new ArrayList<>(1);
        long allowance = Metadata.size(input.metadata());
        for (Map<String, @Nullable Object> part : parts(input.metadata(), input.budget())) {
            Map<String, Object> group = keeper.series.group(part);
            Map<String, @Nullable Object> metadata = kept.read(group, part, input.sender());
            if (where.isEmpty() || where.get().holds(metadata, scope)) {
                metadata = edits.set(metadata, scope);
                allowance = charge(input.budget(), Metadata.size(metadata), allowance);
                outputs.add(Output.of(input.kanban(), key(metadata, scope), metadata, input.time()));
                // Also remember the values that the expressions have given to kept fields.
                kept.join(group, outputs.getLast().metadata());
            }
        }
        // Record which machine the kept values came from, for the health alert about mixed machines.
        kept.recordOrigin(input);
        return kept.step(outputs.stream().map(edits::drop).toList(), input.time(), now);
    }

    @Override
    public Step erase(RuleState state, Erasure erasure) {
        return keeper.erase(state, erasure);
    }

    @Override
    public List<KeptFields> kept(RuleState state) {
        return keeper.list(state);
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return keeper.origins.report(now);
    }

    /** Removes the state entry whose timer is due. This rule uses timers only to expire entries. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        return new Step(List.of(), Map.of(), Set.of(name));
    }

    /**
     * Charges an output's size to the budget, and returns how many bytes are still free of charge.
     *
     * @param allowance the bytes that are free of charge before this output; initially the size of the input
     */
    private long charge(Budget budget, long size, long allowance) {
        if (!split.isEmpty()) {
            budget.addPart();
        }
        budget.grow(Math.max(0, size - allowance));
        return Math.max(0, allowance - size);
    }

    /**
     * Returns the parts of a split. They are created lazily, so that the budget stops a split before it fills the heap.
     */
    private Iterable<Map<String, @Nullable Object>> parts(Map<String, @Nullable Object> metadata, Budget budget) {
        if (split.isEmpty()) {
            return List.of(metadata);
        }
        Object value = Metadata.get(metadata, split);
        if (!(value instanceof List<?> list)) {
            throw new RuleRefusalException(split + " is " + Metadata.describe(value) + ", but 'split' needs a list");
        }
        if (list.size() > MAX_ELEMENTS) {
            throw new RuleRefusalException(
                    split + " has " + list.size() + " elements, but 'split' takes at most " + MAX_ELEMENTS);
        }
        budget.addSteps(list.size() * (1L + metadata.size() / FIELDS_IN_STEP));
        return () -> list.stream()
                .map(element -> Metadata.with(metadata, split, element))
                .iterator();
    }

    private String key(Map<String, @Nullable Object> metadata, Scope scope) {
        if (key.isEmpty()) {
            return Kanban.DEFAULT_KEY;
        }
        Object value = key.get().value(metadata, scope);
        if (value == null || value instanceof Map || value instanceof List) {
            throw new RuleRefusalException(
                    "'key' gives " + Metadata.describe(value) + ", but a connection key is a text");
        }
        return value.toString();
    }
}
