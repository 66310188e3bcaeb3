package io.aion.kanban;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Generates kanban IDs. The first kanban of a flow gets a UUIDv7 (RFC 9562, section 5.7), which sorts by time. An
 * output gets a UUIDv8 (section 5.8) derived from its parent. A handler that runs twice for one input thus produces the
 * same IDs, and receivers can drop the duplicates.
 */
public final class KanbanId {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int RANDOM_BYTES = 10;

    private KanbanId() {}

    /** Returns a new ID for the first kanban of a flow. */
    public static String newFlowId(Clock clock) {
        // Draw all random bytes in one call, which is the most expensive step.
        byte[] bytes = new byte[RANDOM_BYTES];
        RANDOM.nextBytes(bytes);
        ByteBuffer random = ByteBuffer.wrap(bytes);
        // Layout: 48 bits of time, version 7, 12 random bits; then the variant bits 10 and 62 random bits.
        long high = (clock.millis() << 16) | 0x7000L | (random.getShort() & 0x0FFFL);
        long low = (random.getLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low).toString();
    }

    /**
     * Derives the ID of an output deterministically.
     *
     * @param parentId the ID of the input kanban, or of the first input if there are several
     * @param instanceNumber the number of the service's instance
     * @param outputIndex the zero-based index of the output
     */
    public static String derive(String parentId, String service, int instanceNumber, int outputIndex) {
        MessageDigest digest = sha256();
        byte[] text = (parentId + '\0' + service + '\0' + instanceNumber + '\0' + outputIndex)
                .getBytes(StandardCharsets.UTF_8);
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(text));
        // Take the first 128 bits of the hash, and set version 8 and the variant bits 10.
        long high = (hash.getLong() & 0xFFFF_FFFF_FFFF_0FFFL) | 0x8000L;
        long low = (hash.getLong() & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L;
        return new UUID(high, low).toString();
    }

    /** Returns the start time of a flow in epoch milliseconds, or empty if its ID is not a UUIDv7. */
    public static OptionalLong timestampMillis(String flowId) {
        // The form is tttttttt-tttt-7..., where t is the timestamp. This runs for every logged kanban, and a regular
        // expression is slow with only the C1 compiler.
        boolean isV7 = flowId.length() == 36 && flowId.charAt(8) == '-' && flowId.startsWith("-7", 13);
        for (int i = 0; isV7 && i < 36; i++) {
            isV7 = HexFormat.isHexDigit(flowId.charAt(i)) || (flowId.charAt(i) == '-' && (i == 8 || i >= 13));
        }
        return isV7
                ? OptionalLong.of(
                        HexFormat.fromHexDigitsToLong(flowId, 0, 8) << 16 | HexFormat.fromHexDigits(flowId, 9, 13))
                : OptionalLong.empty();
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }
}
