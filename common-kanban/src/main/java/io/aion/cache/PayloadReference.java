package io.aion.cache;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The location of a payload, which is binary data stored outside its kanban. The reference travels in the kanban's
 * metadata. Validation ensures that it can name only a payload, and no other cache key or file.
 *
 * @param place the storage, cache or file; called {@code in} in the metadata
 * @param of the owner: the instance that wrote the payload, {@code <service>_<number>}
 * @param key the payload's unique ID, a UUIDv7
 * @param bytes the size in bytes
 * @param readers the number of microservices that must handle the payload before it is deleted
 */
public record PayloadReference(Place place, String of, String key, long bytes, int readers) implements Payload {

    private static final int MAX_OWNER_BYTES = 255;
    private static final Pattern UUID_V7_PATTERN =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");

    /**
     * Validates the components.
     *
     * @throws BadReference naming the invalid component
     */
    public PayloadReference {
        // The instance name becomes a folder name, so it must be a single path segment.
        if (of.isEmpty()
                || of.equals(".")
                || of.equals("..")
                || of.indexOf('/') >= 0
                || of.indexOf('\0') >= 0
                || of.getBytes(StandardCharsets.UTF_8).length > MAX_OWNER_BYTES) {
            throw new BadReference("the field 'of' is not an instance name");
        }
        if (!UUID_V7_PATTERN.matcher(key).matches()) {
            throw new BadReference("the field 'key' is not a UUIDv7 in lower case");
        }
        if (bytes < 0 || bytes > MAX_BYTES) {
            throw new BadReference("the field 'bytes' is " + bytes + ", but must be 0 to " + MAX_BYTES);
        }
        if (readers < 1 || readers > MAX_READERS) {
            throw new BadReference("the field 'readers' is " + readers + ", but must be 1 to " + MAX_READERS);
        }
    }

    /**
     * Parses a reference from its JSON object in the metadata. An absent {@code readers} means 1.
     *
     * @throws BadReference if the value is malformed
     */
    static PayloadReference fromMetadata(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> members)) {
            throw new BadReference("it is not an object");
        }
        return new PayloadReference(
                parsePlace(members.get("in")),
                readString(members, "of"),
                readString(members, "key"),
                readInteger(members.get("bytes"), "bytes"),
                // Clamp before the cast, so that an out-of-range count stays invalid instead of overflowing.
                members.containsKey("readers")
                        ? (int) Math.max(0, Math.min(readInteger(members.get("readers"), "readers"), Integer.MAX_VALUE))
                        : 1);
    }

    /** Converts the reference to a metadata value. */
    Map<String, Object> toMetadata() {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put("in", place.wireName());
        members.put("of", of);
        members.put("key", key);
        members.put("bytes", bytes);
        members.put("readers", (long) readers);
        return members;
    }

    /** Returns a copy with another place. */
    PayloadReference withPlace(Place newPlace) {
        return new PayloadReference(newPlace, of, key, bytes, readers);
    }

    String cacheKey() {
        return "aion:payload:" + of + ":" + key;
    }

    /** Returns a string that identifies the payload, regardless of size and readers. */
    String identity() {
        return place.wireName() + " " + key + " " + of;
    }

    private static Place parsePlace(@Nullable Object wireName) {
        for (Place place : Place.values()) {
            if (place.wireName().equals(wireName)) {
                return place;
            }
        }
        throw new BadReference("the field 'in' must be 'cache' or 'file'");
    }

    private static String readString(Map<?, ?> members, String name) {
        return Optional.ofNullable(members.get(name))
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .orElseThrow(() -> new BadReference("the field '" + name + "' is not text"));
    }

    /** Reads an integer. Also accepts a value such as 5.0, which some languages write for integers. */
    private static long readInteger(@Nullable Object value, String name) {
        if (value instanceof Long || (value instanceof Double number && number == Math.rint(number))) {
            return ((Number) value).longValue();
        }
        throw new BadReference("the field '" + name + "' is not a whole number");
    }
}
