package io.aion.status.rules.journal;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Remembers which kanban a rule (a built-in processing step) has recently handled, so that it recognizes a redelivery.
 * The IDs are in a ring buffer with one slot per RabbitMQ message.
 *
 * <p>A message is a single kanban, or a {@link io.aion.messaging.message.ReadingBatch} of up to 64. Each ID in a batch
 * has three parts: a timestamp, a part that the whole batch shares, and the ordinal. The ordinal is the kanban's
 * position in the batch, as two hex digits. A batch's slot holds the shared part and one bit per ordinal. The ring
 * therefore covers all unacknowledged messages, however large the batches are.
 */
final class HandledIds {
    /** No AION consumer has more unacknowledged messages than this, so no more are redelivered after a crash. */
    private static final int SLOT_COUNT = 2_000;

    private static final int ID_LENGTH = 36;
    private static final int SHARED_PART_OFFSET = 14;
    private static final int ORDINAL_OFFSET = ID_LENGTH - 2;
    private static final String BATCH_PREFIX = "batch ";

    /** A slot of the ring. {@code ordinalBits} marks the handled kanban of a batch, and is 0 for a single kanban. */
    private record Entry(long slot, long ordinalBits) {}

    private final Map<Long, String> keyBySlot = new HashMap<>();
    private final Map<String, Entry> entryByKey = new HashMap<>();
    // The number of slots ever filled, which determines the next slot.
    long filledSlotCount;

    /** Restores a slot from the result of {@link #serialize}. */
    void restore(long slot, String serialized) {
        boolean isBatch = serialized.matches(BATCH_PREFIX + ".{20}=[0-9a-f]{16}");
        String key = isBatch ? serialized.substring(0, serialized.lastIndexOf('=')) : serialized;
        keyBySlot.put(slot, key);
        entryByKey.put(
                key,
                new Entry(slot, isBatch ? HexFormat.fromHexDigitsToLong(serialized.substring(key.length() + 1)) : 0));
    }

    /** Serializes a slot: an ID, {@code batch <shared part>=<bits in hex>}, or an empty string if it is unused. */
    String serialize(long slot) {
        String key = keyBySlot.getOrDefault(slot, "");
        Entry entry = entryByKey.get(key);
        return entry == null
                ? ""
                : entry.ordinalBits() == 0 ? key : key + "=" + HexFormat.of().toHexDigits(entry.ordinalBits());
    }

    /** Returns whether the kanban was handled. It is recognized whether it arrives alone or in a batch. */
    boolean contains(String id) {
        return entryByKey.containsKey(id)
                || (ordinalMask(id) != 0
                        && entryByKey.get(batchKey(id)) instanceof Entry batch
                        && (batch.ordinalBits() & ordinalMask(id)) != 0);
    }

    /** Adds an ID, and returns the slot that has changed. */
    long add(String id, boolean isBatched) {
        long mask = isBatched ? ordinalMask(id) : 0;
        String key = mask == 0 ? id : batchKey(id);
        Entry entry = entryByKey.get(key);
        if (entry == null) {
            entry = new Entry(filledSlotCount++ % SLOT_COUNT, 0);
            // Evict the key that occupied this slot before.
            entryByKey.remove(keyBySlot.put(entry.slot(), key));
        }
        entryByKey.put(key, new Entry(entry.slot(), entry.ordinalBits() | mask));
        return entry.slot();
    }

    void remove(String id) {
        if (entryByKey.remove(id) == null && ordinalMask(id) != 0) {
            entryByKey.computeIfPresent(
                    batchKey(id), (_, batch) -> new Entry(batch.slot(), batch.ordinalBits() & ~ordinalMask(id)));
        }
    }

    private static String batchKey(String id) {
        return BATCH_PREFIX + id.substring(SHARED_PART_OFFSET, ORDINAL_OFFSET);
    }

    /** Returns the bit mask for the ID's ordinal, or 0 for an ID that cannot belong to a batch. */
    private static long ordinalMask(String id) {
        int ordinal = id.length() == ID_LENGTH
                ? (Character.digit(id.charAt(ORDINAL_OFFSET), 16) << 4)
                        | Character.digit(id.charAt(ORDINAL_OFFSET + 1), 16)
                : -1;
        return ordinal >= 0 && ordinal < Long.SIZE ? 1L << ordinal : 0;
    }
}
