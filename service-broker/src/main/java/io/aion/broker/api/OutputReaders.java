package io.aion.broker.api;

import io.aion.broker.api.OutputController.Output;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.OutputReader;
import io.aion.broker.runtime.OutputReader.OutputChunk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the console output of all microservice instances for one client. Polls the logs in turn, and remembers the
 * position in each log, so that reading resumes there when a log is reopened.
 */
final class OutputReaders implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutputReaders.class);

    /** The maximum number of chunks read from one instance before moving to the next. */
    private static final int CHUNKS_PER_TURN = 16;

    private static final long REFRESH_INTERVAL_NANOS = 1_000_000_000L;
    /** The maximum backoff before a log that has ended is reopened. It is counted in refreshes of the instance list. */
    private static final long MAX_BACKOFF_REFRESHES = 64;

    /** Receives chunks of output. */
    interface Sink {
        void accept(Output output) throws IOException;
    }

    private static final class LogCursor {
        private String position;
        private String sourceId = "";
        private @Nullable OutputReader reader;
        private long backoffRefreshes = 1;
        private long refreshesUntilRetry;

        LogCursor(String position) {
            this.position = position;
        }

        private void close() {
            if (reader != null) {
                reader.close();
                reader = null;
            }
        }
    }

    private final InstanceReconciler instances;
    private final Map<String, String> startPositions;
    private final Map<InstanceId, LogCursor> cursors = new HashMap<>();
    private long refreshedAtNanos = System.nanoTime() - REFRESH_INTERVAL_NANOS;

    OutputReaders(InstanceReconciler instances, Map<String, String> startPositions) {
        this.instances = instances;
        this.startPositions = startPositions;
    }

    /** Passes new output to the sink and returns whether there was any. */
    boolean poll(Sink sink) throws IOException {
        if (System.nanoTime() - refreshedAtNanos >= REFRESH_INTERVAL_NANOS) {
            refreshInstances();
            refreshedAtNanos = System.nanoTime();
        }
        boolean hadOutput = false;
        for (Map.Entry<InstanceId, LogCursor> entry : cursors.entrySet()) {
            hadOutput |= poll(entry.getKey(), entry.getValue(), sink);
        }
        return hadOutput;
    }

    private void refreshInstances() {
        Set<InstanceId> currentIds = new HashSet<>(instances.ids());
        for (InstanceId id : currentIds) {
            openIfDue(
                    id,
                    cursors.computeIfAbsent(id, key -> new LogCursor(startPositions.getOrDefault(key.toString(), ""))));
        }
        cursors.forEach((id, cursor) -> {
            if (!currentIds.contains(id)) {
                cursor.close();
            }
        });
        cursors.keySet().retainAll(currentIds);
    }

    /**
     * Opens an instance's log unless it is being read. A new source, such as another pod, is opened at once. The same
     * source is reopened after a backoff, which doubles until there is output.
     */
    private void openIfDue(InstanceId id, LogCursor cursor) {
        if (cursor.reader != null && !cursor.reader.hasEnded()) {
            return;
        }
        Optional<? extends InstanceLog> log = instances.log(id);
        String sourceId = log.map(InstanceLog::sourceId).orElse("");
        if (!sourceId.equals(cursor.sourceId)) {
            cursor.sourceId = sourceId;
            cursor.backoffRefreshes = 1;
            cursor.refreshesUntilRetry = 0;
        }
        if (log.isEmpty() || --cursor.refreshesUntilRetry > 0) {
            return;
        }
        cursor.close();
        cursor.refreshesUntilRetry = cursor.backoffRefreshes;
        cursor.backoffRefreshes = Math.min(2 * cursor.backoffRefreshes, MAX_BACKOFF_REFRESHES);
        try {
            cursor.reader = log.get().read(cursor.position);
        } catch (UncheckedIOException e) {
            LOG.debug("the output of {} can't be read yet", id, e);
        }
    }

    private static boolean poll(InstanceId id, LogCursor cursor, Sink sink) throws IOException {
        if (cursor.reader == null) {
            return false;
        }
        boolean hadOutput = false;
        for (int i = 0; i < CHUNKS_PER_TURN; i++) {
            Optional<OutputChunk> chunk = readChunk(id, cursor.reader);
            if (chunk.isEmpty()) {
                break;
            }
            sink.accept(Output.of(id, chunk.get()));
            cursor.position = chunk.get().endPosition();
            cursor.backoffRefreshes = 1;
            hadOutput = true;
        }
        return hadOutput;
    }

    private static Optional<OutputChunk> readChunk(InstanceId id, OutputReader reader) {
        try {
            return reader.next();
        } catch (IOException e) {
            LOG.debug("could not read the output of {}", id, e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        cursors.values().forEach(LogCursor::close);
    }
}
