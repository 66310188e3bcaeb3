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

/** Documents as bytes. */
final class Bson {

    /** Most kanban fit without growing. */
    private static final int USUAL_BYTES = 512;

    private Bson() {}

    static byte[] encode(Document document) {
        ByteBuf buffer = Unpooled.buffer(USUAL_BYTES);
        BsonEncoder.encodeDocument(document, buffer);
        return ByteBufUtil.getBytes(buffer);
    }

    /** Throws H2's exception for a damaged file unless these bytes have the frame of BSON. H2 has no checksum over them. */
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
