package io.aion.broker.desired;

import io.aion.broker.desired.rollout.ActivityHistory;
import io.aion.broker.desired.rollout.AffectedWorker;
import io.aion.broker.desired.rollout.Baseline;
import io.aion.broker.desired.rollout.ComparedWorker;
import io.aion.broker.desired.rollout.Rollout;
import io.aion.broker.desired.rollout.Rollout.State;
import io.aion.broker.desired.rollout.RolloutPlan;
import io.aion.broker.desired.rollout.RolloutPlan.Phase;
import io.aion.broker.desired.rollout.RolloutState;
import io.aion.broker.desired.rollout.RolloutState.Release;
import io.aion.broker.desired.rollout.RolloutView;
import io.aion.broker.desired.rollout.RolloutWords;
import io.aion.broker.desired.rollout.StepVerdict;
import io.aion.services.split.DevicePart;
import io.aion.services.split.SplitFile;
import io.aion.spring.Problem;
import io.aion.spring.WorkerReport;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link RolloutPlan} decides, and says which part each worker is to run now. It stores each move before a worker learns of it.
 * {@link Workers} guards it, and also locks the file for {@link #view} and {@link #steer}.
 */
final class RolloutOwner {

    private static final Logger log = LoggerFactory.getLogger(RolloutOwner.class);

    /** Reports of a hundred workers arrive far more often than a verdict can change. */
    private static final int VERDICTS_IN_A_SLOT = 5;

    private final DesiredFile file;
    private final boolean staged;
    private final long slotNanos;
    private final Clock clock;
    private final LongSupplier nanos;
    private final Map<String, ActivityHistory> histories = new HashMap<>();
    private Map<String, WorkerReport> connected = Map.of();

    /** The file that {@link #changes} was made from. */
    private SplitFile split = SplitFile.wrong(List.of());

    private Map<String, PartChanges.Entry> changes = Map.of();
    private StepVerdict verdict = StepVerdict.NONE;
    private long judgedAt;
    private long worseSince;
    private @Nullable Watch watch;

    /** The step and phase that have lasted since a time. */
    private record Watch(List<String> devices, Phase phase, long since) {}

    /** @param step shortest time of a step; zero for no roll-outs */
    RolloutOwner(DesiredFile file, Duration step, Clock clock, LongSupplier nanos) {
        this.file = file;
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
        boolean due = watch == null || nanos.getAsLong() - judgedAt >= slotNanos / VERDICTS_IN_A_SLOT;
        file.locked(() -> {
            followFile();
            if (file.rollout() instanceof RolloutState state
                    && state.rollout() instanceof Rollout now
                    && now.active()
                    && (due || watch == null)) {
                advance(state, now);
            }
            return true;
        });
    }

    /** Null while the master has no valid file. */
    @Nullable
    DevicePart part(String worker) {
        return waits(worker) && changes.get(worker) instanceof PartChanges.Entry entry
                ? entry.earlier()
                : split.workers().get(worker);
    }

    /** Whether a change for this worker is held back. */
    boolean waits(String worker) {
        return changes.containsKey(worker)
                && file.rollout() instanceof RolloutState state
                && state.rollout() instanceof Rollout now
                && now.active()
                && !now.reaches(worker);
    }

    RolloutView view() {
        if (!(file.rollout() instanceof RolloutState state && state.rollout() instanceof Rollout now)) {
            return RolloutView.NONE;
        }
        long left = now.state() == State.RUNNING && watch != null && watch.phase() == Phase.WATCHING
                ? Math.max(0, watch.since() + ActivityHistory.STEP * slotNanos - nanos.getAsLong())
                : 0;
        return RolloutView.of(
                now,
                affected(),
                now.active() ? verdict : now.verdict(),
                state.target().revision(),
                state.earlier().revision(),
                Duration.ofNanos(left).toSeconds());
    }

    /** See {@link Workers#steer}. */
    void steer(State wanted) {
        if (!(file.rollout() instanceof RolloutState state && state.rollout() instanceof Rollout now)) {
            throw Problem.conflict("there is no roll-out; one begins when 'aionctl apply' changes a worker's part");
        }
        boolean ends = wanted == State.DONE || wanted == State.UNDONE;
        if (now.active()) {
            set(state.with(ends ? now.ended(wanted, verdict, "", clock.instant()) : now.with(wanted)));
        } else if (!now.takenBack() || wanted == State.PAUSED || wanted == State.UNDONE) {
            throw Problem.conflict(
                    now.takenBack()
                            ? "the roll-out was taken back already"
                            : "the roll-out is done; 'aionctl rollback' takes all devices back");
        } else if (!file.isTakenBack()) {
            throw Problem.conflict("services.yml no longer holds the change; apply it again");
        } else {
            set(
                    ends
                            ? state.with(now.ended(wanted, now.verdict(), "", clock.instant()))
                            : state.atOnce(state.earlier()));
        }
    }

    private void followFile() {
        // Spares comparing all parts at each report.
        @SuppressWarnings("ReferenceEquality")
        boolean same = file.split() == split;
        if (same || !file.known()) {
            return;
        }
        Map<String, DevicePart> last = split.workers();
        split = file.split();
        Map<String, DevicePart> next = split.workers();
        histories.keySet().retainAll(next.keySet());
        Release release = file.release();
        RolloutState state = file.rollout();
        if (state == null) {
            if (!next.isEmpty()) {
                set(RolloutState.of(release));
            }
        } else if (release.version().equals(state.inEffect().version())) {
            changes = state.active() ? changesFrom(state.earlier()) : Map.of();
        } else if (state.rollout() instanceof Rollout now
                && now.active()
                && release.version().equals(state.earlier().version())) {
            set(state.with(now.ended(State.UNDONE, verdict, "", clock.instant())));
        } else if (state.active() && texts(last).equals(texts(next))) {
            set(state.with(release));
        } else {
            begin(state, release);
        }
    }

    /** Parts also hold the lines of the master's file, which an edit for the master alone may move. */
    private static Map<String, String> texts(Map<String, DevicePart> parts) {
        return parts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().text()));
    }

    private void begin(RolloutState state, Release release) {
        changes = staged && !state.hasAccepted(release) ? changesFrom(state.base()) : Map.of();
        verdict = StepVerdict.NONE;
        watch = null;
        if (changes.isEmpty()) {
            set(state.atOnce(release));
            return;
        }
        // A worker that has just been taken back has no baseline of its own yet.
        Map<String, Map<String, Baseline>> baselines =
                new TreeMap<>(state.base().equals(state.earlier()) ? state.baselines() : Map.of());
        Map<String, DevicePart> earlier =
                file.parseAccepted(state.base().bytes()).workers();
        histories.forEach((name, history) -> {
            boolean runsEarlier = earlier.get(name) instanceof DevicePart part
                    && history.version().equals(TextVersion.of(part.text().getBytes(StandardCharsets.UTF_8)));
            if (runsEarlier && (history.isLongEnough() || !baselines.containsKey(name))) {
                baselines.put(name, history.baselines());
            }
        });
        boolean together =
                changes.values().stream().anyMatch(one -> one.change().cannotWait());
        set(state.rollingOut(release, Rollout.begin(changes.size(), together, clock.instant()), baselines));
    }

    private Map<String, PartChanges.Entry> changesFrom(Release earlier) {
        return PartChanges.between(file.parseAccepted(earlier.bytes()).workers(), split.workers(), file.workers());
    }

    private void advance(RolloutState state, Rollout now) {
        judgedAt = nanos.getAsLong();
        List<AffectedWorker> workers = affected();
        List<String> step = now.step().devices();
        Phase phase = RolloutPlan.phase(now, workers);
        if (watch == null || watch.phase() != phase || !watch.devices().equals(step)) {
            watch = new Watch(step, phase, judgedAt);
        }
        List<ComparedWorker> changed = new ArrayList<>();
        List<ComparedWorker> others = new ArrayList<>();
        new TreeMap<>(histories).forEach((name, history) -> {
            PartChanges.Entry entry = changes.get(name);
            Map<String, Baseline> before = state.baselines().getOrDefault(name, Map.of());
            // Harm may show late, so earlier steps are still judged. The last step has no others to compare with.
            boolean judged = step.contains(name) || (entry != null && !now.atLastStep() && now.reaches(name));
            if (!judged) {
                others.add(new ComparedWorker(name, history, before, false));
            } else if (entry != null && history.version().equals(entry.version())) {
                changed.add(
                        new ComparedWorker(name, history, before, entry.change().rewires()));
            }
        });
        worseSince = verdict.worse() ? worseSince : judgedAt;
        verdict = StepVerdict.of(changed, others);
        Rollout next = RolloutPlan.next(
                now,
                workers,
                verdict,
                (judgedAt - watch.since()) / slotNanos,
                (judgedAt - worseSince) / slotNanos,
                clock.instant());
        if (!next.equals(now)) {
            watch = null;
            set(state.with(next));
            followFile();
        }
    }

    private List<AffectedWorker> affected() {
        List<AffectedWorker> all = new ArrayList<>();
        changes.forEach((name, entry) -> {
            WorkerReport report = connected.get(name);
            ActivityHistory history = history(name);
            boolean changed = history.version().equals(entry.version());
            all.add(new AffectedWorker(
                    name,
                    report != null && !(changed && history.lacksFigures(slot())),
                    report != null && report.obeys() && !report.refusedVersion().equals(entry.version()),
                    changed,
                    history.troubled(),
                    history.idle(),
                    entry.change().after().microservices().keySet()));
        });
        return all;
    }

    private void set(RolloutState next) {
        if (next.rollout() instanceof Rollout now && !now.step().devices().isEmpty()) {
            String summary = RolloutWords.summary(now, Phase.DELIVERING);
            if (now.state() == State.STOPPED) {
                log.error(summary);
            } else {
                log.info(summary);
            }
        }
        file.setRollout(next);
    }

    private long slot() {
        return Math.floorDiv(nanos.getAsLong(), slotNanos);
    }

    private ActivityHistory history(String worker) {
        return histories.computeIfAbsent(worker, _ -> new ActivityHistory());
    }
}
