package io.aion.cache;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the payload references in a kanban's metadata. A payload is binary data that is stored outside the
 * kanban. The metadata key {@value #MEMBER} holds an object that maps each payload's name to its reference. "Raw
 * references" means that object before validation.
 */
final class PayloadMetadata {

    static final String MEMBER = "aion-payloads";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private PayloadMetadata() {}

    /** Returns the raw references, or null if the kanban has no payloads. */
    static @Nullable Object raw(Kanban kanban) {
        return kanban.metadata().get(MEMBER);
    }

    /**
     * Returns the reference with the given name.
     *
     * @throws IllegalArgumentException if the kanban has no such payload
     * @throws BadReference if the reference is malformed
     */
    static PayloadReference get(Kanban kanban, String name) {
        Map<?, ?> all = asMap(raw(kanban));
        if (!all.containsKey(name)) {
            throw new IllegalArgumentException("the kanban has no payload '" + name + "'; it has " + all.keySet());
        }
        return read(name, all);
    }

    /**
     * Returns all references by name, in order.
     *
     * @throws BadReference if a reference is malformed
     */
    static Map<String, PayloadReference> all(Kanban kanban) {
        Map<?, ?> all = asMap(raw(kanban));
        Map<String, PayloadReference> read = new LinkedHashMap<>();
        all.keySet().forEach(name -> read.put(String.valueOf(name), read(String.valueOf(name), all)));
        return read;
    }

    /**
     * Returns the received payloads that no output forwards. Skips malformed references.
     *
     * @param received the raw references of the input
     * @param forwarded the {@link #identities} of the outputs' references
     */
    static List<PayloadReference> unused(@Nullable Object received, Set<String> forwarded) {
        return valid(received).values().stream()
                .filter(ref -> !forwarded.contains(ref.identity()))
                .distinct()
                .toList();
    }

    /** Returns the identities of the valid references. */
    static Set<String> identities(@Nullable Object raw) {
        return valid(raw).values().stream().map(PayloadReference::identity).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns a copy of the kanban with additional references, which replace any with the same name.
     *
     * @throws BadKanban if there are too many payloads or a name is invalid
     */
    static Kanban with(Kanban kanban, Map<String, PayloadReference> added) {
        Map<String, Object> all = new LinkedHashMap<>();
        added.forEach((name, ref) -> all.put(name, ref.toMetadata()));
        asMap(raw(kanban)).forEach((name, value) -> all.putIfAbsent(String.valueOf(name), value));
        for (String name : added.keySet()) {
            if (!NAME.matcher(name).matches()) {
                throw new BadKanban("a payload can't be called '" + name
                        + "': its name has 1 to 64 letters, digits, dots, underlines and hyphens");
            }
        }
        if (all.size() > Payload.MAX_COUNT) {
            throw new BadKanban("a kanban has " + Payload.MAX_COUNT + " payloads at most, not " + all.size()
                    + "; put several into one");
        }
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(kanban.metadata());
        metadata.put(MEMBER, all);
        return kanban.withMetadata(metadata);
    }

    private static PayloadReference read(String name, Map<?, ?> all) {
        try {
            if (all.size() > Payload.MAX_COUNT) {
                throw new BadReference("a kanban has " + Payload.MAX_COUNT + " payloads at most, not " + all.size());
            }
            if (!NAME.matcher(name).matches()) {
                throw new BadReference("this can't be its name");
            }
            return PayloadReference.read(all.get(name));
        } catch (BadReference e) {
            throw e.forPayload(name);
        }
    }

    /** Returns the valid references. A malformed reference is reported only when its payload is read. */
    static Map<String, PayloadReference> valid(@Nullable Object raw) {
        Map<String, PayloadReference> valid = new LinkedHashMap<>();
        Map<?, ?> all = asMap(raw);
        for (Object name : all.keySet()) {
            try {
                valid.put(String.valueOf(name), read(String.valueOf(name), all));
            } catch (BadReference ignored) {
                // Leave out a malformed reference, because callers delete the payloads that this method returns.
            }
        }
        return valid;
    }

    /**
     * Rewrites the references after the payloads were copied to files of the given instance. Returns the new
     * {@value #MEMBER} entry, or an empty map if the kanban has no payloads. Malformed references and unknown fields
     * stay unchanged.
     */
    static Map<String, Object> inFilesOf(String instance, Kanban kanban) {
        Map<?, ?> all = asMap(raw(kanban));
        if (all.isEmpty()) {
            return Map.of();
        }
        Map<String, @Nullable Object> moved = new LinkedHashMap<>();
        all.forEach((name, value) -> moved.put(String.valueOf(name), value));
        valid(all).forEach((name, reference) -> {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            asMap(all.get(name)).forEach((member, value) -> members.put(String.valueOf(member), value));
            // In a reference, "in" is the place and "of" is the owning instance.
            members.put("in", Place.FILE.wireName());
            members.put("of", instance);
            if (kanban.metadata().containsKey("camera")) {
                // The built-in camera connector sets "readers" to the number of services that receive its kanban. Only
                // one of those services reads this copy.
                members.put("readers", 1L);
            }
            moved.put(name, members);
        });
        return Map.of(MEMBER, moved);
    }

    /** Treats a value that is not a JSON object as absent. */
    private static Map<?, ?> asMap(@Nullable Object raw) {
        return raw instanceof Map<?, ?> map ? map : Map.of();
    }
}
