package io.aion.replicator.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import org.bson.BsonType;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Encodes documents that have only the types of JSON, to the same bytes as the library. The library's writer took a quarter of the
 * replicator's processor time, mostly to look up codecs and check its state. For one thread.
 */
final class BsonBuffer {

    private byte[] bytes = new byte[1 << 10];
    private int size;

    RawBsonDocument encode(Document document) {
        size = 0;
        value(document);
        return new RawBsonDocument(Arrays.copyOf(bytes, size));
    }

    /** {@link MetadataKeys} has escaped the zeros in the names of users. */
    private void element(String name, @Nullable Object value) {
        int start = reserve(1);
        text(name);
        put(start, 1, value(value).getValue());
    }

    private BsonType value(@Nullable Object value) {
        return switch (value) {
            case null -> BsonType.NULL;
            case String text -> {
                int start = reserve(Integer.BYTES);
                text(text);
                put(start, Integer.BYTES, size - start - Integer.BYTES);
                yield BsonType.STRING;
            }
            case Long number -> fixed(BsonType.INT64, Long.BYTES, number);
            case Double number -> fixed(BsonType.DOUBLE, Long.BYTES, Double.doubleToRawLongBits(number));
            case Integer number -> fixed(BsonType.INT32, Integer.BYTES, number);
            case Boolean truth -> fixed(BsonType.BOOLEAN, 1, truth ? 1 : 0);
            case Document document -> {
                int start = reserve(Integer.BYTES);
                document.forEach(this::element);
                yield end(BsonType.DOCUMENT, start);
            }
            case List<?> list -> {
                int start = reserve(Integer.BYTES);
                for (int i = 0; i < list.size(); i++) {
                    element(Integer.toString(i), list.get(i));
                }
                yield end(BsonType.ARRAY, start);
            }
            default -> throw new IllegalArgumentException("a kanban has no " + value.getClass());
        };
    }

    private BsonType fixed(BsonType type, int length, long bits) {
        put(reserve(length), length, bits);
        return type;
    }

    private BsonType end(BsonType type, int start) {
        put(reserve(1), 1, 0);
        put(start, Integer.BYTES, size - start);
        return type;
    }

    private void text(String text) {
        byte[] utf8 = text.getBytes(UTF_8);
        int start = reserve(utf8.length + 1);
        System.arraycopy(utf8, 0, bytes, start, utf8.length);
        bytes[size - 1] = 0;
    }

    /** The lowest byte first. */
    private void put(int start, int length, long bits) {
        for (int i = 0; i < length; i++) {
            bytes[start + i] = (byte) (bits >> (Byte.SIZE * i));
        }
    }

    private int reserve(int length) {
        size += length;
        if (size > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
        }
        return size - length;
    }
}
