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

    static final String REDIS = "servers/redis";
    static final String STORE = "servers/store";

    private final DeviceFolders device;
    private final ZipOutputStream zip;
    /** The permissions and modification time, or the link target, of each entry, by entry name. */
    private final Map<String, Json> attributes = new LinkedHashMap<>();
    private final List<String> omitted =
            new ArrayList<>(List.of("kanban that wait or are dead", "the files of kanban in Data, and the cache"));

    /** AION's release archives, which are omitted because of their size. */
    private final Set<Path> archives;

    private Backup(DeviceFolders device, ZipOutputStream zip) throws IOException {
        this.device = device;
        this.zip = zip;
        archives = new AppliedFiles(device).aionArchives();
        omitted.add(
                device.cluster().isPresent()
                        ? "Secrets, ConfigMaps, images, and the data of MariaDB and Fluentd"
                        : "what was installed or set up outside AION's folders, such as /etc/aion/environment");
        if (!archives.isEmpty()) {
            omitted.add("the archives of AION that aionArchives names");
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
        AppliedFiles applied = new AppliedFiles(device);
        try (ZipOutputStream zip = new ZipOutputStream(BackupFormat.encrypting(out, passphrase))) {
            // List the revisions only after the key derivation, which takes seconds. A services.yml that is applied
            // during the derivation does no harm, because nothing has been copied yet.
            List<Path> before = applied.newestFirst();
            zip.setLevel(Deflater.BEST_SPEED);
            Backup backup = new Backup(device, zip);
            backup.addAll(withLog, now);
            if (!before.equals(applied.newestFirst())) {
                throw CommandFailedException.refused("services.yml has changed during the backup; try again later");
            }
            backup.addJson(BackupFormat.ATTRIBUTES, backup.attributes);
            return backup.omitted;
        }
    }

    /**
     * Writes the header, the Redis export, the files and, with {@code withLog}, the database file that holds the log.
     */
    private void addAll(boolean withLog, Instant now) throws IOException {
        Optional<URI> redis = device.ownServer("redis");
        Optional<URI> store = device.ownServer("mongodb").filter(_ -> withLog);
        Map<String, Path> parts = new LinkedHashMap<>();
        // Add the parts in the home last. For the systemd service, a restore merges the services folder into the home's
        // config folder. Both folders may have a services.yml. The one in the home is in effect, so it must be
        // extracted last.
        DeviceParts.select(device, omitted::add).stream()
                .filter(this::isIncluded)
                .sorted(Comparator.comparing(part -> part.startsWith(device.home())))
                .forEach(part -> parts.put(device.name(part), part));
        if (device.cluster().isEmpty() && Files.exists(device.settings()) && isIncluded(device.settings())) {
            parts.put(DeviceFolders.SETTINGS, device.settings());
        }
        List<String> names = new ArrayList<>(parts.keySet());
        redis.ifPresentOrElse(
                _ -> names.add(REDIS),
                () -> omitted.add("static kanban and the states of rules: back up your own Redis"));
        store.ifPresentOrElse(
                _ -> names.add(STORE),
                () -> omitted.add(
                        device.cluster().isPresent()
                                ? "the log (`make backup` takes it)"
                                : withLog ? "the log: back up your own MongoDB" : "the log (--with-log takes it)"));
        addJson(
                BackupFormat.HEADER,
                Map.of(
                        "version",
                        Json.of(BackupFormat.ownVersion()),
                        "at",
                        Json.of(now.toString()),
                        "folders",
                        parentModes(parts.values()),
                        "parts",
                        new Json.Arr(names.stream().map(Json::of).toList())));
        if (redis.isPresent()) {
            zip.putNextEntry(new ZipEntry(REDIS + "/appendonly.aof"));
            RedisExport.write(redis.get(), device, zip);
        }
        for (var part : parts.entrySet()) {
            addTree(
                    part.getKey(),
                    Files.exists(part.getValue()) ? part.getValue().toRealPath() : part.getValue());
        }
        if (store.isPresent()) {
            try (Closeable _ = StoreHold.acquire(store.get())) {
                add(STORE + "/store.mv", Files.newInputStream(device.path(STORE + "/store.mv")));
            }
        }
    }

    /**
     * Returns the permissions of the folders above the parts, by entry name. Stops at a root such as {@code home/},
     * which is recognized by the trailing slash of its entry name.
     */
    private Json parentModes(Collection<Path> parts) throws IOException {
        Map<String, Json> modes = new LinkedHashMap<>();
        for (Path part : parts) {
            for (Path folder = DeviceFolders.parent(part);
                    !device.name(folder).endsWith("/");
                    folder = DeviceFolders.parent(folder)) {
                modes.put(
                        device.name(folder),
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
            omitted.add(path + ", which AION's user may not read");
            return false;
        }
        return !archives.contains(path) && !DeviceParts.isExcluded(path);
    }

    private void addTree(String name, Path path) throws IOException {
        try {
            PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class, NOFOLLOW_LINKS);
            if (file.isOther()) {
                return;
            }
            if (file.isSymbolicLink()) {
                addLink(name, path);
                return;
            }
            if (file.isDirectory()) {
                add(name + "/", InputStream.nullInputStream());
                for (Path entry : DeviceFolders.entries(path)) {
                    if (isIncluded(entry)) {
                        addTree(name + "/" + entry.getFileName(), entry);
                    }
                }
            } else {
                add(
                        name,
                        SqliteCopy.isDatabase(path)
                                ? SqliteCopy.open(path, device.home())
                                : Files.newInputStream(path));
            }
            attributes.put(
                    name,
                    new Json.Obj(Map.of(
                            "mode", Json.of(PosixFilePermissions.toString(file.permissions())),
                            "modified",
                                    Json.of(file.lastModifiedTime().toInstant().toString()))));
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
        attributes.put(name, new Json.Obj(Map.of("link", Json.of(target.toString()))));
        Path resolved = link.resolveSibling(target).normalize();
        if (Stream.of(device.home(), device.services(), Path.of("/usr")).noneMatch(resolved::startsWith)) {
            omitted.add(resolved + ", to which " + link + " links");
        }
    }

    private void addJson(String name, Map<String, Json> fields) throws IOException {
        add(name, new ByteArrayInputStream(JsonWriter.line(new Json.Obj(fields)).getBytes(UTF_8)));
    }

    private void add(String name, InputStream content) throws IOException {
        try (content) {
            zip.putNextEntry(new ZipEntry(name));
            content.transferTo(zip);
        }
    }
}
