package io.aion.avis.picks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how similar log messages are clustered into groups, whose pattern has {@code <*>} for the words that vary.
 * Users can merge groups, or split one by the word at an index; either pins the group against eviction. A pick is a
 * group's entry in the list of important log lines.
 */
class MessageGroupsTest {

    private static final int MAX_GROUPS = 50;

    private MessageGroups groups = new MessageGroups(new GroupCache(), 1);
    private final LineTokenizer tokenizer = new LineTokenizer();
    private long now;

    private MessageGroup groupOf(String text) {
        return groups.classify(tokenizer.tokenize(text), ++now, true, MAX_GROUPS);
    }

    private void assertPattern(String pattern, String... texts) {
        MessageGroup first = groupOf(texts[0]);
        for (String text : texts) {
            assertThat(groupOf(text)).as(text).isSameAs(first);
        }
        assertThat(first.pattern()).isEqualTo(pattern);
    }

    @Test
    void similarTextsAreOneGroup() {
        assertPattern("no such file: <*>", "no such file: labels.onnx", "no such file: other.onnx");
        assertPattern("label <*> read in <*> ms", "label 5 read in 7 ms", "label 66 read in 0.8 ms");
        assertPattern(
                "GET /api/labels/<*> HTTP/<*> <*>",
                "GET /api/labels/17 HTTP/1.1 200",
                "GET /api/labels/3 HTTP/1.1 500");
        assertPattern("KeyError: '<*>'", "KeyError: 'a'", "KeyError: 'the second one'");
        assertPattern("<*> <*>", "1 2", "3 4");
        assertPattern(
                "level=info port=<*> host=http2", "level=info port=80 host=http2", "level=info port=8080 host=http2");
    }

    @Test
    void differentTextsAreSeparateGroups() {
        assertThat(groupOf("connection refused")).isNotSameAs(groupOf("connection reset"));
        assertThat(groupOf("no label")).isNotSameAs(groupOf("no label at all"));
        // Blank texts, however, share a group.
        assertThat(groupOf("")).isSameAs(groupOf(" "));
    }

    @Test
    void splitGroupAssignsTextsToSeparateParts() {
        MessageGroup both = groupOf("no such file: labels.onnx");
        assertThat(groupOf("no such file: other.onnx")).isSameAs(both);
        // Word 3, counted from 0, is the file name.
        groups.split(both, 3);
        MessageGroup labels = groupOf("no such file: labels.onnx");
        assertThat(labels.pattern()).isEqualTo("no such file: labels.onnx");
        assertThat(groupOf("no such file: other.onnx")).isNotIn(both, labels);
        // The split survives a restart.
        restart();
        assertThat(groupOf("no such file: labels.onnx").id()).isEqualTo(labels.id());
    }

    @Test
    void undoingASplitMergesAllNestedPartsAndTheirPicks() {
        MessageGroup both = groupOf("no such file: labels.onnx on disk 1");
        assertThat(groupOf("no such file: other.onnx on disk 2")).isSameAs(both);
        pick(both, 1, 1);
        groups.split(both, 3);
        MessageGroup labels = groupOf("no such file: labels.onnx on disk 1");
        pick(labels, 2, 2);
        // Word 6 is the number of the disk.
        groups.split(labels, 6);
        MessageGroup second = groupOf("no such file: labels.onnx on disk 2");
        assertThat(second.pattern()).isEqualTo("no such file: labels.onnx on disk 2");
        pick(second, 3, 3);
        assertThat(groups.splitParent(second)).contains(labels);
        assertThat(groups.splitParent(labels)).contains(both);
        restart();
        both = groups.get(both.id()).orElseThrow();
        groups.unsplit(both);
        assertThat(groups.all()).containsExactly(both);
        assertThat(groupOf("no such file: labels.onnx on disk 2")).isSameAs(both);
        assertThat(both.pick()).isNotNull().extracting(Pick::numbers).isEqualTo(List.of(1, 2, 3));
        // One bin that covers all three picks.
        assertThat(both.pickHistory().histogram(0, 10, 1)).containsExactly(3);
        assertThat(groups.splitParent(both)).isEmpty();
        assertThat(groups.pinnedCount()).isZero();
    }

    private static void pick(MessageGroup group, int instanceNumber, long now) {
        PickReason reason = new PickReason(PickReason.ReasonCode.ERROR, Map.of());
        group.pick(new Pick(
                PickSeverity.ERROR, reason, List.of(instanceNumber), now, now, "", List.of(), "", Map.of(), Map.of()));
    }

    @Test
    void manualMergeSurvivesARestart() {
        MessageGroup refused = groupOf("connection refused");
        MessageGroup reset = groupOf("connection reset");
        groups.merge(List.of(refused, reset));
        restart();
        assertThat(groupOf("connection reset").displayId()).isEqualTo(refused.id());
        groups.unmerge(refused.id());
        assertThat(groupOf("connection reset").displayId()).isEqualTo(reset.id());
        assertThat(groups.pinnedCount())
                .as("undoing the merge unpins the groups")
                .isZero();
    }

    private void restart() {
        groups = new MessageGroups(new GroupCache(), 1, groups.toStored());
    }

    @Test
    void aFloodOfDifferentTextsKeepsTheLimit() {
        // The merge pins this group, so the flood must not evict it.
        MessageGroup kept = groupOf("connection refused");
        groups.merge(List.of(kept, groupOf("connection reset")));
        // Spells each number with letters, because digits would count as a variable part.
        for (int i = 0; i < 1_000; i++) {
            groupOf("a" + Integer.toString(i, 2).replace('0', 'x').replace('1', 'y') + " has come");
        }
        assertThat(groups.all()).hasSizeLessThanOrEqualTo(MAX_GROUPS);
        assertThat(groups.toStored().overflowed()).isTrue();
        assertThat(groupOf("connection refused")).isSameAs(kept);
        // After an eviction, an unknown message may have been seen before, so it does not count as new.
        assertThat(groupOf("something else").isNovel()).isFalse();
    }
}
