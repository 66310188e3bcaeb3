package io.aion.ctl.command.data;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Protects files from the data-sweeper, or removes that protection. */
@Command(
        name = "keep",
        description =
                "Protects files or whole folders from deletion by the data-sweeper until you remove the protection with --release."
                        + " Without FILE, lists the protected paths.")
public final class KeepCommand extends AionCommand {

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "A path, which may be relative to AION_HOME, such as Data/camera_1/a.jpg.")
    private List<String> files = new ArrayList<>();

    @Option(names = "--release", description = "Removes the protection.")
    private boolean release;

    @Override
    protected ExitCode run(AionApi api) {
        if (files.isEmpty()) {
            if (release) {
                throw CommandFailedException.usage("--release needs a file; 'aionctl keep' lists the protected paths");
            }
            api.get("/api/sweeps/kept").texts().forEach(env()::println);
            return ExitCode.OK;
        }
        for (String file : files) {
            Json response = api.send(
                    release ? "DELETE" : "PUT", "/api/sweeps/kept?path=" + AionApi.urlEncode(toAbsoluteIfExists(file)));
            env().println((release ? "released " : "kept ") + response.text("path"));
        }
        return ExitCode.OK;
    }

    /** Makes an existing local path absolute, because the server does not know the working directory. */
    private static String toAbsoluteIfExists(String argument) {
        Path path = Path.of(argument);
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                ? path.toAbsolutePath().normalize().toString()
                : argument;
    }
}
