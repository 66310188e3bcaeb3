package io.aion.avis.picks.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageGroupsTest {

    private static final int MAX_GROUPS = 50;

    private MessageGroups groups = new MessageGroups(new GroupCache(), 1);
    private final LineTokenizer tokenizer = new LineTokenizer();
    private long now;

    private MessageGroup of(String text) {
        return groups.classify(tokenizer.tokenize(text), ++now, true, MAX_GROUPS);
    }

    private void assertPattern(String pattern, String... texts) {
        MessageGroup first = of(texts[0]);
        for (String text : texts) {
            assertThat(of(text)).as(text).isSameAs(first);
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
        assertThat(of("connection refused")).isNotSameAs(of("connection reset"));
        assertThat(of("no label")).isNotSameAs(of("no label at all"));
        assertThat(of("")).isSameAs(of(" "));
    }

    @Test
    void splitGroupAssignsTextsToSeparateParts() {
        MessageGroup both = of("no such file: labels.onnx");
        assertThat(of("no such file: other.onnx")).isSameAs(both);
        groups.split(both, 3);
        MessageGroup labels = of("no such file: labels.onnx");
        assertThat(labels.pattern()).isEqualTo("no such file: labels.onnx");
        assertThat(of("no such file: other.onnx")).isNotIn(both, labels);
        restart();
        assertThat(of("no such file: labels.onnx").id()).isEqualTo(labels.id());
    }

    @Test
    void undoingASplitMergesAllNestedPartsAndTheirPicks() {
        MessageGroup both = of("no such file: labels.onnx on disk 1");
        assertThat(of("no such file: other.onnx on disk 2")).isSameAs(both);
        pick(both, 1, 1);
        groups.split(both, 3);
        MessageGroup labels = of("no such file: labels.onnx on disk 1");
        pick(labels, 2, 2);
        groups.split(labels, 6);
        MessageGroup second = of("no such file: labels.onnx on disk 2");
        assertThat(second.pattern()).isEqualTo("no such file: labels.onnx on disk 2");
        pick(second, 3, 3);
        assertThat(groups.splitParent(second)).contains(labels);
        assertThat(groups.splitParent(labels)).contains(both);
        restart();
        both = groups.get(both.id()).orElseThrow();
        groups.unsplit(both);
        assertThat(groups.all()).containsExactly(both);
        assertThat(of("no such file: labels.onnx on disk 2")).isSameAs(both);
        assertThat(both.pick()).isNotNull().extracting(Pick::numbers).isEqualTo(List.of(1, 2, 3));
        assertThat(both.pickHistory().histogram(0, 10, 1)).containsExactly(3);
        assertThat(groups.splitParent(both)).isEmpty();
        assertThat(groups.pinnedCount()).isZero();
    }

    private static void pick(MessageGroup group, int number, long now) {
        PickReason reason = new PickReason(PickReason.ReasonCode.ERROR, Map.of());
        group.pick(
                new Pick(PickSeverity.ERROR, reason, List.of(number), now, now, "", List.of(), "", Map.of(), Map.of()));
    }

    @Test
    void manualMergeSurvivesARestart() {
        MessageGroup refused = of("connection refused");
        MessageGroup reset = of("connection reset");
        groups.merge(List.of(refused, reset));
        restart();
        assertThat(of("connection reset").displayId()).isEqualTo(refused.id());
        groups.unmerge(refused.id());
        assertThat(of("connection reset").displayId()).isEqualTo(reset.id());
        assertThat(groups.pinnedCount())
                .as("nobody has changed anything any more")
                .isZero();
    }

    private void restart() {
        groups = new MessageGroups(new GroupCache(), 1, groups.toStored());
    }

    @Test
    void aFloodOfDifferentTextsKeepsTheLimit() {
        MessageGroup kept = of("connection refused");
        groups.merge(List.of(kept, of("connection reset")));
        for (int i = 0; i < 1_000; i++) {
            of("a" + Integer.toString(i, 2).replace('0', 'x').replace('1', 'y') + " has come");
        }
        assertThat(groups.all()).hasSizeLessThanOrEqualTo(MAX_GROUPS);
        assertThat(groups.toStored().overflowed()).isTrue();
        assertThat(of("connection refused")).isSameAs(kept);
        assertThat(of("something else").isNovel()).isFalse();
    }
}
