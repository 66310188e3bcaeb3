package io.aion.ctl.backup;

import io.aion.services.Expansion;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Selects the parts of a backup: the files and folders with a device's configuration and state. A restore replaces each
 * part as a whole.
 */
final class DeviceParts {

    /** Marks the name of a file or folder that a restore has replaced. */
    static final String REPLACED = ".before-restore-";

    /**
     * The entries of the home that are skipped, or only partly backed up. All other entries that are not hidden are
     * included, so that a folder that AION adds later is not forgotten.
     */
    private static final Set<String> SKIPPED_ENTRIES = Set.of(
            "Data",
            "servers",
            "volumes",
            DeviceFolders.UNUSED,
            "run",
            "lock",
            "notices",
            "ready-made",
            "backups",
            "upgrades",
            "lost+found");

    private static final String SQLITE = "sqlite:";

    private DeviceParts() {}

    /** Returns the parts to back up. No part is nested in another. */
    static List<Path> select(DeviceFolders device, Consumer<String> omitted) throws IOException {
        Set<Path> parts = new TreeSet<>(inHome(device.home()));
        if (!device.services().equals(device.home())) {
            for (Path entry : DeviceFolders.entries(device.services())) {
                // Skip hidden entries other than Python's .venv, and the folder that contains the home.
                if ((!isHidden(entry) || entry.endsWith(".venv"))
                        && !device.home().startsWith(entry)
                        && !isExcluded(entry)) {
                    parts.add(entry);
                }
            }
        }
        parts.addAll(databases(device, omitted));
        return parts.stream()
                .filter(part -> parts.stream().noneMatch(other -> !other.equals(part) && part.startsWith(other)))
                .toList();
    }

    static List<Path> inHome(Path home) throws IOException {
        List<Path> parts = new ArrayList<>(List.of(home.resolve("ready-made/wheels"), home.resolve("Data/.sweeper")));
        for (Path entry : DeviceFolders.entries(home)) {
            // A folder that contains "volumes" is the home of another AION, on Kubernetes.
            if (!isHidden(entry)
                    && !SKIPPED_ENTRIES.contains(entry.getFileName().toString())
                    && !Files.exists(entry.resolve("volumes"))) {
                parts.add(entry);
            }
        }
        // Microservices keep their state in hidden entries of their instance's folder, such as Data/camera_1.
        for (Path instance : DeviceFolders.entries(home.resolve("Data"))) {
            if (instance.getFileName().toString().matches("[^.].*_\\d+")) {
                DeviceFolders.entries(instance).stream()
                        .filter(DeviceParts::isHidden)
                        .forEach(parts::add);
            }
        }
        parts.removeIf(part -> !Files.exists(part) || isExcluded(part));
        return parts;
    }

    static boolean isExcluded(Path file) {
        String name = file.getFileName().toString();
        return name.contains(REPLACED)
                || name.contains(BackupFolder.SUFFIX)
                || name.equals("__pycache__")
                || SqliteCopy.isCompanion(file);
    }

    /**
     * Returns the SQLite files that built-in connectors (ready-mades) are configured to use. Reports a missing file as
     * an omission, except for a microservice with a {@code targetNode}, which may run on another machine.
     */
    private static List<Path> databases(DeviceFolders device, Consumer<String> omitted) throws IOException {
        ServicesFile file = new AppliedFiles(device).inEffect();
        List<Path> found = new ArrayList<>();
        for (Microservice service : file.microservices().values()) {
            String url = service.readyMade()
                    .map(config -> config.values().get("url"))
                    .orElse("");
            for (int number = 1; number <= service.scale(); number++) {
                String expanded = Expansion.expand(url, variables(device, file, service, number));
                if (!expanded.startsWith(SQLITE)) {
                    continue;
                }
                Path database = device.home()
                        .resolve("Data", service.name() + "_" + number)
                        .resolve(expanded.substring(SQLITE.length()).replaceFirst("^//", ""))
                        .normalize();
                if (Files.exists(database)) {
                    found.add(database);
                } else if (service.targetNode().isEmpty()) {
                    omitted.accept("the database of " + service.name() + ": there is no file " + database);
                }
            }
        }
        return found;
    }

    /** Returns the environment variables of an instance, which its database URL may refer to. */
    private static Map<String, String> variables(
            DeviceFolders device, ServicesFile file, Microservice service, int number) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "AION_HOME", device.home().toString(),
                "AION_SERVICES_DIR", device.services().toString(),
                "DEVICE_NAME", file.deviceName(),
                "SERVICE_NAME", service.name(),
                "MS_NUMBER", Integer.toString(number)));
        service.env().forEach((name, value) -> variables.put(name, Expansion.expand(value, variables)));
        return variables;
    }

    private static boolean isHidden(Path file) {
        return file.getFileName().toString().startsWith(".");
    }
}
