import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.lists.LimitsFile;
import io.aion.rules.Coverage;
import io.aion.rules.LimitTable;
import io.aion.rules.ListedAlarm;
import io.aion.rules.OperatorAction;
import io.aion.rules.Rule;
import io.aion.rules.RuleInput;
import io.aion.rules.RuleOutput;
import io.aion.rules.RuleRefusalException;
import io.aion.rules.RuleState;
import io.aion.rules.StateEntry;
import io.aion.rules.Step;
import io.aion.services.Microservice;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the real rules on simulated time. Reads one plant per input line, and prints one line with its results for each
 * second.
 */
final class Engine {

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final String ALARM = "limits";

    private final Map<String, Rule> rules = new LinkedHashMap<>();
    private final Map<String, RuleState> states = new HashMap<>();
    private List<Object> sent;
    private ServicesFile file;
    private LimitTable limits;
    private long now = START_MILLIS;

    public static void main(String[] arguments) {
        for (String line = IO.readln(); line != null; line = IO.readln()) {
            Kanban plant = KanbanCodec.fromJson(line.getBytes(StandardCharsets.UTF_8));
            Kanban answer = Kanban.of(Map.of("seen", new Engine().run(plant.metadata())));
            IO.println(new String(KanbanCodec.toJson(answer), StandardCharsets.UTF_8));
        }
    }

    @SuppressWarnings("unchecked")
    private List<Object> run(Map<String, Object> plant) {
        ParsedServices parsed = ServicesParser.parse(plant.get("services").toString().getBytes(StandardCharsets.UTF_8), "services.yml");
        file = parsed.file().orElseThrow(() -> new IllegalArgumentException(parsed.faults().toString()));
        List<String> machines = new SourceGraph(file).expectedMachines(file.microservices().get(ALARM), _ -> List.of());
        List<Object> seen = new ArrayList<>();
        boolean isWarned = false;
        for (Map<String, Object> second : (List<Map<String, Object>>) plant.get("seconds")) {
            sent = new ArrayList<>();
            if (second.get("csv") instanceof String csv) {
                limits = LimitsFile.of("limits.csv", csv.getBytes(StandardCharsets.UTF_8)).limits();
                file.microservices().values().stream().filter(Microservice::isRule).forEach(this::start);
                isWarned = !new SourceGraph(file).badValueWarnings(_ -> limits.tags()).isEmpty();
            }
            for (Map<String, Object> one : (List<Map<String, Object>>) second.get("readings")) {
                send(one.get("sender").toString(), Kanban.of((Map<String, Object>) one.get("metadata")), now);
            }
            rules.keySet().forEach(this::wake);
            if (second.get("shelve") instanceof Long seconds && seconds > 0) {
                shelveAll(seconds);
            }
            boolean mixing = rules.values().stream().anyMatch(rule -> rule.mixingAlert(now).isPresent());
            Object blind = Coverage.of(limits, rules.get(ALARM).lastReadings(states.get(ALARM)), machines, _ -> List.of(), now).blind().stream().map(one -> Map.of("machine", one.machine(), "tag", one.tag())).toList();
            seen.add(Map.of("sent", sent, "blind", blind, "mixing", mixing, "warned", isWarned, "lacking", rules.values().stream().anyMatch(rule -> !rule.blindFields(now).isEmpty())));
            now += 1_000;
        }
        return seen;
    }

    private void shelveAll(long seconds) {
        for (ListedAlarm alarm : rules.get(ALARM).alarmsOf(states.get(ALARM), _ -> true)) {
            if (alarm.state().equals("raised")) {
                Kanban action = new OperatorAction(OperatorAction.Kind.SHELVE, alarm.by(), "", "ann", seconds * 1_000, "").toKanban();
                apply(ALARM, rules.get(ALARM).receive(states.get(ALARM), new RuleInput(action, "", now, now), now));
            }
        }
    }

    private void start(Microservice service) {
        RuleState stored = new RuleState();
        states.getOrDefault(service.name(), new RuleState()).entries().forEach((name, entry) ->
                stored.put(name, new StateEntry(Kanban.of(entry.value()).metadata(), entry.due(), entry.evictable())));
        states.put(service.name(), stored);
        rules.put(service.name(), file.createRule(service, limits));
        apply(service.name(), rules.get(service.name()).start(stored, now));
    }

    private void wake(String rule) {
        RuleState state = states.get(rule);
        while (state.nextDueTime() <= now) {
            apply(rule, rules.get(rule).wake(state, state.nextDueName(), now));
        }
    }

    private void send(String sender, Kanban kanban, long time) {
        if (sender.equals(ALARM)) {
            sent.add(kanban.metadata());
            return;
        }
        String next = file.microservices().get(sender).nextService().get("default").getFirst().name();
        if (!rules.containsKey(next)) {
            send(next, kanban, time); // a model passes on its input's fields
            return;
        }
        try {
            apply(next, rules.get(next).receive(states.get(next), new RuleInput(kanban, sender, time, now), now));
        } catch (RuleRefusalException e) {
            apply(next, e.stateChange());
        }
    }

    private void apply(String rule, Step step) {
        states.get(rule).apply(step);
        for (RuleOutput output : step.outputs()) {
            send(rule, output.kanban(), output.time());
        }
    }
}
