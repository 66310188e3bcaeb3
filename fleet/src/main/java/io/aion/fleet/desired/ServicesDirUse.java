package io.aion.fleet.desired;

import java.util.List;

/**
 * The paths that a services.yml needs in {@code AION_SERVICES_DIR}. A client that does not upload them can warn if the
 * user's copies are in another folder.
 *
 * @param folder the value of that variable; empty if the file needs nothing from it
 * @param paths the paths, relative to the folder: first those of the microservices, then those of the pages
 * @param missing the paths that a {@code command} on this device names, but that do not exist
 */
public record ServicesDirUse(String folder, List<String> paths, List<String> missing) {

    static final ServicesDirUse NONE = new ServicesDirUse("", List.of(), List.of());

    public ServicesDirUse {
        paths = List.copyOf(paths);
        missing = List.copyOf(missing);
    }
}
