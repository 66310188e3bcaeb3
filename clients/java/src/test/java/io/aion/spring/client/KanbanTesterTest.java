package io.aion.spring.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.client.testing.Handling;
import io.aion.kanban.Kanban;
import io.aion.messaging.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

/** Tests a join of two senders as a user would: all methods share one application context, and so one tester. */
@SpringBootTest(classes = {KanbanTesterTest.Join.class, KanbanAutoConfiguration.class, JacksonAutoConfiguration.class})
class KanbanTesterTest {

    @Autowired
    private KanbanTester aion;

    record Scan(String truck, int seconds) {}

    record Weight(int kg) {}

    record Ticket(String truck, int kg, int photoBytes, Instant at) {}

    static class Join {
        @KanbanListener(sender = "scanner")
        Object scan(Scan scan, Work work) {
            if (!work.timer().isEmpty()) {
                work.state().delete("scan");
                return Kanban.empty().withConnectionKey("no-weight");
            }
            work.state().write("scan", scan);
            work.setTimer("expire", work.time().plusSeconds(scan.seconds()));
            return Kanban.empty();
        }

        @KanbanListener(sender = "scale")
        Ticket weigh(Weight weight, Work work) {
            Scan scan = work.state().read("scan", Scan.class, new Scan("unknown", 0));
            work.state().delete("scan");
            work.cancelTimer("expire");
            return new Ticket(scan.truck(), weight.kg(), work.payload("photo").length, work.time());
        }
    }

    @Test
    void oneTestHasSendersPayloadsStateAndAClock() {
        aion.startAt(Instant.parse("2026-03-01T06:00:00Z"));
        aion.handFrom("scanner", new Scan("T1", 60));
        assertThat(aion.state().read("scan", Scan.class)).isEqualTo(new Scan("T1", 60));
        assertThat(aion.advance(Duration.ofSeconds(59))).isEmpty();

        assertThat(weigh()).isEqualTo(new Ticket("T1", 30_000, 3, Instant.parse("2026-03-01T06:00:59Z")));
        assertThat(aion.advance(Duration.ofHours(1))).isEmpty();
    }

    @Test
    void aFailedCallLeavesStateAndTimersUnchanged() {
        aion.handFrom("scanner", new Scan("T1", 60));
        assertThat(aion.handFrom("scale", new Weight(1)).failure()).hasMessageContaining("no payload 'photo'");

        assertThat(aion.state().names()).containsExactly("scan");
        assertThat(aion.advance(Duration.ofSeconds(60))).singleElement().returns("no-weight", Kanban::connectionKey);
    }

    @Test
    void aDueTimerFiresBeforeTheNextInput() {
        aion.handFrom("scanner", new Scan("T1", 0));

        assertThat(weigh().truck()).isEqualTo("unknown");
        assertThat(aion.advance(Duration.ZERO)).singleElement().returns("no-weight", Kanban::connectionKey);
    }

    @RepeatedTest(2)
    void eachTestMethodStartsAtTheRealTimeWithoutStateOrTimers() {
        assertThat(aion.state().names()).isEmpty();
        assertThat(weigh().at()).isBetween(Instant.now().minusSeconds(3_600), Instant.now());
        assertThat(aion.advance(Duration.ofDays(1))).isEmpty();
        aion.handFrom("scanner", new Scan("left behind", 60));
    }

    private Ticket weigh() {
        Handling handling = aion.handFrom("scale", new Weight(30_000), Map.of("photo", new byte[3]));
        return aion.read(handling.outputs().getFirst(), Ticket.class);
    }
}
