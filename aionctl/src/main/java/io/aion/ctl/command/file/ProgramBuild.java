package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Whether to build a program before it is shipped, so that a device needs no build tools. */
enum ProgramBuild {
    SKIP,
    /** A failed build is only a warning. */
    TRY,
    REQUIRE;

    /**
     * Calls only a script that asks for it, because any other might ignore the option and start. Under sudo, changes to
     * the folder's owner: a user's script must not get root, nor leave files of root.
     */
    private static final String PREPARE = """
            grep -qsx '# aion: prepare-before-apply' "$0/run" || exit 0
            [ "$(id -u)" = 0 ] && [ ! -O "$0" ] || exec "$0/run" --prepare 2>&1
            setpriv $(stat -Lc '--reuid=%u --regid=%g' "$0") --clear-groups --reset-env "$0/run" --prepare 2>&1 && exit
            echo "The build ran as the folder's owner, user $(stat -Lc %u "$0"). To build as root: chown -R root '$0'"
            exit 1""";

    /** Calls {@code run --prepare} in a program's folder. That script builds only if the sources have changed. */
    void run(Env env, Path folder) {
        try {
            if (this != SKIP && Files.isRegularFile(folder.resolve("run"))) {
                Process build = new ProcessBuilder("sh", "-c", PREPARE, folder.toString()).start();
                build.getInputStream().transferTo(env.err());
                if (build.onExit().join().exitValue() != 0) {
                    throw new IOException("the build failed");
                }
            }
        } catch (IOException e) {
            String message = folder + ": " + e.getMessage() + ". Run '" + folder + "/run --prepare', and apply again.";
            if (this == REQUIRE) {
                throw CommandFailedException.refused(message + " Nothing was changed.");
            }
            env.printErr("warning: " + message);
        }
    }
}
