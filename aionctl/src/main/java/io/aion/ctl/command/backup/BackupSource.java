package io.aion.ctl.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.SubprocessResult;
import io.aion.ctl.backup.Backup;
import io.aion.ctl.backup.BackupFolder.BackupContent;
import io.aion.ctl.backup.DeviceFolders;
import io.aion.ctl.cluster.BackupPod;
import io.aion.ctl.cluster.Kubectl;
import io.aion.ctl.command.StandardInput;
import io.aion.services.yaml.TextEncoding;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Produces the content of a backup: in this process, in an aionctl that runs as AION's user, or in a pod. */
record BackupSource(Env env, boolean withLog) {

    /**
     * Returns the device's name for backup files. The name includes an id, because cloned devices often share a host
     * name.
     */
    String deviceName() throws IOException {
        Optional<Kubectl> kubectl = Kubectl.of(env);
        if (kubectl.isPresent()) {
            return clusterDeviceName(kubectl.get().namespace(), kubectl.get().readToken());
        }
        DeviceFolders folders = folders();
        if (folders.cluster().isPresent()) {
            return clusterDeviceName(
                    folders.namespace(),
                    Files.readString(home().resolve("token")).strip());
        }
        Path idFile = folders.serversDir().resolve("id");
        String id = Files.readString(idFile).strip();
        // The id becomes part of a file name that other users can see. If aionctl runs as root and the id file is a
        // link to a private file, that name would reveal the private file's content. So accept only a valid id.
        if (!id.matches("\\w{1,16}")) {
            throw new IOException(idFile + " holds no id");
        }
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst() + "-" + id;
    }

    /**
     * Obtains the passphrase, and returns a writer for the backup.
     *
     * @param preferStdin whether a passphrase on standard input takes precedence over the stored one
     */
    BackupContent prepareContent(Instant now, boolean preferStdin) throws IOException {
        List<String> arguments = withLog ? List.of("backup", "-", "--with-log") : List.of("backup", "-");
        Optional<Kubectl> kubectl = Kubectl.of(env);
        if (kubectl.isPresent()) {
            String typedPassphrase = readPassphrase();
            return out -> new BackupPod(kubectl.get()).backup(typedPassphrase, arguments, out);
        }
        DeviceFolders folders = folders();
        // An empty string means that the stored passphrase is used.
        String typedPassphrase =
                preferStdin || folders.cluster().isPresent() || !Files.exists(passphraseFile()) ? readPassphrase() : "";
        // Under sudo, run the backup as the user who owns AION_HOME.
        if (System.getProperty("user.name").equals("root") && (int) Files.getAttribute(home(), "unix:uid") != 0) {
            return out -> SubprocessResult.run(
                            commandAsOwner(arguments), new ByteArrayInputStream(typedPassphrase.getBytes(UTF_8)), out)
                    .stderrOrThrow();
        }
        String passphrase = typedPassphrase.isEmpty() ? storedPassphrase() : typedPassphrase;
        return out -> "It leaves out:\n  " + String.join("\n  ", Backup.write(folders, out, passphrase, withLog, now));
    }

    /**
     * Builds a command that runs aionctl as the owner of {@code AION_HOME} instead of root. The owner controls the
     * links in the home, the paths in services.yml and the passphrase. If root made the backup, the owner could get any
     * file included, and then decrypt it.
     */
    private ProcessBuilder commandAsOwner(List<String> arguments) throws IOException {
        ProcessBuilder aionctl = new ProcessBuilder(
                "setsid",
                "--wait",
                "setpriv",
                "--reuid=" + Files.getAttribute(home(), "unix:uid"),
                "--regid=" + Files.getAttribute(home(), "unix:gid"),
                "--init-groups",
                "--no-new-privs",
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-jar",
                new File(System.getProperty("java.class.path")).getAbsolutePath());
        aionctl.command().addAll(arguments);
        aionctl.environment().keySet().retainAll(Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "AION_SETTINGS"));
        aionctl.environment().put("AION_HOME", home().toString());
        return aionctl.directory(new File("/"));
    }

    private String storedPassphrase() throws IOException {
        String text = Files.exists(passphraseFile()) ? TextEncoding.decode(Files.readAllBytes(passphraseFile())) : "";
        String location = folders().cluster().isPresent()
                ? "the Secret aion-backup, which the nightly backup also uses"
                : passphraseFile().toString();
        return text.lines()
                .findFirst()
                .filter(line -> !line.isEmpty())
                .orElseThrow(() -> CommandFailedException.usage(
                        "a backup needs a passphrase; enter one at the prompt, or store it in " + location));
    }

    private DeviceFolders folders() throws IOException {
        Optional<DeviceFolders> podFolders = LocalHome.podFolders(env);
        Path settings = Path.of(env.variables().getOrDefault("AION_SETTINGS", "/etc/aion/aion.properties"));
        return podFolders.isPresent() ? podFolders.get() : DeviceFolders.detect(home(), settings);
    }

    private String readPassphrase() {
        return StandardInput.readSecret(env, "Passphrase", true);
    }

    private Path passphraseFile() {
        return home().resolve("secrets/backup-passphrase");
    }

    private Path home() {
        return LocalHome.of(env).root();
    }

    /**
     * Returns the namespace plus a short hash of AION's API token. The namespace alone is not unique, because most
     * clusters use the default, {@code prj}. The hash does not reveal the token.
     */
    private static String clusterDeviceName(String namespace, String token) {
        return namespace + "-"
                + UUID.nameUUIDFromBytes(token.getBytes(UTF_8)).toString().substring(0, 8);
    }
}
