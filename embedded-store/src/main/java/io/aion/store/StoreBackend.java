package io.aion.store;

import de.bwaldvogel.mongo.MongoDatabase;
import de.bwaldvogel.mongo.backend.AbstractMongoBackend;
import de.bwaldvogel.mongo.backend.Utils;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.exception.MongoServerException;
import io.netty.channel.Channel;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles every MongoDB command for the databases in one data file. */
final class StoreBackend extends AbstractMongoBackend {

    /** The commands that run under the write lock, in lower case. An aggregation can write with {@code $out}. */
    private static final Set<String> WRITE_COMMANDS = Set.of(
            "insert",
            "update",
            "delete",
            "findandmodify",
            "create",
            "createindexes",
            "drop",
            "dropindexes",
            "dropdatabase",
            "renamecollection",
            "aggregate");

    private static final Logger log = LoggerFactory.getLogger(StoreBackend.class);

    private final StoreFile file;
    /** The connections that keep the file append-only while a backup copies it. */
    private final Set<Channel> backupConnections = ConcurrentHashMap.newKeySet();

    StoreBackend(StoreFile file) {
        this.file = file;
        for (String mapName : file.mapNames()) {
            if (mapName.startsWith(FileBackedDatabase.DOCUMENTS_PREFIX)) {
                resolveDatabase(Utils.firstFragment(mapName.substring(FileBackedDatabase.DOCUMENTS_PREFIX.length())));
            }
        }
    }

    @Override
    protected MongoDatabase openOrCreateDatabase(String databaseName) {
        return new FileBackedDatabase(databaseName, file, getCursorRegistry());
    }

    @Override
    public Document handleCommand(Channel channel, String databaseName, String command, Document query) {
        if (command.equals("hello")) {
            // Spring Boot's health indicator sends "hello", which mongo-java-server knows only as "isMaster".
            return super.handleCommand(channel, databaseName, "isMaster", query).append("isWritablePrimary", true);
        }
        if (command.equals("holdFile")) {
            // `aionctl backup` sends this command to make the file append-only. aionctl may be killed, so that mode
            // ends when the connection closes.
            if (backupConnections.add(channel)) {
                file.beginAppendOnly();
            }
            return new Document("held", true).append("ok", 1.0);
        }
        if (query.get("maxTimeMS") instanceof Number millis) {
            Deadline.start(TimeUnit.MILLISECONDS.toNanos(millis.longValue()));
        }
        try {
            if (WRITE_COMMANDS.contains(command.toLowerCase(Locale.ROOT))) {
                return file.write(
                        requiresDurability(query), () -> super.handleCommand(channel, databaseName, command, query));
            }
            return file.read(() -> super.handleCommand(channel, databaseName, command, query));
        } catch (MongoServerException e) {
            throw e; // A client error, which the client receives and which needs no log entry.
        } catch (RuntimeException e) {
            log.error("{} on {} failed", command, databaseName, e);
            throw e;
        } finally {
            Deadline.clear();
        }
    }

    @Override
    public void handleClose(Channel channel) {
        super.handleClose(channel);
        if (backupConnections.remove(channel)) {
            file.endAppendOnly();
        }
    }

    private static boolean requiresDurability(Document query) {
        return query.get("writeConcern") instanceof Document concern
                && (concern.containsKey("j") ? Utils.isTrue(concern.get("j")) : "majority".equals(concern.get("w")));
    }
}
