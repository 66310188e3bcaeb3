package io.aion.services;

import io.aion.services.Microservice.VolumeMount;
import java.util.List;

/**
 * Parses and formats volumes in the notation of aion-core, AION's predecessor. The notation starts with the mount path:
 * {@code container:host[:propagation]}.
 */
public final class Volumes {

    static final List<String> PROPAGATIONS = List.of("None", "HostToContainer", "Bidirectional");

    private Volumes() {}

    /** Parses a text that {@code TextRules.VOLUME} accepts. */
    public static VolumeMount parse(String text) {
        String[] parts = text.split(":", -1);
        return new VolumeMount(parts[0], parts[1], parts.length > 2 ? parts[2] : "");
    }

    /** Formats a volume as in services.yml. */
    public static String format(VolumeMount volume) {
        String propagation = volume.propagation().isEmpty() ? "" : ":" + volume.propagation();
        return volume.container() + ":" + volume.host() + propagation;
    }

    /** Returns a specific reason why a text is not a valid volume, or an empty string if there is none. */
    public static String explainInvalid(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length < 2) {
            return "has no ':' between the path in the container and the path on the host";
        }
        if (parts.length > 3) {
            return "has " + (parts.length - 1) + " ':'; at most two are allowed";
        }
        if (!parts[0].startsWith("/")) {
            return "has a path in the container that does not begin with '/'";
        }
        if (!parts[1].startsWith("/")) {
            return "has a path on the host that does not begin with '/'";
        }
        if (parts.length == 3 && !PROPAGATIONS.contains(parts[2])) {
            String suggestion = Spelling.nearest(parts[2], PROPAGATIONS)
                    .map(propagation -> "; did you mean " + propagation + "?")
                    .orElse("");
            // "ro" and "rw" are Docker's access modes, which users may expect here.
            String hint = parts[2].matches("r[ow]") ? "; AION does not have this mode of Docker" : suggestion;
            return "has the propagation '" + parts[2] + "', which is not one of " + String.join(", ", PROPAGATIONS)
                    + hint;
        }
        return "";
    }
}
