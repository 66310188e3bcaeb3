package io.aion.avis.userpages.pipeline;

import io.aion.avis.series.SeriesStore;
import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.DataLinks;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The shared components through which user-defined web pages reach the microservices and their data. They exist only
 * while {@code services.yml} defines pages.
 *
 * @param changes wakes the pages' WebSocket threads when there is new data
 * @param calls calls AION's other services
 * @param series the time series for charts
 * @param followed the recent kanban and field values that pages display
 * @param feed fills {@code followed} from the kanban log
 * @param topics caches the stored values of each topic that a browser subscribes to
 * @param plant polls the plant's alarms and the device's health alerts
 */
public record PipelineAccess(
        ChangeSignal changes,
        ServiceCalls calls,
        SeriesStore series,
        FollowedKanban followed,
        KanbanFeed feed,
        TopicWatches topics,
        PlantWatch plant)
        implements AutoCloseable {

    /** Creates the components without connecting them. */
    public static PipelineAccess of(PageDependencies deps, Supplier<ServicesFile> servicesFile, SeriesStore series) {
        ChangeSignal changes = new ChangeSignal();
        ServiceCalls calls = new ServiceCalls(deps);
        FollowedKanban followed = new FollowedKanban(
                AtomicFile.secret(stateFile(deps)), series, new DataLinks(deps.token(), deps.clock()), deps.clock());
        SeenAlarms legacyAcks = new SeenAlarms(new AtomicFile(deps.stateFolder().resolve("seen-alarms.json")));
        return new PipelineAccess(
                changes,
                calls,
                series,
                followed,
                new KanbanFeed(deps, servicesFile, followed, changes),
                new TopicWatches(calls, changes),
                new PlantWatch(calls, deps.troubles(), changes, legacyAcks));
    }

    /** Returns the file that stores the latest kanban and values. */
    public static Path stateFile(PageDependencies deps) {
        return deps.stateFolder().resolve("followed.json");
    }

    /** Returns the microservice with the given name in the current services.yml, if any. */
    public Optional<Microservice> microservice(String name) {
        return feed.servicesFile().microservice(name);
    }

    @Override
    public void close() {
        feed.close();
        topics.close();
        plant.close();
    }
}
