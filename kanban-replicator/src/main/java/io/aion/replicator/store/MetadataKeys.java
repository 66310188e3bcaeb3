package io.aion.replicator.store;

import io.aion.topology.Names;

/**
 * Escapes metadata keys for use as MongoDB field names. MongoDB treats {@code .} and a leading {@code $} specially and
 * rejects NUL, so these characters and {@code %} itself are percent-encoded. The empty key is written as a single
 * {@code %}.
 */
public final class MetadataKeys {

    private static final String ESCAPED_EMPTY_KEY = "%";

    private MetadataKeys() {}

    /** Returns the field name for a metadata key. */
    public static String escape(String key) {
        if (key.isEmpty()) {
            return ESCAPED_EMPTY_KEY;
        }
        String name = key.replace("%", "%25").replace(".", "%2E").replace("\0", "%00");
        return name.startsWith("$") ? "%24" + name.substring(1) : name;
    }

    /** Reverses {@link #escape}. Invalid escape sequences are left unchanged. */
    public static String unescape(String name) {
        return name.equals(ESCAPED_EMPTY_KEY) ? "" : Names.unescape(name);
    }

    /**
     * Converts a dot-separated path of metadata keys to a field path. A dot within a key must be written as
     * {@code %2E}.
     */
    public static String toFieldPath(String path) {
        StringBuilder fieldPath = new StringBuilder();
        for (String key : path.split("\\.", -1)) {
            fieldPath.append(fieldPath.isEmpty() ? "" : ".").append(escape(unescape(key)));
        }
        return fieldPath.toString();
    }
}
