package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.compare.Findings.ExecutedService;
import io.aion.ctl.trial.compare.Findings.ObservedService;
import io.aion.ctl.trial.compare.Findings.OutputSummary;
import io.aion.ctl.trial.compare.UntriedService.UntriedReason;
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
 * Collects the {@link Findings} of a dry run. A dry run feeds logged kanban, the recording, through a changed
 * services.yml.
 *
 * <p>The collector compares the dry run with the recording for each microservice in the {@link TrialScope}. If a
 * microservice runs, its outputs are compared. An observed microservice does not run, so only its inputs are compared.
 * A microservice is "untried" if the dry run proves nothing about it.
 *
 * <p>Rules are built-in microservices that may keep state. A rule's look-back period is how long an input can influence
 * its outputs.
 */
public final class FindingsCollector implements Pipeline.Observer {

    /** An output this close to the end of the time range may have its matching output just outside the range. */
    private static final Duration END_MARGIN = Duration.ofSeconds(2);

    private final Wiring oldWiring;
    private final Wiring newWiring;
    private final TrialScope scope;
    /** Whether the old pipeline is known. If not, {@link #oldWiring} is the same as {@link #newWiring}. */
    private final boolean hasBaseline;

    /** The time from which kanban are compared. If the rules start without saved state, all kanban are compared. */
    private final Instant compareFrom;

    private final Map<String, OutputComparison> outputComparisons = new LinkedHashMap<>();
    /** Maps each microservice's name to its name in the old pipeline, which differs after a rename. */
    private final Map<String, String> oldNames = new HashMap<>();
    /** Reruns each old rule to count the kanban that it rejects, which the log does not record. Keyed by old name. */
    private final Map<String, BaselineRejections> baselineRejections = new HashMap<>();
    /** Predicts which kanban each observed connector would reject for a missing field. Keyed by old name. */
    private final Map<String, PlaceholderComparison> placeholderComparisons = new HashMap<>();

    private final Map<String, Long> recordedInputs = new HashMap<>();
    private final Map<String, Long> simulatedInputs = new HashMap<>();
    private @Nullable Instant firstTime;
    private Instant rangeEnd = Instant.MAX;

    /**
     * Creates an empty collector.
     *
     * @param baseline the pipeline that processed the recorded kanban, if known
     * @param start the saved state with which the rules start, if known
     * @param rangeStart the start of the time range. If the saved state is known, earlier kanban only bring that state
     *     up to date
     */
    public FindingsCollector(
            Optional<Wiring> baseline,
            Wiring newWiring,
            TrialScope scope,
            Tolerance tolerance,
            SpanStart start,
            Instant rangeStart) {
        compareFrom = start.isStateKnown() ? rangeStart : Instant.MIN;
        oldWiring = baseline.orElse(newWiring);
        this.newWiring = newWiring;
        this.scope = scope;
        hasBaseline = baseline.isPresent();
        newWiring
                .services()
                .forEach((name, service) ->
                        TrialScope.findOld(oldWiring, service).ifPresent(old -> oldNames.put(name, old.name())));
        for (String name : scope.observed()) {
            Placeholders oldPlaceholders =
                    hasBaseline ? Placeholders.of(oldWiring, oldName(name)) : new Placeholders(Map.of());
            placeholderComparisons.put(
                    oldName(name), new PlaceholderComparison(oldPlaceholders, Placeholders.of(newWiring, name)));
        }
        for (String name : newWiring.topologicalOrder()) {
            if (scope.executed().contains(name)) {
                Duration lookback = lookback(name);
                // The two predicates select outputs whose differences are ignored. Near the start, a rule without its
                // saved state lacks earlier input. Near the end, the matching output may lie outside the range.
                outputComparisons.put(
                        name,
                        new OutputComparison(
                                tolerance,
                                kanban -> !start.isStateKnown()
                                        && firstTime != null
                                        && kanban.eventTime().isBefore(firstTime.plus(lookback)),
                                kanban -> kanban.sentAt().isAfter(rangeEnd.minus(END_MARGIN)),
                                this::subtractSkipped));
                if (baseline.isPresent() && oldWiring.isRule(oldName(name))) {
                    baselineRejections.put(
                            oldName(name),
                            new BaselineRejections(oldWiring, oldName(name), start.state(), compareFrom));
                }
            }
        }
    }

    /** Adds a recorded kanban. If its sender was renamed, the kanban must carry the new name. */
    public void addRecorded(OutputKanban kanban) {
        OutputKanban underOldName = withOldSender(kanban);
        List<String> receivers = oldWiring.receivers(underOldName).stream()
                .map(Instance::service)
                .toList();
        baselineRejections.forEach((name, rule) -> {
            if (receivers.contains(name)) {
                rule.feed(underOldName);
            }
        });
        if (!kanban.isSince(compareFrom)) {
            return;
        }
        if (firstTime == null) {
            firstTime = kanban.eventTime();
        }
        for (String receiver : receivers) {
            recordedInputs.merge(receiver, 1L, Long::sum);
            if (placeholderComparisons.get(receiver) instanceof PlaceholderComparison comparison) {
                comparison.addRecorded(underOldName);
            }
        }
        if (outputComparisons.get(kanban.sender().service()) instanceof OutputComparison comparison) {
            comparison.add(kanban, true);
        }
    }

    @Override
    public void onReceived(Instance receiver, OutputKanban kanban) {
        if (!kanban.isSince(compareFrom)) {
            return;
        }
        simulatedInputs.merge(receiver.service(), 1L, Long::sum);
        if (placeholderComparisons.get(oldName(receiver.service())) instanceof PlaceholderComparison comparison) {
            comparison.addSimulated(kanban);
        }
    }

    @Override
    public void onOutput(OutputKanban kanban) {
        if (kanban.isSince(compareFrom)
                && outputComparisons.get(kanban.sender().service()) instanceof OutputComparison comparison) {
            comparison.add(kanban, false);
        }
    }

    @Override
    public void onParked(String service, OutputKanban kanban, String reason) {
        if (kanban.isSince(compareFrom) && outputComparisons.get(service) instanceof OutputComparison comparison) {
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
        rangeEnd = time;
        Map<String, OutputSummary> summaries = new LinkedHashMap<>();
        outputComparisons.forEach((name, comparison) -> summaries.put(name, comparison.finish()));
        List<ExecutedService> executed = new ArrayList<>();
        summaries.forEach((name, summary) -> {
            long rejectedBefore =
                    baselineRejections.get(oldName(name)) instanceof BaselineRejections rule ? rule.finish(time) : 0;
            executed.add(new ExecutedService(
                    name, simulatedInputs.getOrDefault(name, 0L), summary, rejectedBefore, lookback(name)));
        });
        List<ObservedService> observed =
                scope.observed().stream().map(this::toObservedService).toList();
        boolean allIdle = executed.stream().noneMatch(service -> service.inputCount() > 0 || service.hasResult());
        List<UntriedService> untried = new ArrayList<>();
        executed.forEach(service -> untriedReason(service, allIdle)
                .ifPresent(reason -> untried.add(new UntriedService(service.name(), reason))));
        observed.forEach(service ->
                untriedReason(service).ifPresent(reason -> untried.add(new UntriedService(service.name(), reason))));
        if (!hasBaseline) {
            unknownSenders.forEach(name -> untried.add(new UntriedService(name, UntriedReason.UNKNOWN_SENDER)));
        }
        return new Findings(executed, observed, untried);
    }

    private ObservedService toObservedService(String name) {
        PlaceholderComparison comparison = Objects.requireNonNull(placeholderComparisons.get(oldName(name)));
        return new ObservedService(
                name,
                recordedInputs.getOrDefault(oldName(name), 0L),
                simulatedInputs.getOrDefault(name, 0L),
                scope.blocked().contains(name),
                comparison.simulatedRejections(),
                comparison.recordedRejectionCount());
    }

    /**
     * Returns why the run of a microservice proves nothing, or empty if there is no such doubt.
     *
     * @param allIdle whether none of the running microservices had any input or result
     */
    private Optional<UntriedReason> untriedReason(ExecutedService service, boolean allIdle) {
        String name = service.name();
        boolean isAffected = scope.changed().contains(name) || scope.rewired().contains(name);
        if (service.differences().findAny().isPresent()) {
            return Optional.empty();
        }
        // If the rule's look-back period has changed, the skipped outputs may be exactly the effect of the change.
        boolean lookbackChanged =
                !newWiring.lookback(name, Set.of()).equals(oldWiring.lookback(oldName(name), Set.of()));
        if (service.outputs().skippedCount() > 0 && (!service.hasResult() || lookbackChanged)) {
            return Optional.of(UntriedReason.SHORT_SPAN);
        }
        if (service.hasResult() || !(isAffected || allIdle)) {
            return Optional.empty();
        }
        if (service.inputCount() == 0) {
            return Optional.of(UntriedReason.NO_KANBAN);
        }
        // The time range is too short if it ends before the look-back period of the first kanban has passed.
        return firstTime()
                .filter(first -> first.plus(service.lookback()).isAfter(rangeEnd))
                .map(_ -> UntriedReason.SHORT_SPAN);
    }

    /**
     * Returns why a microservice that did not run is untried: it has changed, or it has a new incoming route but
     * received no kanban. Otherwise returns empty.
     */
    private Optional<UntriedReason> untriedReason(ObservedService service) {
        if (scope.changed().contains(service.name())) {
            boolean isReadyMade = newWiring
                    .file()
                    .microservice(service.name())
                    .flatMap(Microservice::readyMade)
                    .isPresent();
            // The reason is one of three: the user did not allow the program, it is a built-in connector, or it is a
            // source.
            return Optional.of(
                    service.isBlockedProgram()
                            ? UntriedReason.PROGRAM
                            : isReadyMade ? UntriedReason.READY_MADE : UntriedReason.SOURCE);
        }
        return scope.rewired().contains(service.name()) && service.recordedInputs() + service.simulatedInputs() == 0
                ? Optional.of(UntriedReason.NO_KANBAN)
                : Optional.empty();
    }

    /** Returns the event time of the first recorded kanban that was compared, if there was one. */
    public Optional<Instant> firstTime() {
        return Optional.ofNullable(firstTime);
    }

    /** Formats a count with commas as thousands separators. */
    public static String formatCount(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Returns how long an input can influence a microservice's outputs: the longer of the old and the new period. */
    private Duration lookback(String name) {
        Duration newLookback = newWiring.lookback(name, scope.executed());
        Duration oldLookback = oldWiring.lookback(oldName(name), scope.executed());
        return newLookback.compareTo(oldLookback) > 0 ? newLookback : oldLookback;
    }

    /** Subtracts a skipped output from the input counts of its receivers. */
    private void subtractSkipped(OutputKanban kanban, boolean isRecorded) {
        (isRecorded ? oldWiring.receivers(withOldSender(kanban)) : newWiring.receivers(kanban))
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
