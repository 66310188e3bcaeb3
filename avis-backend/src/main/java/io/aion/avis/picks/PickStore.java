package io.aion.avis.picks;

import static org.springframework.data.mongodb.core.query.Criteria.where;
import static org.springframework.data.mongodb.core.query.Query.query;

import io.aion.avis.logs.store.LogStore;
import io.aion.avis.picks.state.StoredService;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.data.domain.Sort;
import org.springframework.data.mongodb.core.BulkOperations;
import org.springframework.data.mongodb.core.BulkOperations.BulkMode;
import org.springframework.data.mongodb.core.FindAndReplaceOptions;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.core.mapping.FieldType;
import org.springframework.data.mongodb.core.mapping.MongoId;
import org.springframework.data.mongodb.core.query.Query;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores picks (important log lines) in the MongoDB collection {@code picks}. Each service has one document, so its
 * state is consistent after a crash. The content is gzipped JSON. That takes a tenth of the space, and avoids nested
 * arrays, which the MongoDB-compatible FerretDB rejects.
 */
final class PickStore {

    private static final Logger LOG = LoggerFactory.getLogger(PickStore.class);

    private static final String ID_FIELD = "name";
    private static final int PAGE_SIZE = 100;
    /** The retention period of picks. */
    private static final long MAX_AGE_MILLIS = Duration.ofDays(31).toMillis();

    private static final JsonMapper JSON = JsonMapper.builder()
            // Tolerate the documents of both newer and older versions.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            // Escaping also preserves the unpaired surrogates that some programs print.
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    @Document("picks")
    private record PackedService(@MongoId(FieldType.STRING) String name, byte[] data) {}

    private final MongoOperations mongo;

    PickStore(LogStore logs) {
        mongo = logs.database().durableTemplate();
    }

    /**
     * Loads all services, and deletes those that have logged nothing for a month.
     *
     * @throws DataAccessException if the store is unreachable
     */
    List<StoredService> load() {
        List<StoredService> services = new ArrayList<>();
        String lastName = "";
        int readInPage;
        do {
            readInPage = 0;
            Query page =
                    query(where(ID_FIELD).gt(lastName)).with(Sort.by(ID_FIELD)).limit(PAGE_SIZE);
            for (PackedService document : mongo.find(page, PackedService.class)) {
                lastName = document.name();
                decodeInto(document, services);
                readInPage++;
            }
        } while (readInPage == PAGE_SIZE);
        // Measure age from the newest entry, because the clock may not be set yet.
        long newestTime =
                services.stream().mapToLong(StoredService::lastTime).max().orElse(0);
        List<String> expiredNames = services.stream()
                .filter(service -> service.lastTime() < newestTime - MAX_AGE_MILLIS)
                .map(StoredService::name)
                .toList();
        if (!expiredNames.isEmpty()) {
            mongo.remove(query(where(ID_FIELD).in(expiredNames)), PackedService.class);
            services.removeIf(service -> expiredNames.contains(service.name()));
        }
        return services;
    }

    private static void decodeInto(PackedService document, List<StoredService> out) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(document.data()))) {
            out.add(JSON.readValue(in, StoredService.class));
        } catch (IOException | JacksonException e) {
            LOG.warn(
                    "could not read the stored list of important log lines of {}, so AION starts with an empty list: {}",
                    document.name(),
                    e.toString());
        }
    }

    /**
     * Writes a non-empty list of services in one bulk operation, and waits until it is on disk.
     *
     * @throws DataAccessException if the store is unreachable
     */
    void write(List<StoredService> changed) {
        BulkOperations writes = mongo.bulkOps(BulkMode.ORDERED, PackedService.class);
        for (StoredService service : changed) {
            writes.replaceOne(
                    query(where(ID_FIELD).is(service.name())),
                    new PackedService(service.name(), compress(service)),
                    FindAndReplaceOptions.options().upsert());
        }
        writes.execute();
    }

    private static byte[] compress(StoredService service) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(JSON.writeValueAsBytes(service));
        } catch (IOException e) {
            throw new UncheckedIOException("in memory nothing fails", e);
        }
        return bytes.toByteArray();
    }
}
