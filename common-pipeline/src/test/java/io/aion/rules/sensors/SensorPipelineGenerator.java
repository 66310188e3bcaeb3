package io.aion.rules.sensors;

import static io.aion.rules.sensors.FieldType.BOOLEAN;
import static io.aion.rules.sensors.FieldType.LIST;
import static io.aion.rules.sensors.FieldType.NUMBER;
import static io.aion.rules.sensors.FieldType.OBJECT;
import static io.aion.rules.sensors.FieldType.TEXT;
import static io.aion.rules.sensors.Term.constant;
import static java.util.Objects.requireNonNull;

import io.aion.rules.sensors.SensorPipeline.Stage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Generates one pipeline, and the kanban that its senders send. Without a broken tag, no expression fails. */
final class SensorPipelineGenerator {

    private static final String TAG = "temp";

    private final Random random;
    private final TermGenerator terms;
    private final List<Stage> stages = new ArrayList<>();
    /** See {@link Stage#derived}. */
    private final Set<String> derived = new HashSet<>(Set.of(TAG));

    /**
     * The objects that one expression has computed, or that a rule keeps. No rule replaces or aggregates one of their members, because such an
     * object may fail as a whole, and has only one entry in {@code machine.faults}.
     */
    private final Set<String> wholeObjects = new HashSet<>();

    private int fieldCount;

    SensorPipelineGenerator(Random random) {
        this.random = random;
        terms = new TermGenerator(random);
        terms.define("start", constant(random.nextBoolean()));
        terms.define("bar", constant(number()));
        terms.define(TAG, constant(number()));
    }

    /** A window gets one kanban at a time, so that its results can be compared like those of other rules. */
    SensorPipeline pipeline(boolean hasWindow) {
        int count = (hasWindow ? 2 : 1) + random.nextInt(3);
        int ordersPosition = random.nextInt(5) < 2 ? random.nextInt(count) : -1;
        int windowPosition = hasWindow ? 1 + random.nextInt(count - 1) : -1;
        for (int position = 0; position < count; position++) {
            if (position == windowPosition) {
                add(window());
            }
            add(compute(position == ordersPosition, position < windowPosition));
        }
        return new SensorPipeline(TAG, stages, writes());
    }

    /** Returns readings, of which at least one is broken, and orders between them if a rule takes orders. */
    List<Delivery> deliveries() {
        boolean hasOrders = stages.stream().anyMatch(stage -> !stage.carried.isEmpty());
        List<Delivery> deliveries = new ArrayList<>();
        int firstBroken = random.nextInt(3);
        for (int i = 0; i < 5; i++) {
            boolean isBroken = i == firstBroken || (i > firstBroken && random.nextBoolean());
            Delivery reading = Delivery.reading(Map.of(TAG, number(), "bar", number(), "start", random.nextBoolean()));
            deliveries.add(isBroken ? reading.breaking(TAG) : reading);
            if (hasOrders && random.nextInt(3) < (isBroken ? 2 : 1)) {
                deliveries.add(Delivery.order(number()));
            }
        }
        return deliveries;
    }

    private void add(Stage stage) {
        stage.derived.addAll(derived);
        stages.add(stage);
    }

    private Stage compute(boolean takesOrders, boolean feedsWindow) {
        Stage stage = new Stage();
        if (takesOrders) {
            terms.define("order", constant(number()));
            stage.carried.putAll(terms.fields);
            wholeObjects.addAll(terms.paths(OBJECT));
        }
        if (random.nextInt(6) == 0) {
            stage.where = filter();
        }
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            addField(stage);
        }
        if (random.nextInt(5) == 0) {
            stage.key = filter();
        }
        String dropped = oneOf(List.copyOf(terms.fields.keySet()));
        // Later rules need a number, and a window can't take it from a list or from every object.
        boolean leavesNumber = terms.paths(NUMBER).stream()
                .anyMatch(path -> !FieldType.contains(dropped, path)
                        && !path.endsWith("]")
                        && !(feedsWindow && path.contains(".")));
        if (leavesNumber && random.nextInt(3) == 0) {
            stage.drop.add(dropped);
            terms.fields.remove(dropped);
        }
        return stage;
    }

    /** Returns a condition that the typical kanban meets, so that many kanban reach the later rules. */
    private Optional<Term> filter() {
        Term condition = terms.term(BOOLEAN, random.nextInt(3));
        return Optional.of(condition.evaluate(terms.sample).equals(true) ? condition : condition.not());
    }

    private void addField(Stage stage) {
        String name = "f" + ++fieldCount;
        switch (random.nextInt(10)) {
            case 0 -> addLatch(stage, name);
            case 1 -> {
                set(stage, name + ".a", term(NUMBER));
                set(stage, name + ".b", term(BOOLEAN));
                terms.define(name, Term.field(OBJECT, name));
            }
            case 2, 3 -> overwrite(stage, name);
            default ->
                set(stage, name, term(oneOf(List.of(NUMBER, NUMBER, BOOLEAN, BOOLEAN, BOOLEAN, TEXT, LIST, OBJECT))));
        }
    }

    private void addLatch(Stage stage, String name) {
        Term latch = Term.field(BOOLEAN, name);
        Term trip = term(BOOLEAN);
        Term reset = term(BOOLEAN);
        stage.latches.add(name);
        terms.sample.put(name, false);
        set(
                stage,
                name,
                oneOf(List.of(
                        latch.or(trip),
                        trip.or(latch),
                        latch.or(trip).or(reset),
                        latch.or(trip).and(reset.not()),
                        trip.choose(constant(true), reset.choose(constant(false), latch)))));
    }

    /** Replaces a field or a member. A kept field is left alone, because it would become a total. */
    private void overwrite(Stage stage, String spareName) {
        FieldType type = oneOf(List.of(NUMBER, NUMBER, NUMBER, BOOLEAN, BOOLEAN, LIST, OBJECT));
        List<String> paths = terms.paths(type).stream()
                .filter(path -> !path.endsWith("]") && !stage.set.containsKey(path))
                .filter(path -> wholeObjects.stream().noneMatch(object -> path.startsWith(object + ".")))
                .filter(path -> stage.carried.keySet().stream().noneMatch(kept -> FieldType.overlap(kept, path)))
                .toList();
        if (paths.isEmpty()) {
            set(stage, spareName, term(type));
            return;
        }
        String path = oneOf(paths);
        Term self = Term.field(type, path);
        if (type.hasMembers() || random.nextBoolean()) {
            set(stage, path, term(type));
        } else {
            set(stage, path, type == NUMBER ? self.apply("+", term(NUMBER)) : self.not());
        }
    }

    private void set(Stage stage, String path, Term term) {
        if (Arrays.stream(term.text().split("\\W+")).anyMatch(derived::contains)) {
            derived.add(path.replaceFirst("\\..*", ""));
        }
        if (term.type() == OBJECT) {
            wholeObjects.add(path);
        }
        stage.set.put(path, term);
        terms.define(path, term);
    }

    private Stage window() {
        Stage stage = new Stage();
        Map<String, Term> results = new LinkedHashMap<>();
        terms.fields.forEach((field, type) -> {
            if (type != LIST && !wholeObjects.contains(field)) {
                String path = type == OBJECT ? field + ".a" : field;
                FieldType resultType = type == OBJECT ? NUMBER : type;
                String function =
                        oneOf(resultType == NUMBER ? List.of("min", "max", "mean", "last") : List.of("first", "last"));
                stage.aggregates.put(path, function);
                results.put(path + "." + function, constant(requireNonNull(terms.sample.get(path))));
            }
        });
        terms.fields.clear();
        results.forEach(terms::define);
        return stage;
    }

    private Map<String, FieldType> writes() {
        Map<String, FieldType> writes = new LinkedHashMap<>();
        int count = 1 + random.nextInt(3);
        for (Map.Entry<String, FieldType> field :
                List.copyOf(terms.fields.entrySet()).reversed()) {
            boolean isWritable = List.of(NUMBER, BOOLEAN).contains(field.getValue())
                    && !field.getKey().contains(".");
            if (isWritable && writes.size() < count && random.nextInt(4) > 0) {
                writes.put(field.getKey(), field.getValue());
            }
        }
        return writes;
    }

    private Term term(FieldType type) {
        return terms.term(type, oneOf(List.of(0, 1, 1, 1, 2, 2, 3)));
    }

    private long number() {
        return oneOf(BrokenSensorOracle.TYPICAL_VALUES);
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
