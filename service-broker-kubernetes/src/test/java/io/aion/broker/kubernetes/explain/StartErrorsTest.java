package io.aion.broker.kubernetes.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests error messages of runc and its launcher, as Kubernetes passes them on. */
class StartErrorsTest {

    @Test
    void detectsAProgramBuiltForAnotherArchitecture() {
        assertThat(notExecutableProblem("exec /made/camera: exec format error\n"))
                .contains("/made/camera can't be run");
        assertThat(notExecutableProblem("standard_init_linux.go:228: exec user process caused: exec format error"))
                .contains("its program can't be run");
    }

    @Test
    void missingInterpreterSuggestsWindowsLineEndings() {
        for (String message : List.of(
                "exec /app/run: no such file or directory",
                "standard_init_linux.go:228: exec user process caused: no such file or directory")) {
            assertThat(StartErrors.diagnoseExecError("camera-001", message))
                    .get()
                    .satisfies(cause -> {
                        assertThat(cause.code()).isEqualTo(CauseCode.COMMAND_NOT_FOUND);
                        assertThat(cause.problem()).contains("interpreter");
                        assertThat(cause.advice()).contains("Windows line endings");
                    });
        }
    }

    /** A program may print such errors about its own child processes. */
    @Test
    void outputOfTheProgramItselfIsNotAStartError() {
        assertThat(StartErrors.diagnoseExecError("camera-001", "exec: \"ffmpeg\": executable file not found in $PATH"))
                .isEmpty();
    }

    private static String notExecutableProblem(String message) {
        Optional<Cause> cause = StartErrors.diagnoseExecError("camera-001", message);
        assertThat(cause).get().extracting(Cause::code).isEqualTo(CauseCode.COMMAND_NOT_EXECUTABLE);
        return cause.orElseThrow().problem();
    }
}
