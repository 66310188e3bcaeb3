package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs aionctl as a user does: in a separate process that finds the device through environment variables. */
final class Aionctl {

    private static final int LIMIT_SECONDS = 90;
    private static final int ALL_LINES = -1;

    private final Path folder;
    private final Map<String, String> environment;

    Aionctl(Path folder, Map<String, String> environment) {
        this.folder = folder;
        this.environment = environment;
    }

    /** The exit code and output of one call. */
    record Result(String call, int exit, String out, String err) {

        /** Asserts the exit code and returns this result. */
        Result exits(int code) {
            assertThat(exit).as("exit code of %s; %s%s", call, out, err).isEqualTo(code);
            return this;
        }

        /** Parses the standard output as JSON. */
        JsonNode json() {
            return JsonMapper.shared().readTree(out);
        }
    }

    Result run(String... arguments) {
        return head(ALL_LINES, arguments);
    }

    /** Reads this many lines of output and closes the pipe, as {@code head} does. This ends a watch. */
    Result head(int lines, String... arguments) {
        String call = "aionctl " + String.join(" ", arguments);
        String jar = Programs.jar("aionctl");
        try {
            List<String> command =
                    new ArrayList<>(List.of(Programs.java(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
            command.addAll(Programs.archived(jar));
            command.addAll(List.of("-jar", jar));
            command.addAll(List.of(arguments));
            Path out = Files.createTempFile(folder, "aionctl", ".out");
            Path err = Files.createTempFile(folder, "aionctl", ".err");
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
            if (lines == ALL_LINES) {
                builder.redirectOutput(out.toFile());
            }
            builder.environment()
                    .put("AION_SCRIPTS", Programs.root().resolve("scripts").toString());
            builder.environment().putAll(environment);
            Process process = builder.start();
            if (lines != ALL_LINES) {
                try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
                    Files.write(out, reader.lines().limit(lines).toList());
                }
            }
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(call + " has not ended after " + LIMIT_SECONDS + " s");
            }
            Result result = new Result(call, process.exitValue(), Files.readString(out), Files.readString(err));
            Files.delete(out);
            Files.delete(err);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
