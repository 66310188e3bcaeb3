package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code compute}: splits a kanban, passes it over, sets its fields and chooses its key, in that order. It has no state. */
final class ComputeRule implements Rule {

    /** As many outputs as any handler may finish. */
    private static final int MAX_ELEMENTS = 1_000;

    private final String split;
    private final ZoneId zone;
    private final Optional<Expression> where;
    private final Map<String, Expression> set = new LinkedHashMap<>();
    private final Optional<Expression> key;

    ComputeRule(RuleSettings settings) {
        split = settings.text("split");
        where = settings.expression("where");
        for (String field : settings.object("set").keySet()) {
            settings.expression("set", field).ifPresent(expression -> set.put(field, expression));
        }
        key = settings.expression("key");
        zone = settings.context.zone();
    }

    @Override
    public boolean keepsState() {
        return false;
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        Kanban kanban = input.kanban();
        long time = input.time();
        Scope scope = new Scope(time, input.sender(), zone);
        List<Output> outputs = new ArrayList<>(1);
        long size = 0;
        for (Map<String, @Nullable Object> part : parts(kanban.metadata())) {
            if (where.isEmpty() || where.get().holds(part, scope)) {
                Map<String, @Nullable Object> metadata = part;
                for (Map.Entry<String, Expression> field : set.entrySet()) {
                    metadata = Metadata.with(
                            metadata, field.getKey(), field.getValue().value(metadata, scope));
                }
                size += Metadata.size(metadata);
                if (size > RuleState.MAX_SIZE) {
                    throw new Refusal("its outputs would have more than " + (RuleState.MAX_SIZE >> 20) + " MiB");
                }
                outputs.add(Output.of(kanban, key(metadata, scope), metadata, time));
            }
        }
        return new Step(outputs, Map.of(), Set.of());
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        throw new IllegalStateException("compute asks for no time");
    }

    private List<Map<String, @Nullable Object>> parts(Map<String, @Nullable Object> metadata) {
        if (split.isEmpty()) {
            return List.of(metadata);
        }
        Object value = Metadata.get(metadata, split);
        if (!(value instanceof List<?> list)) {
            throw new Refusal(split + " is " + Metadata.describe(value) + ", but 'split' needs a list");
        }
        if (list.size() > MAX_ELEMENTS) {
            throw new Refusal(split + " has " + list.size() + " elements, but 'split' takes at most " + MAX_ELEMENTS);
        }
        return list.stream()
                .map(element -> Metadata.with(metadata, split, element))
                .toList();
    }

    private String key(Map<String, @Nullable Object> metadata, Scope scope) {
        if (key.isEmpty()) {
            return Kanban.DEFAULT_KEY;
        }
        Object value = key.get().value(metadata, scope);
        if (value == null || value instanceof Map || value instanceof List) {
            throw new Refusal("'key' gives " + Metadata.describe(value) + ", but a connection key is a text");
        }
        return value.toString();
    }
}
