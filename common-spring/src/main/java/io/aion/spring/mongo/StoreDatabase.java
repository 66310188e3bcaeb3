package io.aion.spring.mongo;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;
import org.springframework.data.mongodb.core.convert.DefaultMongoTypeMapper;
import org.springframework.data.mongodb.core.convert.MappingMongoConverter;

/**
 * AION's database in the log store. A majority of replicas has each write, so a new primary rolls none back. The journal keeps writes in
 * order, so only the last of several has to be {@linkplain #durable() durable}.
 */
public final class StoreDatabase implements AutoCloseable {

    private static final int CONNECTIONS = 16;

    private final MongoClient client;
    private final MongoTemplate template;
    private final MongoTemplate durable;

    StoreDatabase(MongoClient client, ConnectionString url) {
        this.client = client;
        var factory =
                new SimpleMongoClientDatabaseFactory(client, Objects.requireNonNullElse(url.getDatabase(), "aion"));
        template = new MongoTemplate(factory);
        // No _class: stored documents must outlive the names of Java's types.
        ((MappingMongoConverter) template.getConverter()).setTypeMapper(new DefaultMongoTypeMapper(null));
        durable = new MongoTemplate(factory, template.getConverter());
        durable.setWriteConcern(WriteConcern.MAJORITY.withJournal(true));
    }

    /** For a program without Spring Boot. Returns at once, whether or not the store answers. */
    public static StoreDatabase connect(String url, Duration timeout) {
        ConnectionString address = new ConnectionString(url);
        MongoClientSettings.Builder settings = MongoClientSettings.builder().applyConnectionString(address);
        return new StoreDatabase(
                MongoClients.create(
                        configure(settings, new StoreTimeouts(timeout, timeout)).build()),
                address);
    }

    static MongoClientSettings.Builder configure(MongoClientSettings.Builder client, StoreTimeouts timeouts) {
        long connect = timeouts.connect().toMillis();
        return client.writeConcern(WriteConcern.MAJORITY.withJournal(false))
                .applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(connect, TimeUnit.MILLISECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(connect, TimeUnit.MILLISECONDS)
                        .readTimeout(timeouts.read().toMillis(), TimeUnit.MILLISECONDS))
                .applyToConnectionPoolSettings(pool -> pool.maxSize(CONNECTIONS));
    }

    /** Its writes do not wait for the disk. */
    public MongoOperations template() {
        return template;
    }

    /** Its writes, and all before them, are on the disk when they return. Each costs a flash disk some 10 KB. */
    public MongoOperations durable() {
        return durable;
    }

    @Override
    public void close() {
        client.close();
    }
}
