package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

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
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the backup of a device that runs. */
public final class Backup {

    static final String REDIS = "servers/redis";
    private static final String STORE = "servers/store";
    private static final int ATTEMPTS = 3;

    private final DeviceFolders device;
    private final ZipOutputStream zip;
    private final Map<String, Json> attributes = new LinkedHashMap<>();
    private final List<String> leftOut = new ArrayList<>(List.of(
            "kanban that wait or are dead",
            "the files of kanban in Data, and the cache",
            "what was installed or set up outside AION's folders, such as /etc/aion/environment"));

    private Backup(DeviceFolders device, ZipOutputStream zip) {
        this.device = device;
        this.zip = zip;
    }

    /**
     * The file appears only when it is complete and on the disk, readable by its owner alone.
     *
     * @return what it leaves out, for a person
     */
    public static List<String> write(DeviceFolders device, Path file, String passphrase, boolean withLog, Instant now)
            throws IOException {
        Path folder = file.resolve("..").normalize();
        Path services = device.home().resolve("config/services.yml");
        Path partial = Files.createTempFile(folder, "." + file.getFileName(), BackupFolder.PARTIAL);
        partial.toFile().deleteOnExit();
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                FileTime applied = Files.getLastModifiedTime(services);
                Backup backup;
                try (OutputStream out = Files.newOutputStream(partial, NOFOLLOW_LINKS);
                        ZipOutputStream zip = new ZipOutputStream(BackupFormat.encrypting(out, passphrase))) {
                    zip.setLevel(Deflater.BEST_SPEED);
                    backup = new Backup(device, zip);
                    backup.addAll(withLog, now);
                }
                // After an apply in between, file, programs and states might not belong together.
                if (applied.equals(Files.getLastModifiedTime(services))) {
                    BackupFormat.sync(partial);
                    Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                    BackupFormat.sync(folder);
                    return backup.leftOut;
                }
            }
            throw new IOException("services.yml keeps changing; try again later");
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void addAll(boolean withLog, Instant now) throws IOException {
        Optional<URI> redis = device.ownServer("redis");
        Optional<URI> store = device.ownServer("mongodb").filter(_ -> withLog);
        Map<String, Path> parts = new LinkedHashMap<>();
        // The home last: the service keeps both in one folder, and the services.yml in effect must win.
        DeviceParts.of(device, leftOut::add).stream()
                .sorted(Comparator.comparing(part -> part.startsWith(device.home())))
                .forEach(part -> parts.put(device.name(part), part));
        if (Files.exists(device.settings())) {
            parts.put(DeviceFolders.SETTINGS, device.settings());
        }
        List<String> names = new ArrayList<>(parts.keySet());
        redis.ifPresentOrElse(
                _ -> names.add(REDIS),
                () -> leftOut.add("static kanban and the states of rules: back up your own Redis"));
        store.ifPresentOrElse(
                _ -> names.add(STORE),
                () -> leftOut.add(withLog ? "the log: back up your own MongoDB" : "the log (--with-log takes it)"));
        addJson(
                BackupFormat.HEADER,
                Map.of(
                        "version", Json.of(BackupFormat.ownVersion()),
                        "at", Json.of(now.toString()),
                        "parts", new Json.Arr(names.stream().map(Json::of).toList())));
        if (redis.isPresent()) {
            add(REDIS + "/appendonly.aof", new ByteArrayInputStream(RedisExport.of(redis.get())));
        }
        for (var part : parts.entrySet()) {
            addTree(
                    part.getKey(),
                    Files.exists(part.getValue()) ? part.getValue().toRealPath() : part.getValue());
        }
        if (store.isPresent()) {
            try (Closeable _ = StoreHold.take(store.get())) {
                add(STORE + "/store.mv", Files.newInputStream(device.path(STORE + "/store.mv")));
            }
        }
        addJson(BackupFormat.ATTRIBUTES, attributes);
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
                    if (!DeviceParts.isNeverTaken(entry)) {
                        addTree(name + "/" + entry.getFileName(), entry);
                    }
                }
            } else {
                add(name, SqliteCopy.isDatabase(path) ? SqliteCopy.open(path) : Files.newInputStream(path));
            }
            attributes.put(
                    name,
                    new Json.Obj(Map.of(
                            "mode", Json.of(PosixFilePermissions.toString(file.permissions())),
                            "modified",
                                    Json.of(file.lastModifiedTime().toInstant().toString()))));
        } catch (NoSuchFileException e) {
            // AION runs, so its temporary files come and go.
            if (Files.exists(path)) {
                throw e;
            }
        }
    }

    private void addLink(String name, Path link) throws IOException {
        Path target = Files.readSymbolicLink(link);
        attributes.put(name, new Json.Obj(Map.of("link", Json.of(target.toString()))));
        Path reached = link.resolveSibling(target).normalize();
        if (Stream.of(device.home(), device.services(), Path.of("/usr")).noneMatch(reached::startsWith)) {
            leftOut.add(reached + ", to which " + link + " links");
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
