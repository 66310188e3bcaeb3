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
     * @param onlyHead whether to read only the fields that searches need. They come first, and end with
     *     {@link Fields#AT}
     */
    static Map<String, @Nullable Object> read(ByteBuffer in, boolean onlyHead) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        byte[] bytes = in.array();
        var document = new RawBsonDocument(bytes, in.position(), in.getInt());
        for (byte type = in.get(); type != 0 && !(onlyHead && fields.containsKey(Fields.AT)); type = in.get()) {
            int end = in.position();
            while (bytes[end] != 0) {
                end++;
            }
            String name = text(in, end + 1 - in.position());
            Object value = switch (BsonType.findByValue(type)) {
                case STRING -> text(in, in.getInt());
                case DOUBLE -> in.getDouble();
                case INT64 -> in.getLong();
                case INT32 -> in.getInt();
                case BOOLEAN -> in.get() != 0;
                case NULL -> null;
                case DOCUMENT -> read(in, false);
                case ARRAY -> read(in, false).values().stream().toList();
                default -> skipped(in, document.decode(RawKanban.CODEC).get(name));
            };
            fields.put(MetadataKeys.unescape(name), value);
        }
        return fields;
    }

    private static String text(ByteBuffer in, int lengthWithTerminator) {
        String text = new String(in.array(), in.position(), lengthWithTerminator - 1, UTF_8);
        in.position(in.position() + lengthWithTerminator);
        return text;
    }

    /**
     * Advances the buffer past a value that the driver has decoded, and returns the value. This is needed for BSON
     * types that only other programs write. To find the value's length, the method encodes the value alone in a
     * document, which adds 7 bytes.
     */
    private static @Nullable Object skipped(ByteBuffer in, @Nullable Object value) {
        var alone = new RawBsonDocument(new Document("", value), RawKanban.CODEC);
        in.position(in.position() + alone.getByteBuffer().remaining() - 7);
        return value;
    }
}
