package io.aion.ctl.backup;

import io.aion.services.InstanceFolders;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.VariableExpansion;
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
final class BackupParts {

    /** Marks the name of a file or folder that a restore has replaced. */
    static final String REPLACED_MARKER = ".before-restore-";

    /**
     * The entries of AION's home folder that are not backed up as a whole. Other entries are backed up by default, so
     * folders that later versions of AION add are included automatically. {@link #partsInHome} has the exceptions, such
     * as hidden entries.
     */
    private static final Set<String> SKIPPED_ENTRIES = Set.of(
            "Data",
            "servers",
            "volumes",
            DeviceFolders.UNUSED_FILES_FOLDER,
            "run",
            "lock",
            "notices",
            "ready-made",
            "backups",
            "upgrades",
            "lost+found");

    private static final String SQLITE_URL_PREFIX = "sqlite:";

    private BackupParts() {}

    /** Returns the parts to back up. No part is nested in another. */
    static List<Path> select(DeviceFolders device, Consumer<String> onOmission) throws IOException {
        Set<Path> parts = new TreeSet<>(partsInHome(device.home()));
        if (!device.servicesDir().equals(device.home())) {
            for (Path entry : DeviceFolders.listSorted(device.servicesDir())) {
                // Skip the folder that contains the home. Also skip excluded and hidden entries, but keep Python's
                // .venv.
                if ((!isHidden(entry) || entry.endsWith(".venv"))
                        && !device.home().startsWith(entry)
                        && !isExcluded(entry)) {
                    parts.add(entry);
                }
            }
        }
        parts.addAll(sqliteDatabases(device, onOmission));
        return parts.stream()
                .filter(part -> parts.stream().noneMatch(other -> !other.equals(part) && part.startsWith(other)))
                .toList();
    }

    /**
     * Returns the existing parts inside the home. These include two subfolders of skipped entries: the Python packages
     * for built-in connectors, and the data-sweeper's state.
     */
    static List<Path> partsInHome(Path home) throws IOException {
        List<Path> parts = new ArrayList<>(List.of(home.resolve("ready-made/wheels"), home.resolve("Data/.sweeper")));
        for (Path entry : DeviceFolders.listSorted(home)) {
            // A folder that contains "volumes" is the home of another AION, on Kubernetes.
            if (!isHidden(entry)
                    && !SKIPPED_ENTRIES.contains(entry.getFileName().toString())
                    && !Files.exists(entry.resolve("volumes"))) {
                parts.add(entry);
            }
        }
        // Microservices keep their state in hidden entries of their instance's folder, such as Data/camera_1.
        for (Path instance : DeviceFolders.listSorted(home.resolve("Data"))) {
            if (InstanceFolders.isInstanceFolder(instance.getFileName().toString())) {
                DeviceFolders.listSorted(instance).stream()
                        .filter(entry -> InstanceFolders.isHiddenEntry(
                                entry.getFileName().toString()))
                        .forEach(parts::add);
            }
        }
        parts.removeIf(part -> !Files.exists(part) || isExcluded(part));
        return parts;
    }

    /**
     * Returns whether a file is never backed up: a file that a restore replaced, a backup, Python's bytecode cache, or
     * an auxiliary file of SQLite.
     */
    static boolean isExcluded(Path file) {
        String name = file.getFileName().toString();
        return name.contains(REPLACED_MARKER)
                || name.contains(BackupFolder.SUFFIX)
                || name.equals("__pycache__")
                || SqliteCopy.isAuxiliaryFile(file);
    }

    /**
     * Returns the SQLite files that built-in connectors (ready-mades) are configured to use. Reports a missing file as
     * an omission, except for a microservice with a {@code targetNode}, which may run on another machine.
     */
    private static List<Path> sqliteDatabases(DeviceFolders device, Consumer<String> onOmission) throws IOException {
        ServicesFile file = new ServicesFileRevisions(device).fileInEffect();
        List<Path> databases = new ArrayList<>();
        for (Microservice service : file.microservices().values()) {
            String url = service.scalarSettings().getOrDefault("url", "");
            for (int instanceNumber = 1; instanceNumber <= service.scale(); instanceNumber++) {
                String expandedUrl =
                        VariableExpansion.expand(url, instanceVariables(device, file, service, instanceNumber));
                if (!expandedUrl.startsWith(SQLITE_URL_PREFIX)) {
                    continue;
                }
                Path database = device.home()
                        .resolve("Data", service.name() + "_" + instanceNumber)
                        .resolve(expandedUrl
                                .substring(SQLITE_URL_PREFIX.length())
                                .replaceFirst("^//", ""))
                        .normalize();
                if (Files.exists(database)) {
                    databases.add(database);
                } else if (service.targetNode().isEmpty()) {
                    onOmission.accept("the database of " + service.name() + ": there is no file " + database);
                }
            }
        }
        return databases;
    }

    /** Returns the environment variables of an instance, which its database URL may refer to. */
    private static Map<String, String> instanceVariables(
            DeviceFolders device, ServicesFile file, Microservice service, int instanceNumber) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "AION_HOME", device.home().toString(),
                "AION_SERVICES_DIR", device.servicesDir().toString(),
                "DEVICE_NAME", file.deviceName(),
                "SERVICE_NAME", service.name(),
                "MS_NUMBER", Integer.toString(instanceNumber)));
        service.env().forEach((name, value) -> variables.put(name, VariableExpansion.expand(value, variables)));
        return variables;
    }

    private static boolean isHidden(Path file) {
        return file.getFileName().toString().startsWith(".");
    }
}
