package io.aion.avis.logs;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The components that store log lines, without the Spring application. */
final class Logs implements AutoCloseable {

    final BlockIndex index = new BlockIndex();
    final LogStore store;
    final LogWriter writer;
    private final List<LogLine> stored = new ArrayList<>();

    /**
     * Starts the log writer.
     *
     * @param database the name of a database that no other test uses
     */
    Logs(EmbeddedStore server, String database) {
        this(server, database, Clock.systemUTC());
    }

    Logs(EmbeddedStore server, String database, Clock clock) {
        this(server.url() + "/" + database, clock);
    }

    Logs(String url, Clock clock) {
        store = new LogStore(StoreDatabase.connect(url, Duration.ofSeconds(10)));
        writer = new LogWriter(
                store, index, new LogRetention(Duration.ofDays(1).toMillis(), 100 << 20), clock, this::add);
        writer.start();
    }

    private synchronized void add(List<StoredLine> lines) {
        lines.forEach(line -> stored.add(line.line()));
    }

    /** Returns all lines that the writer has passed to its live listener so far. */
    synchronized List<LogLine> stored() {
        return List.copyOf(stored);
    }

    @Override
    public void close() {
        writer.close();
        store.close();
    }
}
