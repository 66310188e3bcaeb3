package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;
import org.bson.types.Binary;
import org.bson.types.Decimal128;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

/**
 * Tests the replicator's own BSON writer ({@code BsonBuffer}) and reader ({@code BsonMaps}) against MongoDB's library.
 */
class BsonBufferTest {

    @Test
    void writesTheSameBytesAsTheBsonLibrary() {
        Document small = new Document("_id", "")
                .append("圧力", "a\0ü𠮷")
                .append("numbers", List.of(Long.MIN_VALUE, Long.MAX_VALUE, -1, 256, -0.0, 0.1, Double.NaN))
                .append("others", Arrays.asList(true, false, null, List.of(), new Document()));
        Document large = new Document("many", Collections.nCopies(1_000, small)).append("long", "x".repeat(1 << 20));

        for (Document document : List.of(small, large)) {
            // The initial capacity is tiny, so that the buffer must grow.
            BsonBuffer buffer = new BsonBuffer(8);
            document.forEach(buffer::add);
            RawBsonDocument expected = new RawBsonDocument(document, new DocumentCodec());
            assertThat(buffer.finish().getByteBuffer().asNIO())
                    .isEqualTo(expected.getByteBuffer().asNIO());
            assertThat(BsonMaps.read(expected.getByteBuffer().asNIO(), false)).isEqualTo(document);
        }
    }

    @Test
    void readsBsonTypesThatTheWriterNeverProduces() {
        List<Object> values =
                List.of(new ObjectId(), new Binary(new byte[3]), new Decimal128(7), new BsonTimestamp(1, 2), "last");
        // A dot in a key is stored as %2E.
        Document stored = new Document("a%2Eb", values).append("next", 1);

        assertThat(BsonMaps.read(RawKanban.of(stored).bytes(), false)).isEqualTo(Map.of("a.b", values, "next", 1));
    }
}
