package io.aion.ctl.create;

import io.aion.ctl.CommandFailedException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds one language's client library in a Git clone of AION, so that nobody has to run {@code make clients} first.
 */
final class ClientBuild {

    private ClientBuild() {}

    /** Returns whether a build is possible, which requires the folder to be {@code clients/dist} in a clone. */
    static boolean isPossible(String clients) {
        return !clients.isEmpty() && Files.isExecutable(script(Path.of(clients)));
    }

    /**
     * Builds the client. The script reports progress and errors on standard error.
     *
     * @throws CommandFailedException if the build fails
     */
    static Client run(Path clients, Language language) throws IOException {
        Path script = script(clients);
        Process build = new ProcessBuilder(script.toString(), "pack", language.label())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        int code = build.onExit().join().exitValue();
        return Client.find(clients, language)
                .filter(client -> code == 0)
                .orElseThrow(() -> CommandFailedException.refused("the client in " + language.label()
                        + " can't be built; '" + script + " pack " + language.label() + "' says why"));
    }

    private static Path script(Path clients) {
        return clients.toAbsolutePath().resolve("../../scripts/clients").normalize();
    }
}
