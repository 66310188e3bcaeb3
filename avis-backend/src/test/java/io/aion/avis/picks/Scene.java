package io.aion.avis.picks;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.state.PickLimits;
import io.aion.avis.picks.state.PickView;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The log store and the picker, which selects important log lines, without the Spring application. */
final class Scene implements AutoCloseable {

    final LineFeed feed = new LineFeed();
    final BlockIndex index = new BlockIndex();
    private final LogStore store;
    final LogWriter writer;
    final Picker picker;

    /**
     * Starts the log writer, but not the picker.
     *
     * @param database the name of a database that no other test uses
     */
    Scene(EmbeddedStore server, String database) {
        this(server, database, Duration.ofSeconds(10));
    }

    /**
     * Starts the log writer, but not the picker.
     *
     * @param timeout the time after which MongoDB counts as unreachable
     */
    Scene(EmbeddedStore server, String database, Duration timeout) {
        Clock clock = Clock.systemUTC();
        store = new LogStore(StoreDatabase.connect(server.url() + "/" + database, timeout));
        writer = new LogWriter(store, index, new LogRetention(Duration.ofDays(1).toMillis(), 100 << 20), clock, feed);
        picker = new Picker(feed, writer, index, store, new PickLimits(1_000, 0, false), clock);
        writer.start();
    }

    Scene started() {
        picker.start();
        return this;
    }

    void say(String... texts) throws Exception {
        List<LogLine> lines = Arrays.stream(texts)
                .map(text -> new LogLine(
                        "reader", 1, StandardStream.ANY, LevelDetector.detect(text), System.currentTimeMillis(), text))
                .toList();
        writer.write(lines).get(30, TimeUnit.SECONDS);
    }

    /** Returns the count and the text of each pick. */
    List<String> picks() {
        return views().stream().map(view -> view.count() + " " + view.text()).toList();
    }

    List<PickView> views() {
        long now = System.currentTimeMillis();
        PickView.Period day = new PickView.Period(now - Duration.ofDays(1).toMillis(), now + 1, now);
        return picker.query(picks -> picks.page(day, false)).picks();
    }

    @Override
    public void close() {
        picker.close();
        writer.close();
        store.close();
    }
}
