package io.aion.replicator.store;

import org.springframework.data.annotation.Id;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.Field;

/**
 * The persistent form of a {@link io.aion.log.LogPosition}: how far a RabbitMQ stream has been copied to the database.
 *
 * @param offset the offset of the last copied entry
 * @param entry that entry's ID, which reveals a stream that was recreated under the same name
 */
@Document("position")
record StoredPosition(
        @Id String stream, long offset, @Field("id") String entry) {}
