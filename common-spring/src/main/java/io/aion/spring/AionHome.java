package io.aion.spring;

import java.nio.file.Path;

/**
 * The layout of AION's home folder.
 *
 * @param root the home folder
 */
public record AionHome(Path root) {

    public AionHome {
        root = root.toAbsolutePath().normalize();
    }

    /** Returns the folder of {@code services.yml} and its revisions. */
    public Path config() {
        return root.resolve("config");
    }

    /** Returns the default path of services.yml. Use {@link ServicesView} to read the version in effect. */
    public Path servicesFile() {
        return config().resolve("services.yml");
    }

    /** Returns the folder of the files that kanban refer to. */
    public Path data() {
        return root.resolve("Data");
    }

    /** Returns the folder with this device's key and its trusted devices. */
    public Path devices() {
        return root.resolve("devices");
    }

    /** Returns the folder with the data of AION's web interface, such as its users. */
    public Path web() {
        return root.resolve("web");
    }

    /** Returns the file with the API token, which only its owner can read. */
    public Path tokenFile() {
        return root.resolve("token");
    }
}
