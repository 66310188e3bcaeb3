package io.aion.replicator.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.bson.BsonType;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * A fast BSON writer for documents with only JSON types. It produces the same bytes as the MongoDB driver's writer,
 * which would take a quarter of the replicator's CPU time. Strings are converted by {@link StorableText} and map keys
 * by {@link MetadataKeys}.
 */
final class BsonBuffer {
    private byte[] bytes;
    // The first four bytes are reserved for the document's length.
    private int size = Integer.BYTES;

    BsonBuffer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    void add(String name, @Nullable Object value) {
        // An element starts with its type byte, which is known only after the value is written.
        int typeOffset = reserve(1);
        writeCString(name);
        putLittleEndian(typeOffset, 1, writeValue(value).getValue());
    }

    /** Adds a string unless it is empty. */
    void addIfSet(String name, String text) {
        if (!text.isEmpty()) {
            add(name, text);
        }
    }

    /** Adds a number unless it is 0. */
    void addIfSet(String name, long number) {
        if (number != 0) {
            add(name, number);
        }
    }

    RawBsonDocument finish() {
        endContainer(BsonType.DOCUMENT, 0);
        return new RawBsonDocument(bytes, 0, size);
    }

    private BsonType writeValue(@Nullable Object value) {
        return switch (value) {
            case null -> BsonType.NULL;
            case String text -> {
                int start = reserve(Integer.BYTES);
                writeCString(text);
                putLittleEndian(start, Integer.BYTES, size - start - Integer.BYTES);
                yield BsonType.STRING;
            }
            case Long number -> writeFixed(BsonType.INT64, Long.BYTES, number);
            case Double number -> writeFixed(BsonType.DOUBLE, Long.BYTES, Double.doubleToRawLongBits(number));
            case Integer number -> writeFixed(BsonType.INT32, Integer.BYTES, number);
            case Boolean bool -> writeFixed(BsonType.BOOLEAN, 1, bool ? 1 : 0);
            case Map<?, ?> map -> {
                int start = reserve(Integer.BYTES);
                map.forEach((key, element) -> add(MetadataKeys.escape(String.valueOf(key)), element));
                yield endContainer(BsonType.DOCUMENT, start);
            }
            case List<?> list -> {
                int start = reserve(Integer.BYTES);
                for (int i = 0; i < list.size(); i++) {
                    add(Integer.toString(i), list.get(i));
                }
                yield endContainer(BsonType.ARRAY, start);
            }
            // Any other value is a big number that BSON would round, so store it as a string.
            default -> writeValue(value.toString());
        };
    }

    private BsonType writeFixed(BsonType type, int length, long bits) {
        putLittleEndian(reserve(length), length, bits);
        return type;
    }

    /** Terminates a document or array, and fills in its length at {@code start}. */
    private BsonType endContainer(BsonType type, int start) {
        putLittleEndian(reserve(1), 1, 0);
        putLittleEndian(start, Integer.BYTES, size - start);
        return type;
    }

    /**
     * Writes a zero-terminated string. Copies it as ASCII first, and overwrites that with UTF-8 if any character was
     * not ASCII.
     */
    private void writeCString(String text) {
        int start = reserve(text.length());
        byte[] ascii = bytes;
        int allCharBits = 0;
        for (int i = 0, length = text.length(); i < length; i++) {
            char character = text.charAt(i);
            ascii[start + i] = (byte) character;
            allCharBits |= character;
        }
        if (allCharBits > Byte.MAX_VALUE) {
            byte[] utf8 = StorableText.sanitize(text).getBytes(UTF_8);
            reserve(utf8.length - text.length());
            System.arraycopy(utf8, 0, bytes, start, utf8.length);
        }
        putLittleEndian(reserve(1), 1, 0);
    }

    private void putLittleEndian(int offset, int length, long bits) {
        for (int i = 0; i < length; i++) {
            bytes[offset + i] = (byte) (bits >> (Byte.SIZE * i));
        }
    }

    /** Appends space for the given number of bytes, and returns its offset. */
    private int reserve(int length) {
        size += length;
        if (size > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
        }
        return size - length;
    }
}
