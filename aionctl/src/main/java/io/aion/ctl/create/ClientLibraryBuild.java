package io.aion.ctl.create;

import io.aion.ctl.CommandFailedException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds one language's client library in a Git clone of AION, so that users need not run {@code make clients} first.
 */
final class ClientLibraryBuild {

    private ClientLibraryBuild() {}

    /**
     * Returns whether a build is possible, which requires the script {@code scripts/clients}. The script is found if
     * {@code clientsDir} is {@code clients/dist} in a clone.
     */
    static boolean isPossible(String clientsDir) {
        return !clientsDir.isEmpty() && Files.isExecutable(scriptPath(Path.of(clientsDir)));
    }

    /**
     * Builds the client. The script reports progress and errors on standard error.
     *
     * @throws CommandFailedException if the build fails
     */
    static ClientLibrary run(Path clientsDir, Language language) throws IOException {
        Path script = scriptPath(clientsDir);
        Process build = new ProcessBuilder(script.toString(), "pack", language.label())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        int exitCode = build.onExit().join().exitValue();
        return ClientLibrary.find(clientsDir, language)
                .filter(client -> exitCode == 0)
                .orElseThrow(() -> CommandFailedException.refused("could not build the " + language.label()
                        + " client library. To see why, run '" + script + " pack " + language.label() + "'"));
    }

    private static Path scriptPath(Path clientsDir) {
        return clientsDir.toAbsolutePath().resolve("../../scripts/clients").normalize();
    }
}
