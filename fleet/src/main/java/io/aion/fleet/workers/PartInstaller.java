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
    private static final int MAX_UNANSWERED_FETCHES = 3;

    /**
     * The backoff after a failed fetch, as a multiple of the fetch's duration, so that a corrupt large file does not
     * saturate the link.
     */
    private static final int BACKOFF_FACTOR = 5;

    /**
     * The reason why a part was not installed.
     *
     * @param version the version of the part; empty if none was refused
     */
    record Refusal(String version, String reason) {}

    /**
     * A part to install.
     *
     * @param isFetched whether its programs have just been fetched
     */
    private record OfferedPart(Assignment part, boolean isFetched) {}

    private final ServiceBrokerClient broker;
    private final ProgramStore store;
    private final ProgramFetch.MasterClient master;
    private final Supplier<ServicesFile> servicesFile;
    private final Runnable wakeUp;
    private final AtomicReference<@Nullable OfferedPart> pendingOffer = new AtomicReference<>();
    /** The version of the part whose programs are being fetched; empty if there is none. */
    private final AtomicReference<String> fetchingVersion = new AtomicReference<>("");

    private volatile Refusal refusal = new Refusal("", "");
    private volatile @Nullable Thread fetchThread;
    private int unansweredFetches;

    /**
     * Creates an installer.
     *
     * @param wakeUp triggers a call of {@link #install} and a report
     */
    PartInstaller(
            ServiceBrokerClient broker,
            ProgramStore store,
            ProgramFetch.MasterClient master,
            Supplier<ServicesFile> servicesFile,
            Runnable wakeUp) {
        this.broker = broker;
        this.store = store;
        this.master = master;
        this.servicesFile = servicesFile;
        this.wakeUp = wakeUp;
    }

    /** Accepts the master's newest part. The master repeats the offer until the worker runs it. */
    void offer(Assignment part) {
        pendingOffer.set(new OfferedPart(part, false));
        wakeUp.run();
    }

    /** Drops the offered part, because it may be outdated by the time this worker can install it. */
    void discardOffer() {
        pendingOffer.set(null);
    }

    Refusal refusal() {
        return refusal;
    }

    /**
     * Applies the offered part, or starts fetching its programs. First cancels any fetch for an older part. Call it
     * from only one thread.
     */
    void install(String masterName) throws InterruptedException {
        if (!(pendingOffer.getAndSet(null) instanceof OfferedPart(Assignment part, boolean isFetched))
                || part.version().equals(fetchingVersion.get())) {
            return;
        }
        // Cancel the fetch for an older part.
        close();
        try {
            // A pin is a comment in the part that names the version of a program folder.
            Map<String, String> pins = ProgramPins.read(part.text().getBytes(StandardCharsets.UTF_8));
            Map<String, String> missingPrograms = pins.isEmpty() ? pins : broker.missingPrograms(pins);
            if (missingPrograms.isEmpty()) {
                broker.apply(masterName, part.text());
                refusal = new Refusal("", "");
                LOG.info(
                        "applied the services.yml from the master {}; the previous file is kept as a revision",
                        masterName);
            } else if (isFetched) {
                throw new IOException(
                        "the worker's service broker cannot find the programs that send-anything downloaded;"
                                + " make sure that both services share the folder AION_HOME/programs");
            } else {
                Thread previousFetch = fetchThread;
                fetchingVersion.set(part.version());
                fetchThread = Thread.ofVirtual()
                        .name("program-fetch")
                        .start(() -> fetch(part, missingPrograms, previousFetch));
            }
        } catch (IOException e) {
            refuse(part, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Fetches the programs of a part.
     *
     * @param previousFetch the previous fetch, which must end first because it may write the same files
     */
    private void fetch(Assignment part, Map<String, String> programs, @Nullable Thread previousFetch) {
        try {
            awaitEnd(previousFetch);
            long startNanos = System.nanoTime();
            boolean succeeded = fetchAll(part, programs);
            // Back off if the master did answer, but the fetch failed.
            if (!succeeded && refusal.version().equals(part.version()) && unansweredFetches == 0) {
                Thread.sleep(Duration.ofNanos((System.nanoTime() - startNanos) * BACKOFF_FACTOR));
            }
            // Unless the fetch was cancelled, mark it as finished. After a success, offer the part again for
            // installation.
            if (!Thread.currentThread().isInterrupted()
                    && fetchingVersion.compareAndSet(part.version(), "")
                    && succeeded) {
                pendingOffer.compareAndSet(null, new OfferedPart(part, true));
                wakeUp.run();
            }
        } catch (InterruptedException e) {
            LOG.debug("a newer configuration has arrived, or AION is stopping");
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
                            .unpack(
                                    fetch.download(),
                                    servicesFile.get().programs().getOrDefault(folder, ""));
                    LOG.info("fetched the folder {}; received {} bytes from the master", folder, fetch.bytesReceived());
                }
                // Ask whether the part is still assigned. If the master has rolled back to the part that already runs
                // here, the master sends no offer that would cancel this fetch.
                fetch.checkStillAssigned();
                unansweredFetches = 0;
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                boolean isUnanswered = e instanceof ProgramFetch.NoAnswerException;
                // Count consecutive unanswered fetches. An answer resets the count to 0, and a fetch that received some
                // bytes restarts it at 1.
                unansweredFetches = !isUnanswered ? 0 : fetch.bytesReceived() > 0 ? 1 : unansweredFetches + 1;
                if (!isUnanswered || unansweredFetches >= MAX_UNANSWERED_FETCHES) {
                    boolean hasUserMessage = e instanceof IOException && !(e instanceof FileSystemException);
                    refuse(
                            part,
                            "the worker could not fetch the folder " + folder + ": "
                                    + (hasUserMessage ? e.getMessage() : e.toString()));
                }
                return false;
            }
        }
        return true;
    }

    private void refuse(Assignment part, String reason) {
        if (!part.version().equals(refusal.version())) {
            LOG.warn("could not apply the services.yml from the master: {}", reason);
        }
        refusal = new Refusal(part.version(), reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
        wakeUp.run();
    }

    /** Cancels a running fetch. */
    @Override
    public void close() {
        fetchingVersion.set("");
        if (fetchThread instanceof Thread thread) {
            thread.interrupt();
        }
    }
}
