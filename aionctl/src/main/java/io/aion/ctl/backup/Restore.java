package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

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

    static final FileAttribute<?> PRIVATE_FOLDER_MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path backupFile;
    private final String passphrase;
    private final DeviceFolders device;
    /** The files and folders that the backup contains. Each is replaced as a whole. */
    private final List<Path> parts = new ArrayList<>();

    private Json header = Json.NULL;
    private Json attributes = Json.NULL;
    private long unpackedBytes;

    private interface EntryReader {
        void read(String name, InputStream content) throws IOException;
    }

    Restore(Path backupFile, String passphrase, DeviceFolders device) {
        this.backupFile = backupFile;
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
            restore.readEntries(restore::verifyEntry);
            if (restore.header.isNull() || restore.attributes.isNull()) {
                throw new IOException("it is incomplete");
            }
        } catch (IOException | IllegalArgumentException e) {
            throw BackupFormat.invalidBackup(
                    restore.header.isNull()
                            ? "the passphrase is wrong, or the file is damaged"
                            : "the file is damaged or truncated; use another backup");
        }
        return restore;
    }

    public Instant createdAt() {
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
        Files.createDirectories(device.serversDir(), PRIVATE_FOLDER_MODE);
        Path unfinishedMarker = Files.writeString(device.serversDir().resolve("restore-unfinished"), "");
        BackupFormat.sync(device.serversDir());
        List<Path> replaced = moveExistingAside(BackupParts.REPLACED_MARKER + BackupFormat.formatTimestamp(now));
        createParents();
        readEntries(this::extract);
        // Create links only now, so that no file is extracted through one. Each folder is listed after its content, so
        // its time and permissions are set last.
        for (var entry : attributes.fields().entrySet()) {
            setAttributes(targetPath(entry.getKey()), entry.getValue());
        }
        NewerErasures.carryOver(device.home());
        keepNewerAuditEntries(device.home());
        if (device.cluster().isPresent()) {
            ClusterHome.prepare(device.home(), parts);
        } else if (parts.contains(device.pathOf(Backup.REDIS_PART))) {
            // The file "provider" records where each server comes from, with Redis under the key "servers". Select the
            // Redis of the system's packages, because a Redis in a container would not read the restored folder.
            Path providerFile = device.serversDir().resolve("provider");
            String otherLines = Files.exists(providerFile)
                    ? Files.readString(providerFile).replaceAll("(?m)^servers=.*\n", "")
                    : "";
            Files.writeString(providerFile, otherLines + "servers=packages\n");
        }
        // Sync whole file systems instead of single files, because a program may have tens of thousands of files.
        Stream<String> restoredPaths = parts.stream().filter(Files::exists).map(Path::toString);
        if (new ProcessBuilder(Stream.concat(Stream.of("sync", "-f"), restoredPaths)
                                .toList())
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                != 0) {
            throw new IOException("could not write all files to the disk");
        }
        Files.delete(unfinishedMarker);
        BackupFormat.sync(device.serversDir());
        return replaced;
    }

    /** Takes each month of the audit log from this device's replaced log, if that continues the restored one. */
    private static void keepNewerAuditEntries(Path home) throws IOException {
        for (Path replaced : DeviceFolders.listSorted(home).reversed()) {
            String suffix = replaced.getFileName().toString().replaceFirst("^audit", "");
            if (suffix.startsWith(BackupParts.REPLACED_MARKER) && NewerErasures.isSameDevice(home, suffix)) {
                Path audit = Files.createDirectories(home.resolve("audit"), PRIVATE_FOLDER_MODE);
                for (Path month : DeviceFolders.listSorted(replaced)) {
                    Path restored = audit.resolve(month.getFileName());
                    if (!Files.exists(restored) || Files.mismatch(restored, month) == Files.size(restored)) {
                        Files.copy(month, restored, REPLACE_EXISTING, COPY_ATTRIBUTES);
                    }
                }
            }
        }
    }

    private void readEntries(EntryReader reader) throws IOException {
        try (InputStream in = Files.newInputStream(backupFile);
                InputStream decrypted = BackupFormat.decryptingStream(in, passphrase);
                ZipInputStream zip = new ZipInputStream(decrypted)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                reader.read(entry.getName(), zip);
            }
            // Read to the end, so that the decryption also authenticates the bytes after the last entry.
            decrypted.transferTo(OutputStream.nullOutputStream());
        }
    }

    void verifyEntry(String name, InputStream content) throws IOException {
        switch (name) {
            case BackupFormat.HEADER_ENTRY -> {
                header = JsonReader.read(new String(content.readAllBytes(), UTF_8));
                String version = header.text("version");
                if (BackupFormat.isNewerThanAionctl(version)) {
                    throw BackupFormat.invalidBackup("this backup was written by a newer AION version (" + version
                            + "); install that version first");
                }
                for (Json part : header.items("parts")) {
                    parts.add(device.pathOf(part.text()));
                }
            }
            case BackupFormat.ATTRIBUTES_ENTRY ->
                attributes = JsonReader.read(new String(content.readAllBytes(), UTF_8));
            default -> {
                // Called only for validation: it throws if the entry is outside all parts.
                targetPath(name);
                unpackedBytes += content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private Path targetPath(String name) throws IOException {
        Path path = device.pathOf(name.replaceFirst("/$", ""));
        if (parts.stream().noneMatch(path::startsWith)) {
            throw new IOException("the backup has an unexpected entry: " + name);
        }
        return path;
    }

    private void checkPreconditions() throws IOException {
        Set<String> problems = new TreeSet<>();
        for (Path pidFile : DeviceFolders.listSorted(device.serversDir().resolve("run"))) {
            if (pidFile.toString().endsWith(".pid") && isRunning(pidFile)) {
                problems.add(
                        "AION is running on this device. Stop it first: sudo systemctl stop aion, or Ctrl-C for `aion run`");
            }
        }
        String user = System.getProperty("user.name");
        for (Path part : parts) {
            Path folder = part.resolve("..").normalize();
            if (!Files.isWritable(existingAncestor(folder))) {
                problems.add("the user " + user + " can't write to " + folder
                        + ". To fix this, run: sudo install -d -o " + user + " " + folder);
            }
        }
        if (Files.getFileStore(existingAncestor(device.home())).getUsableSpace() < unpackedBytes) {
            problems.add("the disk of " + device.home() + " needs " + Sizes.format((double) unpackedBytes) + " free");
        }
        if (!problems.isEmpty()) {
            throw CommandFailedException.refused("nothing was changed:\n  " + String.join("\n  ", problems));
        }
    }

    /** Returns whether the process in a pid file is running. The file contains its pid and start time. */
    private static boolean isRunning(Path pidFile) {
        try {
            String[] pidAndStartTime = Files.readString(pidFile).strip().split(" ", 2);
            return pidAndStartTime.length == 2
                    && Files.readString(Path.of("/proc", pidAndStartTime[0], "stat"))
                            .contains(" " + pidAndStartTime[1] + " ");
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
     * Renames the existing parts, together with SQLite's journal files, and returns their new paths. Also renames the
     * parts of this home that the backup lacks, so that this machine's own key and state do not mix with the restored
     * ones.
     */
    private List<Path> moveExistingAside(String replacedSuffix) throws IOException {
        Set<Path> oldParts = new TreeSet<>(parts);
        oldParts.addAll(BackupParts.partsInHome(device.home()));
        List<Path> renamed = new ArrayList<>();
        for (Path part : oldParts) {
            for (String fileSuffix : Stream.concat(Stream.of(""), SqliteCopy.AUXILIARY_SUFFIXES.stream())
                    .toList()) {
                if (Files.exists(Path.of(part + fileSuffix), NOFOLLOW_LINKS)) {
                    renamed.add(Files.move(Path.of(part + fileSuffix), Path.of(part + replacedSuffix + fileSuffix)));
                }
            }
        }
        return renamed;
    }

    /** Creates missing parent folders with their original permissions, regardless of the umask. */
    private void createParents() throws IOException {
        for (var entry : new TreeMap<>(header.at("folders").fields()).entrySet()) {
            Path folder = device.pathOf(entry.getKey());
            if (!Files.exists(folder) && parts.stream().anyMatch(part -> part.startsWith(folder))) {
                // The folder may have had another owner. The new owner needs full access to restore into it.
                String mode = "rwx" + entry.getValue().text().substring(3);
                Files.setPosixFilePermissions(
                        Files.createDirectories(folder, PRIVATE_FOLDER_MODE), PosixFilePermissions.fromString(mode));
            }
        }
    }

    private void extract(String name, InputStream content) throws IOException {
        if (name.equals(BackupFormat.HEADER_ENTRY) || name.equals(BackupFormat.ATTRIBUTES_ENTRY)) {
            return;
        }
        Path path = targetPath(name);
        if (name.endsWith("/")) {
            Files.createDirectories(path, PRIVATE_FOLDER_MODE);
            return;
        }
        Files.createDirectories(DeviceFolders.parent(path), PRIVATE_FOLDER_MODE);
        Files.deleteIfExists(path);
        Files.createFile(path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(path))) {
            if (name.startsWith(Backup.REDIS_PART + "/")) {
                new RedisCommandWriter(out, DeviceFolders.DEFAULT_NAMESPACE, device.namespace()).copyCommands(content);
            } else {
                content.transferTo(out);
            }
        }
    }

    private static void setAttributes(Path path, Json fileAttributes) throws IOException {
        if (fileAttributes.at("link").isNull()) {
            Files.setLastModifiedTime(path, FileTime.from(Instant.parse(fileAttributes.text("modified"))));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(fileAttributes.text("mode")));
        } else {
            Files.createSymbolicLink(path, Path.of(fileAttributes.text("link")));
        }
    }
}
