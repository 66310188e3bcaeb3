package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.lists.ColumnMapping;
import io.aion.lists.LimitsFile;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/** A random chain of rules behind a source with two origins, {@code a} and {@code b}. It ends in one or two alarms. */
final class GeneratedPipeline {

    static final int STEPS = 60;
    private static final long STEP_MILLIS = 5_000;
    private static final String TAGS = "read: {heat: 40001, bar: 40002}";

    /** The kinds of source. In their texts, {@code @} stands for the origin. */
    enum Source {
        MACHINES("modbus: {machines: {a: {host: a}, b: {host: b}}, " + TAGS + "}", "machine: {name: @, source: in}"),
        UNITS(
                "modbus: {host: h, units: [{unit: 1, name: a}, {unit: 2, name: b}], " + TAGS + "}",
                "machine: {unit: @, source: in}"),
        READERS("modbus: {host: @, " + TAGS + "}", "machine: {source: @}"),
        HALLS("modbus: {machines: {press: {host: @}}, " + TAGS + "}", "machine: {name: press, source: @}"),
        CAMERAS("camera: {url: 'rtsp://@/'}", "camera: @-001"),
        DEVICES(
                "mqtt: {url: 'mqtt://m', subscribe: ['plant/{press}/values']}",
                "mqtt: {topic: plant/@/values, levels: {press: @}}"),
        TOPICS("mqtt: {url: 'mqtt://m', subscribe: ['plant/+/values']}", "mqtt: {topic: plant/@/values}"),
        /** Only the {@code by} of the first rule says that there are several origins. */
        PROGRAM("", "press: @");

        private final String readyMade;
        private final String identity;

        Source(String readyMade, String identity) {
            this.readyMade = readyMade;
            this.identity = identity;
        }

        boolean readsMachines() {
            return readyMade.startsWith("modbus");
        }

        private String senderOf(String origin) {
            return readyMade.contains("@") ? origin : "in";
        }
    }

    /** A reading. {@code machine} holds extra fields for the kanban's machine object, such as {@code faults}. */
    record Reading(String origin, @Nullable Object heat, int bar, Map<String, Object> machine) {}

    final Source source;
    /** The keys that the rules use, such as {@code window.by}. */
    final Set<String> usedKeys = new HashSet<>();

    private final Random random;
    private final Map<String, Object> services = new LinkedHashMap<>();
    private final List<Map<String, Object>> ruleSettings = new ArrayList<>();
    private final List<Integer> alarms = new ArrayList<>();
    private @Nullable ParsedServices parsed;
    /** The path of the measured value in the outputs of the last rule so far. */
    private String field = "heat";
    /** Whether those outputs still have the reading's other fields. */
    private boolean isWhole = true;

    private String csv = "";
    private Map<String, String> columns = Map.of();

    GeneratedPipeline(Random random) {
        this.random = random;
        source = oneOf(Source.values());
        for (String origin : List.of("a", "b")) {
            String definition = source.readyMade.isEmpty()
                    ? "always: true"
                    : "readyMade: {" + source.readyMade.replace("@", origin) + "}";
            services.put(
                    source.senderOf(origin),
                    new Yaml().load("{" + definition + ", nextService: {default: [{name: r0}]}}"));
        }
        for (int count = random.nextInt(4); count > 0; count--) {
            if (random.nextBoolean()) {
                addCompute();
            } else {
                addWindow();
            }
        }
        addAlarm();
        if (random.nextInt(3) == 0) {
            alarms.add(ruleSettings.size());
            addRule("alarm", new HashMap<>(Map.of("when", "alarm.state = 'raised'", "for", "30s")));
        }
        services.put("r" + ruleSettings.size(), Map.of("always", true));
    }

    private ParsedServices parse() {
        if (parsed == null) {
            parsed = ServicesParser.parse(toYaml().getBytes(StandardCharsets.UTF_8), "services.yml");
        }
        return parsed;
    }

    private void addCompute() {
        Map<String, Object> settings = new HashMap<>();
        maybe(settings, "where", "$exists(" + field + ")");
        maybe(settings, "key", "'default'");
        maybe(settings, "drop", List.of(oneOf("note", "note", "note", "machine", "mqtt", "camera", "press")));
        if (isWhole && !usedKeys.contains("compute.split")) {
            maybe(settings, "split", "parts");
        }
        if (random.nextBoolean() || (source == Source.PROGRAM && ruleSettings.isEmpty())) {
            settings.put("keep", Map.of(oneOf(field, "recipe"), 0));
            maybe(settings, "forgetAfter", "1h");
        }
        if (random.nextBoolean() || settings.isEmpty()) {
            String derived = "v" + ruleSettings.size();
            settings.put(
                    "set",
                    Map.of(derived, oneOf("%s", "%s * 1", "%s = 200 ? 200 : 20").formatted(field)));
            field = derived;
        }
        addRule("compute", settings);
    }

    private void addWindow() {
        Map<String, Object> settings = new HashMap<>(
                random.nextInt(8) == 0 ? Map.of("cron", "0-5 8 * * *") : Map.of("every", oneOf("5s", "10s")));
        String function = oneOf("max", "min", "mean", "first", "last");
        maybe(settings, "counterBits", Map.of(field, 16));
        settings.put(
                "fields",
                Map.of(field, settings.containsKey("counterBits") ? List.of(function, "increase") : List.of(function)));
        maybe(settings, "wait", "2s");
        maybe(settings, "empty", true);
        maybe(settings, "soFar", "2s");
        maybe(settings, "timeZone", "UTC");
        if (isWhole) {
            maybe(settings, "time", "at");
        }
        addRule("window", settings);
        field += "." + function;
        isWhole = false;
    }

    private void addAlarm() {
        Map<String, Object> settings = new HashMap<>();
        if (random.nextInt(3) == 0) {
            settings.put("limits", "limits.csv");
            csv = "tag,high,delay\n" + field + ",80," + oneOf("0s", "15s") + (isWhole ? "\nbar,80,0s\n" : "\n");
            columns = Map.of();
            if (random.nextBoolean()) {
                columns = Map.of("high", "ceiling");
                settings.put("columns", columns);
                csv = csv.replaceFirst("high", "ceiling");
            }
        } else if (random.nextInt(20) == 0) {
            settings.put("silence", "20s");
        } else {
            settings.put(
                    "when",
                    oneOf("@ > 80", "@ = 200", "@ in [200, 300]", "@ != null and @ > 80", "$not(@ != 200)")
                            .replace("@", field));
            maybe(settings, "for", "15s");
            maybe(settings, "until", oneOf("@ < 75", "@ != 200").replace("@", field));
            maybe(settings, "clearAfter", "10s");
        }
        maybe(settings, "text", "Too hot");
        maybe(settings, "priority", "high");
        if (isWhole) {
            maybe(settings, "time", "at");
        }
        alarms.add(ruleSettings.size());
        addRule("alarm", settings);
        if (settings.containsKey("by") && settings.containsKey("when")) {
            maybe(settings, "forgetAfter", "1h");
            usedKeys.add(settings.containsKey("forgetAfter") ? "alarm.forgetAfter" : "alarm.by");
        }
    }

    private void addRule(String kind, Map<String, Object> settings) {
        if (!kind.equals("compute") || settings.containsKey("keep")) {
            boolean needsBy =
                    source == Source.PROGRAM && ruleSettings.stream().noneMatch(rule -> rule.containsKey("by"));
            if (needsBy || random.nextInt(kind.equals("alarm") ? 8 : 5) < (kind.equals("alarm") ? 1 : 4)) {
                settings.put(
                        "by",
                        switch (source) {
                            case PROGRAM -> "press";
                            case TOPICS -> "mqtt.topic";
                            case DEVICES -> oneOf("machine.name", "mqtt.topic", "mqtt.levels.press");
                            case CAMERAS -> oneOf("machine.name", "camera");
                            case UNITS -> oneOf("machine.name", "machine.unit");
                            case READERS, HALLS -> oneOf("machine.name", "machine.source");
                            case MACHINES -> "machine.name";
                        });
            } else if (random.nextInt(kind.equals("alarm") ? 10 : 3) == 0) {
                settings.put("combine", true);
            }
        }
        settings.keySet().forEach(key -> usedKeys.add(kind + "." + key));
        Map<String, Object> next =
                new HashMap<>(Map.of("default", List.of(Map.of("name", "r" + (ruleSettings.size() + 1)))));
        if (settings.containsKey("soFar")) {
            next.put("soFar", new ArrayList<>());
        }
        services.put("r" + ruleSettings.size(), Map.of("readyMade", Map.of(kind, settings), "nextService", next));
        ruleSettings.add(settings);
    }

    /** Returns the positions of the alarms in the chain. */
    List<Integer> alarms() {
        return alarms;
    }

    /** Returns whether the rule at this position, or one before it, has the key. */
    boolean usesUpTo(int position, String key) {
        return ruleSettings.subList(0, position + 1).stream().anyMatch(settings -> settings.containsKey(key));
    }

    boolean dropsMachine() {
        return ruleSettings.stream().anyMatch(settings -> List.of("machine").equals(settings.get("drop")));
    }

    /** Returns whether {@code aionctl check} warns that the rule at this position, or one before it, mixes values. */
    boolean isWarnedUpTo(int position) {
        return parse().faults().stream().anyMatch(fault -> fault.message().matches("'r[0-" + position + "]' mixes .*"));
    }

    /** Returns whether {@code aionctl check} warns that an absent machine may clear an alarm. */
    boolean isWarnedOfEmptyWindows() {
        return !new SourceGraph(parse().file().orElseThrow())
                .badValueWarnings(_ -> List.of())
                .isEmpty();
    }

    /** Runs the readings of each step through new rules. */
    Run run(IntFunction<List<Reading>> readingsOfStep) {
        ServicesFile file = parse().file().orElseThrow(() -> new AssertionError(parse().faults() + "\n" + this));
        LimitTable limits = LimitsFile.of("limits.csv", csv.getBytes(StandardCharsets.UTF_8), ColumnMapping.of(columns))
                .limits();
        Run run = new Run(ruleSettings.size());
        for (int position = 0; position < ruleSettings.size(); position++) {
            Rule rule = file.createRule(file.microservice("r" + position).orElseThrow(), limits);
            run.rules.add(new RuleRunner(rule, Map.of(), RuleBench.ZERO));
        }
        Map<String, Map<String, Object>> identities = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            long now = RuleBench.ZERO + step * STEP_MILLIS;
            run.step = step;
            for (Reading reading : readingsOfStep.apply(step)) {
                Map<String, Object> metadata = new HashMap<>(identities.computeIfAbsent(
                        reading.origin, origin -> new Yaml().load("{" + source.identity.replace("@", origin) + "}")));
                metadata.putAll(Map.of("bar", reading.bar, "at", now, "note", "n", "parts", List.of(1)));
                metadata.put("heat", reading.heat);
                if (source.readsMachines()) {
                    Metadata.put(metadata, "machine.faults", Map.of());
                    reading.machine.forEach((key, value) -> Metadata.put(metadata, "machine." + key, value));
                }
                run.send(0, new RuleInput(Kanban.of(metadata), source.senderOf(reading.origin), now, now));
            }
            for (long time = now; time < now + STEP_MILLIS; time += 1_000) {
                for (int position = 0; position < run.rules.size(); position++) {
                    run.forward(position, run.rules.get(position).advance(time), time);
                }
            }
        }
        return run;
    }

    /** The outputs of one run. */
    static final class Run {

        private final List<RuleRunner> rules = new ArrayList<>();
        private final int[][] raised;
        private final int[][] cleared;
        private int step;

        private Run(int ruleCount) {
            raised = new int[ruleCount][STEPS];
            cleared = new int[ruleCount][STEPS];
        }

        /** Returns how many alarms of a rule are raised at the end of a step. */
        int activeAt(int position, int step) {
            return raised[position][step] - cleared[position][step];
        }

        int clearedAfter(int position, int step) {
            return cleared[position][STEPS - 1] - cleared[position][step];
        }

        private void send(int position, RuleInput input) {
            try {
                forward(position, rules.get(position).receive(input, input.arrivedAt()), input.arrivedAt());
            } catch (RuleRefusalException _) {
                // The kanban goes to the dead-letter queue.
            }
        }

        private void forward(int position, List<RuleOutput> outputs, long now) {
            for (RuleOutput output : outputs) {
                for (int later = step; later < STEPS; later++) {
                    raised[position][later] += output.key().equals("raised") ? 1 : 0;
                    cleared[position][later] += output.key().equals("cleared") ? 1 : 0;
                }
                if (position + 1 < rules.size() && !output.key().equals("soFar")) {
                    send(position + 1, new RuleInput(output.kanban(), "r" + position, output.time(), now));
                }
            }
        }
    }

    private void maybe(Map<String, Object> settings, String key, Object value) {
        if (random.nextInt(4) == 0) {
            settings.put(key, value);
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String toYaml() {
        return new Yaml().dump(Map.of("microservices", services));
    }

    @Override
    public String toString() {
        return source + " " + ruleSettings + " " + csv.replace('\n', ' ');
    }
}
