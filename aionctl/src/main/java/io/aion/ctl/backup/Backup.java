package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a backup of a running device. A backup consists of parts: files or folders that a restore replaces as a whole.
 */
public final class Backup {

    static final String REDIS_PART = "servers/redis";
    static final String LOG_STORE_PART = "servers/store";

    private final DeviceFolders device;
    private final ZipOutputStream zip;
    /** The permissions and modification time, or the link target, of each entry, by entry name. */
    private final Map<String, Json> attributes = new LinkedHashMap<>();

    private final List<String> omissions = new ArrayList<>(List.of(
            "kanban in queues, including the dead-letter queue",
            "the files attached to kanban (in the Data folder), and the cache"));

    /** AION's release archives, which are omitted because of their size. */
    private final Set<Path> releaseArchives;

    private Backup(DeviceFolders device, ZipOutputStream zip) throws IOException {
        this.device = device;
        this.zip = zip;
        releaseArchives = new ServicesFileRevisions(device).releaseArchives();
        omissions.add(
                device.cluster().isPresent()
                        ? "Secrets, ConfigMaps, images, and the data of MariaDB and Fluentd"
                        : "software and settings outside AION's folders, such as /etc/aion/environment");
        if (!releaseArchives.isEmpty()) {
            omissions.add("the AION release archives listed in aionArchives");
        }
    }

    /**
     * Writes a backup, and closes {@code out}.
     *
     * @return readable descriptions of what the backup omits
     * @throws CommandFailedException with {@link ExitCode#REFUSED} if a new services.yml was applied during the backup,
     *     because the saved file, programs and state might not match
     */
    public static List<String> write(
            DeviceFolders device, OutputStream out, String passphrase, boolean withLog, Instant now)
            throws IOException {
        // Suppress SLF4J's warning that aionctl has no logging backend.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        ServicesFileRevisions revisions = new ServicesFileRevisions(device);
        try (ZipOutputStream zip = new ZipOutputStream(BackupFormat.encryptingStream(out, passphrase))) {
            // List the revisions only after the key derivation, which takes seconds. A services.yml that is applied
            // during the derivation does no harm, because nothing has been copied yet.
            List<Path> revisionsBefore = revisions.listNewestFirst();
            zip.setLevel(Deflater.BEST_SPEED);
            Backup backup = new Backup(device, zip);
            backup.addAll(withLog, now);
            if (!revisionsBefore.equals(revisions.listNewestFirst())) {
                throw CommandFailedException.refused("services.yml has changed during the backup; try again later");
            }
            backup.addJson(BackupFormat.ATTRIBUTES_ENTRY, new Json.Obj(backup.attributes));
            return backup.omissions;
        }
    }

    /**
     * Writes the header, the Redis export, the files and, with {@code withLog}, the database file of the kanban log.
     */
    private void addAll(boolean withLog, Instant now) throws IOException {
        Optional<URI> redisUrl = device.ownServerUrl("redis");
        Optional<URI> logStoreUrl = device.ownServerUrl("mongodb").filter(_ -> withLog);
        Map<String, Path> parts = new LinkedHashMap<>();
        // Add the parts inside AION_HOME last. For the systemd service, a restore merges the services folder into
        // AION_HOME/config. Both folders may have a services.yml. The copy in AION_HOME is in effect, so it must be
        // extracted last.
        BackupParts.select(device, omissions::add).stream()
                .filter(this::isIncluded)
                .sorted(Comparator.comparing(part -> part.startsWith(device.home())))
                .forEach(part -> parts.put(device.entryName(part), part));
        if (device.cluster().isEmpty() && Files.exists(device.settingsFile()) && isIncluded(device.settingsFile())) {
            parts.put(DeviceFolders.SETTINGS_ENTRY, device.settingsFile());
        }
        List<String> partNames = new ArrayList<>(parts.keySet());
        redisUrl.ifPresentOrElse(
                _ -> partNames.add(REDIS_PART),
                () -> omissions.add(
                        "static (retained) kanban and rule state (back up your external Redis separately)"));
        if (redisUrl.isPresent() && device.hasExternalRedis()) {
            omissions.add("the keys that microservices have stored in your external Redis");
        }
        logStoreUrl.ifPresentOrElse(
                _ -> partNames.add(LOG_STORE_PART),
                () -> omissions.add(
                        device.cluster().isPresent()
                                ? "the kanban log (`make backup` includes it)"
                                : withLog
                                        ? "the kanban log (back up your external MongoDB separately)"
                                        : "the kanban log and program logs (add --with-log to include them)"));
        addJson(
                BackupFormat.HEADER_ENTRY,
                Json.NULL
                        .with("version", BackupFormat.aionctlVersion())
                        .with("at", now.toString())
                        .with("folders", parentPermissions(parts.values()))
                        .with(
                                "parts",
                                new Json.Arr(partNames.stream().map(Json::of).toList())));
        if (redisUrl.isPresent()) {
            zip.putNextEntry(new ZipEntry(REDIS_PART + "/appendonly.aof"));
            RedisExport.write(redisUrl.get(), device, zip);
        }
        for (var part : parts.entrySet()) {
            addTree(
                    part.getKey(),
                    Files.exists(part.getValue()) ? part.getValue().toRealPath() : part.getValue());
        }
        if (logStoreUrl.isPresent()) {
            try (Closeable _ = LogStoreHold.acquire(logStoreUrl.get())) {
                addEntry(
                        LOG_STORE_PART + "/store.mv",
                        Files.newInputStream(device.pathOf(LOG_STORE_PART + "/store.mv")));
            }
        }
    }

    /**
     * Returns the permissions of the folders above the parts, by entry name. Stops at a root such as {@code home/},
     * which is recognized by the trailing slash of its entry name.
     */
    private Json parentPermissions(Collection<Path> parts) throws IOException {
        Map<String, Json> modes = new LinkedHashMap<>();
        for (Path part : parts) {
            for (Path folder = DeviceFolders.parent(part);
                    !device.entryName(folder).endsWith("/");
                    folder = DeviceFolders.parent(folder)) {
                modes.put(
                        device.entryName(folder),
                        Json.of(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder))));
            }
        }
        return new Json.Obj(modes);
    }

    /**
     * Returns whether to back up a path. An unreadable file is skipped and noted as an omission, because AION can't use
     * it either. The exception is the {@code Data} folder, which holds the microservices' state: an unreadable file
     * there is included, so that the backup fails.
     */
    private boolean isIncluded(Path path) {
        if (Files.exists(path)
                && !Files.isReadable(path)
                && !path.startsWith(device.home().resolve("Data"))) {
            omissions.add(path + ", which AION's user may not read");
            return false;
        }
        return !releaseArchives.contains(path) && !BackupParts.isExcluded(path);
    }

    private void addTree(String name, Path path) throws IOException {
        try {
            PosixFileAttributes fileAttributes = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
            if (fileAttributes.isOther()) {
                return;
            }
            if (fileAttributes.isSymbolicLink()) {
                addLink(name, path);
                return;
            }
            if (fileAttributes.isDirectory()) {
                addEntry(name + "/", InputStream.nullInputStream());
                for (Path entry : DeviceFolders.listSorted(path)) {
                    if (isIncluded(entry)) {
                        addTree(name + "/" + entry.getFileName(), entry);
                    }
                }
            } else {
                addEntry(
                        name,
                        SqliteCopy.isDatabase(path)
                                ? SqliteCopy.openSnapshot(path, device.home())
                                : Files.newInputStream(path));
            }
            String mode = PosixFilePermissions.toString(fileAttributes.permissions());
            Instant modified = fileAttributes.lastModifiedTime().toInstant();
            attributes.put(name, Json.NULL.with("mode", mode).with("modified", modified.toString()));
        } catch (NoSuchFileException e) {
            // AION is running, so its temporary files may disappear.
            if (Files.exists(path)) {
                throw e;
            }
        }
    }

    /** Records a link without following it. Reports a target outside AION's folders and {@code /usr} as omitted. */
    private void addLink(String name, Path link) throws IOException {
        Path target = Files.readSymbolicLink(link);
        attributes.put(name, Json.NULL.with("link", target.toString()));
        Path resolved = link.resolveSibling(target).normalize();
        if (Stream.of(device.home(), device.servicesDir(), Path.of("/usr")).noneMatch(resolved::startsWith)) {
            omissions.add(resolved + ", the target of the symbolic link " + link);
        }
    }

    private void addJson(String name, Json json) throws IOException {
        addEntry(name, new ByteArrayInputStream(JsonWriter.compact(json).getBytes(UTF_8)));
    }

    private void addEntry(String name, InputStream content) throws IOException {
        try (content) {
            zip.putNextEntry(new ZipEntry(name));
            content.transferTo(zip);
        }
    }
}
