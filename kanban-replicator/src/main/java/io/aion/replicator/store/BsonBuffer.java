package io.aion.replicator.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.bson.BsonBinaryWriter;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;
import org.bson.codecs.EncoderContext;
import org.bson.io.BasicOutputBuffer;

/**
 * Encodes one document after another. The library's buffer writes a text character by character, which takes half of the
 * replicator's processor time; this one copies it whole. For one thread.
 */
final class BsonBuffer extends BasicOutputBuffer {

    private static final DocumentCodec CODEC = new DocumentCodec();
    private static final EncoderContext CONTEXT = EncoderContext.builder().build();

    RawBsonDocument encode(Document document) {
        truncateToPosition(0);
        try (BsonBinaryWriter writer = new BsonBinaryWriter(this)) {
            CODEC.encode(writer, document, CONTEXT);
        }
        return new RawBsonDocument(Arrays.copyOf(getInternalBuffer(), getPosition()));
    }

    @Override
    public void writeString(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        writeInt32(bytes.length + 1);
        writeBytes(bytes);
        writeByte(0);
    }

    /** {@link MetadataKeys} has escaped the zeros in the names of users. */
    @Override
    public void writeCString(String name) {
        writeBytes(name.getBytes(UTF_8));
        writeByte(0);
    }
}
