package io.aion.ctl.command.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aion.ctl.Env;
import io.aion.ctl.backup.DeviceFolders;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * AION's home folder ({@code AION_HOME}) on this machine.
 *
 * <p>Commands write notices and audit entries to this folder as files, so that they can do so even while AION is
 * stopped. A notice is a text for AION to publish.
 */
record LocalHome(Path root) {

    static LocalHome of(Env env) {
        return new LocalHome(Path.of(env.variables().getOrDefault("AION_HOME", "/var/lib/aion"))
                .toAbsolutePath()
                .normalize());
    }

    /** Returns the device's folders if aionctl runs in a backup or restore pod, and otherwise empty. */
    static Optional<DeviceFolders> podFolders(Env env) {
        return Optional.of(env.variable("AION_POD_NAMESPACE"))
                .filter(namespace -> !namespace.isEmpty())
                .map(namespace -> new DeviceFolders.Cluster(namespace, URI.create(env.variable("AION_REDIS_URL"))))
                .map(cluster -> DeviceFolders.ofCluster(of(env).root(), cluster));
    }

    /**
     * Detects an unmounted backup disk. To do so, records each backup folder that is on a separate disk, that is, on
     * neither the system's disk nor AION's.
     *
     * @throws IOException if the folder used to be on a separate disk, and no longer is
     */
    void requireMounted(Path folder) throws IOException {
        Path listFile = root.resolve(".backup-disks");
        String recordedFolders = Files.isRegularFile(listFile, NOFOLLOW_LINKS) ? read(listFile) : "";
        boolean wasSeparate = recordedFolders.lines().anyMatch(folder.toString()::equals);
        boolean isSeparate =
                !List.of(fileSystemId(root), fileSystemId(Path.of("/"))).contains(fileSystemId(folder));
        if (wasSeparate && !isSeparate) {
            throw new IOException(folder
                    + " was on a separate disk at an earlier backup, but is now on the device's own disk. Mount the separate"
                    + " disk. To back up to the device's own disk instead, delete " + listFile);
        }
        // Do not fail if the home has become read-only: that is when a backup matters most.
        if (isSeparate && !wasSeparate && Files.isWritable(root)) {
            replace(listFile, recordedFolders + folder + "\n");
        }
    }

    /** Returns the id of the folder's file system. The appended dot makes an automounter mount the folder first. */
    private static Object fileSystemId(Path folder) throws IOException {
        return Files.getAttribute(folder.resolve("."), "unix:dev");
    }

    private static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file, NOFOLLOW_LINKS)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Writes a notice file, which AION later publishes as a kanban (message). */
    void writeNotice(String name, String text) throws IOException {
        Path folder = root.resolve("notices");
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            chownToAion(Files.createDirectory(folder, permissions("rwxr-x---")));
        }
        replace(folder.resolve(name), text);
    }

    /** Replaces a file atomically. The new file belongs to AION's user, even under sudo. */
    private void replace(Path file, String text) throws IOException {
        Path temporary =
                Files.writeString(Files.createTempFile(file.resolveSibling("."), ".", ""), text, NOFOLLOW_LINKS);
        chownToAion(temporary);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void removeNotice(String name) throws IOException {
        Files.deleteIfExists(root.resolve("notices", name));
    }

    /** Appends an entry for a restore to the current month's audit log. */
    void auditRestore(Env env, Path backup) throws IOException {
        Instant now = env.now();
        Json entry = new Json.Obj(Map.of(
                "at", Json.of(now.toString()),
                "action", Json.of("restore"),
                "person", Json.of(env.variables().getOrDefault("SUDO_USER", System.getProperty("user.name"))),
                "source", Json.of("aion restore"),
                "subject", Json.of(backup.getFileName().toString()),
                "result", Json.of("done")));
        Path monthFile = Files.createDirectories(root.resolve("audit"), permissions("rwx------"))
                .resolve(YearMonth.from(now.atOffset(ZoneOffset.UTC)) + ".jsonl");
        if (!Files.exists(monthFile)) {
            Files.createFile(monthFile, permissions("rw-------"));
        }
        Files.writeString(monthFile, JsonWriter.compact(entry) + "\n", StandardOpenOption.APPEND);
    }

    /** Describes an I/O error. Two exceptions get their own text, because their messages contain only the path. */
    static String describe(IOException e) {
        return switch (e) {
            case AccessDeniedException denied ->
                "the user " + System.getProperty("user.name") + " has no permission to access " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            default -> String.valueOf(e.getMessage());
        };
    }

    private static FileAttribute<?> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }

    private void chownToAion(Path path) throws IOException {
        if (System.getProperty("user.name").equals("root")) {
            Files.setAttribute(path, "posix:owner", Files.getOwner(root), NOFOLLOW_LINKS);
        }
    }
}
