package io.aion.ctl.command.backup;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.backup.BackupFolder;
import io.aion.ctl.cluster.Kubectl;
import io.aion.ctl.command.LocalCommand;
import io.aion.ctl.output.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Backs up this device to one encrypted file. */
@Command(
        name = "backup",
        description = "Backs up this device to one encrypted file, while AION runs. Takes the passphrase from"
                + " AION_HOME/secrets/backup-passphrase, else asks for it or reads it from standard input.")
public final class BackupCommand extends LocalCommand {

    /** The name of the notice file through which AION learns that a backup has failed. */
    private static final String FAILURE_NOTICE = "backup-failed";

    @Parameters(
            paramLabel = "PLACE",
            arity = "0..1",
            description =
                    "Where to write the backup: a new file, a folder, or - for standard output. Default: the current folder.")
    private Path destination = Path.of("");

    @Option(
            names = "--with-log",
            description = "Includes the kanban log, program logs and the list of important log lines ('get picks').")
    private boolean withLog;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description =
                    "For scheduled backups into a folder: keeps only this device's newest COUNT backups, and raises a"
                            + " health alert on failure.")
    private @Nullable Integer keepCount;

    @Override
    public Integer call() {
        if (keepCount != null && keepCount < 1) {
            throw CommandFailedException.usage("--keep must be at least 1, not " + keepCount);
        }
        BackupSource source = new BackupSource(env(), withLog);
        Instant now = env().now().truncatedTo(ChronoUnit.SECONDS);
        try {
            if (destination.toString().equals("-")) {
                writeToStdout(source, now);
            } else {
                writeToFile(source, destination.toAbsolutePath().normalize(), now);
            }
            return ExitCode.OK.code();
        } catch (IOException e) {
            throw reportFailure(CommandFailedException.failed(LocalHome.describe(e)));
        } catch (RuntimeException e) {
            throw reportFailure(e);
        }
    }

    private void writeToStdout(BackupSource source, Instant now) throws IOException {
        // The argument true lets a passphrase on standard input take precedence over the stored one.
        String note = source.prepareContent(now, true).writeTo(env().out());
        if (env().out().checkError()) {
            throw new IOException("could not write the whole backup to standard output");
        }
        env().printErr(note);
    }

    private void writeToFile(BackupSource source, Path target, Instant now) throws IOException {
        String deviceName = source.deviceName();
        boolean intoFolder = keepCount != null || Files.isDirectory(target);
        Path parent = intoFolder ? target : target.resolve("..").normalize();
        // Do not create the folder, because it may belong on a disk that is not mounted.
        if (!Files.isDirectory(parent)) {
            throw new IOException("there is no folder " + parent);
        }
        BackupFolder folder = new BackupFolder(parent, deviceName);
        Path file = intoFolder ? folder.pathFor(now) : target;
        if (!intoFolder && Files.exists(file)) {
            throw CommandFailedException.refused(file + " already exists; specify a new file or a folder");
        }
        if (isLocal()) {
            LocalHome.of(env()).requireMounted(parent);
        }
        String note = folder.write(file, source.prepareContent(now, false));
        if (keepCount != null) {
            folder.prune(keepCount, file);
        }
        env().println(file.toString());
        env().printErr(Sizes.format((double) Files.size(file)) + ". " + note);
        if (isLocal()) {
            LocalHome.of(env()).removeNotice(FAILURE_NOTICE);
        }
    }

    /** Returns whether AION runs on this machine, and is not reached through kubectl. */
    private boolean isLocal() {
        return Kubectl.of(env()).isEmpty();
    }

    /**
     * Writes a notice for AION if the failed backup was local and scheduled. A backup counts as scheduled if it has
     * {@code --keep}. Returns the failure, for the caller to throw.
     */
    private RuntimeException reportFailure(RuntimeException failure) {
        try {
            if (keepCount != null && isLocal()) {
                LocalHome.of(env()).writeNotice(FAILURE_NOTICE, "The backup failed: " + failure.getMessage());
            }
        } catch (IOException e) {
            env().printErr("aionctl: could not report the failure to AION: " + LocalHome.describe(e));
        }
        return failure;
    }
}
