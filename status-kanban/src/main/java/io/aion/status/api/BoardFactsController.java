package io.aion.status.api;

import static java.util.Objects.requireNonNullElse;

import io.aion.spring.HealthFacts;
import io.aion.spring.ServicesView;
import io.aion.status.board.BoardState;
import io.aion.status.cycle.CycleState;
import io.aion.status.rules.CoverageWatch;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.statics.StaticStore;
import io.aion.status.watch.FailoverRiskWatch;
import io.aion.status.watch.LiveBoard;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves status-kanban's contribution to the device's health report. */
@RestController
public final class BoardFactsController {

    private final LiveBoard board;
    private final RuleHost rules;
    private final StaticStore staticStore;
    private final CoverageWatch coverageWatch;
    private final ServicesView services;
    private final FailoverRiskWatch failoverRisks;

    public BoardFactsController(
            LiveBoard board,
            RuleHost rules,
            StaticStore staticStore,
            CoverageWatch coverageWatch,
            ServicesView services,
            FailoverRiskWatch failoverRisks) {
        this.failoverRisks = failoverRisks;
        this.services = services;
        this.coverageWatch = coverageWatch;
        this.board = board;
        this.rules = rules;
        this.staticStore = staticStore;
    }

    /** Returns the facts from which the device's health is evaluated. */
    @GetMapping("/api/facts/status-kanban")
    public HealthFacts.Board facts() {
        BoardState state = board.snapshot();
        BoardState.Totals totals = state.totals();
        // Rules keep their state in Redis, so a rule without its state also means that Redis is not working.
        boolean areRuleStatesLoaded = rules.troubles(List.of()).ownTroubles().stream()
                .noneMatch(trouble -> trouble.cause() == RuleTrouble.Cause.NO_STATE);
        Map<String, String> warnings = new TreeMap<>(coverageWatch.warnings());
        warnings.putAll(board.warnings());
        warnings.putAll(failoverRisks.warnings());
        rules.budgetWarning().ifPresent(text -> warnings.put("rule memory", text));
        if (services.isStalled()) {
            warnings.put(
                    "AION_HOME",
                    "its storage does not answer status-kanban. The rules continue with the services.yml and limits that they have. Check the disk, or the server of the volume");
        }
        return new HealthFacts.Board(
                state.services().stream().map(BoardFactsController::toTraffic).toList(),
                state.cycles().stream()
                        .filter(CycleState::belowGoal)
                        .map(BoardFactsController::toMissedCycle)
                        .sorted(Comparator.comparing(HealthFacts.MissedCycle::onTime))
                        .toList(),
                totals.waiting(),
                requireNonNullElse(totals.dead(), 0L) + requireNonNullElse(totals.unrouted(), 0L),
                totals.lost(),
                totals.lost() > 0 ? ageMillis(totals.lostAt(), state) : null,
                totals.dead() == null ? ageMillis(totals.uncountedSince(), state) : null,
                areRuleStatesLoaded && staticStore.isReachable(),
                rules.storageHealth(),
                warnings);
    }

    private static HealthFacts.Traffic toTraffic(BoardState.Line line) {
        return new HealthFacts.Traffic(
                line.service(),
                line.number(),
                line.in(),
                line.out(),
                line.inRate(),
                line.outRate(),
                line.workMicros(),
                requireNonNullElse(line.waiting(), 0L),
                line.growingSince() != null);
    }

    private static HealthFacts.MissedCycle toMissedCycle(CycleState cycle) {
        String cause = cycle.causes().isEmpty() ? "" : cycle.causes().getFirst().cause();
        return new HealthFacts.MissedCycle(
                cycle.service(), requireNonNullElse(cycle.onTime(), 0.0), cycle.goal(), cause);
    }

    /**
     * Returns the milliseconds between a timestamp and the snapshot, or 0 for null. The result is never negative, even
     * after the clock was set back.
     */
    private static Long ageMillis(@Nullable String time, BoardState state) {
        return time == null ? 0 : Math.abs(Instant.parse(time).until(Instant.parse(state.at()), ChronoUnit.MILLIS));
    }
}
