package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.rules.RuleSet.FolderRules;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which deletion rules apply to a folder. {@code fileRules()} returns rule indexes: the user's rules come first,
 * followed by three built-in ones. {@code Data/a_1} is the folder of instance 1 of the microservice "a".
 */
class RuleSetTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static RuleSet ruleSet(String rules) {
        return new RuleSet(
                RulesFile.parse(rules.getBytes(StandardCharsets.UTF_8), MINUTE)
                        .rules()
                        .orElseThrow(),
                MINUTE,
                MINUTE);
    }

    @Test
    void foldersThatAionNeedsMatchNoRuleAndBuiltInRulesMatchOnlyTheirFolders() {
        // Rule 0 is this one. The built-in rules are 1 (payload files), 2 (rotated logs) and 3 (received files).
        RuleSet set = ruleSet("rules: [{folder: Data, olderThan: 1d}]");
        // These hold the sweeper's state, dead letters, in-flight markers and handler state. True means "needed".
        for (String folder : List.of(
                "Data/.sweeper",
                "Data/a_1/dead",
                "Data/a_1/.in-hand",
                "Data/a_1/.state",
                "Data/a_1/dead/x",
                "Data/a_1/received/.in-hand",
                "Data/a_1/received/.in-hand/arriving/k/files")) {
            assertThat(set.rulesFor(folder)).as(folder).isEqualTo(new FolderRules(List.of(), List.of(), true));
        }
        assertThat(set.rulesFor("Data/a_1/payload").fileRules())
                .as("its own rule only")
                .containsExactly(1);
        assertThat(set.rulesFor("Data/a_1/payload/x").fileRules()).isEmpty();
        // The files that arrive with a message (kanban) from another device get a folder named after its UUID.
        String kanban = "/received/11111111-2222-8333-8444-555555555555";
        assertThat(set.rulesFor("Data/a_1" + kanban).fileRules()).containsExactly(0, 3);
        assertThat(set.rulesFor("Data/a_1" + kanban + "/day").fileRules()).containsExactly(0, 3);
        assertThat(set.rulesFor("Data/a_1/received").fileRules()).containsExactly(0);
        assertThat(set.rulesFor("Data/a_1/received/inbox").fileRules())
                .as("of the microservice itself")
                .containsExactly(0);
        assertThat(set.rulesFor("Data/a_1/day/received").fileRules()).containsExactly(0);
        assertThat(RuleSet.isKanbanFolder("Data/received_1" + kanban)).isTrue();
        assertThat(RuleSet.isKanbanFolder("Data/received_1/received")).isFalse();
        assertThat(RuleSet.isKanbanFolder("Data/received_1/received/inbox")).isFalse();
        assertThat(set.rulesFor("run/a-001").fileRules()).containsExactly(2);
        assertThat(set.rulesFor("run").fileRules()).isEmpty();
        assertThat(set.rules().get(2).pattern().matches("output.log.3")).isTrue();
        assertThat(set.rules().get(2).pattern().matches("output.log")).isFalse();
        assertThat(set.rules().get(2).pattern().matches("record")).isFalse();
    }

    @Test
    void serviceRuleMatchesTheFolderOfEachInstance() {
        RuleSet set = ruleSet("rules: [{service: cam, olderThan: 1d}, {folder: Data/cam_1/x, olderThan: 1d}]");
        assertThat(set.rulesFor("Data/cam_1").fileRules()).containsExactly(0);
        assertThat(set.rulesFor("Data/cam_12/x/y").fileRules()).containsExactly(0);
        assertThat(set.rulesFor("Data/cam_1/x").fileRules()).containsExactly(0, 1);
        assertThat(set.rulesFor("Data/cam_1/xy").fileRules()).containsExactly(0);
        for (String other : List.of("Data", "Data/cam", "Data/cam_", "Data/cam_a", "Data/cam_1a", "Data/camera_1")) {
            assertThat(set.rulesFor(other).fileRules()).as(other).isEmpty();
        }
    }
}
