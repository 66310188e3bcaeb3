package io.aion.ctl.command.backup;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.backup.Backup;
import io.aion.ctl.backup.BackupFolder;
import io.aion.ctl.backup.DeviceFolders;
import io.aion.ctl.command.RootCommand;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.output.Sizes;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes this device into one file. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        versionProvider = RootCommand.Version.class,
        description = "Writes this device into one encrypted file, while AION runs. Takes the passphrase from"
                + " AION_HOME/secrets/backup-passphrase, else asks for it or reads it from standard input.")
public final class BackupCommand implements Callable<Integer> {

    private static final String NOTICE = "backup-failed";

    private final Env env;

    @Parameters(
            paramLabel = "PLACE",
            arity = "0..1",
            description = "A new file, or a folder. Default: the current folder.")
    private Path place = Path.of("");

    @Option(names = "--with-log", description = "Also the log of kanban, log lines and picks.")
    private boolean withLog;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description =
                    "For regular backups into a folder: deletes this device's older ones beyond COUNT, and reports a failure as trouble.")
    private @Nullable Integer keep;

    public BackupCommand(Env env) {
        this.env = env;
    }

    @Override
    public Integer call() {
        if (keep != null && keep < 1) {
            throw new Failure(ExitCode.USAGE, "--keep takes 1 or more, not " + keep);
        }
        LocalHome home = LocalHome.of(env);
        try {
            write(home.root(), place.toAbsolutePath().normalize());
            home.removeNotice(NOTICE);
            return ExitCode.OK.code();
        } catch (IOException e) {
            throw reported(home, new Failure(ExitCode.FAILED, LocalHome.reason(e)));
        } catch (RuntimeException e) {
            throw reported(home, e);
        }
    }

    private void write(Path home, Path target) throws IOException {
        Path settings = Path.of(env.variables().getOrDefault("AION_SETTINGS", "/etc/aion/aion.properties"));
        DeviceFolders device = DeviceFolders.existing(home, settings);
        boolean intoFolder = keep != null || Files.isDirectory(target);
        Path parent = intoFolder ? target : target.resolve("..").normalize();
        // It is not made, because it may be on a disk that is not mounted.
        if (!Files.isDirectory(parent)) {
            throw new IOException("there is no folder " + parent);
        }
        BackupFolder folder = new BackupFolder(parent, device);
        Instant now = env.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        Path file = intoFolder ? folder.file(now) : target;
        if (!intoFolder && Files.exists(file)) {
            throw new Failure(ExitCode.REFUSED, file + " exists; name a new file, or a folder");
        }
        List<String> leftOut = Backup.write(device, file, passphrase(home), withLog, now);
        if (keep != null) {
            folder.keep(keep, file);
        }
        env.out().println(file);
        env.say(Sizes.of((double) Files.size(file)) + ". It leaves out:\n  " + String.join("\n  ", leftOut));
    }

    private String passphrase(Path home) throws IOException {
        Path file = home.resolve("secrets/backup-passphrase");
        String passphrase = Files.exists(file)
                ? TextEncoding.text(Files.readAllBytes(file))
                        .lines()
                        .findFirst()
                        .orElse("")
                : StandardInput.secret(env, "Passphrase", true);
        if (passphrase.isEmpty()) {
            throw new Failure(ExitCode.USAGE, "a backup needs a passphrase; type it, or write it into " + file);
        }
        return passphrase;
    }

    private RuntimeException reported(LocalHome home, RuntimeException failure) {
        try {
            if (keep != null) {
                home.leaveNotice(NOTICE, "The backup failed: " + failure.getMessage());
            }
        } catch (IOException e) {
            env.say("aionctl: AION can't be told of the failure: " + LocalHome.reason(e));
        }
        return failure;
    }
}
