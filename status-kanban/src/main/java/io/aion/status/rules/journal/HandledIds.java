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
    private static final int SLOTS = 2_000;

    private static final int ID_LENGTH = 36;
    private static final int AFTER_TIME = 14;
    private static final int ORDINAL = ID_LENGTH - 2;
    private static final String BATCH = "batch ";

    private record Entry(long slot, long bits) {}

    private final Map<Long, String> ring = new HashMap<>();
    private final Map<String, Entry> entries = new HashMap<>();
    // The number of slots ever filled, which determines the next slot.
    long count;

    /** Restores a slot from the result of {@link #stored}. */
    void restore(long slot, String stored) {
        boolean batch = stored.matches(BATCH + ".{20}=[0-9a-f]{16}");
        String key = batch ? stored.substring(0, stored.lastIndexOf('=')) : stored;
        ring.put(slot, key);
        entries.put(
                key, new Entry(slot, batch ? HexFormat.fromHexDigitsToLong(stored.substring(key.length() + 1)) : 0));
    }

    /** Serializes a slot: an ID, {@code batch <shared part>=<bits in hex>}, or an empty string if it is unused. */
    String stored(long slot) {
        String key = ring.getOrDefault(slot, "");
        Entry entry = entries.get(key);
        return entry == null
                ? ""
                : entry.bits() == 0 ? key : key + "=" + HexFormat.of().toHexDigits(entry.bits());
    }

    /** Returns whether the kanban was handled. It may have come in a batch then and alone now, or the other way round. */
    boolean contains(String id) {
        return entries.containsKey(id)
                || (bit(id) != 0 && entries.get(batchOf(id)) instanceof Entry batch && (batch.bits() & bit(id)) != 0);
    }

    /** Adds an ID, and returns the slot that has changed. */
    long add(String id, boolean batched) {
        long bit = batched ? bit(id) : 0;
        String key = bit == 0 ? id : batchOf(id);
        Entry entry = entries.get(key);
        if (entry == null) {
            entry = new Entry(count++ % SLOTS, 0);
            entries.remove(ring.put(entry.slot(), key));
        }
        entries.put(key, new Entry(entry.slot(), entry.bits() | bit));
        return entry.slot();
    }

    void remove(String id) {
        if (entries.remove(id) == null && bit(id) != 0) {
            entries.computeIfPresent(batchOf(id), (_, batch) -> new Entry(batch.slot(), batch.bits() & ~bit(id)));
        }
    }

    private static String batchOf(String id) {
        return BATCH + id.substring(AFTER_TIME, ORDINAL);
    }

    /** Returns the bit mask for the ID's ordinal, or 0 for an ID that cannot belong to a batch. */
    private static long bit(String id) {
        int ordinal = id.length() == ID_LENGTH
                ? (Character.digit(id.charAt(ORDINAL), 16) << 4) | Character.digit(id.charAt(ORDINAL + 1), 16)
                : -1;
        return ordinal >= 0 && ordinal < Long.SIZE ? 1L << ordinal : 0;
    }
}
