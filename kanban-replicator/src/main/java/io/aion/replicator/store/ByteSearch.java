package io.aion.replicator.store;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Prefilters kanban by searching their raw BSON for any of the given strings. Never accepts a receipt. A receipt is a
 * log entry without metadata, which records that a handler finished without an output.
 */
final class ByteSearch {

    private final byte[][] texts;

    /**
     * Marks the byte pairs that occur in the texts. The search checks one pair every {@code stride} bytes. The stride
     * is one less than the length of the shortest text, so every occurrence of a text includes a checked pair.
     */
    private final boolean[] isPairInTexts = new boolean[1 << 16];

    private int stride = Integer.MAX_VALUE;

    ByteSearch(List<String> searchTexts) {
        texts = searchTexts.stream()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        for (byte[] text : texts) {
            stride = Math.min(stride, text.length - 1);
            for (int i = 0; i < text.length - 1; i++) {
                isPairInTexts[pairIndex(text, i)] = true;
            }
        }
    }

    /** Returns whether the BSON document between the two offsets may match. */
    boolean accepts(byte[] data, int from, int to) {
        // Reject a document that ends with "priorSuccess": true, whose last bytes are 's', 0, 1 and 0. Only receipts
        // and other documents without metadata end that way.
        if (data[to - 2] == 1 && data[to - 4] == 's') {
            return false;
        }
        for (int offset = from + stride; stride > 0 && offset < to - 1; offset += stride) {
            if (isPairInTexts[pairIndex(data, offset)] && hasTextStartingNear(data, offset, to)) {
                return true;
            }
        }
        // A text of fewer than two bytes has no pair to search for, so every kanban may match.
        return stride <= 0;
    }

    /** Returns whether one of the texts starts within the stride that ends at {@code offset}. */
    private boolean hasTextStartingNear(byte[] data, int offset, int to) {
        for (byte[] text : texts) {
            for (int start = offset - stride + 1; start <= offset && start + text.length <= to; start++) {
                for (int i = text.length - 1; data[start + i] == text[i]; i--) {
                    if (i == 0) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Returns a 16-bit index for the two bytes at the offset. */
    private static int pairIndex(byte[] bytes, int offset) {
        return (char) ((bytes[offset] << 8) ^ bytes[offset + 1]);
    }
}
