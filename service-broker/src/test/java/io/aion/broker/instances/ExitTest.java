package io.aion.broker.instances;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests how {@code Exit.summarize} shortens the output of an exited process to one line for error messages. The line
 * has the last three lines or Spring Boot's failure report, cut to 500 characters plus "..." (503 in all).
 */
class ExitTest {

    @Test
    void summaryKeepsTheEndOfOrdinaryOutput() {
        assertThat(Exit.summarize("a\nb\nc\nd\n")).isEqualTo("b | c | d");
        assertThat(Exit.summarize("x".repeat(900) + "end")).hasSize(503).endsWith("end");
    }

    @Test
    void summaryKeepsTheStartOfSpringBootsReport() {
        String report = "APPLICATION FAILED TO START\n***\n\nDescription:\n\nPort in use.\n\nAction:\n\n";

        assertThat(Exit.summarize(report + "x".repeat(900))).hasSize(503).startsWith("Port in use. | Action: | x");
    }
}
