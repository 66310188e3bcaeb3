package io.aion.fleet.workers;

import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs a part (the file that the master generates for this worker) as {@code services.yml}, after fetching its
 * programs. The fetch runs on its own thread, so that it delays neither reports nor a rollback.
 */
final class PartInstaller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PartInstaller.class);

    private static final int MAX_REASON_LENGTH = 1_000;

    /**
     * The number of consecutive unanswered fetches after which this worker refuses the part. A single unanswered fetch
     * only means a lost connection.
     */
    private static final int MAX_UNANSWERED = 3;

    /**
     * The backoff after a failed fetch, as a multiple of the fetch's duration, so that a corrupt large file does not
     * saturate the link.
     */
    private static final int PAUSE_FACTOR = 5;

    /**
     * The reason why a part was not installed.
     *
     * @param version the version of the part; empty if none was refused
     */
    record Refusal(String version, String reason) {}

    /**
     * A part to install.
     *
     * @param fetched whether its programs have just been fetched
     */
    private record Offer(Assignment part, boolean fetched) {}

    private final ServiceBrokerClient broker;
    private final ProgramStore store;
    private final ProgramFetch.Master master;
    private final Supplier<ServicesFile> file;
    private final Runnable wake;
    private final AtomicReference<@Nullable Offer> offer = new AtomicReference<>();
    /** The version of the part whose programs are being fetched; empty if there is none. */
    private final AtomicReference<String> fetching = new AtomicReference<>("");

    private volatile Refusal refusal = new Refusal("", "");
    private volatile @Nullable Thread fetcher;
    private int unanswered;

    /**
     * Creates an installer.
     *
     * @param wake triggers a call of {@link #install} and a report
     */
    PartInstaller(
            ServiceBrokerClient broker,
            ProgramStore store,
            ProgramFetch.Master master,
            Supplier<ServicesFile> file,
            Runnable wake) {
        this.broker = broker;
        this.store = store;
        this.master = master;
        this.file = file;
        this.wake = wake;
    }

    /** Accepts the master's newest part. The master repeats the offer until the worker runs it. */
    void offer(Assignment part) {
        offer.set(new Offer(part, false));
        wake.run();
    }

    /** Drops a pending part, which may be outdated by the next connection. */
    void discardOffer() {
        offer.set(null);
    }

    Refusal refusal() {
        return refusal;
    }

    /**
     * Cancels the fetch for an older part, then applies the newest part or starts fetching its programs. Call it from
     * only one thread.
     */
    void install(String masterName) throws InterruptedException {
        if (!(offer.getAndSet(null) instanceof Offer(Assignment part, boolean fetched))
                || part.version().equals(fetching.get())) {
            return;
        }
        // Cancel the fetch for an older part.
        close();
        try {
            // A pin is a comment in the part that names the version of a program folder.
            Map<String, String> pins = ProgramPins.read(part.text().getBytes(StandardCharsets.UTF_8));
            Map<String, String> missing = pins.isEmpty() ? pins : broker.missingPrograms(pins);
            if (missing.isEmpty()) {
                broker.apply(masterName, part.text());
                refusal = new Refusal("", "");
                LOG.info(
                        "services.yml is now the part from the master {}; the file before it is a revision",
                        masterName);
            } else if (fetched) {
                throw new IOException("its service broker does not see the programs that its send-anything has fetched;"
                        + " give both the same AION_HOME/programs");
            } else {
                Thread previous = fetcher;
                fetching.set(part.version());
                fetcher = Thread.ofVirtual().name("program-fetch").start(() -> fetch(part, missing, previous));
            }
        } catch (IOException e) {
            refuse(part, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Fetches the programs of a part.
     *
     * @param previous the previous fetch, which must end first because it may write the same files
     */
    private void fetch(Assignment part, Map<String, String> programs, @Nullable Thread previous) {
        try {
            awaitEnd(previous);
            long start = System.nanoTime();
            boolean fetched = fetchAll(part, programs);
            // Back off if the master did answer, but the fetch failed.
            if (!fetched && refusal.version().equals(part.version()) && unanswered == 0) {
                Thread.sleep(Duration.ofNanos((System.nanoTime() - start) * PAUSE_FACTOR));
            }
            // Unless the fetch was cancelled, mark it as finished. After a success, offer the part again for
            // installation.
            if (!Thread.currentThread().isInterrupted() && fetching.compareAndSet(part.version(), "") && fetched) {
                offer.compareAndSet(null, new Offer(part, true));
                wake.run();
            }
        } catch (InterruptedException e) {
            LOG.debug("another part has come, or AION ends");
        }
    }

    private static void awaitEnd(@Nullable Thread thread) throws InterruptedException {
        try {
            if (thread != null) {
                thread.join();
            }
        } catch (InterruptedException e) {
            // Keep waiting despite the interrupt. The next fetch waits only for the current thread, and must not
            // overlap with the older one.
            awaitEnd(thread);
            throw e;
        }
    }

    /** Downloads and unpacks the programs, given as version IDs by folder. Returns false at the first failure. */
    private boolean fetchAll(Assignment part, Map<String, String> programs) throws InterruptedException {
        for (Map.Entry<String, String> program : programs.entrySet()) {
            String folder = program.getKey();
            ProgramFetch fetch = new ProgramFetch(store, master, program.getValue());
            try {
                // Two folders may have the same content.
                if (!Files.isDirectory(store.versionPath(program.getValue()))) {
                    new ProgramUnpacker(store)
                            .unpack(fetch.run(), file.get().programs().getOrDefault(folder, ""));
                    LOG.info("the folder {} is here; {} bytes came from the master", folder, fetch.received());
                }
                // Ask whether the part is still assigned. If the master has rolled back to the part that already runs
                // here, the master sends no offer that would cancel this fetch.
                fetch.checkStillAssigned();
                unanswered = 0;
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                boolean noAnswer = e instanceof ProgramFetch.NoAnswerException;
                // Count consecutive unanswered fetches. An answer resets the count to 0, and a fetch that received some
                // bytes restarts it at 1.
                unanswered = !noAnswer ? 0 : fetch.received() > 0 ? 1 : unanswered + 1;
                if (!noAnswer || unanswered >= MAX_UNANSWERED) {
                    boolean readable = e instanceof IOException && !(e instanceof FileSystemException);
                    refuse(
                            part,
                            "it can't fetch the folder " + folder + ": " + (readable ? e.getMessage() : e.toString()));
                }
                return false;
            }
        }
        return true;
    }

    private void refuse(Assignment part, String reason) {
        if (!part.version().equals(refusal.version())) {
            LOG.warn("the part from the master can't be applied: {}", reason);
        }
        refusal = new Refusal(part.version(), reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
        wake.run();
    }

    /** Cancels a running fetch. */
    @Override
    public void close() {
        fetching.set("");
        if (fetcher instanceof Thread thread) {
            thread.interrupt();
        }
    }
}
