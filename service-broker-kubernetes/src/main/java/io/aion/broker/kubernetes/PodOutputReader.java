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

    private final String podName;
    private final List<String> secrets;
    private final LogBuffer buffer;
    private final Queue<OutputChunk> readyChunks = new ArrayDeque<>();
    private final LogWatch watch;
    private Instant lastLineTime;

    /**
     * Starts streaming the log.
     *
     * @param podName the name of the pod, with which each position starts
     * @param timeout how long the stream blocks while the buffer is full
     * @param position the position from {@link OutputChunk#endPosition}; if it belongs to another pod, the log is read
     *     from the start
     */
    PodOutputReader(String podName, PodResource pod, List<String> secrets, Duration timeout, String position) {
        this.podName = podName;
        this.secrets = secrets;
        this.buffer = new LogBuffer(timeout);
        this.lastLineTime = position.startsWith(podName + " ")
                ? parseTime(position.substring(podName.length() + 1))
                : Instant.EPOCH;
        // Kubernetes rounds sinceTime down to whole seconds, so some lines are repeated. They are skipped when read.
        this.watch = lastLineTime.equals(Instant.EPOCH)
                ? pod.usingTimestamps().watchLog(buffer)
                : pod.usingTimestamps().sinceTime(lastLineTime.toString()).watchLog(buffer);
    }

    private static Instant parseTime(String text) {
        return Containers.parseTime(text).orElse(Instant.EPOCH);
    }

    @Override
    public Optional<OutputChunk> next() {
        if (readyChunks.isEmpty()) {
            splitIntoChunks(buffer.takeLines());
        }
        return Optional.ofNullable(readyChunks.poll());
    }

    /**
     * Groups lines of the form {@code TIMESTAMP TEXT} into chunks. Skips a line unless its timestamp is later than that
     * of the last line read.
     */
    private void splitIntoChunks(String lines) {
        StringBuilder text = new StringBuilder();
        Instant chunkStart = lastLineTime;
        for (int lineStart = 0, lineEnd; lineStart < lines.length(); lineStart = lineEnd) {
            lineEnd = lines.indexOf('\n', lineStart) + 1;
            int spaceIndex = lines.indexOf(' ', lineStart);
            // A line without a timestamp gets the epoch, and is therefore skipped.
            Instant lineTime = spaceIndex < 0 || spaceIndex > lineEnd
                    ? Instant.EPOCH
                    : parseTime(lines.substring(lineStart, spaceIndex));
            if (!lineTime.isAfter(lastLineTime)) {
                continue;
            }
            if (!text.isEmpty() && lineTime.isAfter(chunkStart.plus(CHUNK_PERIOD))) {
                flushChunk(chunkStart, text);
            }
            chunkStart = text.isEmpty() ? lineTime : chunkStart;
            lastLineTime = lineTime;
            text.append(lines, spaceIndex + 1, lineEnd);
        }
        flushChunk(chunkStart, text);
    }

    private void flushChunk(Instant chunkStart, StringBuilder text) {
        if (!text.isEmpty()) {
            readyChunks.add(new OutputChunk(
                    podName + " " + lastLineTime, chunkStart.toEpochMilli(), Variables.mask(text.toString(), secrets)));
            text.setLength(0);
        }
    }

    @Override
    public boolean hasEnded() {
        return watch.onClose().toCompletableFuture().isDone() && readyChunks.isEmpty() && buffer.hasNoCompleteLine();
    }

    @Override
    public void close() {
        buffer.rejectWrites();
        watch.close();
    }
}
