package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.command.InputFile;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The file that {@code apply} and {@code diff} are about. */
final class ServicesFileInput {

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "services.yml or project.yml; '-' reads standard input.")
    @SuppressWarnings("NullAway.Init") // required
    private String file;

    /** As messages name it. */
    String name() {
        return InputFile.called(file);
    }

    /** Empty for standard input. */
    Optional<Path> folder() {
        return file.equals("-")
                ? Optional.empty()
                : Optional.ofNullable(Path.of(file).toAbsolutePath().normalize().getParent());
    }

    String text(Env env) {
        return InputFile.text(env, file, ExitCode.WRONG_FILE);
    }
}
