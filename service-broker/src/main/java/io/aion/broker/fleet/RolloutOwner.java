package io.aion.broker.fleet;

import io.aion.broker.desired.DesiredFile;
import io.aion.broker.desired.FileInEffect;
import io.aion.broker.desired.TextVersion;
import io.aion.broker.fleet.rollout.Activity;
import io.aion.broker.fleet.rollout.ActivityHistory;
import io.aion.broker.fleet.rollout.AffectedWorker;
import io.aion.broker.fleet.rollout.Baseline;
import io.aion.broker.fleet.rollout.ComparedWorker;
import io.aion.broker.fleet.rollout.PartChanges;
import io.aion.broker.fleet.rollout.ReleasePlan;
import io.aion.broker.fleet.rollout.Rollout;
import io.aion.broker.fleet.rollout.Rollout.State;
import io.aion.broker.fleet.rollout.RolloutPlan;
import io.aion.broker.fleet.rollout.RolloutPlan.Phase;
import io.aion.broker.fleet.rollout.RolloutState;
import io.aion.broker.fleet.rollout.RolloutState.Release;
import io.aion.broker.fleet.rollout.RolloutView;
import io.aion.broker.fleet.rollout.RolloutWords;
import io.aion.broker.fleet.rollout.StepVerdict;
import io.aion.broker.fleet.rollout.TrialVerdict;
import io.aion.broker.fleet.rollout.TrialVerdict.Outcome;
import io.aion.services.DevicePart;
import io.aion.services.split.SplitFile;
import io.aion.spring.Problem;
import io.aion.spring.WorkerReport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link RolloutPlan} decides, and says which part each worker is to run now. It stores each move before a worker learns of it.
 * {@link Workers} guards it.
 */
final class RolloutOwner {

    private static final Logger log = LoggerFactory.getLogger(RolloutOwner.class);

    /** Reports of a hundred workers arrive far more often than a verdict can change. */
    private static final int VERDICTS_IN_A_SLOT = 5;

    private final DesiredFile file;
    private final FleetStore store;
    private final WorkerHolds holds;
    private final LogTrials trials;
    private final boolean staged;
    private final long slotNanos;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Map<String, ActivityHistory> histories = new HashMap<>();
    private Map<String, WorkerReport> connected = Map.of();

    /** The file and the state that {@link #changes} was made from. */
    private SplitFile split = SplitFile.wrong(List.of());

    private @Nullable RolloutState planned;
    private String revisionInEffect = "";

    private Map<String, PartChanges.Entry> changes = Map.of();
    private StepVerdict verdict = StepVerdict.NONE;
    private long judgedAt;
    private long worseSince;
    private @Nullable Watch watch;
    private @Nullable StepTrial trial;

    /** The step and phase that have lasted since a time. */
    private record Watch(List<String> devices, Phase phase, long since) {}

    /** @param step shortest time of a step; zero for no roll-outs */
    RolloutOwner(
            DesiredFile file,
            FleetStore store,
            WorkerHolds holds,
            LogTrials trials,
            Duration step,
            Clock clock,
            LongSupplier nanos) {
        this.trials = trials;
        this.file = file;
        this.store = store;
        this.holds = holds;
        staged = step.isPositive();
        slotNanos = Math.max(1, step.toNanos() / ActivityHistory.STEP);
        this.clock = clock;
        this.nanos = nanos;
    }

    /** Takes the reports of the connected workers, and makes the moves that are due. */
    void update(Map<String, WorkerReport> reports) {
        connected = reports;
        long slot = slot();
        reports.forEach((name, report) -> history(name).add(slot, report.file().version(), report.health()));
        followFile();
        boolean due = watch == null || nanos.getAsLong() - judgedAt >= slotNanos / VERDICTS_IN_A_SLOT;
        if (due && planned instanceof RolloutState state && state.rollout() instanceof Rollout now && now.judged()) {
            advance(state, now);
        }
        if (watch == null || planned == null || !planned.active()) {
            endTrial();
        }
    }

    /** Null while the master has no valid file. */
    @Nullable
    DevicePart part(String worker) {
        return waits(worker) && changes.get(worker) instanceof PartChanges.Entry entry
                ? entry.earlier()
                : split.workers().get(worker);
    }

    /** The id of the revision that {@link #part} is from; may be empty. */
    String revision(String worker) {
        return planned != null && waits(worker) ? planned.earlier().revision() : revisionInEffect;
    }

    WorkerHolds.Target target(String worker) {
        return new WorkerHolds.Target(
                planned == null ? "" : planned.inEffect().version(),
                split.workers().get(worker) instanceof DevicePart part ? part.text() : "");
    }

    /** Whether this worker's step has yet to come. */
    boolean waits(String worker) {
        return changes.containsKey(worker)
                && planned instanceof RolloutState state
                && state.rollout() instanceof Rollout now
                && now.active()
                && !now.reaches(worker);
    }

    RolloutView view() {
        if (!(planned instanceof RolloutState state && state.rollout() instanceof Rollout now)) {
            return RolloutView.NONE;
        }
        long left = now.state() == State.RUNNING && watch != null && watch.phase() == Phase.WATCHING
                ? Math.max(0, watch.since() + ActivityHistory.STEP * slotNanos - nanos.getAsLong())
                : 0;
        return RolloutView.of(
                now,
                affected(),
                now.judged() ? verdict : now.verdict(),
                state.target().revision(),
                state.earlier().revision(),
                Duration.ofNanos(left).toSeconds(),
                split.workers().keySet().stream().filter(this::isHeld).toList(),
                now.state() == State.RUNNING
                        && hasWaitedLong()
                        && trialVerdict().outcome() != Outcome.RUNNING,
                now.active() ? trialVerdict().text() : "");
    }

    /** See {@link Workers#steer}. */
    void steer(State wanted) {
        if (!(planned instanceof RolloutState state && state.rollout() instanceof Rollout now)) {
            throw Problem.conflict("there is no roll-out; one begins when 'aionctl apply' changes a worker's part");
        }
        Instant at = clock.instant();
        if (now.active()) {
            set(state.with(
                    switch (wanted) {
                        case PROMOTED -> RolloutPlan.promote(now, affected(), verdict, at);
                        case UNDONE -> now.ended(wanted, verdict, "", at);
                        default -> now.with(wanted);
                    }));
        } else if (now.judged() && wanted == State.PROMOTED) {
            set(state.with(now.ended(now.state(), verdict, "", at)));
        } else if (!now.takenBack() || wanted == State.PAUSED || wanted == State.UNDONE) {
            throw Problem.conflict(
                    now.takenBack()
                            ? "the roll-out was taken back already"
                            : "the roll-out is done; 'aionctl rollback' takes all devices back");
        } else if (!file.inEffect().replacesTakenBack()) {
            throw Problem.conflict("services.yml no longer holds the change; apply it again");
        } else if (wanted == State.PROMOTED) {
            set(state.with(RolloutPlan.promote(now, List.of(), verdict, at).ended(wanted, now.verdict(), "", at)));
        } else {
            set(state.atOnce(state.earlier()));
        }
    }

    /** An apply can store a state at any time. If one comes between, the plan is made again. */
    private void followFile() {
        RolloutState state;
        do {
            state = store.rollouts().get();
        } while (!follow(state, file.inEffect()));
    }

    private boolean follow(@Nullable RolloutState state, FileInEffect inEffect) {
        // Spares comparing all parts at each report.
        @SuppressWarnings("ReferenceEquality")
        boolean same = inEffect.split() == split && state == planned;
        if (same || inEffect.split().own().isEmpty()) {
            return true;
        }
        Map<String, DevicePart> parts = inEffect.split().workers();
        if (state != null || !parts.isEmpty()) {
            Release release = new Release(TextVersion.of(inEffect.text()), inEffect.revision(), inEffect.text());
            ReleasePlan plan = plan(release, parts);
            RolloutState next =
                    state == null ? RolloutState.of(release) : plan.next(state, release, verdict, clock.instant());
            if (!next.equals(state) && !store(state, next)) {
                return false;
            }
            planned = next;
            changes = plan.changes(next);
        }
        split = inEffect.split();
        revisionInEffect = inEffect.revision();
        histories.keySet().retainAll(parts.keySet());
        return true;
    }

    /** Splits each release only once: that takes long for a hundred workers. */
    private ReleasePlan plan(Release inEffect, Map<String, DevicePart> parts) {
        Map<String, Map<String, DevicePart>> byVersion = new HashMap<>(Map.of(inEffect.version(), parts));
        return new ReleasePlan(
                release -> byVersion.computeIfAbsent(
                        release.version(),
                        _ -> file.parseAccepted(release.bytes()).workers()),
                store.workerList().of(false),
                histories,
                staged);
    }

    private void advance(RolloutState state, Rollout now) {
        judgedAt = nanos.getAsLong();
        List<AffectedWorker> workers = affected();
        List<String> step = now.step().devices();
        Phase phase = RolloutPlan.phase(now, workers);
        if (watch == null || watch.phase() != phase || !watch.devices().equals(step)) {
            watch = new Watch(step, phase, judgedAt);
            endTrial();
        }
        long slots = (judgedAt - watch.since()) / slotNanos;
        if (trial == null && now.active() && phase == Phase.UNTRIED && slots >= ActivityHistory.STEP) {
            trial = StepTrial.start(trials, state, now, workers, changes).orElse(null);
        }
        List<ComparedWorker> changed = new ArrayList<>();
        List<ComparedWorker> others = new ArrayList<>();
        new TreeMap<>(histories).forEach((name, history) -> {
            PartChanges.Entry entry = changes.get(name);
            Map<String, Baseline> before = state.baselines().getOrDefault(name, Map.of());
            if (entry == null || !now.judges(name)) {
                others.add(new ComparedWorker(name, history, before, false));
            } else if (history.version().equals(entry.version())) {
                changed.add(
                        new ComparedWorker(name, history, before, entry.change().rewires()));
            }
        });
        worseSince = verdict.worse() ? worseSince : judgedAt;
        verdict = StepVerdict.of(changed, others);
        if (now.accepted() || hasWaitedLong()) {
            Set<String> concerned = changes.values().stream()
                    .flatMap(entry -> entry.toTry().stream())
                    .collect(Collectors.toSet());
            verdict = verdict.onlyFailures(concerned);
        }
        Rollout next =
                RolloutPlan.next(now, workers, verdict, slots, (judgedAt - worseSince) / slotNanos, clock.instant());
        if (next.equals(now)) {
            next = RolloutPlan.afterTrial(now, workers, verdict, trialVerdict(), clock.instant());
        }
        if (!next.equals(now)) {
            watch = null;
            set(state.with(next));
        }
    }

    private TrialVerdict trialVerdict() {
        return trial == null ? TrialVerdict.NONE : trial.verdict();
    }

    private void endTrial() {
        if (trial != null) {
            trial.result().cancel(true);
            trial = null;
        }
    }

    private boolean hasWaitedLong() {
        return watch != null
                && watch.phase() == Phase.UNTRIED
                && nanos.getAsLong() - watch.since() >= ActivityHistory.LONGEST_STEP * slotNanos;
    }

    private boolean isHeld(String worker) {
        return holds.reason(worker, target(worker)).isPresent();
    }

    private List<AffectedWorker> affected() {
        List<AffectedWorker> all = new ArrayList<>();
        changes.forEach((name, entry) -> {
            WorkerReport report = connected.get(name);
            ActivityHistory history = history(name);
            boolean changed = history.version().equals(entry.version());
            boolean held = isHeld(name);
            all.add(new AffectedWorker(
                    name,
                    report != null && !(changed ? history.lacksFigures(slot()) : held),
                    held,
                    name.equals(holds.ledger().first()),
                    report != null
                            && !held
                            && report.obeys()
                            && !report.refusedVersion().equals(entry.version()),
                    changed,
                    history.troubled(),
                    history.idle(),
                    entry.change().after().microservices().keySet(),
                    entry.toTry().stream()
                            .collect(Collectors.toMap(
                                    service -> service,
                                    service -> changed ? history.sinceChange(service) : Activity.NONE))));
        });
        return all;
    }

    private void set(RolloutState next) {
        store(planned, next);
        followFile();
    }

    private boolean store(@Nullable RolloutState from, RolloutState next) {
        if (!store.rollouts().replace(from, next)) {
            return false;
        }
        if (next.rollout() instanceof Rollout now && !now.step().devices().isEmpty()) {
            String summary = RolloutWords.summary(now, affected());
            if (now.state() == State.STOPPED) {
                log.error(summary);
            } else {
                log.info(summary);
            }
        } else {
            verdict = StepVerdict.NONE;
            watch = null;
        }
        return true;
    }

    private long slot() {
        return Math.floorDiv(nanos.getAsLong(), slotNanos);
    }

    private ActivityHistory history(String worker) {
        return histories.computeIfAbsent(worker, _ -> new ActivityHistory());
    }
}
