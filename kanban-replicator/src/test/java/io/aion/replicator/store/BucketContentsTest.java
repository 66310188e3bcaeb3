package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;
import org.junit.jupiter.api.Test;

/**
 * Tests the decoding of a bucket: one database document that holds many kanban (messages), either as an array in the
 * field "kanban" or compressed in the field "zlib". The second argument of {@code read} is an optional filter.
 */
class BucketContentsTest {

    private final List<Document> kanban = List.of(
            new Document("_id", "a").append("metadata", new Document("note", "x".repeat(100_000))),
            new Document("_id", "b").append("metadata", new Document("name", "plc-07")));
    private final byte[] compressed =
            BucketContents.compress(kanban.stream().map(RawKanban::of).toList());

    @Test
    void readsAndSearchesBothStoredForms() {
        for (RawBsonDocument bucket : List.of(bucket("kanban", kanban), bucket("zlib", compressed))) {
            assertThat(BucketContents.read(bucket, null)).map(RawKanban::decode).isEqualTo(kanban);
            assertThat(BucketContents.read(bucket, new ByteSearch(List.of("plc-07"))))
                    .map(RawKanban::id)
                    .containsExactly("b");
        }
    }

    @Test
    void truncatedBucketIsReadAsEmpty() {
        assertThat(BucketContents.read(bucket("zlib", Arrays.copyOf(compressed, 60)), null))
                .isEmpty();
    }

    private static RawBsonDocument bucket(String form, Object content) {
        return new RawBsonDocument(new Document("_id", "1").append(form, content), new DocumentCodec());
    }
}
