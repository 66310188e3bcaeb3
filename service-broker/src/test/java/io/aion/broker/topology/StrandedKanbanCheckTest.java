package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the warning about kanban (messages) that a change of services.yml would leave in the queues of removed
 * instances. {@code before.NAME.00N} is the input queue of instance N, and the suffix {@code .next} marks its temporary
 * replacement.
 */
class StrandedKanbanCheckTest {

    /** The microservice "kept" has two instances, and "new" was renamed from "old". */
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
                        // 3 + 4 kanban of the removed instances 3 and 4.
                        kept -> assertThat(kept.toString()).contains("7 kanban", "aionctl drain kept"));
    }
}
