package io.aion.broker.kubernetes;

import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.OutputReader;
import io.aion.broker.runtime.Unfinished;
import io.aion.broker.runtime.Variables;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.TailPrettyLoggable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** What a pod printed, as its node keeps it. */
final class PodLog implements InstanceLog {

    /** What comes while nobody reads on; then the stream waits. */
    private static final int BUFFER = 256 * 1024;

    private final String name;
    private final PodResource pod;
    private final List<String> secrets;
    private final Duration limit;

    /** @param name of the pod */
    PodLog(String name, PodResource pod, List<String> secrets, Duration limit) {
        this.name = name;
        this.pod = pod;
        this.secrets = secrets;
        this.limit = limit;
    }

    @Override
    public String source() {
        return name;
    }

    @Override
    public String last(int lines) {
        return last(pod, lines);
    }

    /** The same of the container before the present one. */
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
            throw untold(e);
        }
    }

    private static UncheckedIOException untold(KubernetesClientException e) {
        return new UncheckedIOException(new IOException("Kubernetes does not tell it: " + e.getMessage(), e));
    }

    @Override
    public OutputReader read(String reached) {
        try {
            return new PodOutputReader(name, pod, secrets, limit, reached);
        } catch (KubernetesClientException e) {
            throw untold(e);
        }
    }

    @Override
    public InstanceLog.Follower follow(int lines) {
        try {
            return new Follower(lines);
        } catch (KubernetesClientException e) {
            throw untold(e);
        }
    }

    private final class Follower extends OutputStream implements InstanceLog.Follower {
        private final ByteArrayOutputStream come = new ByteArrayOutputStream();
        private final LogWatch watch;
        private boolean closed;
        /** Bytes behind the last line end at the last call. */
        private int waited;

        Follower(int lines) {
            watch = pod.tailingLines(lines).watchLog(this);
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int from, int length) throws IOException {
            try {
                long patience = limit.toMillis();
                while (come.size() > BUFFER && !closed && patience > 0) {
                    long before = System.nanoTime();
                    wait(patience);
                    patience -= (System.nanoTime() - before) / 1_000_000;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
            if (closed || come.size() > BUFFER) {
                throw new IOException("nobody reads on");
            }
            come.write(bytes, from, length);
        }

        @Override
        public boolean copyTo(OutputStream out) throws IOException {
            String ready = ready();
            out.write(Variables.mask(ready, secrets).getBytes(StandardCharsets.UTF_8));
            return !ready.isEmpty();
        }

        /** Whole lines; the beginning of one only where it is long, or nothing was added since the last call. */
        private synchronized String ready() {
            byte[] all = come.toByteArray();
            int end = all.length;
            while (end > 0 && all[end - 1] != '\n') {
                end--;
            }
            if (end == 0 && (all.length > BUFFER || all.length == waited)) {
                end = Unfinished.safe(all, all.length, secrets);
                end = end == 0 && all.length > BUFFER ? all.length : end;
            }
            waited = all.length - end;
            if (end == 0) {
                return "";
            }
            come.reset();
            come.write(all, end, all.length - end);
            notifyAll();
            return new String(all, 0, end, StandardCharsets.UTF_8);
        }

        @Override
        public synchronized boolean ended() {
            return come.size() == 0 && watch.onClose().toCompletableFuture().isDone();
        }

        @Override
        public void close() {
            synchronized (this) {
                closed = true;
                notifyAll();
            }
            watch.close();
        }
    }
}
