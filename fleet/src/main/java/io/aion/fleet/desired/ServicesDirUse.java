package io.aion.fleet.desired;

import java.util.List;

/**
 * What a file takes from {@code AION_SERVICES_DIR}. If a client does not upload these, it can warn where they lie
 * beside the user's own file, in another folder.
 *
 * @param folder the value of that variable; empty where the file takes nothing from it
 * @param paths relative to the folder, in the order of the file
 * @param missing those that a {@code command} of this device names, and that the folder lacks
 */
public record ServicesDirUse(String folder, List<String> paths, List<String> missing) {

    static final ServicesDirUse NONE = new ServicesDirUse("", List.of(), List.of());

    public ServicesDirUse {
        paths = List.copyOf(paths);
        missing = List.copyOf(missing);
    }
}
