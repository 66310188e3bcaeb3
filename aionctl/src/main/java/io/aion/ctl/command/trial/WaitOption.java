package io.aion.ctl.command.trial;

import io.aion.ctl.Env;
import io.aion.ctl.trial.engine.Wiring;
import io.aion.ctl.trial.programs.ProgramManager;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option {@code --wait}: the timeout for the user's programs in a test, dry run or replay. */
final class WaitOption {

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "2m",
            description =
                    "Timeout for one of your programs to start, or to handle one kanban. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(2);

    ProgramManager createProgramManager(Env env, Wiring wiring, Path servicesDir) {
        return new ProgramManager(env, wiring.file(), servicesDir, timeout);
    }
}
