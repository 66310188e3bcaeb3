package io.aion.avis.logs;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.journal.Journal;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineCopies;
import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.Retention;
import io.aion.avis.logs.output.OutputFeed;
import io.aion.avis.logs.queue.LogQueue;
import io.aion.avis.logs.queue.QueueSettings;
import io.aion.avis.logs.search.ErrorLineController;
import io.aion.avis.logs.search.LineErasureController;
import io.aion.avis.logs.search.LiveLines;
import io.aion.avis.logs.search.LogController;
import io.aion.avis.logs.search.LogSearch;
import io.aion.avis.logs.search.Surroundings;
import io.aion.avis.logs.store.LineErasure;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.Watchers;
import io.aion.spring.mongo.StoreConfiguration;
import io.aion.spring.mongo.StoreDatabase;
import java.time.Clock;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Logs: what takes them in, keeps them and finds them. */
@Configuration(proxyBeanMethods = false)
@Import(StoreConfiguration.class)
public class LogsConfiguration {

    /** Not closed, because other services may share its database. */
    @Bean(destroyMethod = "")
    LogStore logStore(StoreDatabase database) {
        return new LogStore(database);
    }

    @Bean
    BlockIndex logIndex() {
        return new BlockIndex();
    }

    @Bean
    LiveLines liveLines() {
        return new LiveLines();
    }

    @Bean
    ErrorLineController errorLineController() {
        return new ErrorLineController();
    }

    @Bean(initMethod = "start")
    LogWriter logWriter(
            LogStore store,
            BlockIndex index,
            Retention retention,
            LiveLines live,
            ObjectProvider<LineListener> listeners,
            Clock clock) {
        List<LineListener> others = listeners.stream().toList();
        return new LogWriter(store, index, retention, clock, lines -> {
            live.accept(lines);
            others.forEach(other -> other.accept(lines));
        });
    }

    @Bean(initMethod = "start")
    OutputFeed outputFeed(ServiceLocations services, LogWriter writer, BlockIndex index, JsonMapper json, Clock clock) {
        return new OutputFeed(services, writer, index, json, clock);
    }

    @Bean(initMethod = "start")
    ForwardServer forwardServer(ForwardSettings settings, LogWriter writer, Clock clock) {
        return new ForwardServer(settings, writer, clock);
    }

    @Bean(initMethod = "start")
    LogQueue logQueue(QueueSettings settings, LogWriter writer, Clock clock) {
        return new LogQueue(settings, writer, clock);
    }

    @Bean(initMethod = "start")
    Journal journal(JournalSettings settings, LogWriter writer, BlockIndex index, Clock clock) {
        return new Journal(settings, writer, index, clock);
    }

    @Bean
    LineErasureController lineErasureController(
            LogWriter writer, BlockIndex index, LogStore store, ObjectProvider<LineCopies> copies) {
        return new LineErasureController(
                writer, new LineErasure(store, index, writer), copies.stream().toList());
    }

    @Bean
    LogController logController(
            LogWriter writer,
            BlockIndex index,
            LogStore store,
            LiveLines live,
            JsonMapper json,
            Clock clock,
            ConfigurableApplicationContext service) {
        return new LogController(
                writer,
                index,
                new LogSearch(index, store),
                new Surroundings(index, store),
                live,
                new Watchers("new lines", service),
                json,
                clock);
    }
}
