package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.CutOver.Facts;
import io.aion.broker.topology.CutOver.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutOverTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Facts QUEUES_ARE_NEW = new Facts(START, true, true, false);
    private static final Facts QUEUES_ARE_READY = new Facts(START, true, false, false);
    private static final Facts RULES_ARE_PAUSED = new Facts(START, true, false, true);
    private static final Facts ROUTES_ARE_IN_PLACE = new Facts(START, false, false, true);

    @Test
    void routesChangeOnlyWhileTheRulesPause() {
        CutOver preparing = CutOver.NONE.next(QUEUES_ARE_NEW).next(QUEUES_ARE_NEW);
        assertThat(preparing).returns(false, CutOver::pausesRules).returns(false, CutOver::mayChangeRoutes);

        CutOver pausing = preparing.next(QUEUES_ARE_READY).next(QUEUES_ARE_READY);
        assertThat(pausing).returns(true, CutOver::pausesRules).returns(false, CutOver::mayChangeRoutes);

        CutOver switching = pausing.next(RULES_ARE_PAUSED);
        assertThat(switching).returns(true, CutOver::pausesRules).returns(true, CutOver::mayChangeRoutes);

        assertThat(switching.next(ROUTES_ARE_IN_PLACE))
                .returns(false, CutOver::pausesRules)
                .returns(true, CutOver::mayChangeRoutes);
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
        assertThat(cutOver).returns(false, CutOver::pausesRules).returns(true, CutOver::mayChangeRoutes);
    }

    @Test
    void anotherEditDoesNotProlongTheWaitButGetsItsOwnPause() {
        CutOver preparing = CutOver.NONE.next(QUEUES_ARE_NEW);
        assertThat(preparing.afterEdit()).isEqualTo(preparing);

        CutOver overdue = new CutOver(Phase.OVERDUE, START);
        assertThat(overdue.afterEdit().next(QUEUES_ARE_READY).pausesRules()).isTrue();
    }
}
