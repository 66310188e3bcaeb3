package io.aion.avis.userpages;

import io.aion.avis.series.SeriesStore;
import io.aion.services.ServicesFile;
import io.aion.spring.DataLinks;
import io.aion.spring.OwnFile;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The connections to the pipeline that all pages share. It exists only while {@code services.yml} has pages. */
final class PipelineAccess implements AutoCloseable {

    private final ChangeSignal changes = new ChangeSignal();
    private final ServiceCalls calls;
    private final SeriesStore series;
    private final FollowedKanban followed;
    private final KanbanFeed feed;
    private final TopicWatches topics;
    private final PlantWatch plant;

    PipelineAccess(PageSurroundings surroundings, Supplier<ServicesFile> file, SeriesStore series) {
        this.series = series;
        calls = new ServiceCalls(surroundings);
        followed = new FollowedKanban(
                OwnFile.secret(keptFile(surroundings)),
                series,
                new DataLinks(surroundings.token(), surroundings.clock()),
                surroundings.clock());
        feed = new KanbanFeed(surroundings, file, followed, changes);
        topics = new TopicWatches(calls, changes);
        plant = new PlantWatch(
                calls, changes, new SeenAlarms(new OwnFile(surroundings.folder().resolve("seen-alarms.json"))));
    }

    /** Has the newest kanban and values. */
    static Path keptFile(PageSurroundings surroundings) {
        return surroundings.folder().resolve("followed.json");
    }

    ChangeSignal changes() {
        return changes;
    }

    ServiceCalls calls() {
        return calls;
    }

    SeriesStore series() {
        return series;
    }

    FollowedKanban followed() {
        return followed;
    }

    KanbanFeed feed() {
        return feed;
    }

    TopicWatches topics() {
        return topics;
    }

    PlantWatch plant() {
        return plant;
    }

    @Override
    public void close() {
        feed.close();
        topics.close();
        plant.close();
    }
}
