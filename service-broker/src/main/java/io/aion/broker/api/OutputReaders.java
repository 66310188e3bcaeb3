package io.aion.broker.api;

import io.aion.broker.api.OutputController.Output;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.InstanceView;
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
    private static final long REFRESH_NANOS = 1_000_000_000L;
    /** The maximum backoff before a log that has ended is reopened, as a number of refreshes. */
    private static final long MAX_BACKOFF = 64;

    /** Receives chunks of output. */
    interface Sink {
        void accept(Output output) throws IOException;
    }

    private static final class Instance {
        private String position;
        private String source = "";
        private @Nullable OutputReader reader;
        private long backoff = 1;
        private long countdown;

        Instance(String position) {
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
    private final Map<InstanceId, Instance> byId = new HashMap<>();
    private long refreshedAt = System.nanoTime() - REFRESH_NANOS;

    OutputReaders(InstanceReconciler instances, Map<String, String> startPositions) {
        this.instances = instances;
        this.startPositions = startPositions;
    }

    /** Passes new output to the sink and returns whether there was any. */
    boolean poll(Sink sink) throws IOException {
        if (System.nanoTime() - refreshedAt >= REFRESH_NANOS) {
            refresh();
            refreshedAt = System.nanoTime();
        }
        boolean hadOutput = false;
        for (Map.Entry<InstanceId, Instance> entry : byId.entrySet()) {
            hadOutput |= poll(entry.getKey(), entry.getValue(), sink);
        }
        return hadOutput;
    }

    private void refresh() {
        Set<InstanceId> current = new HashSet<>();
        for (InstanceView view : instances.instances()) {
            InstanceId id = new InstanceId(view.name(), view.number(), view.copy());
            current.add(id);
            open(id, byId.computeIfAbsent(id, key -> new Instance(startPositions.getOrDefault(key.toString(), ""))));
        }
        byId.forEach((id, instance) -> {
            if (!current.contains(id)) {
                instance.close();
            }
        });
        byId.keySet().retainAll(current);
    }

    /**
     * Opens an instance's log unless it is being read. A new source, such as another pod, is opened at once. The same
     * source is reopened after a backoff, which doubles until there is output.
     */
    private void open(InstanceId id, Instance instance) {
        if (instance.reader != null && !instance.reader.ended()) {
            return;
        }
        Optional<? extends InstanceLog> log = instances.log(id);
        String source = log.map(InstanceLog::source).orElse("");
        if (!source.equals(instance.source)) {
            instance.source = source;
            instance.backoff = 1;
            instance.countdown = 0;
        }
        if (log.isEmpty() || --instance.countdown > 0) {
            return;
        }
        instance.close();
        instance.countdown = instance.backoff;
        instance.backoff = Math.min(2 * instance.backoff, MAX_BACKOFF);
        try {
            instance.reader = log.get().read(instance.position);
        } catch (UncheckedIOException e) {
            LOG.debug("the output of {} can't be read yet", id, e);
        }
    }

    private static boolean poll(InstanceId id, Instance instance, Sink sink) throws IOException {
        if (instance.reader == null) {
            return false;
        }
        boolean hadOutput = false;
        for (int piece = 0; piece < CHUNKS_PER_TURN; piece++) {
            Optional<OutputChunk> chunk = read(id, instance.reader);
            if (chunk.isEmpty()) {
                break;
            }
            sink.accept(Output.of(id, chunk.get()));
            instance.position = chunk.get().reached();
            instance.backoff = 1;
            hadOutput = true;
        }
        return hadOutput;
    }

    private static Optional<OutputChunk> read(InstanceId id, OutputReader reader) {
        try {
            return reader.next();
        } catch (IOException e) {
            LOG.debug("the output of {} can't be read now", id, e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        byId.values().forEach(Instance::close);
    }
}
