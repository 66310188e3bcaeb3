package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StrandedKanbanCheckTest {

    private static final ServicesFile FILE =
            Files.file(Files.onDemand("kept", 2, Map.of()), Files.renamed(Files.onDemand("new", 1, Map.of()), "old"));

    @Test
    void warnsAboutKanbanThatNoInstanceWillHandle() {
        Map<String, Long> unread = Map.of(
                "before.kept.002", 1L,
                "before.kept.003", 3L,
                "before.kept.004.next", 4L,
                "before.gone.001", 5L,
                "before.old.001", 6L,
                "before.empty.001", 0L,
                "to.gone.001", 7L,
                "dead", 8L);
        assertThat(StrandedKanbanCheck.warnings(FILE, unread))
                .allMatch(fault -> fault.severity() == Fault.Severity.WARNING)
                .satisfiesExactly(
                        gone -> assertThat(gone.toString()).contains("5 kanban", "aionctl drain gone"),
                        kept -> assertThat(kept.toString()).contains("7 kanban", "aionctl drain kept"));
    }
}
