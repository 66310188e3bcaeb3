package io.aion.rules.sensors;

import static java.util.stream.Collectors.joining;

import io.aion.rules.sensors.DependencyModel.Prediction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares a run in which a tag breaks with runs in which the tag works. For each kanban, it checks three things:
 *
 * <ol>
 *   <li>Each write, route and unmarked value of the broken run is the same in all working runs. {@link Unknown} lists
 *       the exemptions.
 *   <li>The broken run has each effect that does not depend on the tag, unless a {@code key} or {@code where} on the
 *       kanban's way depends on the tag. A field is marked as bad only if it was computed from the tag.
 *   <li>A reading with a working tag is never dead-lettered, and causes no null and no mark.
 * </ol>
 */
final class BrokenSensorOracle {

    /** The values of numeric tags, from which the generator derives its thresholds. */
    static final List<Long> TYPICAL_VALUES = List.of(10L, 20L, 30L, 40L);

    /** The tag's value in each working run. These values hit the thresholds, and lie far on both sides of them. */
    private static final List<Long> WORKING_VALUES = Stream.concat(
                    TYPICAL_VALUES.stream(), Stream.of(-100_000L, 0L, 100_000L))
            .toList();

    /** Longer than a window and its {@code wait}. */
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    private final Map<Count, Integer> counts = new TreeMap<>();

    /** An effect is decisive if it differs among the working runs and is not exempt. */
    enum Count {
        PIPELINES,
        DECISIVE_PIPELINES,
        BROKEN_READINGS,
        /** Broken readings with a decisive effect other than the tag's own value. */
        DECISIVE_READINGS,
        /** Orders with a decisive effect, to which a rule has carried a field of a broken reading. */
        DECISIVE_ORDERS,
        DECISIVE_ROUTES,
        DECISIVE_VALUES,
        DECISIVE_WRITES,
        /** Effects that differ among the working runs, but are exempt. */
        EXEMPT_EFFECTS,
        /** Effects that a broken reading must have. */
        INDEPENDENT_EFFECTS
    }

    void check(SensorPipeline pipeline, List<Delivery> deliveries) {
        check(pipeline, deliveries, Function.identity());
    }

    /** Checks the property after {@code sabotage} has changed each outcome of a broken reading. */
    void check(SensorPipeline pipeline, List<Delivery> deliveries, Function<Outcome, Outcome> sabotage) {
        PipelineRunner runner = new PipelineRunner(pipeline.toYaml());
        List<Outcome> brokenRun = runner.run(deliveries, INTERVAL);
        List<List<Outcome>> workingRuns = WORKING_VALUES.stream()
                .map(value -> deliveries.stream()
                        .map(delivery -> delivery.repairedWith(value))
                        .toList())
                .map(repaired -> runner.run(repaired, INTERVAL))
                .toList();
        DependencyModel model = new DependencyModel(pipeline);
        boolean isDecisive = false;
        for (int i = 0; i < deliveries.size(); i++) {
            int index = i;
            Delivery delivery = deliveries.get(i);
            Comparison comparison = new Comparison(
                    pipeline,
                    delivery,
                    model.predict(delivery),
                    delivery.isBroken() ? sabotage.apply(brokenRun.get(i)) : brokenRun.get(i),
                    workingRuns.stream().map(run -> run.get(index)).toList());
            List<String> violations = comparison.violations();
            if (!violations.isEmpty()) {
                throw new AssertionError("kanban %d: %s\n%s\n%s"
                        .formatted(
                                i + 1,
                                String.join("\n", violations),
                                comparison.broken,
                                describe(pipeline.toYaml(), deliveries.subList(0, i + 1))));
            }
            isDecisive |= tally(comparison);
        }
        add(Count.PIPELINES, 1);
        add(Count.DECISIVE_PIPELINES, isDecisive ? 1 : 0);
    }

    /** Returns a file and its input, for the message of a failure. */
    static String describe(String yaml, List<Delivery> deliveries) {
        return "services.yml:\n" + yaml + "kanban:\n"
                + deliveries.stream().map(delivery -> "  " + delivery + "\n").collect(joining());
    }

    /** Returns how much the checks so far have covered. */
    Map<Count, Integer> counts() {
        return counts;
    }

    /** Counts the effects of one kanban, and returns whether any is decisive. */
    private boolean tally(Comparison comparison) {
        Set<Effect> effects = new HashSet<>();
        comparison.working.forEach(outcome -> effects.addAll(outcome.effects.keySet()));
        effects.removeIf(effect -> effect.path().equals(comparison.pipeline.tag())
                || comparison.workingValues(effect).stream()
                                .filter(value -> effect.kind() != Effect.Kind.VALUE || !value.equals("absent"))
                                .distinct()
                                .count()
                        == 1);
        int differing = effects.size();
        effects.removeIf(comparison.prediction::isExempt);
        add(Count.EXEMPT_EFFECTS, differing - effects.size());
        effects.forEach(effect -> add(Count.valueOf("DECISIVE_" + effect.kind() + "S"), 1));
        int decisive = effects.isEmpty() ? 0 : 1;
        if (comparison.delivery.isBroken()) {
            add(Count.BROKEN_READINGS, 1);
            add(Count.DECISIVE_READINGS, decisive);
            add(Count.INDEPENDENT_EFFECTS, comparison.prediction.independent.size());
        } else if (!comparison.delivery.isReading()) {
            add(Count.DECISIVE_ORDERS, decisive);
        }
        return !effects.isEmpty();
    }

    private void add(Count count, int amount) {
        counts.merge(count, amount, Integer::sum);
    }

    /** The outcomes of one kanban in all runs. */
    private record Comparison(
            SensorPipeline pipeline, Delivery delivery, Prediction prediction, Outcome broken, List<Outcome> working) {

        List<String> violations() {
            List<String> violations = new ArrayList<>();
            broken.effects.forEach((effect, value) -> {
                boolean differs = !workingValues(effect).stream().allMatch(value::equals);
                if (differs && !broken.marked.contains(effect) && !prediction.isExempt(effect)) {
                    violations.add("the broken tag decides " + report(effect));
                }
            });
            prediction.independent.forEach((effect, value) -> {
                if (!workingValues(effect).stream().allMatch(value::equals)) {
                    violations.add("the model expects " + value + " for " + report(effect));
                } else if (!broken.get(effect).equals(value)) {
                    violations.add("the broken tag must not affect " + report(effect));
                }
            });
            boolean isGoodReading = delivery.isReading() && !delivery.isBroken();
            broken.marked.stream()
                    .filter(effect -> isGoodReading || !readsTag(effect))
                    .forEach(effect -> violations.add("a good value is marked as bad: " + effect));
            if (isGoodReading && (!broken.deadLetters.isEmpty() || broken.effects.containsValue("null"))) {
                violations.add("a reading with a working tag causes a null or a dead letter");
            }
            return violations;
        }

        List<String> workingValues(Effect effect) {
            return working.stream().map(outcome -> outcome.get(effect)).toList();
        }

        private boolean readsTag(Effect effect) {
            int position = Integer.parseInt(effect.service().substring(1));
            return pipeline.stages().get(position).derived.stream()
                    .anyMatch(field -> FieldType.contains(field, effect.path()));
        }

        private String report(Effect effect) {
            return "%s: it is %s, but %s for %s = %s"
                    .formatted(effect, broken.get(effect), workingValues(effect), pipeline.tag(), WORKING_VALUES);
        }
    }
}
