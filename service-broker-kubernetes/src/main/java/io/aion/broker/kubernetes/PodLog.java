package io.aion.broker.kubernetes;

import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.OutputReader;
import io.aion.broker.runtime.Variables;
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
final class PodLog implements InstanceLog {

    private final String name;
    private final PodResource pod;
    private final List<String> secrets;
    private final Duration timeout;

    /**
     * Creates the log of a pod.
     *
     * @param name the name of the pod
     */
    PodLog(String name, PodResource pod, List<String> secrets, Duration timeout) {
        this.name = name;
        this.pod = pod;
        this.secrets = secrets;
        this.timeout = timeout;
    }

    @Override
    public String source() {
        return name;
    }

    @Override
    public String last(int lines) {
        return last(pod, lines);
    }

    /** Returns the last lines of the previous container. */
    String lastBeforeRestart(int lines) {
        return last(pod.terminated(), lines);
    }

    private String last(TailPrettyLoggable container, int lines) {
        if (lines == 0) {
            return "";
        }
        try {
            String text = container.tailingLines(lines).getLog();
            return text == null ? "" : Variables.mask(text, secrets);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    private static UncheckedIOException readFailure(KubernetesClientException e) {
        return new UncheckedIOException(new IOException("Kubernetes does not tell it: " + e.getMessage(), e));
    }

    @Override
    public OutputReader read(String position) {
        try {
            return new PodOutputReader(name, pod, secrets, timeout, position);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    @Override
    public InstanceLog.LogFollower follow(int lines) {
        try {
            return new Follower(lines);
        } catch (KubernetesClientException e) {
            throw readFailure(e);
        }
    }

    private final class Follower implements InstanceLog.LogFollower {
        private final LogBuffer incoming = new LogBuffer(timeout);
        private final LogWatch watch;

        Follower(int lines) {
            watch = pod.tailingLines(lines).watchLog(incoming);
        }

        @Override
        public boolean copyTo(OutputStream out) throws IOException {
            String ready = incoming.takeAvailable(secrets);
            out.write(Variables.mask(ready, secrets).getBytes(StandardCharsets.UTF_8));
            return !ready.isEmpty();
        }

        @Override
        public boolean ended() {
            // The order matters: once the watch has closed, no more data can arrive.
            return watch.onClose().toCompletableFuture().isDone() && incoming.isEmpty();
        }

        @Override
        public void close() {
            incoming.end();
            watch.close();
        }
    }
}
