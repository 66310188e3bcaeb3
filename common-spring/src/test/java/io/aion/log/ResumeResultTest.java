package io.aion.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import org.junit.jupiter.api.Test;

/**
 * Tests what a reader concludes when it resumes a RabbitMQ stream: it asks for the entry at its stored position (offset
 * and message ID), and compares that position with the first entry that it gets.
 */
class ResumeResultTest {

    private static final LogPosition STORED = new LogPosition(100, "k100");

    @Test
    void idAtTheStoredOffsetShowsWhetherTheStreamWasRecreated() {
        assertThat(ResumeResult.classify(STORED, entry(100, "k100"))).isEqualTo(new ResumeResult.Continuous());
        assertThat(ResumeResult.classify(STORED, entry(100, "other"))).isEqualTo(new ResumeResult.Recreated());
    }

    @Test
    void laterOffsetGivesTheNumberOfTrimmedEntries() {
        // The stored entry was already read, so only the offsets strictly between the two count as missed.
        assertThat(ResumeResult.classify(STORED, entry(101, "k101"))).isEqualTo(new ResumeResult.Trimmed(0));
        assertThat(ResumeResult.classify(STORED, entry(150, "k150"))).isEqualTo(new ResumeResult.Trimmed(49));
    }

    private static LogEntry entry(long offset, String id) {
        return new LogEntry(
                offset, 1, new AMQP.BasicProperties.Builder().messageId(id).build(), "", "", new byte[0]);
    }
}
