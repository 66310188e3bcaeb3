package io.aion.rules.sensors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.Kanban;
import io.aion.rules.Metadata;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.RuleRunner;
import io.aion.services.Microservice;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs kanban through the real rules of a services.yml, on a simulated clock. */
final class PipelineRunner {

    private static final long START = Instant.parse("2026-03-02T08:00:00Z").toEpochMilli();

    private final ServicesFile file;
    private final Map<String, Rule> rules = new LinkedHashMap<>();

    PipelineRunner(String yaml) {
        ParsedServices parsed = ServicesParser.parse(yaml.getBytes(UTF_8), "services.yml");
        file = parsed.file().orElseThrow(() -> new AssertionError(parsed.faults() + "\n" + yaml));
        for (Microservice service : file.microservices().values()) {
            if (service.isRule()) {
                rules.put(service.name(), file.createRule(service));
            }
        }
    }

    /** Starts the rules without state, and returns the outcome of each delivery. */
    List<Outcome> run(List<Delivery> deliveries, Duration interval) {
        Map<String, RuleRunner> runners = new LinkedHashMap<>();
        rules.forEach((name, rule) -> runners.put(name, new RuleRunner(rule, Map.of(), START)));
        List<Outcome> outcomes = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            long now = START + outcomes.size() * interval.toMillis();
            long end = now + interval.toMillis() - 1;
            Flow flow = new Flow(runners, new Outcome());
            flow.send(delivery.sender(), new RuleOutput(Kanban.of(delivery.metadata()), now), now);
            runners.forEach((name, runner) -> flow.emit(name, runner.advance(end), end));
            outcomes.add(flow.outcome);
        }
        return outcomes;
    }

    private final class Flow {

        private final Map<String, RuleRunner> runners;
        private final Outcome outcome;

        Flow(Map<String, RuleRunner> runners, Outcome outcome) {
            this.runners = runners;
            this.outcome = outcome;
        }

        void send(String sender, RuleOutput output, long now) {
            for (Microservice.Next next : service(sender).nextService().getOrDefault(output.key(), List.of())) {
                RuleRunner runner = runners.get(next.name());
                if (runner == null) {
                    write(service(next.name()), output.metadata());
                    continue;
                }
                try {
                    List<RuleOutput> outputs =
                            runner.receive(new RuleInput(output.kanban(), sender, output.time(), now), now);
                    if (outputs.isEmpty() && !service(next.name()).isWindow()) {
                        outcome.effects.put(Effect.route(next.name()), Effect.FILTERED);
                    }
                    emit(next.name(), outputs, now);
                } catch (RuleRefusalException e) {
                    outcome.deadLetters.add(next.name() + ": " + e.reason());
                }
            }
        }

        void emit(String rule, List<RuleOutput> outputs, long now) {
            for (RuleOutput output : outputs) {
                Map<String, @Nullable Object> machine =
                        Metadata.asObject(output.metadata().get("machine"));
                List<String> badPaths = Stream.of("faults", "derivedFaults")
                        .flatMap(key -> Metadata.asObject(machine.get(key)).keySet().stream())
                        .toList();
                outcome.outputs.put(rule, output.metadata());
                outcome.effects.put(Effect.route(rule), output.key());
                output.metadata().forEach((field, value) -> {
                    if (!field.equals("machine")) {
                        recordValue(rule, field, value, badPaths);
                    }
                });
                send(rule, output, now);
            }
        }

        private void recordValue(String rule, String path, @Nullable Object value, List<String> badPaths) {
            if (value instanceof Map<?, ?> object) {
                object.forEach((name, member) -> recordValue(rule, path + "." + name, member, badPaths));
            } else if (value instanceof List<?> list) {
                for (int i = 0; i < list.size(); i++) {
                    recordValue(rule, path + "[" + i + "]", list.get(i), badPaths);
                }
            } else {
                outcome.effects.put(Effect.value(rule, path), toText(value));
                if (badPaths.stream().anyMatch(bad -> FieldType.overlap(bad, path))) {
                    outcome.marked.add(Effect.value(rule, path));
                }
            }
        }

        /** Acts like a machine connector: writes the fields that {@code write} names, but none if one is null. */
        private void write(Microservice connector, Map<String, @Nullable Object> metadata) {
            Object writable = connector
                    .readyMade()
                    .map(readyMade -> readyMade.settings().get("write"))
                    .orElse(Map.of());
            List<String> fields = Metadata.asObject(writable).keySet().stream()
                    .filter(metadata::containsKey)
                    .toList();
            if (fields.stream().allMatch(field -> metadata.get(field) != null)) {
                fields.forEach(field -> outcome.effects.put(Effect.write(field), toText(metadata.get(field))));
            }
        }
    }

    private Microservice service(String name) {
        return file.microservice(name).orElseThrow();
    }

    private static String toText(@Nullable Object value) {
        return String.valueOf(value instanceof Double number && number % 1 == 0 ? (Object) number.longValue() : value);
    }
}
