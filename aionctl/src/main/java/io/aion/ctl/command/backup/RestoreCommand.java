package io.aion.ctl.command.backup;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.backup.DeviceFolders;
import io.aion.ctl.backup.Restore;
import io.aion.ctl.cluster.BackupPod;
import io.aion.ctl.cluster.Kubectl;
import io.aion.ctl.command.LocalCommand;
import io.aion.ctl.command.StandardInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a device's backup on this machine or cluster. */
@Command(
        name = "restore",
        description = "Restores a device's backup on this machine. AION must be stopped. Asks for the passphrase, or"
                + " reads it from standard input. If AION runs under systemd, use `sudo aion restore FILE`, which"
                + " also starts AION.")
public final class RestoreCommand extends LocalCommand {

    @Parameters(paramLabel = "FILE", description = "A file written by `aionctl backup`.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Option(
            names = "--state",
            paramLabel = "FOLDER",
            description =
                    "Restores into this folder instead of AION_HOME. Use it if you start AION with `aion run` or `make run`.")
    private @Nullable Path stateDir;

    @Option(names = "--check", description = "Only checks the file and the passphrase.")
    private boolean checkOnly;

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw CommandFailedException.usage("there is no file " + file + " that this user can read");
        }
        // For AION on Kubernetes, a helper pod does the restore. --check and --state always work locally.
        Optional<Kubectl> kubectl = Kubectl.of(env()).filter(_ -> !checkOnly && stateDir == null);
        if (kubectl.isPresent()) {
            env().printErr(new BackupPod(kubectl.get())
                    .restore(StandardInput.readSecret(env(), "Passphrase", false), file, env().out()));
            env().printErr("To start AION: k8s/aion-start.sh --namespace "
                    + kubectl.get().namespace());
            return ExitCode.OK.code();
        }
        // podFolders() is empty unless this aionctl itself runs inside that helper pod.
        DeviceFolders folders = LocalHome.podFolders(env()).orElseGet(this::targetFolders);
        if (!checkOnly && folders.cluster().isEmpty() && Files.exists(folders.home())) {
            String owner = Files.getOwner(folders.home()).getName();
            if (!owner.equals(System.getProperty("user.name"))) {
                throw CommandFailedException.refused("only " + owner + " may restore into " + folders.home()
                        + ". If AION runs under systemd, use: sudo aion restore " + file);
            }
        }
        Restore restore = Restore.verify(file, StandardInput.readSecret(env(), "Passphrase", false), folders);
        if (checkOnly) {
            env().println("The backup of " + restore.createdAt() + " is intact.");
        } else {
            apply(restore, folders);
        }
        return ExitCode.OK.code();
    }

    private DeviceFolders targetFolders() {
        if (stateDir != null) {
            return DeviceFolders.ofRunCommand(stateDir.toAbsolutePath().normalize());
        }
        Path home = LocalHome.of(env()).root();
        // Recognize the default home of `make run`, and a home that `aion run` has used before.
        boolean isRunHome = home.endsWith(".run/home") || Files.exists(home.resolveSibling("services-dir"));
        return isRunHome ? DeviceFolders.ofRunCommand(home.resolve("..").normalize()) : DeviceFolders.ofSystemd(home);
    }

    private void apply(Restore restore, DeviceFolders folders) {
        String message = "This device was restored from its backup of " + restore.createdAt() + ".";
        try {
            restore.apply(env().now()).forEach(replacedPath -> env().printErr("kept: " + replacedPath));
            LocalHome home = new LocalHome(folders.home());
            home.writeNotice("restored", message);
            home.auditRestore(env(), file);
        } catch (IOException e) {
            throw CommandFailedException.failed(
                    "the restore failed: " + LocalHome.describe(e) + ". Fix the cause, and restore again");
        }
        env().println(message);
        if (Files.exists(folders.home().resolve(DeviceFolders.UNUSED_FILES_FOLDER))) {
            env().printErr(
                            "On Kubernetes, AION does not use these parts of the backup: the settings of the installed AION package, the kanban log, and files from outside AION_HOME. They were saved in AION_HOME/"
                                    + DeviceFolders.UNUSED_FILES_FOLDER);
        }
        // serversDir() is the state folder of AION's servers, such as RabbitMQ. It contains the home only under `aion
        // run` or `make run`.
        if (folders.home().startsWith(folders.serversDir())) {
            Path servicesDir = Files.exists(folders.servicesDir())
                    ? folders.servicesDir()
                    : folders.home().resolve("config");
            env().printErr("To start AION: aion run " + servicesDir + " --state " + folders.serversDir()
                    + "   (with make run, pass these folders as SERVICES= and STATE=)");
        }
    }
}
