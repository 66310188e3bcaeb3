package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.compare.Findings.Outputs;
import io.aion.ctl.trial.compare.Findings.Ran;
import io.aion.ctl.trial.compare.Findings.Watched;
import io.aion.ctl.trial.engine.Finished;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the {@link Findings} of a trial: for each microservice in its {@link Scope}, what would happen beside what did happen. */
public final class Report implements Pipeline.Observer {

    /** What is finished so close to the end of the span may have its counterpart just behind it. */
    private static final Duration UNDER_WAY = Duration.ofSeconds(2);

    private final Wiring before;
    private final Wiring after;
    private final Scope scope;
    private final Map<String, OutputComparison> outputs = new LinkedHashMap<>();
    private final Map<String, String> oldNames = new HashMap<>();
    private final Map<String, EarlierRefusals> refusals = new HashMap<>();
    private final Map<String, Long> got = new HashMap<>();
    private final Map<String, Long> wouldGet = new HashMap<>();
    private @Nullable Instant begin;
    private Instant end = Instant.MAX;

    /** @param earlier the file that has handled the recorded kanban, if it is known */
    public Report(Optional<Wiring> earlier, Wiring after, Scope scope, Tolerance tolerance) {
        before = earlier.orElse(after);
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
                                this::discount));
                if (earlier.isPresent() && before.isRule(oldName(name))) {
                    refusals.put(oldName(name), new EarlierRefusals(before, oldName(name)));
                }
            }
        }
    }

    /** A kanban of the recording, under the present name of its sender. */
    public void recorded(Finished kanban) {
        if (begin == null) {
            begin = kanban.time();
        }
        Finished then = asBefore(kanban);
        Set<String> receivers = new HashSet<>();
        for (Instance receiver : before.receivers(then)) {
            got.merge(receiver.service(), 1L, Long::sum);
            if (receivers.add(receiver.service()) && refusals.get(receiver.service()) instanceof EarlierRefusals rule) {
                rule.give(then);
            }
        }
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
    public Findings end(Instant time) {
        end = time;
        Map<String, Outputs> compared = new LinkedHashMap<>();
        outputs.forEach((name, its) -> compared.put(name, its.end()));
        List<Ran> ran = new ArrayList<>();
        compared.forEach((name, its) -> {
            long gaveUp = refusals.get(oldName(name)) instanceof EarlierRefusals rule ? rule.end(time) : 0;
            ran.add(new Ran(name, wouldGet.getOrDefault(name, 0L), its, gaveUp, memory(name)));
        });
        return new Findings(
                ran,
                scope.watched().stream()
                        .map(name -> new Watched(
                                name,
                                got.getOrDefault(oldName(name), 0L),
                                wouldGet.getOrDefault(name, 0L),
                                scope.heldBack().contains(name)))
                        .toList());
    }

    /** The own time of the first recorded kanban; empty if there was none. */
    public Optional<Instant> begin() {
        return Optional.ofNullable(begin);
    }

    /** With a comma between thousands. */
    public static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** The earlier rule may have looked further back than the new one. */
    private Duration memory(String name) {
        Duration now = after.memory(name, scope.runs());
        Duration then = before.memory(oldName(name), scope.runs());
        return now.compareTo(then) > 0 ? now : then;
    }

    /** An output that is not compared does not count at its receivers either. */
    private void discount(Finished kanban, boolean really) {
        (really ? before.receivers(asBefore(kanban)) : after.receivers(kanban))
                .forEach(receiver -> (really ? got : wouldGet).merge(receiver.service(), -1L, Long::sum));
    }

    private Finished asBefore(Finished kanban) {
        return kanban.from(
                new Instance(oldName(kanban.sender().service()), kanban.sender().number()));
    }

    private String oldName(String name) {
        return oldNames.getOrDefault(name, name);
    }
}
