package io.aion.broker.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceStall;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.StartMode;
import io.aion.spring.AionHome;
import io.aion.spring.Notices;
import io.aion.spring.StreamMarks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how {@code LostStreams} picks instances to restart: those whose gRPC stream to AION broke, and that have not
 * reconnected although a message waits. {@code mark(service, number, open)} records that an instance opened or closed
 * its stream. The file {@code streams-since} dates the upgrade to the first release that records these marks.
 */
class LostStreamsTest {

    private static final InstanceId READER = InstanceId.firstCopy("reader", 1);

    private final Instant upgradedAt = Instant.now().minus(Duration.ofDays(1));
    private final Instant anHourAgo = Instant.now().minus(Duration.ofHours(1));
    private final AionHome home;

    LostStreamsTest(@TempDir Path folder) {
        home = new AionHome(folder);
    }

    @BeforeEach
    void upgradeADayAgo() throws IOException {
        assertThat(new LostStreams(home).report(List.of())).isEmpty();
        Files.setLastModifiedTime(home.root().resolve("streams-since"), FileTime.from(upgradedAt));
    }

    @Test
    void anInstanceThatHadAStreamIsRestartedWithANotice() {
        new StreamMarks(home).mark("reader", 1, true);
        assertThat(isRestarted(anHourAgo, 0)).isTrue();
        assertThat(new Notices(home).readAll()).singleElement().satisfies(notice -> {
            assertThat(notice.name()).isEqualTo("restarted.reader-001");
            assertThat(notice.text()).contains("has not reconnected");
        });
    }

    @Test
    void aSlowHandlerWithAnOpenStreamKeepsRunning() {
        new StreamMarks(home).mark("reader", 1, true);
        assertThat(isRestarted(anHourAgo, 1)).isFalse();
    }

    @Test
    void anInstanceThatClosedItsStreamKeepsRunningUntilALaterStreamBreaks() {
        new StreamMarks(home).mark("reader", 1, false);
        assertThat(isRestarted(anHourAgo, 0)).isFalse();
        assertThat(isRestarted(upgradedAt.minusSeconds(60), 0)).isFalse();
        new StreamMarks(home).mark("reader", 1, true);
        assertThat(isRestarted(anHourAgo, 0)).isTrue();
    }

    @Test
    void aRunThatNeverHadAStreamKeepsRunning() {
        assertThat(isRestarted(anHourAgo, 0)).isFalse();
        new StreamMarks(home).mark("reader", 1, true);
        assertThat(isRestarted(Instant.now().plusSeconds(1), 0))
                .as("the next run, which starts slowly")
                .isFalse();
    }

    @Test
    void aRunFromAReleaseWithoutMarksIsRestarted() {
        assertThat(isRestarted(upgradedAt.minusSeconds(60), 0)).isTrue();
    }

    /** Returns whether a stalled instance, with one waiting message and that many consumers, would be restarted. */
    private boolean isRestarted(Instant startedAt, int consumers) {
        var stalled =
                new InstanceState.NotHandling(new InstanceStall(startedAt, Duration.ofSeconds(30), 1, 0, "", "", ""));
        var status = new InstanceStatus(
                READER,
                StartMode.ALWAYS,
                stalled,
                OptionalLong.empty(),
                true,
                Optional.of(startedAt),
                0,
                0,
                0,
                Optional.empty(),
                OptionalInt.of(1));
        var facts = new InstanceFacts(
                status, Optional.empty(), "before.reader.001", new Backlog.Known(1, consumers, 0), false);
        return new LostStreams(home).report(List.of(facts)).contains(READER.withoutCopy());
    }
}
