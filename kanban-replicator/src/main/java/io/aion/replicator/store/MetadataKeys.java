package io.aion.replicator.store;

import io.aion.topology.Names;

/**
 * Keys of metadata as names of fields. MongoDB gives {@code .} and a leading {@code $} a meaning and takes no NUL; these
 * and {@code %} itself are written as {@code %} and two hexadecimal digits, and the empty key as a single {@code %}.
 */
public final class MetadataKeys {

    private static final String EMPTY = "%";

    private MetadataKeys() {}

    /** The name of the field for a key. */
    public static String escape(String key) {
        if (key.isEmpty()) {
            return EMPTY;
        }
        String name = key.replace("%", "%25").replace(".", "%2E").replace("\0", "%00");
        return name.startsWith("$") ? "%24" + name.substring(1) : name;
    }

    /** The key that {@link #escape} was given; what is no escape stays as it is. */
    public static String unescape(String name) {
        return name.equals(EMPTY) ? "" : Names.unescape(name);
    }

    /**
     * The path of a field in a document for a path of keys with dots between them; a dot within a key is written
     * {@code %2E}.
     */
    public static String path(String path) {
        StringBuilder out = new StringBuilder();
        for (String key : path.split("\\.", -1)) {
            out.append(out.isEmpty() ? "" : ".").append(escape(unescape(key)));
        }
        return out.toString();
    }
}
