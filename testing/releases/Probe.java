import io.aion.ctl.Env;
import io.aion.ctl.main.CommandTree;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.lists.ColumnMapping;
import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.TagRanges;
import io.aion.routes.InstanceRoutes;
import io.aion.rules.Coverage;
import io.aion.rules.LimitTable;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.RuleState;
import io.aion.rules.Step;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.parser.ServicesParser;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs cases through the rules of the aionctl.jar on the class path, in simulated time.
 *
 * <p>Each input line has a case's {@code files} and {@code words}. Its output line maps {@link #PLACEHOLDER} to the
 * case's result. It also has each word that changes the result when it replaces the placeholder. A result is a list of
 * facts, or only "refused". A fact is a heading followed by tab-separated fields.
 */
@SuppressWarnings("unchecked")
final class Probe {

    private static final String PLACEHOLDER = "zqword";
    private static final List<String> REFUSED = List.of("refused");
    private static final long DEFAULT_START = 1_767_225_600_000L;
    /** Only this many of a service's first and last outputs are compared with their fields. */
    private static final int OUTPUTS_AT_EACH_END = 20;

    private static final Map<String, Optional<ServicesFile>> PARSED_FILES = new HashMap<>();
    private static final Map<String, LimitsFile> PARSED_LISTS = new HashMap<>();

    private final ServicesFile file;
    private final InstanceRoutes routes;
    private final Map<String, LimitTable> limits;
    private final Map<String, Rule> rules = new LinkedHashMap<>();
    private final Map<String, RuleState> states = new HashMap<>();
    private final Map<String, List<String>> outputs = new HashMap<>();
    private final long start;
    private long now;

    private Probe(ServicesFile file, Map<String, LimitTable> limits, long start) {
        this.file = file;
        this.limits = limits;
        this.start = start;
        routes = InstanceRoutes.of(file);
        now = start;
    }

    /** Takes a scratch folder and the path of the jar. The first output line has the jar's {@link Vocabulary}. */
    public static void main(String[] arguments) throws Exception {
        print(Vocabulary.of(Path.of(arguments[1])));
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            Map<String, Object> input = KanbanCodec.fromJson(bytes(line)).metadata();
            Map<String, String> files = new HashMap<>((Map<String, String>) input.get("files"));
            Object tests = new Yaml().load(files.remove("services.test.yml"));
            List<String> words = (List<String>) input.get("words");
            Path folder = Files.createTempDirectory(Path.of(arguments[0]), "case");
            List<String> usual = words.isEmpty() && !passesCheck(files, folder) ? REFUSED : run(files, tests, folder);
            Map<String, Object> results = new HashMap<>(Map.of(PLACEHOLDER, usual));
            for (String word : words) {
                List<String> result = run(substitute(files, word), substitute(tests, word), folder);
                if (!unordered(result).equals(unordered(substitute(usual, word)))) {
                    results.put(word, result);
                }
            }
            print(results);
        }
    }

    private static boolean passesCheck(Map<String, String> files, Path folder) throws Exception {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        Env env = new Env(InputStream.nullInputStream(), quiet, quiet, false, false, false, Map.of(), Clock.systemUTC());
        return CommandTree.execute(env, "check", folder.resolve("services.yml").toString()) == 0;
    }

    private static List<String> run(Map<String, String> files, Object tests, Path folder) {
        ServicesFile file = PARSED_FILES
                .computeIfAbsent(files.get("services.yml"), text -> ServicesParser.parse(bytes(text), "services.yml").file())
                .orElse(null);
        if (file == null) {
            return REFUSED;
        }
        List<String> facts = new ArrayList<>();
        Map<String, LimitTable> limits = new HashMap<>();
        for (Microservice service : file.microservices().values()) {
            if (service.isRule() && service.readyMade().orElseThrow().settings().get("limits") instanceof String name) {
                Map<String, ?> settings = service.readyMade().orElseThrow().settings();
                LimitsFile list = PARSED_LISTS.computeIfAbsent(
                        settings.get("columns") + "\n" + files.get(name),
                        _ -> LimitsFile.of(name, bytes(files.get(name)), ColumnMapping.of(settings)));
                if (!list.errors().isEmpty()) {
                    return REFUSED;
                }
                limits.put(service.name(), list.limits());
            }
        }
        if (file.microservices().values().stream().noneMatch(Microservice::isRule)) {
            return wiring(file);
        }
        List<Map<String, Object>> all = List.copyOf(((Map<String, Map<String, Object>>) tests).values());
        for (int i = 0; i < all.size(); i++) {
            String prefix = all.size() == 1 ? "" : "test " + (i + 1) + ": ";
            long start = all.get(i).get("start") instanceof Date date ? date.getTime() : DEFAULT_START;
            new Probe(file, limits, start)
                    .play((List<Map<String, Object>>) all.get(i).get("given"), folder)
                    .forEach(fact -> facts.add(prefix + fact));
        }
        return facts;
    }

    /** Returns the results of a file without rules: the settings that each service gets, and its receivers. */
    private static List<String> wiring(ServicesFile file) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        List<String> facts = new ArrayList<>();
        for (Microservice service : file.microservices().values()) {
            StringBuilder fact = new StringBuilder(service.name() + " runs");
            service.readyMade().ifPresent(readyMade -> appendField(fact, "settings", readyMade.settings()));
            appendField(fact, "env", service.env());
            for (String key : service.nextService().keySet()) {
                var receivers = routes.destinations(service.name(), key, 1).stream();
                appendField(fact, "receivers." + key, receivers.map(to -> to.service()).toList());
            }
            facts.add(fact.toString());
        }
        return facts;
    }

    /** Plays the steps of a {@code given}. Here {@code to: "*"} means each rule. */
    private List<String> play(List<Map<String, Object>> steps, Path folder) {
        for (Microservice service : file.microservices().values()) {
            if (service.isRule()) {
                rules.put(service.name(), file.createRule(service, limits.getOrDefault(service.name(), LimitTable.NONE)));
                states.put(service.name(), new RuleState());
            }
        }
        rules.forEach((name, rule) -> apply(name, rule.start(states.get(name), now)));
        for (Map<String, Object> step : steps) {
            long end = now + millis(step.getOrDefault("wait", step.getOrDefault("for", "0s")));
            if (!step.containsKey("wait")) {
                Kanban kanban = Kanban.of((Map<String, Object>) step.getOrDefault("metadata", Map.of()))
                        .withConnectionKey(step.getOrDefault("key", "").toString());
                do {
                    if (step.get("to") instanceof String receiver) {
                        (receiver.equals("*") ? rules.keySet() : Set.of(receiver)).forEach(name -> deliver(name, "", kanban, now));
                    } else {
                        route(step.get("from").toString(), kanban, now);
                    }
                    advance(Math.min(end, now + millis(step.getOrDefault("every", "0s"))));
                } while (now < end);
            }
            advance(end);
        }
        List<String> facts = new ArrayList<>();
        for (String name : file.microservices().keySet()) {
            List<String> sent = outputs.getOrDefault(name, List.of());
            if (sent.size() > 2 * OUTPUTS_AT_EACH_END) {
                sent.subList(OUTPUTS_AT_EACH_END, sent.size() - OUTPUTS_AT_EACH_END).replaceAll(fact -> fact.split("\t")[0]);
            }
            facts.addAll(sent);
            if (limits.containsKey(name)) {
                facts.addAll(coverage(name, folder));
            }
        }
        return facts;
    }

    /** In these facts, {@code trouble} is true if the blind spot pauses the heartbeat. */
    private List<String> coverage(String name, Path folder) {
        Microservice service = file.microservices().get(name);
        Coverage coverage = Coverage.of(
                limits.get(name),
                rules.get(name).lastReadings(states.get(name)),
                new SourceGraph(file).expectedMachines(service, reader -> LimitsReader.readMachineNames(folder, reader)),
                TagRanges.of(folder, file, service),
                now);
        List<String> facts = new ArrayList<>(List.of(name + " coverage\tlimits=" + coverage.limits()));
        coverage.blind().forEach(spot -> facts.add("%s blind\tmachine=%s\ttag=%s\tlimits=%d\tcause=%s\ttrouble=%s"
                .formatted(name, spot.machine(), spot.tag(), spot.limits(), spot.cause(), spot.trouble() && !coverage.isWarning(spot))));
        return facts;
    }

    /** Fires the timers in the order of their times. */
    private void advance(long until) {
        while (true) {
            String next = null;
            long due = until + 1;
            for (String name : rules.keySet()) {
                if (states.get(name).nextDueTime() < due) {
                    due = states.get(name).nextDueTime();
                    next = name;
                }
            }
            if (next == null) {
                now = until;
                return;
            }
            now = Math.max(now, due);
            apply(next, rules.get(next).wake(states.get(next), states.get(next).nextDueName(), now));
        }
    }

    private void route(String sender, Kanban kanban, long time) {
        routes.destinations(sender, kanban.routingConnectionKey(), 1).forEach(to -> deliver(to.service(), sender, kanban, time));
    }

    private void deliver(String name, String sender, Kanban kanban, long time) {
        try {
            if (rules.containsKey(name)) {
                apply(name, rules.get(name).receive(states.get(name), new RuleInput(kanban, sender, time, now), now));
            } else if (file.microservices().get(name) instanceof Microservice receiver) {
                receiver.readyMade().ifPresent(connector -> write(name, connector.settings(), kanban.metadata()));
            }
        } catch (RuleRefusalException e) {
            note(name, "dead", Map.of());
            apply(name, e.stateChange());
        }
    }

    /** Notes the values that a machine connector would write. Like machine_writer.py, it writes none if one is null. */
    private void write(String name, Map<?, ?> settings, Map<String, Object> metadata) {
        List<?> units = settings.get("units") instanceof List<?> list ? list : List.of();
        List<?> fields = Stream.concat(Stream.of(settings), units.stream())
                .flatMap(unit -> ((Map<?, ?>) unit).get("write") instanceof Map<?, ?> write ? write.keySet().stream() : Stream.empty())
                .distinct()
                .filter(metadata::containsKey)
                .toList();
        if (fields.stream().map(metadata::get).allMatch(Objects::nonNull)) {
            Object target = metadata.get("machine") instanceof Map<?, ?> machine ? machine.get("name") : null;
            String verb = target == null ? "writes " : "writes to " + target + " ";
            fields.forEach(field -> note(name, verb + field + "=" + metadata.get(field), Map.of()));
        }
    }

    private void apply(String name, Step step) {
        states.get(name).apply(step);
        step.outputs().forEach(output -> {
            note(name, output.kanban().routingConnectionKey(), output.kanban().metadata());
            route(name, output.kanban(), output.time());
        });
    }

    private void note(String name, String key, Map<String, Object> metadata) {
        StringBuilder fact = new StringBuilder(name + " " + key + " at " + (now - start) / 1_000.0 + "s");
        metadata.forEach((field, value) -> appendField(fact, field, value));
        outputs.computeIfAbsent(name, _ -> new ArrayList<>()).add(fact.toString());
    }

    private static void appendField(StringBuilder fact, String path, Object value) {
        if (value instanceof Map<?, ?> fields && !fields.isEmpty()) {
            fields.forEach((field, inner) -> appendField(fact, path + "." + field, inner));
        } else if (value instanceof List<?> items && !items.isEmpty()) {
            for (int i = 0; i < items.size(); i++) {
                appendField(fact, path + "[" + i + "]", items.get(i));
            }
        } else {
            String text = value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
            fact.append('\t').append(path).append('=').append(text.replace("\t", "\\t").replace("\n", "\\n"));
        }
    }

    private static <T> T substitute(T value, String word) {
        if (value instanceof Map<?, ?> fields) {
            Map<Object, Object> copy = new LinkedHashMap<>();
            fields.forEach((field, inner) -> copy.put(substitute(field, word), substitute(inner, word)));
            return (T) copy;
        }
        if (value instanceof List<?> items) {
            return (T) items.stream().map(item -> substitute(item, word)).toList();
        }
        return value instanceof String text ? (T) text.replace(PLACEHOLDER, word) : value;
    }

    /** Counts the facts, ignoring their order and the order of their fields. */
    private static Map<Set<String>, Long> unordered(List<String> facts) {
        return facts.stream().collect(Collectors.groupingBy(fact -> Set.copyOf(List.of(fact.split("\t"))), Collectors.counting()));
    }

    private static long millis(Object duration) {
        String text = duration.toString();
        return text.endsWith("ms")
                ? Long.parseLong(text.replace("ms", ""))
                : Duration.parse((text.endsWith("d") ? "P" : "PT") + text).toMillis();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void print(Map<String, Object> answer) {
        IO.println(new String(KanbanCodec.toJson(Kanban.of(answer)), StandardCharsets.UTF_8));
    }
}
