package io.aion.ctl.trial.compare;

import io.aion.ctl.output.Ages;
import io.aion.ctl.trial.engine.Finished;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a trial finds: for each microservice in its {@link Scope}, what would happen beside what did happen. */
public final class Report implements Pipeline.Observer {

    /** What is finished so close to the end of the span may have its counterpart just behind it. */
    private static final Duration UNDER_WAY = Duration.ofSeconds(2);

    private final Wiring before;
    private final Wiring after;
    private final Scope scope;
    private final Map<String, OutputComparison> outputs = new LinkedHashMap<>();
    private final Map<String, String> oldNames = new HashMap<>();
    private final Map<String, Long> got = new HashMap<>();
    private final Map<String, Long> wouldGet = new HashMap<>();
    private @Nullable Instant begin;
    private Instant end = Instant.MAX;

    /** Has seen nothing yet. */
    public Report(Wiring before, Wiring after, Scope scope, Tolerance tolerance) {
        this.before = before;
        this.after = after;
        this.scope = scope;
        after.services()
                .forEach((name, service) ->
                        Scope.earlier(before, service).ifPresent(old -> oldNames.put(name, old.name())));
        for (String name : after.sendersFirst()) {
            if (scope.runs().contains(name)) {
                Duration memory = memory(name);
                outputs.put(
                        name,
                        new OutputComparison(
                                tolerance,
                                kanban -> begin != null && kanban.time().isBefore(begin.plus(memory)),
                                kanban -> kanban.at().isAfter(end.minus(UNDER_WAY)),
                                (kanban, really) -> count(kanban, really, -1)));
            }
        }
    }

    /** A kanban of the recording, under the present name of its sender. */
    public void recorded(Finished kanban) {
        if (begin == null) {
            begin = kanban.time();
        }
        count(kanban, true, 1);
        if (outputs.get(kanban.sender().service()) instanceof OutputComparison its) {
            its.add(kanban, true);
        }
    }

    @Override
    public void received(Instance receiver, Finished kanban) {
        wouldGet.merge(receiver.service(), 1L, Long::sum);
    }

    @Override
    public void finished(Finished kanban) {
        if (outputs.get(kanban.sender().service()) instanceof OutputComparison its) {
            its.add(kanban, false);
        }
    }

    @Override
    public void parked(String service, Finished kanban, String reason) {
        if (outputs.get(service) instanceof OutputComparison its) {
            its.gaveUp(kanban, reason);
        }
    }

    /** Ends the trial at the time up to which the recording is complete. */
    public void end(Instant time) {
        end = time;
        outputs.values().forEach(OutputComparison::end);
    }

    /** The own time of the first recorded kanban; empty if there was none. */
    public Optional<Instant> begin() {
        return Optional.ofNullable(begin);
    }

    /** The own time of the first output that differs. */
    public Optional<Instant> firstDifference() {
        return outputs.values().stream()
                .flatMap(its -> its.firstDifference().stream())
                .min(Instant::compareTo);
    }

    /** Whether anything would be different. */
    public boolean differs() {
        return firstDifference().isPresent() || scope.watched().stream().anyMatch(name -> got(name) != wouldGet(name));
    }

    /** For a person: the name of each microservice, and beside it what it would do. */
    public List<String> lines() {
        Map<String, List<String>> said = new LinkedHashMap<>();
        outputs.forEach((name, its) -> {
            List<String> lines = its.lines();
            if (its.notCompared() > 0) {
                lines.add("  " + number(its.notCompared()) + " at the ends of the span not compared"
                        + (memory(name).isZero() ? "" : ": it needs the " + Ages.of(memory(name)) + " before"));
            }
            said.put(name, lines);
        });
        for (String name : scope.watched()) {
            String instead = got(name) == wouldGet(name) ? ", as before" : " instead of " + number(got(name));
            said.put(name, List.of("would get " + number(wouldGet(name)) + " kanban" + instead + " (did not run)"));
        }
        int width = said.keySet().stream().mapToInt(String::length).max().orElse(0) + 3;
        List<String> lines = new ArrayList<>();
        said.forEach((name, its) -> {
            for (int i = 0; i < its.size(); i++) {
                lines.add(("%-" + width + "s%s").formatted(i == 0 ? name : "", its.get(i)));
            }
        });
        return lines;
    }

    /** With a comma between thousands. */
    public static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** The earlier rule may have looked further back than the new one. */
    private Duration memory(String name) {
        Duration now = after.memory(name, scope.runs());
        Duration then = before.memory(oldNames.getOrDefault(name, name), scope.runs());
        return now.compareTo(then) > 0 ? now : then;
    }

    /** At its receivers, by the file that was in effect or by the new one. */
    private void count(Finished kanban, boolean really, long by) {
        Instance sender = kanban.sender();
        Instance then = new Instance(oldNames.getOrDefault(sender.service(), sender.service()), sender.number());
        (really ? before.receivers(kanban.from(then)) : after.receivers(kanban))
                .forEach(receiver -> (really ? got : wouldGet).merge(receiver.service(), by, Long::sum));
    }

    private long got(String name) {
        return got.getOrDefault(oldNames.getOrDefault(name, name), 0L);
    }

    private long wouldGet(String name) {
        return wouldGet.getOrDefault(name, 0L);
    }
}
