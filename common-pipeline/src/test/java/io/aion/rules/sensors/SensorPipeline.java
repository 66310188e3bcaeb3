package io.aion.rules.sensors;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A chain of rules (r0, r1 and so on) from the connector {@code plc} to the connector {@code machine}. The program
 * {@code orders} may send to one of the rules. A rule sends kanban with the key {@code side} to {@code bin}.
 *
 * @param tag the numeric tag that breaks. The other tags are the number {@code bar} and the boolean {@code start}
 * @param writes the fields that {@code machine} writes
 */
record SensorPipeline(String tag, List<Stage> stages, Map<String, FieldType> writes) {

    /** The settings of one rule. It is a window if {@link #aggregates} has entries, and otherwise a compute rule. */
    static final class Stage {

        /** The kept fields that {@link #set} computes. They are initially false. */
        final List<String> latches = new ArrayList<>();
        /** The kept fields that a sender supplies. If there are any, {@code orders} sends to this rule. */
        final Map<String, FieldType> carried = new LinkedHashMap<>();

        final Map<String, Term> set = new LinkedHashMap<>();
        final List<String> drop = new ArrayList<>();
        /** The window's function for each field. */
        final Map<String, String> aggregates = new LinkedHashMap<>();
        /**
         * The top-level fields that may be marked as bad, because an expression has computed them from the tag. A field
         * keeps its mark when a later expression overwrites it.
         */
        final Set<String> derived = new HashSet<>();

        Optional<Term> where = Optional.empty();
        /** Chooses the key {@code default} if true, and {@code side} if false. */
        Optional<Term> key = Optional.empty();

        private String toYaml() {
            if (!aggregates.isEmpty()) {
                return "      window:\n        every: 10s\n        fields: "
                        + mapping(aggregates, (_, function) -> "[" + function + "]") + "\n";
            }
            Map<String, Object> keep = new LinkedHashMap<>();
            carried.forEach((field, type) ->
                    keep.put(field, type.hasMembers() ? "null" : initial(type).text()));
            latches.forEach(latch -> keep.put(latch, false));
            StringBuilder yaml = new StringBuilder("      compute:\n");
            if (!keep.isEmpty()) {
                yaml.append("        keep: " + mapping(keep, (_, value) -> value) + "\n");
            }
            where.ifPresent(term -> yaml.append("        where: \"" + term.text() + "\"\n"));
            yaml.append(set.isEmpty() ? "" : "        set:\n");
            set.forEach((field, term) -> yaml.append("          " + field + ": \"" + term.text() + "\"\n"));
            key.ifPresent(term -> yaml.append("        key: \"" + term.text() + " ? 'default' : 'side'\"\n"));
            return yaml + (drop.isEmpty() ? "" : "        drop: " + drop + "\n");
        }
    }

    /** Returns the initial value of a carried field without members. */
    static Term initial(FieldType type) {
        return Term.constant(type == FieldType.NUMBER ? 0 : type == FieldType.BOOLEAN ? false : "none");
    }

    /** Evaluates the term's model, and stores the result under the paths of the field. */
    static void assign(Map<String, Object> values, String field, Term term) {
        Object result = term.evaluate(values);
        List<?> members = result instanceof List<?> list ? list : List.of(result);
        List<String> paths = term.type().paths(field);
        for (int i = 0; i < paths.size(); i++) {
            // machine.failed names a whole field, so the connector's null may fail together with another member.
            boolean mayFail = members.get(i) == Unknown.READER_NULL
                    && members.stream().anyMatch(member -> member instanceof Unknown && member != Unknown.READER_NULL);
            values.put(paths.get(i), mayFail ? Unknown.DOUBTFUL : members.get(i));
        }
    }

    String toYaml() {
        StringBuilder yaml = new StringBuilder("""
                microservices:
                  plc:
                    readyMade: {modbus: {host: plc, read: {%s: 40001 REAL, bar: 40003 REAL, start: coil 0}}}
                    nextService: {default: [{name: r0}]}
                """.formatted(tag));
        for (int position = 0; position < stages.size(); position++) {
            Stage stage = stages.get(position);
            if (!stage.carried.isEmpty()) {
                yaml.append("  orders: {always: yes, nextService: {default: [{name: r" + position + "}]}}\n");
            }
            yaml.append("  r%d:\n    readyMade:\n%s    nextService: {default: [{name: %s}]%s}\n"
                    .formatted(
                            position,
                            stage.toYaml(),
                            position + 1 < stages.size() ? "r" + (position + 1) : "machine",
                            stage.key.isPresent() ? ", side: [{name: bin}]" : ""));
        }
        List<String> written = List.copyOf(writes.keySet());
        String addresses = mapping(writes, (field, type) -> {
            int index = written.indexOf(field);
            return type == FieldType.BOOLEAN ? "coil " + index : (40001 + 2 * index) + " REAL";
        });
        yaml.append(
                writes.isEmpty()
                        ? "  machine: {always: yes}\n"
                        : "  machine: {readyMade: {modbus: {host: machine, write: " + addresses + "}}}\n");
        return yaml + "  bin: {always: yes}\n";
    }

    private static <T> String mapping(Map<String, T> entries, BiFunction<String, T, Object> format) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + format.apply(entry.getKey(), entry.getValue()))
                .collect(joining(", ", "{", "}"));
    }
}
