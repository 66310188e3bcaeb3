package io.aion.store;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.wire.bson.BsonDecoder;
import de.bwaldvogel.mongo.wire.bson.BsonEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.h2.mvstore.DataUtils;

/** Encodes and decodes BSON documents. */
final class Bson {

    /** The initial buffer size, which fits most kanban. */
    private static final int INITIAL_BYTES = 512;

    private Bson() {}

    static byte[] encode(Document document) {
        ByteBuf buffer = Unpooled.buffer(INITIAL_BYTES);
        BsonEncoder.encodeDocument(document, buffer);
        return ByteBufUtil.getBytes(buffer);
    }

    /**
     * Checks the length prefix and terminator, because H2 has no checksum for values. Throws H2's file corruption
     * exception if either is wrong.
     */
    static void checkFrame(byte[] bson) {
        if (bson.length <= Integer.BYTES
                || ByteBuffer.wrap(bson).order(ByteOrder.LITTLE_ENDIAN).getInt() != bson.length
                || bson[bson.length - 1] != 0) {
            throw DataUtils.newMVStoreException(DataUtils.ERROR_FILE_CORRUPT, "A stored document is not BSON");
        }
    }

    static Document decode(byte[] bson) {
        checkFrame(bson);
        return BsonDecoder.decodeBson(Unpooled.wrappedBuffer(bson));
    }
}
