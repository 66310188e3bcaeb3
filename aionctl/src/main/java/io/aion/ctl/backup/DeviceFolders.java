package io.aion.ctl.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The folders of a device. A backup stores paths relative to them, so it can be restored to any kind of installation:
 * the systemd service, the foreground command {@code aion run}, or Kubernetes.
 *
 * @param home {@code AION_HOME}
 * @param serversDir the state folder of {@code scripts/servers}, which runs Redis and the other servers that AION needs.
 *     It is inside the home for the systemd service, and the home's parent for {@code aion run}
 * @param servicesDir {@code AION_SERVICES_DIR}, the folder with the programs and other files that services.yml refers to
 * @param settingsFile the systemd service's {@code aion.properties}, which need not exist
 * @param cluster the cluster's details, if aionctl runs in a pod
 */
public record DeviceFolders(
        Path home, Path serversDir, Path servicesDir, Path settingsFile, Optional<Cluster> cluster) {

    /** The entry name of the settings file in a backup. */
    static final String SETTINGS_ENTRY = "settings/aion.properties";

    /** The namespace in AION's Redis keys outside Kubernetes, and in every backup. */
    static final String DEFAULT_NAMESPACE = "default";

    /** The subfolder of a cluster's home for restored files that have no use on Kubernetes. */
    public static final String UNUSED_FILES_FOLDER = "restored-unused";

    /** The namespace and Redis address, from the pod's environment variables. */
    public record Cluster(String namespace, URI redis) {

        /** Returns whether Redis is the user's, instead of the Service in k8s/base. Others may use it too. */
        boolean hasExternalRedis() {
            return !"redis-cluster".equals(redis.getHost());
        }
    }

    private DeviceFolders(Path home, Path serversDir, Path servicesDir, Path settingsFile) {
        this(home, serversDir, servicesDir, settingsFile, Optional.empty());
    }

    /** Returns the folders of an AION on Kubernetes, as seen from a pod that mounts the whole home. */
    public static DeviceFolders ofCluster(Path home, Cluster cluster) {
        return new DeviceFolders(
                home,
                home.resolve("volumes"),
                home.resolve("config"),
                home.resolve(UNUSED_FILES_FOLDER, SETTINGS_ENTRY),
                Optional.of(cluster));
    }

    /** Returns the namespace that appears in AION's Redis keys. */
    public String namespace() {
        return cluster.map(Cluster::namespace).orElse(DEFAULT_NAMESPACE);
    }

    /** Detects the folders of the existing installation with this home. */
    public static DeviceFolders detect(Path home, Path settingsFile) throws IOException {
        Path stateDir = home.resolve("..").normalize();
        // This file marks a state folder of `aion run`. Without it, the home belongs to the systemd service.
        if (Files.exists(stateDir.resolve("services-dir"))) {
            Path servicesDir =
                    Path.of(Files.readString(stateDir.resolve("services-dir")).stripTrailing());
            return new DeviceFolders(home, stateDir, servicesDir, stateDir.resolve("restored.properties"));
        }
        Path serversDir = home.resolve("servers");
        if (!Files.isReadable(serversDir.resolve("aion.properties"))) {
            throw new IOException(
                    home + " has no AION data that this user can read. Use sudo on the device itself, or set AION_HOME."
                            + " On Kubernetes, name the namespace: aionctl -n prj backup");
        }
        String configuredDir = readProperty(settingsFile, "aion.service-broker.services-dir");
        return new DeviceFolders(
                home,
                serversDir,
                home.resolve(configuredDir.isEmpty() ? "config" : configuredDir).normalize(),
                settingsFile);
    }

    /**
     * Returns the target folders for restoring the systemd service. The settings go to a staging file, which
     * {@code aion restore} installs as root.
     */
    public static DeviceFolders ofSystemd(Path home) {
        Path serversDir = home.resolve("servers");
        return new DeviceFolders(home, serversDir, home.resolve("config"), serversDir.resolve("restored.properties"));
    }

    /** Returns the target folders for restoring into a state folder of {@code aion run}. */
    public static DeviceFolders ofRunCommand(Path stateDir) {
        return new DeviceFolders(
                stateDir.resolve("home"),
                stateDir,
                stateDir.resolve("services"),
                stateDir.resolve("restored.properties"));
    }

    /**
     * Returns a file's entry name in a backup. A file in the home gets the prefix {@code home/}, and a file in the
     * services folder the prefix {@code services/}. Any other file gets {@code elsewhere/} and its absolute path.
     *
     * <p>Under systemd, where {@code servers} is inside the home, a services folder outside the home counts as
     * elsewhere. It must be restored to the same absolute path, because the settings file refers to that path.
     */
    String entryName(Path file) {
        if (file.startsWith(home)) {
            return "home/" + home.relativize(file);
        }
        return file.startsWith(servicesDir) && !serversDir.startsWith(home)
                ? "services/" + servicesDir.relativize(file)
                : "elsewhere" + file;
    }

    /** Returns the path to which a backup entry is restored. */
    Path pathOf(String name) throws IOException {
        if (name.equals(SETTINGS_ENTRY)) {
            return settingsFile;
        }
        String[] segments = name.split("/", 2);
        Path root = Map.of("home", home, "servers", serversDir, "services", servicesDir, "elsewhere", Path.of("/"))
                .get(segments[0]);
        if (root == null
                || segments.length < 2
                || Stream.of(name.split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)) {
            throw new IOException("'" + name + "' is not a valid name for a file in a backup");
        }
        // Pods use neither the "elsewhere" entries nor the embedded log store, so set both aside.
        boolean isUnused =
                cluster.isPresent() && (name.startsWith("elsewhere/") || name.startsWith(Backup.LOG_STORE_PART));
        return isUnused ? home.resolve(UNUSED_FILES_FOLDER, name) : root.resolve(segments[1]);
    }

    /** Returns whether this is a pod whose Redis is the user's. */
    boolean hasExternalRedis() {
        return cluster.filter(Cluster::hasExternalRedis).isPresent();
    }

    /** Returns the address of {@code redis} or {@code mongodb}, or empty if a backup leaves that server to the user. */
    Optional<URI> ownServerUrl(String server) throws IOException {
        if (cluster.isPresent()) {
            // The export knows neither Sentinel nor a company's CA.
            return cluster.map(Cluster::redis)
                    .filter(url -> server.equals("redis")
                            && !String.valueOf(url.getScheme()).endsWith("-sentinel")
                            && !String.valueOf(url.getQuery()).contains("cacertfile="));
        }
        String url = readProperty(serversDir.resolve("aion.properties"), "aion." + server + ".url");
        // The file "provider" records where each server comes from, with Redis under the key "servers". The value
        // "environment" means that the user supplies the server.
        String provider = readProperty(serversDir.resolve("provider"), server.equals("redis") ? "servers" : server);
        return url.isEmpty() || provider.equals("environment") ? Optional.empty() : Optional.of(URI.create(url));
    }

    static Path parent(Path path) {
        return path.resolve("..").normalize();
    }

    /** Lists a folder sorted by name. Returns an empty list if the path is not a folder. */
    static List<Path> listSorted(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** Returns a value from a properties file, or an empty string if the file or the key is missing. */
    static String readProperty(Path file, String key) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        } catch (NoSuchFileException e) {
            return "";
        }
        return properties.getProperty(key, "").strip();
    }
}
