package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.CutOver.Facts;
import io.aion.broker.topology.CutOver.Phase;
import io.aion.services.change.CoupledChanges;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code CutOver}, the state machine that switches to an edited services.yml without mixing versions. The
 * affected rules (built-in microservices) pause, then the routes change, and then the rules resume. {@code pauseId} is
 * non-empty while the rules are asked to pause.
 */
class CutOverTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    // The flags of Facts: some rule lacks its new routes, some queue is too new to use, the rules have paused.
    private static final Facts QUEUES_ARE_NEW = new Facts(START, true, true, false);
    private static final Facts QUEUES_ARE_READY = new Facts(START, true, false, false);
    private static final Facts RULES_ARE_PAUSED = new Facts(START, true, false, true);
    private static final Facts ROUTES_ARE_IN_PLACE = new Facts(START, false, false, true);
    /** The rule "convert" and the program "history", its receiver, must switch at the same time. */
    private static final CoupledChanges COUPLED = new CoupledChanges(Set.of("convert"), Set.of("history"));

    private static final TopologyAction DECLARE =
            new TopologyAction.DeclareQueue(new Queue("before.history.001", QueueKind.SHARED));
    private static final TopologyAction BIND =
            new TopologyAction.Bind(Binding.queue("route.convert", "*.*", "before.history.001"));
    private static final TopologyAction UNRELATED_MOVE = new TopologyAction.HandOver(
            "other", List.of(new TopologyAction.Move("before.a.001", "before.b.001", false)), List.of(), List.of());
    /** Has three actions, and lists "convert" as a sender whose routes are missing. */
    private static final TopologyAction.Plan PLAN = new TopologyAction.Plan(
            List.of(DECLARE, BIND, UNRELATED_MOVE),
            List.of(),
            List.of(),
            Set.of(),
            Set.of("convert"),
            List.of(),
            Optional.empty());

    @Test
    void routesChangeOnlyWhileTheRulesPause() {
        CutOver preparing = CutOver.NONE.next(QUEUES_ARE_NEW).next(QUEUES_ARE_NEW);
        assertThat(preparing.pauseId()).isEmpty();
        assertThat(preparing.dueActions(PLAN)).containsExactly(DECLARE);

        CutOver pausing = preparing.next(QUEUES_ARE_READY).next(QUEUES_ARE_READY);
        assertThat(pausing.pauseId()).isNotEmpty();
        assertThat(pausing.dueActions(PLAN)).containsExactly(DECLARE);

        CutOver switching = pausing.next(RULES_ARE_PAUSED);
        assertThat(switching.pauseId()).isEqualTo(pausing.pauseId());
        assertThat(switching.dueActions(PLAN)).containsExactly(DECLARE, BIND);

        CutOver done = switching.next(ROUTES_ARE_IN_PLACE);
        assertThat(done.pauseId()).isEmpty();
        assertThat(done.dueActions(PLAN)).isEqualTo(PLAN.actions());
    }

    @Test
    void everyWaitEndsEvenIfNothingProgresses() {
        List<Phase> phases = new ArrayList<>();
        CutOver cutOver = CutOver.NONE;
        for (int second = 0; second <= 25; second += 5) {
            cutOver = cutOver.next(new Facts(START.plusSeconds(second), true, true, false));
            phases.add(cutOver.phase());
        }
        assertThat(phases)
                .containsExactly(
                        Phase.PREPARING, Phase.PAUSING, Phase.SWITCHING, Phase.OVERDUE, Phase.OVERDUE, Phase.OVERDUE);
        assertThat(cutOver.pauseId()).isEmpty();
        assertThat(cutOver.dueActions(PLAN)).isEqualTo(PLAN.actions());
    }

    @Test
    void anotherEditDoesNotProlongTheWaitButGetsItsOwnPause() {
        CutOver preparing = CutOver.NONE.next(QUEUES_ARE_NEW);
        assertThat(preparing.afterEdit(CoupledChanges.NONE, START)).isEqualTo(preparing);

        CutOver overdue = new CutOver(Phase.OVERDUE, START, CoupledChanges.NONE, "");
        assertThat(overdue.afterEdit(CoupledChanges.NONE, START)
                        .next(QUEUES_ARE_READY)
                        .pauseId())
                .isNotEmpty();
    }

    @Test
    void aCoupledProgramRestartsWhileItsSenderPauses() {
        CutOver pausing = CutOver.NONE.afterEdit(COUPLED, START).next(new Facts(START, false, false, false));
        assertThat(pausing.pauseId()).isNotEmpty();
        assertThat(pausing.waitingPrograms(START)).containsExactly("history");

        CutOver switching = pausing.next(ROUTES_ARE_IN_PLACE).next(ROUTES_ARE_IN_PLACE);
        assertThat(switching.waitingPrograms(START)).isEmpty();
        assertThat(switching.waitingRules(START)).containsExactly("convert");

        assertThat(switching.releaseAt()).isBefore(START.plusSeconds(2));
        assertThat(switching.next(new Facts(switching.releaseAt(), false, false, true)))
                .isEqualTo(CutOver.NONE);
    }

    @Test
    void coupledChangesTakeEffectEvenIfRabbitMqOrTheRulesDoNotAnswer() {
        CutOver unobserved = CutOver.NONE.afterEdit(COUPLED, START);
        assertThat(unobserved.waitingRules(START.plusSeconds(5))).isEmpty();
        assertThat(unobserved.waitingPrograms(START.plusSeconds(5))).isEmpty();

        CutOver pausing = unobserved.next(new Facts(START, false, false, false));
        assertThat(pausing.next(new Facts(START.plusSeconds(2), false, false, false)))
                .isEqualTo(CutOver.NONE);
    }
}
