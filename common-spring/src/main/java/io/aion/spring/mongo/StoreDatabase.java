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
 * Provides access to AION's MongoDB database, the log store. Writes use the majority write concern, so a failover does
 * not roll them back. MongoDB's journal preserves the order of writes. To get several writes to disk, only the last one
 * therefore needs the {@linkplain #durableTemplate() durable template}.
 */
public final class StoreDatabase implements AutoCloseable {

    private static final int MAX_CONNECTIONS = 16;

    private final MongoClient client;
    private final MongoTemplate template;
    private final MongoTemplate durableTemplate;

    StoreDatabase(MongoClient client, ConnectionString url) {
        this.client = client;
        var factory =
                new SimpleMongoClientDatabaseFactory(client, Objects.requireNonNullElse(url.getDatabase(), "aion"));
        template = new MongoTemplate(factory);
        // Omit _class, so that stored documents do not depend on Java type names.
        ((MappingMongoConverter) template.getConverter()).setTypeMapper(new DefaultMongoTypeMapper(null));
        durableTemplate = new MongoTemplate(factory, template.getConverter());
        durableTemplate.setWriteConcern(WriteConcern.MAJORITY.withJournal(true));
    }

    /** Connects a program that runs without Spring Boot. Returns at once, even if MongoDB is unreachable. */
    public static StoreDatabase connect(String url, Duration timeout) {
        ConnectionString address = new ConnectionString(url);
        MongoClientSettings.Builder settings = MongoClientSettings.builder().applyConnectionString(address);
        return new StoreDatabase(
                MongoClients.create(
                        configure(settings, new StoreTimeouts(timeout, timeout)).build()),
                address);
    }

    static MongoClientSettings.Builder configure(MongoClientSettings.Builder settings, StoreTimeouts timeouts) {
        long connectMillis = timeouts.connect().toMillis();
        return settings.writeConcern(WriteConcern.MAJORITY.withJournal(false))
                .applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(connectMillis, TimeUnit.MILLISECONDS))
                .applyToSocketSettings(socket -> socket.connectTimeout(connectMillis, TimeUnit.MILLISECONDS)
                        .readTimeout(timeouts.read().toMillis(), TimeUnit.MILLISECONDS))
                .applyToConnectionPoolSettings(pool -> pool.maxSize(MAX_CONNECTIONS));
    }

    /** Returns a template whose writes do not wait for the disk. */
    public MongoOperations template() {
        return template;
    }

    /**
     * Returns a template whose writes wait until they and all earlier writes are on disk. Each such write costs about
     * 10 KB of flash writes.
     */
    public MongoOperations durableTemplate() {
        return durableTemplate;
    }

    @Override
    public void close() {
        client.close();
    }
}
