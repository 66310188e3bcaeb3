package io.aion.broker.kubernetes;

import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.OutputReader;
import io.aion.broker.runtime.Variables;
import io.aion.services.Masker;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.TailPrettyLoggable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Reads the log that a node keeps for a pod, with secrets masked. */
record PodLog(String podName, PodResource pod, List<String> secrets, Duration timeout) implements InstanceLog {

    @Override
    public String sourceId() {
        return podName;
    }

    @Override
    public String lastLines(int maxLines) {
        return lastLines(pod, maxLines);
    }

    /** Returns the last lines of the previous container. */
    String lastBeforeRestart(int maxLines) {
        return lastLines(pod.terminated(), maxLines);
    }

    private String lastLines(TailPrettyLoggable container, int maxLines) {
        if (maxLines == 0) {
            return "";
        }
        try {
            String text = container.tailingLines(maxLines).getLog();
            return text == null ? "" : new Masker(secrets).maskMessage(text);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    private static UncheckedIOException readFailure(KubernetesClientException e) {
        return new UncheckedIOException(
                new IOException("could not read the pod's log from Kubernetes: " + e.getMessage(), e));
    }

    @Override
    public OutputReader read(String position) {
        try {
            return new PodOutputReader(podName, pod, secrets, timeout, position);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    @Override
    public InstanceLog.LogFollower follow(int maxLines) {
        try {
            return new PodLogFollower(maxLines);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    private final class PodLogFollower implements InstanceLog.LogFollower {
        private final LogBuffer buffer = new LogBuffer(timeout);
        private final LogWatch watch;

        PodLogFollower(int maxLines) {
            watch = pod.tailingLines(maxLines).watchLog(buffer);
        }

        @Override
        public boolean copyTo(OutputStream out) throws IOException {
            String text = buffer.takeAvailable(secrets);
            out.write(Variables.mask(text, secrets).getBytes(StandardCharsets.UTF_8));
            return !text.isEmpty();
        }

        @Override
        public boolean hasEnded() {
            // The order matters: once the watch has closed, no more data can arrive.
            return watch.onClose().toCompletableFuture().isDone() && buffer.isEmpty();
        }

        @Override
        public void close() {
            buffer.rejectWrites();
            watch.close();
        }
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "the log of " + podName;
    }
}
