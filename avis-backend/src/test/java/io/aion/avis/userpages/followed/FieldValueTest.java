package io.aion.avis.userpages.followed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.userpages.followed.FieldValue.FoundValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how a dashboard looks up a field by its dotted path in a kanban (message). A found null clears the displayed
 * value, and an empty result keeps it.
 */
class FieldValueTest {

    @Test
    void missingRowClearsTheValueButAKanbanWithoutRowsDoesNot() {
        Map<String, ?> answer = Map.of("rows", List.of(Map.of("verdict", "passed")));
        assertThat(FieldValue.find(answer, "rows.0.verdict")).contains(new FoundValue("passed"));
        assertThat(FieldValue.find(answer, "rows.1")).contains(new FoundValue(null));
        assertThat(FieldValue.find(Map.of("rows", List.of()), "rows.0.verdict")).contains(new FoundValue(null));
        assertThat(FieldValue.find(Map.of(), "rows.0.verdict")).isEmpty();
    }
}
