package io.aion.avis.logs;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.journal.JournalImporter;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.LineListener;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.output.OutputFeed;
import io.aion.avis.logs.queue.LogQueueConsumer;
import io.aion.avis.logs.queue.QueueSettings;
import io.aion.avis.logs.search.ErrorLineController;
import io.aion.avis.logs.search.LineContextSearch;
import io.aion.avis.logs.search.LineErasureController;
import io.aion.avis.logs.search.LiveLineBroadcaster;
import io.aion.avis.logs.search.LogController;
import io.aion.avis.logs.search.LogSearch;
import io.aion.avis.logs.store.LineErasure;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.mongo.StoreConfiguration;
import io.aion.spring.mongo.StoreDatabase;
import java.time.Clock;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Configures the collection, storage and search of log lines. */
@Configuration(proxyBeanMethods = false)
@Import({
    StoreConfiguration.class,
    BlockIndex.class,
    LiveLineBroadcaster.class,
    LogSearch.class,
    LineContextSearch.class,
    LineErasure.class,
    LogController.class,
    ErrorLineController.class,
    LineErasureController.class
})
public class LogsConfiguration {

    /** Spring must not close this bean, because other services may share its database. */
    @Bean(destroyMethod = "")
    LogStore logStore(StoreDatabase database) {
        return new LogStore(database);
    }

    @Bean(initMethod = "start")
    LogWriter logWriter(
            LogStore store, BlockIndex index, LogRetention retention, List<LineListener> listeners, Clock clock) {
        return new LogWriter(
                store, index, retention, clock, lines -> listeners.forEach(listener -> listener.accept(lines)));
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
    LogQueueConsumer logQueue(QueueSettings settings, LogWriter writer, Clock clock) {
        return new LogQueueConsumer(settings, writer, clock);
    }

    @Bean(initMethod = "start")
    JournalImporter journal(JournalSettings settings, LogWriter writer, BlockIndex index, Clock clock) {
        return new JournalImporter(settings, writer, index, clock);
    }
}
