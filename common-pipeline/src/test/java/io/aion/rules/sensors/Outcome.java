package io.aion.rules.sensors;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records what a pipeline did from one {@link Delivery} until the next. */
final class Outcome {

    /** The routes, values and writes as text, in the order in which they occurred. */
    final Map<Effect, String> effects = new LinkedHashMap<>();
    /** The values that their kanban marks as bad. */
    final Set<Effect> marked = new LinkedHashSet<>();
    /** The reasons for which rules have moved kanban to the dead-letter queue. */
    final List<String> deadLetters = new ArrayList<>();

    /** The metadata that each rule has sent, for the message of a failure. */
    final Map<String, Object> outputs = new LinkedHashMap<>();

    /** Returns the effect as text, or "absent". */
    String get(Effect effect) {
        return effects.getOrDefault(effect, "absent");
    }

    @Override
    public String toString() {
        return outputs.entrySet().stream().map(output -> output + "\n").collect(joining()) + "dead letters: "
                + deadLetters;
    }
}
