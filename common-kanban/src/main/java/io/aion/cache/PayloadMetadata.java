package io.aion.cache;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the payload references in a kanban's metadata. A payload is binary data that is stored outside the
 * kanban. The metadata key {@value #METADATA_KEY} holds an object that maps each payload's name to its reference. "Raw
 * references" means that object before validation.
 */
final class PayloadMetadata {

    static final String METADATA_KEY = "aion-payloads";

    private static final Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private PayloadMetadata() {}

    /** Returns the raw references, or null if the kanban has no payloads. */
    static @Nullable Object rawReferences(Kanban kanban) {
        return kanban.metadata().get(METADATA_KEY);
    }

    /**
     * Returns the reference with the given name.
     *
     * @throws IllegalArgumentException if the kanban has no such payload
     * @throws BadReference if the reference is malformed
     */
    static PayloadReference get(Kanban kanban, String name) {
        Map<?, ?> rawByName = asMap(rawReferences(kanban));
        if (!rawByName.containsKey(name)) {
            throw new IllegalArgumentException(
                    "the kanban has no payload '" + name + "'. Its payloads are " + rawByName.keySet());
        }
        return parseReference(name, rawByName);
    }

    /**
     * Returns all references by name, in order.
     *
     * @throws BadReference if a reference is malformed
     */
    static Map<String, PayloadReference> allReferences(Kanban kanban) {
        Map<?, ?> rawByName = asMap(rawReferences(kanban));
        Map<String, PayloadReference> references = new LinkedHashMap<>();
        rawByName
                .keySet()
                .forEach(name -> references.put(String.valueOf(name), parseReference(String.valueOf(name), rawByName)));
        return references;
    }

    /**
     * Returns a copy of the kanban with additional references, which replace any with the same name.
     *
     * @throws BadKanban if there are too many payloads or a name is invalid
     */
    static Kanban withReferences(Kanban kanban, Map<String, PayloadReference> added) {
        Map<String, Object> merged = new LinkedHashMap<>();
        added.forEach((name, ref) -> merged.put(name, ref.toMetadata()));
        asMap(rawReferences(kanban)).forEach((name, value) -> merged.putIfAbsent(String.valueOf(name), value));
        for (String name : added.keySet()) {
            if (!NAME_PATTERN.matcher(name).matches()) {
                throw new BadKanban("the payload name '" + name
                        + "' is not valid; use 1 to 64 letters, digits, dots, underscores and hyphens");
            }
        }
        if (merged.size() > Payload.MAX_COUNT) {
            throw new BadKanban("a kanban can have " + Payload.MAX_COUNT + " payloads at most, not " + merged.size()
                    + "; combine several into one");
        }
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(kanban.metadata());
        metadata.put(METADATA_KEY, merged);
        return kanban.withMetadata(metadata);
    }

    private static PayloadReference parseReference(String name, Map<?, ?> rawByName) {
        try {
            if (rawByName.size() > Payload.MAX_COUNT) {
                throw new BadReference(
                        "a kanban can have " + Payload.MAX_COUNT + " payloads at most, not " + rawByName.size());
            }
            if (!NAME_PATTERN.matcher(name).matches()) {
                throw new BadReference("its name is not valid");
            }
            return PayloadReference.fromMetadata(rawByName.get(name));
        } catch (BadReference e) {
            throw e.forPayload(name);
        }
    }

    /** Returns the valid references. A malformed reference is reported only when its payload is read. */
    static Map<String, PayloadReference> validReferences(@Nullable Object raw) {
        Map<String, PayloadReference> references = new LinkedHashMap<>();
        Map<?, ?> rawByName = asMap(raw);
        for (Object name : rawByName.keySet()) {
            try {
                references.put(String.valueOf(name), parseReference(String.valueOf(name), rawByName));
            } catch (BadReference ignored) {
                // Leave out a malformed reference, because callers delete the payloads that this method returns.
            }
        }
        return references;
    }

    /**
     * Rewrites the references after the payloads were copied to files of the given instance. Returns the new
     * {@value #METADATA_KEY} entry, or an empty map if the kanban has no payloads. Malformed references and unknown
     * fields stay unchanged.
     */
    static Map<String, Object> relocateToFiles(String instance, Kanban kanban, IntUnaryOperator readers) {
        Map<?, ?> rawByName = asMap(rawReferences(kanban));
        if (rawByName.isEmpty()) {
            return Map.of();
        }
        Map<String, @Nullable Object> relocated = new LinkedHashMap<>();
        rawByName.forEach((name, value) -> relocated.put(String.valueOf(name), value));
        validReferences(rawByName).forEach((name, reference) -> {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            asMap(rawByName.get(name)).forEach((member, value) -> members.put(String.valueOf(member), value));
            // In a reference, "in" is the place and "of" is the owning instance.
            members.put("in", Place.FILE.wireName());
            members.put("of", instance);
            // The connectors count only the receivers of the original frame, also in release 0.2.0.
            int count = kanban.metadata().containsKey("camera") ? 1 : reference.readers();
            members.put("readers", (long) readers.applyAsInt(count));
            relocated.put(name, members);
        });
        return Map.of(METADATA_KEY, relocated);
    }

    /** Treats a value that is not a JSON object as absent. */
    private static Map<?, ?> asMap(@Nullable Object raw) {
        return raw instanceof Map<?, ?> map ? map : Map.of();
    }
}
