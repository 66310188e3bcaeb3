package io.aion.rules.sensors;

import static io.aion.rules.sensors.Unknown.EXEMPT;
import static io.aion.rules.sensors.Unknown.FAILED;
import static java.util.Objects.requireNonNull;

import io.aion.rules.sensors.SensorPipeline.Stage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Works out which effects of a kanban depend on the broken tag. It follows the values, and not only the names: while
 * {@code start} is false, {@code start and hot} does not depend on {@code hot}.
 */
final class DependencyModel {

    /** Tells the oracle what to check for one kanban. */
    static final class Prediction {

        /** The effects that don't depend on the broken tag, with their values. */
        final Map<Effect, String> independent = new LinkedHashMap<>();

        private final Map<Effect, Unknown> dependent = new HashMap<>();
        /** The services that the kanban reaches or misses because of an exempt decision. */
        private final Set<String> exemptServices = new HashSet<>();
        /** False once a decision on the kanban's way has depended on the broken tag. */
        private boolean surelyArrives = true;

        boolean isExempt(Effect effect) {
            return exemptServices.contains(effect.service())
                    || dependent.entrySet().stream()
                            .filter(entry -> effect.kind() == Effect.Kind.VALUE
                                    ? entry.getValue() == EXEMPT
                                    : entry.getValue().mayDecide())
                            .map(Map.Entry::getKey)
                            .anyMatch(other -> other.kind() == effect.kind()
                                    && other.service().equals(effect.service())
                                    && FieldType.overlap(other.path(), effect.path()));
        }

        private void add(Effect effect, Object value) {
            if (value instanceof Unknown unknown) {
                dependent.put(effect, unknown);
            } else if (surelyArrives) {
                independent.put(effect, value.toString());
            }
        }
    }

    private final SensorPipeline pipeline;
    /** The kept values of each rule, by path. A list or an object is absent until a reading has supplied it. */
    private final Map<Stage, Map<String, Object>> keptValues = new HashMap<>();

    DependencyModel(SensorPipeline pipeline) {
        this.pipeline = pipeline;
        for (Stage stage : pipeline.stages()) {
            Map<String, Object> kept = new HashMap<>();
            stage.latches.forEach(latch -> kept.put(latch, false));
            stage.carried.forEach((field, type) -> {
                if (!type.hasMembers()) {
                    SensorPipeline.assign(kept, field, SensorPipeline.initial(type));
                }
            });
            keptValues.put(stage, kept);
        }
    }

    /** Returns the prediction for the next kanban. */
    Prediction predict(Delivery delivery) {
        Prediction prediction = new Prediction();
        Map<String, Object> values = new HashMap<>(delivery.fields());
        if (delivery.isBroken()) {
            values.put(delivery.brokenTag(), Unknown.READER_NULL);
        }
        int first = 0;
        while (!delivery.isReading() && pipeline.stages().get(first).carried.isEmpty()) {
            first++;
        }
        for (int position = first; position < pipeline.stages().size(); position++) {
            if (!pass(position, values, prediction)) {
                return prediction;
            }
        }
        // One null blocks all writes.
        Set<String> written = pipeline.writes().keySet();
        prediction.surelyArrives &= written.stream().noneMatch(field -> values.get(field) instanceof Unknown);
        written.forEach(field -> prediction.add(Effect.write(field), requireNonNull(values.get(field))));
        return prediction;
    }

    /** Applies one rule to the values, and returns whether the kanban may reach the next service with checks left. */
    private boolean pass(int position, Map<String, Object> values, Prediction prediction) {
        Stage stage = pipeline.stages().get(position);
        String rule = "r" + position;
        Map<String, Object> kept = requireNonNull(keptValues.get(stage));
        List<String> carried = stage.carried.entrySet().stream()
                .flatMap(field -> field.getValue().paths(field.getKey()).stream())
                .toList();
        kept.forEach(values::putIfAbsent);
        if (!values.keySet().containsAll(carried)) {
            return exemptFrom(position, prediction);
        }
        Object passes = decide(stage.where, values);
        stage.set.forEach((field, term) -> SensorPipeline.assign(values, field, term));
        Object isDefault = passes.equals(false) ? false : decide(stage.key, values);
        Optional<Unknown> doubt = Unknown.among(passes, isDefault);
        if (doubt.filter(Unknown::mayDecide).isPresent()) {
            return exemptFrom(position, prediction);
        }
        prediction.surelyArrives &= doubt.isEmpty();
        if (!prediction.surelyArrives) {
            forgetFrom(position);
        } else {
            carried.forEach(path -> kept.put(path, requireNonNull(values.get(path))));
        }
        if (passes.equals(false)) {
            prediction.add(Effect.route(rule), Effect.FILTERED);
            return false;
        }
        for (String latch : stage.latches) {
            // A latch that could not be computed keeps its earlier value, which may differ from the working runs.
            Object value = requireNonNull(values.get(latch));
            kept.put(latch, value instanceof Unknown || !prediction.surelyArrives ? EXEMPT : value);
        }
        stage.drop.forEach(field -> values.keySet().removeIf(path -> FieldType.contains(field, path)));
        aggregate(stage, values);
        prediction.add(Effect.route(rule), doubt.isPresent() ? FAILED : isDefault.equals(true) ? "default" : "side");
        values.forEach((path, value) -> prediction.add(Effect.value(rule, path), value));
        return !isDefault.equals(false);
    }

    private static Object decide(Optional<Term> condition, Map<String, Object> values) {
        return condition.map(term -> term.evaluate(values)).orElse(true);
    }

    /** Each window has one kanban, so each result equals that kanban's value. */
    private static void aggregate(Stage stage, Map<String, Object> values) {
        if (!stage.aggregates.isEmpty()) {
            Map<String, Object> inputs = Map.copyOf(values);
            values.clear();
            stage.aggregates.forEach(
                    (path, function) -> values.put(path + "." + function, requireNonNull(inputs.get(path))));
        }
    }

    private boolean exemptFrom(int position, Prediction prediction) {
        forgetFrom(position);
        prediction.exemptServices.add("machine");
        for (int later = position; later < pipeline.stages().size(); later++) {
            prediction.exemptServices.add("r" + later);
        }
        return false;
    }

    /** Exempts the kept values of the rules that may have missed a kanban. */
    private void forgetFrom(int position) {
        for (Stage stage : pipeline.stages().subList(position, pipeline.stages().size())) {
            requireNonNull(keptValues.get(stage)).replaceAll((_, _) -> EXEMPT);
        }
    }
}
