package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.lists.LimitsFile;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.Yaml;

/** Runs one rule, written as in services.yml. Times are milliseconds after {@link #ZERO}. */
final class RuleBench {

    static final long ZERO = Instant.parse("2026-03-02T08:00:00Z").toEpochMilli();

    final RuleState state = new RuleState();
    private final List<RuleOutput> outputs = new ArrayList<>();
    private Rule rule;
    private LimitTable limits = LimitTable.NONE;
    private long now;
    private long writes;
    /** The offset of the device's clock in milliseconds. */
    private long clockError;

    RuleBench(String yaml) {
        this(yaml, 0);
    }

    RuleBench(String yaml, long now) {
        this.now = now;
        rule = rule(yaml);
        apply(rule.start(state, ZERO + now));
    }

    static ParsedServices parse(String readyMade) {
        String file = "microservices:\n  a:\n    readyMade:\n      " + readyMade + "\n";
        return ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml");
    }

    static Rule rule(String yaml) {
        ParsedServices parsed = parse(yaml);
        ServicesFile file = parsed.file().orElseThrow(() -> new AssertionError(parsed.faults()));
        return file.createRule(file.microservice("a").orElseThrow());
    }

    static Kanban kanban(String yaml) {
        return Kanban.of(new Yaml().<Map<String, Object>>load(yaml));
    }

    static Map<String, ?> json(String yaml) {
        return kanban(yaml).metadata();
    }

    /** Advances the clock to {@code time}, and delivers a kanban with that time. */
    RuleBench live(long time, String metadata) {
        return until(time).old(time, metadata);
    }

    /** Delivers a kanban with the given time without advancing the clock, as from a backlog. */
    RuleBench old(long time, String metadata) {
        return old(time, kanban(metadata));
    }

    RuleBench old(long time, Kanban kanban) {
        return send(kanban, "m1", time);
    }

    /** Offsets the device's clock by {@code error} milliseconds from now on. */
    RuleBench clock(long error) {
        clockError = error;
        return this;
    }

    RuleBench act(long time, OperatorAction.Kind kind, Map<String, Object> by) {
        return act(time, new OperatorAction(kind, by, "", "ann", 60_000, "repair"));
    }

    RuleBench act(long time, OperatorAction action) {
        return until(time).send(action.toKanban(), "", time);
    }

    /** Erases the stored values that contain the text. */
    RuleBench erase(String text) {
        return erase((metadata, _) -> metadata.toString().contains(text));
    }

    RuleBench erase(ErasureFilter filter) {
        apply(rule.erase(state, filter));
        return this;
    }

    List<ListedAlarm> listed() {
        return rule.alarmsOf(state, _ -> true);
    }

    Coverage coverage(String... expected) {
        return Coverage.of(limits, rule.lastReadings(state), List.of(expected), _ -> List.of(), ZERO + now);
    }

    Optional<String> mixing() {
        return rule.mixingAlert(ZERO + now);
    }

    List<String> blindFields() {
        return rule.blindFields(ZERO + now).stream()
                .map(Coverage.BlindSpot::text)
                .toList();
    }

    List<KeptFields> kept() {
        return rule.keptFields(state);
    }

    RuleBench send(Kanban kanban, String sender, long time) {
        try {
            apply(rule.receive(
                    state,
                    new RuleInput(kanban, sender, ZERO + time + clockError, ZERO + now + clockError),
                    ZERO + now));
        } catch (RuleRefusalException e) {
            apply(e.stateChange());
            throw e;
        }
        return this;
    }

    RuleBench until(long time) {
        while (state.nextDueTime() <= ZERO + time) {
            apply(rule.wake(state, state.nextDueName(), state.nextDueTime()));
        }
        now = time;
        return this;
    }

    RuleBench change(String yaml) {
        rule = rule(yaml);
        apply(rule.start(state, ZERO + now));
        return this;
    }

    /** Replaces the rule. {@code csv} is the content of the file that its {@code limits} names. */
    RuleBench change(String yaml, String csv) {
        ServicesFile file = parse(yaml).file().orElseThrow();
        limits = LimitsFile.of("limits.csv", csv.getBytes(StandardCharsets.UTF_8))
                .limits();
        rule = file.createRule(file.microservice("a").orElseThrow(), limits);
        apply(rule.start(state, ZERO + now));
        return this;
    }

    /** Returns how many state entries the rule has written, not counting the clocks of machines. */
    long writes() {
        return writes;
    }

    List<ListedAlarm> raised() {
        return listed().stream().filter(alarm -> alarm.state().equals("raised")).toList();
    }

    /** Returns the outputs since the last call. */
    List<RuleOutput> take() {
        List<RuleOutput> taken = List.copyOf(outputs);
        outputs.clear();
        return taken;
    }

    /** Returns one field of each output since the last call. */
    List<Object> take(String path) {
        return take().stream()
                .<Object>map(output -> Metadata.get(output.metadata(), path))
                .toList();
    }

    /** Returns the connection key and time of each output since the last call, such as "raised 3000". */
    List<String> takeKeys() {
        return take().stream()
                .map(output -> output.key() + " " + (output.time() - ZERO))
                .toList();
    }

    private void apply(Step step) {
        state.apply(step);
        writes += step.written().keySet().stream()
                .filter(name -> !name.startsWith("clock "))
                .count();
        // Normalize the values as a real store would, by passing them through a kanban.
        step.written()
                .forEach((name, entry) -> state.put(
                        name, new StateEntry(Kanban.of(entry.value()).metadata(), entry.due(), entry.evictable())));
        outputs.addAll(step.outputs());
    }
}
