package io.aion.ctl.command.backup;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.backup.DeviceFolders;
import io.aion.ctl.backup.Restore;
import io.aion.ctl.cluster.BackupPod;
import io.aion.ctl.cluster.Kubectl;
import io.aion.ctl.command.RootCommand;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.command.Subcommand;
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
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        description = "Restores a device's backup on this machine. AION must be stopped. Asks for the passphrase, or"
                + " reads it from standard input. If AION runs under systemd, use `sudo aion restore FILE`, which"
                + " also starts AION.")
public final class RestoreCommand extends Subcommand {

    @Parameters(paramLabel = "FILE", description = "A file written by `aionctl backup`.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path file;

    @Option(
            names = "--state",
            paramLabel = "FOLDER",
            description = "Restores into this folder for `aion run` or `make run`, not into AION_HOME.")
    private @Nullable Path state;

    @Option(names = "--check", description = "Only checks the file and the passphrase.")
    private boolean check;

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw CommandFailedException.usage("there is no file " + file + " that this user can read");
        }
        // For AION on Kubernetes, a helper pod does the restore. --check and --state always work locally.
        Optional<Kubectl> cluster = Kubectl.of(env()).filter(_ -> !check && state == null);
        if (cluster.isPresent()) {
            env().say(new BackupPod(cluster.get())
                    .restore(StandardInput.secret(env(), "Passphrase", false), file, env().out()));
            env().say("To start it: k8s/aion-start.sh --namespace "
                    + cluster.get().namespace());
            return ExitCode.OK.code();
        }
        // The folders of a pod are present only if this aionctl runs inside that helper pod.
        DeviceFolders device = LocalHome.ofPod(env()).orElseGet(this::target);
        if (!check && device.cluster().isEmpty() && Files.exists(device.home())) {
            String owner = Files.getOwner(device.home()).getName();
            if (!owner.equals(System.getProperty("user.name"))) {
                throw CommandFailedException.refused("only " + owner + " may restore into " + device.home()
                        + ". For the service: sudo aion restore " + file);
            }
        }
        Restore restore = Restore.verify(file, StandardInput.secret(env(), "Passphrase", false), device);
        if (check) {
            env().println("The backup of " + restore.madeAt() + " is whole.");
        } else {
            apply(restore, device);
        }
        return ExitCode.OK.code();
    }

    private DeviceFolders target() {
        if (state != null) {
            return DeviceFolders.ofRun(state.toAbsolutePath().normalize());
        }
        Path home = LocalHome.of(env()).root();
        // Recognize the default home of `make run`, and a home that `aion run` has used before.
        boolean isRunHome = home.endsWith(".run/home") || Files.exists(home.resolveSibling("services-dir"));
        return isRunHome ? DeviceFolders.ofRun(home.resolve("..").normalize()) : DeviceFolders.ofService(home);
    }

    private void apply(Restore restore, DeviceFolders device) {
        String message = "This device was restored from its backup of " + restore.madeAt() + ".";
        try {
            restore.apply(env().clock().instant()).forEach(old -> env().say("kept: " + old));
            LocalHome home = new LocalHome(device.home());
            home.leaveNotice("restored", message);
            home.auditRestore(env(), file);
        } catch (IOException e) {
            throw CommandFailedException.failed(
                    "the restore has stopped: " + LocalHome.reason(e) + ". Mend that, and restore again");
        }
        env().println(message);
        if (Files.exists(device.home().resolve(DeviceFolders.UNUSED))) {
            env().say(
                            "Pods don't use the package's settings, its log, or files outside its home. These are in AION's folder, in "
                                    + DeviceFolders.UNUSED);
        }
        // The home is inside the servers' state folder only under `aion run`.
        if (device.home().startsWith(device.servers())) {
            Path services = Files.exists(device.services())
                    ? device.services()
                    : device.home().resolve("config");
            env().say("To start it: aion run " + services + " --state " + device.servers()
                    + "   (make run takes SERVICES= and STATE=)");
        }
    }
}
