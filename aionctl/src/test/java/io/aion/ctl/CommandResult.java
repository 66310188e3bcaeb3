package io.aion.ctl;

import io.aion.ctl.main.CommandTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/** The exit code and output of an aionctl command that ran with its own streams and environment. */
record CommandResult(int code, String out, String err) {

    static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");

    /** Runs a command against the given fake AION. */
    static CommandResult of(
            FakeAion aion, Map<String, String> variables, String input, boolean terminal, String... args) {
        return head(Long.MAX_VALUE, aion, variables, input, terminal, args);
    }

    /** Runs a command as if piped into {@code head}: writing fails after {@code lines} lines, which ends a watch. */
    static CommandResult head(
            long lines, FakeAion aion, Map<String, String> variables, String input, boolean terminal, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                if (lines < Long.MAX_VALUE
                        && toString(StandardCharsets.UTF_8).lines().count() >= lines) {
                    throw new IOException("Broken pipe");
                }
            }
        };
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Map<String, String> environment = new HashMap<>(variables);
        environment.putIfAbsent("AION_URL", aion.url());
        Env env = new Env(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                terminal,
                terminal,
                terminal,
                environment,
                Clock.fixed(NOW, ZoneOffset.UTC));
        int code = CommandTree.execute(env, args);
        return new CommandResult(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
