package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Containers;
import io.aion.broker.runtime.OutputReader;
import io.aion.broker.runtime.Variables;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Reads the output of a pod, resuming after a given line. Lines are identified by their Kubernetes timestamp, in
 * nanoseconds.
 */
final class PodOutputReader implements OutputReader {

    /**
     * Lines within this period form one chunk with one timestamp. They are masked together, because a secret may span
     * lines.
     */
    private static final Duration CHUNK_PERIOD = Duration.ofSeconds(1);

    private final String name;
    private final List<String> secrets;
    private final LogBuffer incoming;
    private final Queue<OutputChunk> ready = new ArrayDeque<>();
    private final LogWatch watch;
    private Instant lastTime;

    /**
     * Starts streaming the log.
     *
     * @param name the name of the pod
     * @param timeout how long the stream blocks while the buffer is full
     * @param position the position from {@link OutputChunk#endPosition}; if it belongs to another pod, the log is read from the
     *     start
     */
    PodOutputReader(String name, PodResource pod, List<String> secrets, Duration timeout, String position) {
        this.name = name;
        this.secrets = secrets;
        this.incoming = new LogBuffer(timeout);
        this.lastTime =
                position.startsWith(name + " ") ? parseTime(position.substring(name.length() + 1)) : Instant.EPOCH;
        // Kubernetes rounds sinceTime down to whole seconds, so some lines are repeated. They are skipped when read.
        this.watch = lastTime.equals(Instant.EPOCH)
                ? pod.usingTimestamps().watchLog(incoming)
                : pod.usingTimestamps().sinceTime(lastTime.toString()).watchLog(incoming);
    }

    private static Instant parseTime(String text) {
        return Containers.parseTime(text).orElse(Instant.EPOCH);
    }

    @Override
    public Optional<OutputChunk> next() {
        if (ready.isEmpty()) {
            read(incoming.takeLines());
        }
        return Optional.ofNullable(ready.poll());
    }

    /**
     * Groups lines of the form {@code TIMESTAMP TEXT} into chunks. Skips a line unless its timestamp is later than that
     * of the last line read.
     */
    private void read(String lines) {
        StringBuilder text = new StringBuilder();
        Instant first = lastTime;
        for (int begin = 0, end; begin < lines.length(); begin = end) {
            end = lines.indexOf('\n', begin) + 1;
            int space = lines.indexOf(' ', begin);
            Instant date = space < 0 || space > end ? Instant.EPOCH : parseTime(lines.substring(begin, space));
            if (!date.isAfter(lastTime)) {
                continue;
            }
            if (!text.isEmpty() && date.isAfter(first.plus(CHUNK_PERIOD))) {
                add(first, text);
            }
            first = text.isEmpty() ? date : first;
            lastTime = date;
            text.append(lines, space + 1, end);
        }
        add(first, text);
    }

    private void add(Instant at, StringBuilder text) {
        if (!text.isEmpty()) {
            ready.add(new OutputChunk(
                    name + " " + lastTime, at.toEpochMilli(), Variables.mask(text.toString(), secrets)));
            text.setLength(0);
        }
    }

    @Override
    public boolean ended() {
        return watch.onClose().toCompletableFuture().isDone() && ready.isEmpty() && incoming.hasNoFullLine();
    }

    @Override
    public void close() {
        incoming.end();
        watch.close();
    }
}
