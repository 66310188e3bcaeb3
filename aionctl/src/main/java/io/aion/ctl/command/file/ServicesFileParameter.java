package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file argument of {@code check} and {@code test}. */
public final class ServicesFileParameter {

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "services.yml, or its folder. Default: the current folder.")
    private Path fileArgument = Path.of(".");

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Alternative to the FILE argument.")
    private @Nullable Path fileOption;

    /** Reads the file with {@link LocalServicesFile#load}. */
    public LocalServicesFile read(Env env) {
        return LocalServicesFile.load(env, fileOption == null ? fileArgument : fileOption, Set.of());
    }
}
