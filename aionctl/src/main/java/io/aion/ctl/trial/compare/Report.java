package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.Outputs;
import io.aion.ctl.trial.compare.UntriedService.Reason;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Pipeline;
import io.aion.ctl.trial.engine.Placeholders;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.recording.SpanStart;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link Findings} of a dry run, by comparing it with the recording for each microservice in the
 * {@link Scope}. For a microservice that runs, the outputs are compared. For an observed microservice, which does not
 * run, only the inputs are compared.
 *
 * <p>A dry run feeds logged kanban, the recording, through a changed services.yml without side effects. Rules are
 * built-in microservices that may keep state; their look-back period is how long an input can influence their outputs.
 * A microservice is "untried" if the dry run proves nothing about it.
 */
public final class Report implements Pipeline.Observer {

    /** An output this close to the end of the time range may have its partner just outside the range. */
    private static final Duration END_MARGIN = Duration.ofSeconds(2);

    private final Wiring before;
    private final Wiring after;
    private final Scope scope;
    /** Whether the old pipeline is known. If not, {@link #before} is the same as {@link #after}. */
    private final boolean hasBaseline;

    /** The time from which kanban are compared. If the rules start without saved state, all kanban are compared. */
    private final Instant from;

    private final Map<String, OutputComparison> outputs = new LinkedHashMap<>();
    /** Maps each microservice's name to its name in the old pipeline, which differs after a rename. */
    private final Map<String, String> oldNames = new HashMap<>();
    /** Reruns each old rule to count the kanban that it rejects, which the log does not record. Keyed by old name. */
    private final Map<String, EarlierRefusals> refusals = new HashMap<>();
    /** Predicts which kanban each observed connector would reject for a missing field. Keyed by old name. */
    private final Map<String, PlaceholderComparison> placeholders = new HashMap<>();

    private final Map<String, Long> recordedInputs = new HashMap<>();
    private final Map<String, Long> simulatedInputs = new HashMap<>();
    private @Nullable Instant firstTime;
    private Instant end = Instant.MAX;

    /**
     * Creates an empty collector.
     *
     * @param earlier the pipeline that processed the recorded kanban, if known
     * @param spanFrom the start of the time range; earlier kanban only rebuild the state of the rules
     */
    public Report(
            Optional<Wiring> earlier,
            Wiring after,
            Scope scope,
            Tolerance tolerance,
            SpanStart start,
            Instant spanFrom) {
        from = start.known() ? spanFrom : Instant.MIN;
        before = earlier.orElse(after);
        this.after = after;
        this.scope = scope;
        hasBaseline = earlier.isPresent();
        after.services()
                .forEach((name, service) ->
                        Scope.findOld(before, service).ifPresent(old -> oldNames.put(name, old.name())));
        for (String name : scope.watched()) {
            Placeholders then = hasBaseline ? Placeholders.of(before, oldName(name)) : new Placeholders(Map.of());
            placeholders.put(oldName(name), new PlaceholderComparison(then, Placeholders.of(after, name)));
        }
        for (String name : after.sendersFirst()) {
            if (scope.runs().contains(name)) {
                Duration lookback = lookback(name);
                // The two predicates select outputs whose differences are ignored. Near the start, a rule without its
                // saved state lacks earlier input. Near the end, the matching output may lie outside the range.
                outputs.put(
                        name,
                        new OutputComparison(
                                tolerance,
                                kanban -> !start.known()
                                        && firstTime != null
                                        && kanban.time().isBefore(firstTime.plus(lookback)),
                                kanban -> kanban.at().isAfter(end.minus(END_MARGIN)),
                                this::subtractSkipped));
                if (earlier.isPresent() && before.isRule(oldName(name))) {
                    refusals.put(oldName(name), new EarlierRefusals(before, oldName(name), start.state(), from));
                }
            }
        }
    }

    /** Adds a recorded kanban. If its sender was renamed, the kanban must carry the new name. */
    public void addRecorded(OutputKanban kanban) {
        OutputKanban old = withOldSender(kanban);
        List<String> receivers =
                before.receivers(old).stream().map(Instance::service).toList();
        refusals.forEach((name, rule) -> {
            if (receivers.contains(name)) {
                rule.feed(old);
            }
        });
        if (!kanban.isSince(from)) {
            return;
        }
        if (firstTime == null) {
            firstTime = kanban.time();
        }
        for (String receiver : receivers) {
            recordedInputs.merge(receiver, 1L, Long::sum);
            if (placeholders.get(receiver) instanceof PlaceholderComparison comparison) {
                comparison.addRecorded(old);
            }
        }
        if (outputs.get(kanban.sender().service()) instanceof OutputComparison comparison) {
            comparison.add(kanban, true);
        }
    }

    @Override
    public void received(Instance receiver, OutputKanban kanban) {
        if (!kanban.isSince(from)) {
            return;
        }
        simulatedInputs.merge(receiver.service(), 1L, Long::sum);
        if (placeholders.get(oldName(receiver.service())) instanceof PlaceholderComparison comparison) {
            comparison.addSimulated(kanban);
        }
    }

    @Override
    public void finished(OutputKanban kanban) {
        if (kanban.isSince(from) && outputs.get(kanban.sender().service()) instanceof OutputComparison comparison) {
            comparison.add(kanban, false);
        }
    }

    @Override
    public void parked(String service, OutputKanban kanban, String reason) {
        if (kanban.isSince(from) && outputs.get(service) instanceof OutputComparison comparison) {
            comparison.addRejected(kanban, reason);
        }
    }

    /**
     * Completes the comparisons, and returns the findings.
     *
     * @param time the time up to which the recording is complete
     * @param unknownSenders the senders in the recording that are not in services.yml
     */
    public Findings finish(Instant time, Set<String> unknownSenders) {
        end = time;
        Map<String, Outputs> compared = new LinkedHashMap<>();
        outputs.forEach((name, comparison) -> compared.put(name, comparison.finish()));
        List<ExecutedService> ran = new ArrayList<>();
        compared.forEach((name, comparison) -> {
            long rejected = refusals.get(oldName(name)) instanceof EarlierRefusals rule ? rule.finish(time) : 0;
            ran.add(new ExecutedService(
                    name, simulatedInputs.getOrDefault(name, 0L), comparison, rejected, lookback(name)));
        });
        List<ObservedService> watched =
                scope.watched().stream().map(this::watched).toList();
        boolean noInput = ran.stream().noneMatch(one -> one.received() > 0 || one.hasResult());
        List<UntriedService> untried = new ArrayList<>();
        ran.forEach(one -> whyUntried(one, noInput).ifPresent(why -> untried.add(new UntriedService(one.name(), why))));
        watched.forEach(one -> whyUntried(one).ifPresent(why -> untried.add(new UntriedService(one.name(), why))));
        if (!hasBaseline) {
            unknownSenders.forEach(name -> untried.add(new UntriedService(name, Reason.UNKNOWN_SENDER)));
        }
        return new Findings(ran, watched, untried);
    }

    private ObservedService watched(String name) {
        PlaceholderComparison comparison = Objects.requireNonNull(placeholders.get(oldName(name)));
        return new ObservedService(
                name,
                recordedInputs.getOrDefault(oldName(name), 0L),
                simulatedInputs.getOrDefault(name, 0L),
                scope.heldBack().contains(name),
                comparison.rejections(),
                comparison.rejectedBefore());
    }

    /**
     * Returns why the run of a microservice proves nothing, or empty if there is no such doubt.
     *
     * @param noInput whether none of the running microservices had any input or result
     */
    private Optional<Reason> whyUntried(ExecutedService ran, boolean noInput) {
        String name = ran.name();
        boolean changed = scope.changed().contains(name) || scope.rewired().contains(name);
        if (ran.differences().findAny().isPresent()) {
            return Optional.empty();
        }
        // If the rule's look-back period has changed, the skipped outputs may be exactly the effect of the change.
        boolean lookbackChanged = !after.lookback(name, Set.of()).equals(before.lookback(oldName(name), Set.of()));
        if (ran.outputs().notCompared() > 0 && (!ran.hasResult() || lookbackChanged)) {
            return Optional.of(Reason.SHORT_SPAN);
        }
        if (ran.hasResult() || !(changed || noInput)) {
            return Optional.empty();
        }
        if (ran.received() == 0) {
            return Optional.of(Reason.NO_KANBAN);
        }
        // The time range is too short if it ends before the look-back period of the first kanban has passed.
        return firstTime()
                .filter(first -> first.plus(ran.memory()).isAfter(end))
                .map(_ -> Reason.SHORT_SPAN);
    }

    /**
     * Returns why a microservice that did not run is untried: it has changed, or it has a new incoming route but
     * received no kanban. Otherwise returns empty.
     */
    private Optional<Reason> whyUntried(ObservedService one) {
        if (scope.changed().contains(one.name())) {
            boolean readyMade = after.file()
                    .microservice(one.name())
                    .flatMap(Microservice::readyMade)
                    .isPresent();
            // The user did not allow the program, or it is a built-in connector, or else it is a source of kanban.
            return Optional.of(one.changedProgram() ? Reason.PROGRAM : readyMade ? Reason.READY_MADE : Reason.SOURCE);
        }
        return scope.rewired().contains(one.name()) && one.got() + one.wouldGet() == 0
                ? Optional.of(Reason.NO_KANBAN)
                : Optional.empty();
    }

    /** Returns the event time of the first recorded kanban, if there was one. */
    public Optional<Instant> firstTime() {
        return Optional.ofNullable(firstTime);
    }

    /** Formats a count with commas as thousands separators. */
    public static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Returns how long an input can influence a microservice's outputs: the longer of the old and the new period. */
    private Duration lookback(String name) {
        Duration now = after.lookback(name, scope.runs());
        Duration old = before.lookback(oldName(name), scope.runs());
        return now.compareTo(old) > 0 ? now : old;
    }

    /** Subtracts a skipped output from the input counts of its receivers. */
    private void subtractSkipped(OutputKanban kanban, boolean isRecorded) {
        (isRecorded ? before.receivers(withOldSender(kanban)) : after.receivers(kanban))
                .forEach(receiver ->
                        (isRecorded ? recordedInputs : simulatedInputs).merge(receiver.service(), -1L, Long::sum));
    }

    private OutputKanban withOldSender(OutputKanban kanban) {
        return kanban.withSender(
                new Instance(oldName(kanban.sender().service()), kanban.sender().number()));
    }

    private String oldName(String name) {
        return oldNames.getOrDefault(name, name);
    }
}
