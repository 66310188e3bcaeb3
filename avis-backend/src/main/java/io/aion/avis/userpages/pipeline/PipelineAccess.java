package io.aion.avis.userpages.pipeline;

import io.aion.avis.series.SeriesStore;
import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.services.ServicesFile;
import io.aion.spring.DataLinks;
import io.aion.spring.OwnFile;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The connections to the pipeline that all pages share. It exists only while {@code services.yml} has pages. */
public final class PipelineAccess implements AutoCloseable {

    private final ChangeSignal changes = new ChangeSignal();
    private final ServiceCalls calls;
    private final SeriesStore series;
    private final FollowedKanban followed;
    private final KanbanFeed feed;
    private final TopicWatches topics;
    private final PlantWatch plant;

    public PipelineAccess(PageSurroundings surroundings, Supplier<ServicesFile> file, SeriesStore series) {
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
                calls,
                surroundings.troubles(),
                changes,
                new SeenAlarms(new OwnFile(surroundings.folder().resolve("seen-alarms.json"))));
    }

    /** Has the newest kanban and values. */
    public static Path keptFile(PageSurroundings surroundings) {
        return surroundings.folder().resolve("followed.json");
    }

    public ChangeSignal changes() {
        return changes;
    }

    public ServiceCalls calls() {
        return calls;
    }

    public SeriesStore series() {
        return series;
    }

    public FollowedKanban followed() {
        return followed;
    }

    public KanbanFeed feed() {
        return feed;
    }

    public TopicWatches topics() {
        return topics;
    }

    public PlantWatch plant() {
        return plant;
    }

    @Override
    public void close() {
        feed.close();
        topics.close();
        plant.close();
    }
}
