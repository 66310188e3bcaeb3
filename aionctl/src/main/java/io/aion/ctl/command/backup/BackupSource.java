package io.aion.ctl.command.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.Subprocess;
import io.aion.ctl.backup.Backup;
import io.aion.ctl.backup.BackupFolder.Content;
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

/** Who reads the device: this process, an aionctl of AION's user, or one in a pod. */
record BackupSource(Env env, boolean withLog) {

    /** For the names of files. It has an id, because many devices keep the host name of their image. */
    String deviceName() throws IOException {
        Optional<Kubectl> cluster = Kubectl.of(env);
        if (cluster.isPresent()) {
            return clusterName(cluster.get().namespace(), cluster.get().token());
        }
        DeviceFolders device = device();
        if (device.cluster().isPresent()) {
            return clusterName(
                    device.namespace(),
                    Files.readString(home().resolve("token")).strip());
        }
        Path file = device.servers().resolve("id");
        String id = Files.readString(file).strip();
        // Root may be reading through a link, and others see the name.
        if (!id.matches("\\w{1,16}")) {
            throw new IOException(file + " holds no id");
        }
        return Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst() + "-" + id;
    }

    /** @param askFirst whether a passphrase on standard input counts before the stored one */
    Content content(Instant now, boolean askFirst) throws IOException {
        List<String> arguments = withLog ? List.of("backup", "-", "--with-log") : List.of("backup", "-");
        Optional<Kubectl> cluster = Kubectl.of(env);
        if (cluster.isPresent()) {
            String typed = ask();
            return out -> new BackupPod(cluster.get()).backup(typed, arguments, out);
        }
        DeviceFolders device = device();
        String typed = askFirst || device.cluster().isPresent() || !Files.exists(passphraseFile()) ? ask() : "";
        if (System.getProperty("user.name").equals("root") && (int) Files.getAttribute(home(), "unix:uid") != 0) {
            return out -> Subprocess.run(asOwner(arguments), new ByteArrayInputStream(typed.getBytes(UTF_8)), out)
                    .orItsFailure();
        }
        String passphrase = typed.isEmpty() ? storedPassphrase() : typed;
        return out -> "It leaves out:\n  " + String.join("\n  ", Backup.write(device, out, passphrase, withLog, now));
    }

    /** That user controls the links, the paths in services.yml and the passphrase. So root must not read for it. */
    private ProcessBuilder asOwner(List<String> arguments) throws IOException {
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
        String text = Files.exists(passphraseFile()) ? TextEncoding.text(Files.readAllBytes(passphraseFile())) : "";
        String place = device().cluster().isPresent()
                ? "the Secret aion-backup for the nightly one"
                : passphraseFile().toString();
        return text.lines()
                .findFirst()
                .filter(line -> !line.isEmpty())
                .orElseThrow(() ->
                        new Failure(ExitCode.USAGE, "a backup needs a passphrase; type it, or write it into " + place));
    }

    private DeviceFolders device() throws IOException {
        Optional<DeviceFolders> pod = LocalHome.ofPod(env);
        Path settings = Path.of(env.variables().getOrDefault("AION_SETTINGS", "/etc/aion/aion.properties"));
        return pod.isPresent() ? pod.get() : DeviceFolders.existing(home(), settings);
    }

    private String ask() {
        return StandardInput.secret(env, "Passphrase", true);
    }

    private Path passphraseFile() {
        return home().resolve("secrets/backup-passphrase");
    }

    private Path home() {
        return LocalHome.of(env).root();
    }

    /** Most clusters call their namespace prj. A few digits of a hash tell them apart, and tell nothing of the token. */
    private static String clusterName(String namespace, String token) {
        return namespace + "-"
                + UUID.nameUUIDFromBytes(token.getBytes(UTF_8)).toString().substring(0, 8);
    }
}
