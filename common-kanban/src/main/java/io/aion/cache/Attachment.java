package io.aion.cache;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing kanban with its validated payloads. A payload is binary data that is stored in the cache or in a file,
 * while the kanban carries only a reference. Each payload is either new and must be written, or forwarded from a
 * received kanban. This class performs no I/O.
 */
public final class Attachment {

    private final Kanban baseKanban;
    private final Map<String, PayloadReference> references;
    private final Map<String, NewPayload> newPayloads;

    private Attachment(
            Kanban baseKanban, Map<String, PayloadReference> references, Map<String, NewPayload> newPayloads) {
        this.baseKanban = baseKanban;
        this.references = references;
        this.newPayloads = newPayloads;
    }

    /**
     * Validates the payloads and attaches them to the kanban.
     *
     * @param owner the instance that writes the payloads, {@code <service>_<number>}
     * @param cacheLimitBytes the size in bytes up to which a payload goes to the cache by default
     * @throws BadKanban if a payload's name, size or reader count is invalid, or there are too many payloads
     */
    public static Attachment of(
            Kanban kanban, Map<String, ? extends Payload> payloads, String owner, int cacheLimitBytes, Clock clock) {
        Map<String, PayloadReference> references = new LinkedHashMap<>();
        Map<String, NewPayload> newPayloads = new LinkedHashMap<>();
        payloads.forEach((name, payload) -> {
            if (payload instanceof NewPayload newPayload) {
                newPayloads.put(name, newPayload);
                references.put(name, planReference(name, newPayload, owner, cacheLimitBytes, clock));
            } else {
                references.put(name, (PayloadReference) payload);
            }
        });
        Attachment attachment = new Attachment(kanban, references, newPayloads);
        // Building the kanban validates the names and the number of the payloads.
        Kanban unused = attachment.kanban();
        return attachment;
    }

    /**
     * Returns a copy whose payloads have a reader for each receiver. A forwarded payload with several readers keeps its
     * count, because other kanban carry the same count.
     */
    Attachment forReceivers(int count) {
        Map<String, PayloadReference> raised = new LinkedHashMap<>(references);
        PayloadMetadata.validReferences(PayloadMetadata.rawReferences(kanban())).forEach((name, ref) -> {
            if (ref.readers() < count && (ref.readers() == 1 || newPayloads.containsKey(name))) {
                raised.put(name, new PayloadReference(ref.place(), ref.of(), ref.key(), ref.bytes(), count));
            }
        });
        return new Attachment(baseKanban, raised, newPayloads);
    }

    /** Returns the kanban with the payload references in its metadata. */
    public Kanban kanban() {
        return references.isEmpty() ? baseKanban : PayloadMetadata.withReferences(baseKanban, references);
    }

    /** Returns all payloads of the kanban, both new and forwarded. */
    public Map<String, Payload> payloads() {
        Map<String, Payload> all =
                new LinkedHashMap<>(PayloadMetadata.validReferences(PayloadMetadata.rawReferences(kanban())));
        all.putAll(newPayloads);
        return all;
    }

    /** Returns whether there are new payloads to write. */
    public boolean hasBytes() {
        return !newPayloads.isEmpty();
    }

    /**
     * Writes the new payloads, and returns a copy with their final references.
     *
     * @param write writes a payload, given its planned reference, and returns the actual reference
     */
    Attachment write(BiFunction<PayloadReference, NewPayload, PayloadReference> write) {
        Map<String, PayloadReference> writtenReferences = new LinkedHashMap<>(references);
        newPayloads.forEach((name, payload) ->
                writtenReferences.computeIfPresent(name, (key, planned) -> write.apply(planned, payload)));
        return new Attachment(baseKanban, writtenReferences, newPayloads);
    }

    /** Returns the references of the new payloads. */
    Iterable<PayloadReference> newReferences() {
        Map<String, PayloadReference> newReferences = new LinkedHashMap<>(references);
        newReferences.keySet().retainAll(newPayloads.keySet());
        return newReferences.values();
    }

    /** Chooses the storage for a payload of this size, unless the caller has chosen it. */
    static Place choosePlace(@Nullable Place requested, int size, int cacheLimitBytes) {
        if (requested != null) {
            return requested;
        }
        return cacheLimitBytes > 0 && size <= cacheLimitBytes ? Place.CACHE : Place.FILE;
    }

    private static PayloadReference planReference(
            String name, NewPayload payload, String owner, int cacheLimitBytes, Clock clock) {
        int size = payload.bytes().length;
        if (size > Payload.MAX_BYTES) {
            throw new BadKanban("the payload '" + name + "' has " + size + " bytes, the limit is " + Payload.MAX_BYTES
                    + "; write it to a file in dataPath, and list the file in fileList");
        }
        if (payload.place() == Place.CACHE && size > CacheSettings.MAX_VALUE) {
            throw new BadKanban("the payload '" + name + "' has " + size + " bytes, but the cache accepts "
                    + CacheSettings.MAX_VALUE
                    + " at most. Store the payload in a file, or leave its location unset so that AION chooses");
        }
        if (payload.readers() < 1 || payload.readers() > Payload.MAX_READERS) {
            throw new BadKanban("the payload '" + name + "' has " + payload.readers() + " readers, but must have 1 to "
                    + Payload.MAX_READERS
                    + ". Set 'readers' to the number of microservices that will handle the payload");
        }
        return new PayloadReference(
                choosePlace(payload.place(), size, cacheLimitBytes),
                owner,
                KanbanId.newFlowId(clock),
                size,
                payload.readers());
    }
}
