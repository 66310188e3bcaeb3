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
 * @param servers the state folder of {@code scripts/servers}, which runs Redis and the other servers that AION needs.
 *     It is inside the home for the systemd service, and the home's parent for {@code aion run}
 * @param services {@code AION_SERVICES_DIR}, the folder with the programs and other files that services.yml refers to
 * @param settings the systemd service's {@code aion.properties}, which need not exist
 * @param cluster the cluster's details, if aionctl runs in a pod
 */
public record DeviceFolders(Path home, Path servers, Path services, Path settings, Optional<Cluster> cluster) {

    /** The entry name of the settings file in a backup. */
    static final String SETTINGS = "settings/aion.properties";

    /** The namespace in AION's Redis keys outside Kubernetes, and in every backup. */
    static final String DEFAULT_NAMESPACE = "default";

    /** The subfolder of a cluster's home for restored files that have no use on Kubernetes. */
    public static final String UNUSED = "restored-unused";

    /** The namespace and Redis address, from the pod's environment variables. */
    public record Cluster(String namespace, URI redis) {}

    private DeviceFolders(Path home, Path servers, Path services, Path settings) {
        this(home, servers, services, settings, Optional.empty());
    }

    /** Returns the folders of an AION on Kubernetes, as seen from a pod that mounts the whole home. */
    public static DeviceFolders ofCluster(Path home, Cluster cluster) {
        return new DeviceFolders(
                home,
                home.resolve("volumes"),
                home.resolve("config"),
                home.resolve(UNUSED, SETTINGS),
                Optional.of(cluster));
    }

    /** Returns the namespace that appears in AION's Redis keys. */
    public String namespace() {
        return cluster.map(Cluster::namespace).orElse(DEFAULT_NAMESPACE);
    }

    /** Detects the folders of the existing installation with this home. */
    public static DeviceFolders existing(Path home, Path settings) throws IOException {
        Path state = home.resolve("..").normalize();
        // This file marks a state folder of `aion run`. Without it, the home belongs to the systemd service.
        if (Files.exists(state.resolve("services-dir"))) {
            Path services =
                    Path.of(Files.readString(state.resolve("services-dir")).stripTrailing());
            return new DeviceFolders(home, state, services, state.resolve("restored.properties"));
        }
        Path servers = home.resolve("servers");
        if (!Files.isReadable(servers.resolve("aion.properties"))) {
            throw new IOException("this user can read no device in " + home + ". Use sudo on the device itself, or set"
                    + " AION_HOME. On Kubernetes, name the namespace: aionctl -n prj backup");
        }
        String configured = property(settings, "aion.service-broker.services-dir");
        return new DeviceFolders(
                home,
                servers,
                home.resolve(configured.isEmpty() ? "config" : configured).normalize(),
                settings);
    }

    /**
     * Returns the target folders for restoring the systemd service. The settings go to a staging file, which
     * {@code aion restore} installs as root.
     */
    public static DeviceFolders ofService(Path home) {
        Path servers = home.resolve("servers");
        return new DeviceFolders(home, servers, home.resolve("config"), servers.resolve("restored.properties"));
    }

    /** Returns the target folders for restoring into a state folder of {@code aion run}. */
    public static DeviceFolders ofRun(Path state) {
        return new DeviceFolders(
                state.resolve("home"), state, state.resolve("services"), state.resolve("restored.properties"));
    }

    /**
     * Returns a file's entry name in a backup. A file in the home gets the prefix {@code home/}, and a file in the
     * services folder the prefix {@code services/}. Any other file gets {@code elsewhere/} and its absolute path.
     *
     * <p>Under systemd, where {@code servers} is inside the home, a services folder outside the home counts as
     * elsewhere. It must be restored to the same absolute path, because the settings file refers to that path.
     */
    String name(Path file) {
        if (file.startsWith(home)) {
            return "home/" + home.relativize(file);
        }
        return file.startsWith(services) && !servers.startsWith(home)
                ? "services/" + services.relativize(file)
                : "elsewhere" + file;
    }

    /** Returns the path to which a backup entry is restored. */
    Path path(String name) throws IOException {
        if (name.equals(SETTINGS)) {
            return settings;
        }
        String[] segments = name.split("/", 2);
        Path root = Map.of("home", home, "servers", servers, "services", services, "elsewhere", Path.of("/"))
                .get(segments[0]);
        if (root == null
                || segments.length < 2
                || Stream.of(name.split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)) {
            throw new IOException("'" + name + "' is not the name of a file in a backup");
        }
        // Pods use neither files outside the home nor the embedded log store, so set those aside.
        boolean unused = cluster.isPresent() && (name.startsWith("elsewhere/") || name.startsWith(Backup.STORE));
        return unused ? home.resolve(UNUSED, name) : root.resolve(segments[1]);
    }

    /** Returns the address of {@code redis} or {@code mongodb}, or empty if AION does not run that server itself. */
    Optional<URI> ownServer(String server) throws IOException {
        if (cluster.isPresent()) {
            return cluster.map(Cluster::redis).filter(_ -> server.equals("redis"));
        }
        String url = property(servers.resolve("aion.properties"), "aion." + server + ".url");
        // The file "provider" records where each server comes from, with Redis under the key "servers". The value
        // "environment" means that the user supplies the server.
        String provider = property(servers.resolve("provider"), server.equals("redis") ? "servers" : server);
        return url.isEmpty() || provider.equals("environment") ? Optional.empty() : Optional.of(URI.create(url));
    }

    static Path parent(Path path) {
        return path.resolve("..").normalize();
    }

    /** Lists a folder sorted by name. Returns an empty list if the path is not a folder. */
    static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    /** Returns a value from a properties file, or an empty string if the file or the key is missing. */
    static String property(Path file, String key) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        } catch (NoSuchFileException e) {
            return "";
        }
        return properties.getProperty(key, "").strip();
    }
}
