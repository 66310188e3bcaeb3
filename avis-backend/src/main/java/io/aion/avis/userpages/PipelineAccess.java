package io.aion.avis.userpages;

import io.aion.services.ServicesFile;
import java.util.function.Supplier;

/** The connections to the pipeline that all pages share. It exists only while {@code services.yml} has pages. */
final class PipelineAccess implements AutoCloseable {

    private final ChangeSignal changes = new ChangeSignal();
    private final ServiceCalls calls;
    private final KanbanFeed feed;
    private final TopicWatches topics;

    PipelineAccess(PageSurroundings surroundings, Supplier<ServicesFile> file) {
        calls = new ServiceCalls(surroundings);
        feed = new KanbanFeed(surroundings, file, changes);
        topics = new TopicWatches(calls, changes);
    }

    ChangeSignal changes() {
        return changes;
    }

    ServiceCalls calls() {
        return calls;
    }

    KanbanFeed feed() {
        return feed;
    }

    TopicWatches topics() {
        return topics;
    }

    @Override
    public void close() {
        feed.close();
        topics.close();
    }
}
