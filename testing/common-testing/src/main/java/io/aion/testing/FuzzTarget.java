package io.aion.testing;

import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A parser that {@code testing/fuzz} feeds with Jazzer's inputs. As a JUnit test, it replays its examples and the
 * findings in the module's folder {@code src/test/resources/fuzz/CLASS}.
 */
public abstract class FuzzTarget {

    /** Parses an input. Catches the exceptions by which the parser refuses bad input; any other failure is a finding. */
    protected abstract void parse(byte[] input) throws Exception;

    /** Returns valid inputs, from which the fuzzer starts. */
    protected abstract List<byte[]> examples() throws Exception;

    @Test
    @Timeout(60)
    void parserSurvivesItsExamplesAndEarlierFindings() throws Exception {
        for (byte[] example : examples()) {
            parse(example);
        }
        Path findings = Path.of("src/test/resources/fuzz", getClass().getSimpleName());
        try (Stream<Path> files = Files.exists(findings) ? Files.list(findings) : Stream.empty()) {
            for (Path file : files.toList()) {
                try {
                    parse(Files.readAllBytes(file));
                } catch (Exception | StackOverflowError e) {
                    throw new AssertionError(file + " fails again", e);
                }
            }
        }
    }

    /** The entry points that Jazzer calls. */
    public static final class Driver {

        private static @Nullable FuzzTarget target;

        private Driver() {}

        /** Creates the target, and writes its examples. The arguments are its class and the corpus folder. */
        public static void fuzzerInitialize(String[] arguments) throws Exception {
            Constructor<?> constructor = Class.forName(arguments[0]).getDeclaredConstructor();
            constructor.setAccessible(true);
            target = (FuzzTarget) constructor.newInstance();
            int number = 0;
            for (byte[] example : target.examples()) {
                Files.write(Path.of(arguments[1], "example-" + number++), example);
            }
        }

        /** Passes one input to the target. */
        public static void fuzzerTestOneInput(byte[] input) throws Exception {
            Objects.requireNonNull(target).parse(input);
        }
    }
}
