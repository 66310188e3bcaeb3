package io.aion.avis.userpages.followed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.userpages.followed.FieldValue.FoundValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
