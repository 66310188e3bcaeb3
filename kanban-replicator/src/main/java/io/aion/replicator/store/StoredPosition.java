package io.aion.replicator.store;

import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.Field;

/** How far a stream is in the buckets: the document of a {@link io.aion.log.Position}. */
@Document("position")
record StoredPosition(
        @Id String stream, long offset, @Field("id") String entry) {}
