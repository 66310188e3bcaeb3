package io.aion.store;

import de.bwaldvogel.mongo.backend.Missing;
import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Encodes index keys as bytes whose unsigned order equals MongoDB's sort order. Each value starts with a type tag and
 * is self-delimiting, so a compound key is a concatenation. Documents, arrays and binary values support only equality
 * lookups.
 */
final class KeyBytes {

    private static final int NULL_TAG = 0x10;
    private static final int NUMBER_TAG = 0x20;
    private static final int STRING_TAG = 0x30;
    private static final int DOCUMENT_TAG = 0x40;
    private static final int LIST_TAG = 0x50;
    private static final int BINARY_TAG = 0x60;
    private static final int OBJECT_ID_TAG = 0x70;
    private static final int BOOLEAN_TAG = 0x80;
    private static final int INSTANT_TAG = 0x90;
    private static final int OTHER_TAG = 0xA0;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream(64);

    KeyBytes add(@Nullable Object value) {
        switch (value) {
            case null -> out.write(NULL_TAG);
            case Missing missing -> out.write(NULL_TAG);
            case Number number -> addNumber(number);
            case String text -> {
                out.write(STRING_TAG);
                addEscaped(text.getBytes(StandardCharsets.UTF_8));
            }
            case ObjectId id -> {
                out.write(OBJECT_ID_TAG);
                out.writeBytes(id.toByteArray());
            }
            case Boolean bool -> {
                out.write(BOOLEAN_TAG);
                out.write(bool ? 1 : 0);
            }
            case Instant instant -> {
                out.write(INSTANT_TAG);
                // Flipping the sign bit makes negative times sort first.
                addLong(instant.toEpochMilli() ^ Long.MIN_VALUE);
            }
            case BinData data -> {
                out.write(BINARY_TAG);
                addEscaped(data.getData());
            }
            case Document document -> {
                out.write(DOCUMENT_TAG);
                addBson(document);
            }
            case Collection<?> list -> {
                out.write(LIST_TAG);
                addBson(new Document("", list));
            }
            default -> {
                out.write(OTHER_TAG);
                addBson(new Document("", value));
            }
        }
        return this;
    }

    /**
     * Appends a document's position (its key in the collection), which keeps equal keys apart in a non-unique index.
     */
    KeyBytes addPosition(long position) {
        addLong(position);
        return this;
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    /** Returns an upper bound for all keys that start with the current prefix. */
    byte[] endOfPrefix() {
        out.write(0xFF);
        return out.toByteArray();
    }

    /** Returns an upper bound for the keys that continue the current prefix with this value's type. */
    byte[] endOfType(Object value) {
        out.write(typeTagOf(value) + 1);
        return out.toByteArray();
    }

    /** Returns a lower bound for the keys that continue the current prefix with this value's type. */
    byte[] startOfType(Object value) {
        out.write(typeTagOf(value));
        return out.toByteArray();
    }

    /** Returns whether the value's type supports range queries. */
    static boolean supportsRanges(@Nullable Object value) {
        return value instanceof Number
                || value instanceof String
                || value instanceof Instant
                || value instanceof ObjectId
                || value instanceof Boolean;
    }

    private static int typeTagOf(Object value) {
        return new KeyBytes().add(value).toBytes()[0] & 0xFF;
    }

    /**
     * Encodes a number as a double, with -0.0 as 0.0. Flipping all bits of a negative value, and the sign bit of any
     * other, makes the unsigned order equal the numeric order.
     */
    private void addNumber(Number number) {
        out.write(NUMBER_TAG);
        double value = number.doubleValue() == 0 ? 0.0 : number.doubleValue();
        long bits = Double.doubleToLongBits(value);
        addLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
        // The remainder distinguishes and orders longs beyond 2^53 that round to the same double.
        long remainder = number instanceof Long exact ? exact - (long) value : 0;
        addLong(remainder ^ Long.MIN_VALUE);
    }

    private void addLong(long value) {
        for (int shift = 56; shift >= 0; shift -= 8) {
            out.write((int) (value >>> shift));
        }
    }

    private void addBson(Document document) {
        addEscaped(Bson.encode(document));
    }

    /**
     * Writes the bytes, with 00 escaped as 00 FF, and then the terminator 00 00. A value thus sorts before any longer
     * value that starts with it.
     */
    private void addEscaped(byte[] bytes) {
        for (byte b : bytes) {
            out.write(b);
            if (b == 0) {
                out.write(0xFF);
            }
        }
        out.write(0);
        out.write(0);
    }
}
