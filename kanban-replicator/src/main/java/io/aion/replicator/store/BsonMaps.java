package io.aion.replicator.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bson.BsonType;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the output of {@link BsonBuffer} directly to maps. With the MongoDB driver's codecs, decoding would be the
 * largest cost of a trend query, which reads a field's history from many kanban.
 */
final class BsonMaps {

    private BsonMaps() {}

    /**
     * Reads one document from a little-endian heap buffer, and unescapes its {@link MetadataKeys}.
     *
     * @param searchFieldsOnly whether to read only the fields that searches need. They come first, and end with
     *     {@link KanbanFields#AT}
     */
    static Map<String, @Nullable Object> read(ByteBuffer in, boolean searchFieldsOnly) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        byte[] bytes = in.array();
        var document = new RawBsonDocument(bytes, in.position(), in.getInt());
        for (byte type = in.get();
                type != 0 && !(searchFieldsOnly && fields.containsKey(KanbanFields.AT));
                type = in.get()) {
            int nameEnd = in.position();
            while (bytes[nameEnd] != 0) {
                nameEnd++;
            }
            String name = readString(in, nameEnd + 1 - in.position());
            Object value = switch (BsonType.findByValue(type)) {
                case STRING -> readString(in, in.getInt());
                case DOUBLE -> in.getDouble();
                case INT64 -> in.getLong();
                case INT32 -> in.getInt();
                case BOOLEAN -> in.get() != 0;
                case NULL -> null;
                case DOCUMENT -> read(in, false);
                case ARRAY -> read(in, false).values().stream().toList();
                // The driver decodes any other type.
                default -> skipValue(in, document.decode(RawKanban.CODEC).get(name));
            };
            fields.put(MetadataKeys.unescape(name), value);
        }
        return fields;
    }

    private static String readString(ByteBuffer in, int lengthWithTerminator) {
        String text = new String(in.array(), in.position(), lengthWithTerminator - 1, UTF_8);
        in.position(in.position() + lengthWithTerminator);
        return text;
    }

    /**
     * Advances the buffer past a value that the driver has decoded, and returns the value. This is needed for BSON
     * types that only other programs write. To find the value's length, the method encodes the value alone in a
     * document, which adds 7 bytes.
     */
    private static @Nullable Object skipValue(ByteBuffer in, @Nullable Object value) {
        var wrapper = new RawBsonDocument(new Document("", value), RawKanban.CODEC);
        in.position(in.position() + wrapper.getByteBuffer().remaining() - 7);
        return value;
    }
}
