package io.aion.rules.sensors;

import static io.aion.rules.sensors.FieldType.BOOLEAN;
import static io.aion.rules.sensors.FieldType.LIST;
import static io.aion.rules.sensors.FieldType.NUMBER;
import static io.aion.rules.sensors.FieldType.OBJECT;
import static io.aion.rules.sensors.FieldType.TEXT;
import static io.aion.rules.sensors.Term.constant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates expressions of a given type over the fields that a kanban has at one point of a pipeline. */
final class TermGenerator {

    /** The available fields, with the most recently set field last. */
    final Map<String, FieldType> fields = new LinkedHashMap<>();
    /** The values of a typical kanban, by path. Thresholds come from these, so that readings fall on both sides. */
    final Map<String, Object> sample = new HashMap<>();

    private final Random random;
    /** Only some pipelines test for null, because the oracle can check little downstream of such a test. */
    private final boolean handlesNull;

    TermGenerator(Random random) {
        this.random = random;
        handlesNull = random.nextInt(6) == 0;
    }

    /** Makes a field available to later expressions. */
    void define(String field, Term term) {
        SensorPipeline.assign(sample, field, term);
        if (fields.keySet().stream().noneMatch(other -> field.startsWith(other + "."))) {
            fields.keySet().removeIf(other -> FieldType.contains(field, other));
            fields.put(field, term.type());
        }
    }

    Term term(FieldType type, int depth) {
        if (depth == 0) {
            return operand(type);
        }
        if (random.nextInt(7) == 0) {
            Term condition = term(random.nextInt(10) == 0 ? NUMBER : BOOLEAN, depth - 1);
            return condition.choose(term(type, depth - 1), term(type, random.nextInt(depth)));
        }
        return switch (type) {
            case NUMBER -> number(depth - 1);
            case BOOLEAN -> condition(depth - 1);
            case TEXT -> constant("#").join(term(oneOf(NUMBER, BOOLEAN, TEXT), depth - 1));
            case LIST -> Term.of(LIST, term(NUMBER, depth - 1), term(NUMBER, random.nextInt(depth)));
            case OBJECT -> Term.of(OBJECT, term(NUMBER, random.nextInt(depth)), term(BOOLEAN, depth - 1));
        };
    }

    private Term number(int depth) {
        Term left = term(NUMBER, depth);
        if (handlesNull && random.nextInt(4) == 0) {
            Term field = operand(NUMBER);
            return random.nextBoolean()
                    ? field.orElse(left)
                    : field.testForNull("!=").choose(field, left);
        }
        return switch (random.nextInt(10)) {
            case 0 -> left.abs();
            case 1 -> term(LIST, depth).aggregate(oneOf("$sum", "$max"));
            case 2 -> operand(NUMBER).orIfMissing(constant(0));
            case 3, 4, 5 -> left.apply(oneOf("+", "-", "*", "/"), constant(oneOf(2, 3, 5)));
            default -> left.apply(oneOf("+", "-"), term(NUMBER, depth));
        };
    }

    private Term condition(int depth) {
        if (handlesNull && random.nextInt(4) == 0) {
            Term field = operand(NUMBER);
            return random.nextBoolean()
                    ? field.testForNull("=").or(compare(field))
                    : field.testForNull("!=").and(compare(field));
        }
        return switch (random.nextInt(20)) {
            case 0, 1, 2 -> term(BOOLEAN, depth).not();
            case 3, 4, 5 -> term(BOOLEAN, depth).and(term(BOOLEAN, depth));
            case 6, 7, 8 -> term(BOOLEAN, depth).or(term(BOOLEAN, depth));
            case 9, 10 -> {
                Term left = term(oneOf(NUMBER, BOOLEAN, TEXT), depth);
                yield left.equality(oneOf("=", "!="), constant(left.evaluate(sample)));
            }
            case 11 -> {
                Term left = term(NUMBER, depth);
                yield left.in(Term.of(LIST, constant(left.evaluate(sample)), constant(0)));
            }
            case 12 -> term(NUMBER, depth).in(operand(LIST));
            case 13 ->
                random.nextBoolean() ? operand(NUMBER).not() : operand(NUMBER).exists();
            case 14 -> term(NUMBER, depth).apply(oneOf("<", ">"), operand(NUMBER));
            default -> compare(term(NUMBER, depth));
        };
    }

    private Term compare(Term number) {
        return number.apply(oneOf("<", "<=", ">", ">="), constant(number.evaluate(sample)));
    }

    /** Returns a field or a member, or a small expression if there is none of this type. Prefers recent fields. */
    private Term operand(FieldType type) {
        List<String> paths = paths(type);
        if (!paths.isEmpty()) {
            int index = Math.max(random.nextInt(paths.size()), random.nextInt(paths.size()));
            return Term.field(type, paths.get(index));
        }
        return switch (type) {
            case NUMBER -> throw new IllegalStateException("a pipeline must always have a number");
            case BOOLEAN -> compare(operand(NUMBER));
            case TEXT -> operand(BOOLEAN).choose(constant("on"), constant("off"));
            case LIST -> Term.of(LIST, operand(NUMBER), operand(NUMBER));
            case OBJECT -> Term.of(OBJECT, operand(NUMBER), operand(BOOLEAN));
        };
    }

    /** Returns the paths of the fields and members that have the type. */
    List<String> paths(FieldType wanted) {
        List<String> paths = new ArrayList<>();
        fields.forEach((field, type) -> {
            if (type == wanted) {
                paths.add(field);
            } else if (type == LIST && wanted == NUMBER) {
                paths.addAll(type.paths(field));
            } else if (type == OBJECT && (wanted == NUMBER || wanted == BOOLEAN)) {
                paths.add(field + (wanted == NUMBER ? ".a" : ".b"));
            }
        });
        return paths;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
