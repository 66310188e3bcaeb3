package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Sizes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Restores a backup. Verifies the whole file before changing anything, and keeps replaced files under new names.
 *
 * <p>A backup is an encrypted ZIP file with two extra JSON entries. The <em>header</em> lists the backed-up files and
 * folders (the <em>parts</em>). The <em>attributes</em> hold each file's time and permissions, or its link target.
 */
public final class Restore {

    static final FileAttribute<?> PRIVATE_FOLDER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path file;
    private final String passphrase;
    private final DeviceFolders device;
    /** The files and folders that the backup contains. Each is replaced as a whole. */
    private final List<Path> parts = new ArrayList<>();

    private Json header = Json.NULL;
    private Json attributes = Json.NULL;
    private long bytes;

    private interface EntryReader {
        void read(String name, InputStream content) throws IOException;
    }

    private Restore(Path file, String passphrase, DeviceFolders device) {
        this.file = file;
        this.passphrase = passphrase;
        this.device = device;
    }

    /**
     * Reads and verifies a whole backup.
     *
     * @throws CommandFailedException if the backup is damaged or from a newer AION, or if the passphrase is wrong
     */
    public static Restore verify(Path file, String passphrase, DeviceFolders device) {
        Restore restore = new Restore(file, passphrase, device);
        try {
            restore.readAll(restore::check);
            if (restore.header.isNull() || restore.attributes.isNull()) {
                throw new IOException("it is incomplete");
            }
        } catch (IOException e) {
            throw BackupFormat.refused(
                    restore.header.isNull()
                            ? "the passphrase is wrong, or the file is damaged"
                            : "the file is damaged or cut off, so take another backup");
        }
        return restore;
    }

    public Instant madeAt() {
        return Instant.parse(header.text("at"));
    }

    /**
     * Restores the files. If this is interrupted, AION refuses to start until a restore has completed.
     *
     * @return the new paths of the replaced files and folders
     * @throws CommandFailedException before any change, if AION is running, or permissions or disk space are lacking
     */
    public List<Path> apply(Instant now) throws IOException {
        checkPreconditions();
        Files.createDirectories(device.servers(), PRIVATE_FOLDER);
        Path unfinished = Files.writeString(device.servers().resolve("restore-unfinished"), "");
        BackupFormat.sync(device.servers());
        List<Path> replaced = renameExisting(DeviceParts.REPLACED + BackupFormat.stamp(now));
        createParents();
        readAll(this::extract);
        // Create links only now, so that no file is extracted through one. Each folder is listed after its content, so
        // its time and permissions are set last.
        for (var entry : attributes.fields().entrySet()) {
            setAttributes(targetPath(entry.getKey()), entry.getValue());
        }
        if (device.cluster().isPresent()) {
            ClusterHome.prepare(device.home(), parts);
        } else if (parts.contains(device.path(Backup.REDIS))) {
            // The file "provider" records where each server comes from, with Redis under the key "servers". Select the
            // Redis of the system's packages, because a Redis in a container would not read the restored folder.
            Path provider = device.servers().resolve("provider");
            String others =
                    Files.exists(provider) ? Files.readString(provider).replaceAll("(?m)^servers=.*\n", "") : "";
            Files.writeString(provider, others + "servers=packages\n");
        }
        // Sync whole file systems instead of single files, because a program may have tens of thousands of files.
        Stream<String> written = parts.stream().filter(Files::exists).map(Path::toString);
        if (new ProcessBuilder(Stream.concat(Stream.of("sync", "-f"), written).toList())
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                != 0) {
            throw new IOException("the disk did not take all files");
        }
        Files.delete(unfinished);
        BackupFormat.sync(device.servers());
        return replaced;
    }

    private void readAll(EntryReader reader) throws IOException {
        try (InputStream in = Files.newInputStream(file);
                InputStream plain = BackupFormat.decrypting(in, passphrase);
                ZipInputStream zip = new ZipInputStream(plain)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                reader.read(entry.getName(), zip);
            }
            // Read to the end, so that the decryption also authenticates the bytes after the last entry.
            plain.transferTo(OutputStream.nullOutputStream());
        }
    }

    private void check(String name, InputStream content) throws IOException {
        switch (name) {
            case BackupFormat.HEADER -> {
                header = JsonReader.read(new String(content.readAllBytes(), UTF_8));
                String version = header.text("version");
                if (BackupFormat.isNewer(version)) {
                    throw BackupFormat.refused(
                            "the backup is of the newer AION " + version + ", which you must install first");
                }
                for (Json part : header.items("parts")) {
                    parts.add(device.path(part.text()));
                }
            }
            case BackupFormat.ATTRIBUTES -> attributes = JsonReader.read(new String(content.readAllBytes(), UTF_8));
            default -> {
                // Called only for validation: it throws if the entry is outside all parts.
                targetPath(name);
                bytes += content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private Path targetPath(String name) throws IOException {
        Path path = device.path(name.replaceFirst("/$", ""));
        if (parts.stream().noneMatch(path::startsWith)) {
            throw new IOException(name + " belongs to none of its parts");
        }
        return path;
    }

    private void checkPreconditions() throws IOException {
        Set<String> problems = new TreeSet<>();
        for (Path pidFile : DeviceFolders.entries(device.servers().resolve("run"))) {
            if (pidFile.toString().endsWith(".pid") && isRunning(pidFile)) {
                problems.add("AION runs here. End it first: sudo systemctl stop aion, or Ctrl-C for `aion run`");
            }
        }
        String user = System.getProperty("user.name");
        for (Path part : parts) {
            Path folder = part.resolve("..").normalize();
            if (!Files.isWritable(existingAncestor(folder))) {
                problems.add(
                        "the user " + user + " can't write " + folder + ": sudo install -d -o " + user + " " + folder);
            }
        }
        if (Files.getFileStore(existingAncestor(device.home())).getUsableSpace() < bytes) {
            problems.add("the disk of " + device.home() + " needs " + Sizes.of((double) bytes) + " free");
        }
        if (!problems.isEmpty()) {
            throw CommandFailedException.refused("nothing was changed:\n  " + String.join("\n  ", problems));
        }
    }

    /** Returns whether the process in a pid file is running. The file contains its pid and start time. */
    private static boolean isRunning(Path pidFile) {
        try {
            String[] process = Files.readString(pidFile).strip().split(" ", 2);
            return process.length == 2
                    && Files.readString(Path.of("/proc", process[0], "stat")).contains(" " + process[1] + " ");
        } catch (IOException e) {
            return false;
        }
    }

    private static Path existingAncestor(Path folder) {
        return Files.exists(folder)
                ? folder
                : existingAncestor(folder.resolve("..").normalize());
    }

    /**
     * Moves the existing parts aside, together with SQLite's journal files, and returns their new paths. Also moves
     * aside the parts of this home that the backup lacks, so that this machine's own key and state do not mix with the
     * restored ones.
     */
    private List<Path> renameExisting(String suffix) throws IOException {
        Set<Path> old = new TreeSet<>(parts);
        old.addAll(DeviceParts.inHome(device.home()));
        List<Path> renamed = new ArrayList<>();
        for (Path part : old) {
            for (String companion :
                    Stream.concat(Stream.of(""), SqliteCopy.COMPANIONS.stream()).toList()) {
                if (Files.exists(Path.of(part + companion), NOFOLLOW_LINKS)) {
                    renamed.add(Files.move(Path.of(part + companion), Path.of(part + suffix + companion)));
                }
            }
        }
        return renamed;
    }

    /** Creates missing parent folders with their original permissions, regardless of the umask. */
    private void createParents() throws IOException {
        for (var entry : new TreeMap<>(header.at("folders").fields()).entrySet()) {
            Path folder = device.path(entry.getKey());
            if (!Files.exists(folder) && parts.stream().anyMatch(part -> part.startsWith(folder))) {
                // The folder may have had another owner. The new owner needs full access to restore into it.
                String mode = "rwx" + entry.getValue().text().substring(3);
                Files.setPosixFilePermissions(
                        Files.createDirectories(folder, PRIVATE_FOLDER), PosixFilePermissions.fromString(mode));
            }
        }
    }

    private void extract(String name, InputStream content) throws IOException {
        if (name.equals(BackupFormat.HEADER) || name.equals(BackupFormat.ATTRIBUTES)) {
            return;
        }
        Path path = targetPath(name);
        if (name.endsWith("/")) {
            Files.createDirectories(path, PRIVATE_FOLDER);
            return;
        }
        Files.createDirectories(DeviceFolders.parent(path), PRIVATE_FOLDER);
        Files.deleteIfExists(path);
        Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(path))) {
            if (name.startsWith(Backup.REDIS + "/")) {
                new RedisCommands(out, DeviceFolders.DEFAULT_NAMESPACE, device.namespace()).addAll(content);
            } else {
                content.transferTo(out);
            }
        }
    }

    private static void setAttributes(Path path, Json metadata) throws IOException {
        if (metadata.at("link").isNull()) {
            Files.setLastModifiedTime(path, FileTime.from(Instant.parse(metadata.text("modified"))));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(metadata.text("mode")));
        } else {
            Files.createSymbolicLink(path, Path.of(metadata.text("link")));
        }
    }
}
