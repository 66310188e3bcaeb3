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
 * Makes a part this worker's {@code services.yml}, once its programs are here. It fetches them in a thread of its own: reports go on
 * meanwhile, and a part that takes the worker back does not wait.
 */
final class PartInstaller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PartInstaller.class);

    private static final int LONGEST_REFUSAL = 1_000;

    /** One cut is no refusal, because the master shows the worker as away. So many fetches in a row that get nothing are one. */
    private static final int MOST_UNANSWERED = 3;

    /** After a failed fetch the next one waits so many times as long, so that a damaged large file does not fill the link. */
    private static final int PAUSE_FACTOR = 5;

    /**
     * Why a part is not in effect.
     *
     * @param version of the part; empty if none was refused
     */
    record Refusal(String version, String reason) {}

    /** @param fetched whether its programs have just been fetched */
    private record Offer(Assignment part, boolean fetched) {}

    private final ServiceBrokerClient broker;
    private final ProgramStore store;
    private final ProgramFetch.Master master;
    private final Supplier<ServicesFile> file;
    private final Runnable wake;
    private final AtomicReference<@Nullable Offer> offer = new AtomicReference<>();
    /** The version of the part whose programs are being fetched. */
    private final AtomicReference<String> fetching = new AtomicReference<>("");

    private volatile Refusal refusal = new Refusal("", "");
    private volatile @Nullable Thread fetcher;
    private int unanswered;

    /** @param wake asks for a call of {@link #install}, and for a report */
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

    /** Takes the master's newest part. The master repeats it until the worker has it. */
    void offer(Assignment part) {
        offer.set(new Offer(part, false));
        wake.run();
    }

    /** Forgets a part that has not been installed: the master may have another one by the next connection. */
    void forget() {
        offer.set(null);
    }

    Refusal refusal() {
        return refusal;
    }

    /** Applies the newest part, or begins to fetch its programs. For one thread. */
    void install(String masterName) throws InterruptedException {
        if (!(offer.getAndSet(null) instanceof Offer(Assignment part, boolean fetched))
                || part.version().equals(fetching.get())) {
            return;
        }
        close();
        try {
            Map<String, String> pins = ProgramPins.of(part.text().getBytes(StandardCharsets.UTF_8));
            Map<String, String> lacking = pins.isEmpty() ? pins : broker.lacking(pins);
            if (lacking.isEmpty()) {
                broker.apply(masterName, part.text());
                refusal = new Refusal("", "");
                LOG.info(
                        "services.yml is now the part from the master {}; the file before it is a revision",
                        masterName);
            } else if (fetched) {
                throw new IOException("its service broker does not see the programs that its send-anything has fetched;"
                        + " give both the same AION_HOME/programs");
            } else {
                Thread before = fetcher;
                fetching.set(part.version());
                fetcher = Thread.ofVirtual().name("program-fetch").start(() -> fetch(part, lacking, before));
            }
        } catch (IOException e) {
            refuse(part, String.valueOf(e.getMessage()));
        }
    }

    /** @param before the fetch that this one replaces; two must not write the same files */
    private void fetch(Assignment part, Map<String, String> programs, @Nullable Thread before) {
        try {
            awaitEnd(before);
            long start = System.nanoTime();
            boolean fetched = fetchAll(part, programs);
            if (!fetched && refusal.version().equals(part.version()) && unanswered == 0) {
                Thread.sleep(Duration.ofNanos((System.nanoTime() - start) * PAUSE_FACTOR));
            }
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
            // The next fetch waits only for this one.
            awaitEnd(thread);
            throw e;
        }
    }

    private boolean fetchAll(Assignment part, Map<String, String> programs) throws InterruptedException {
        for (Map.Entry<String, String> program : programs.entrySet()) {
            String folder = program.getKey();
            ProgramFetch fetch = new ProgramFetch(store, master, program.getValue());
            try {
                // Two folders may have the same content.
                if (!Files.isDirectory(store.version(program.getValue()))) {
                    new ProgramUnpacker(store)
                            .unpack(fetch.run(), file.get().programs().getOrDefault(folder, ""));
                    LOG.info("the folder {} is here; {} bytes came from the master", folder, fetch.received());
                }
                // The master says nothing when it goes back to the part that runs here.
                fetch.confirm();
                unanswered = 0;
            } catch (IOException | RuntimeException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                boolean cut = e instanceof ProgramFetch.NoAnswer;
                unanswered = !cut ? 0 : fetch.received() > 0 ? 1 : unanswered + 1;
                if (!cut || unanswered >= MOST_UNANSWERED) {
                    boolean plain = e instanceof IOException && !(e instanceof FileSystemException);
                    refuse(
                            part,
                            "it can't fetch the folder " + folder + ": " + (plain ? e.getMessage() : e.toString()));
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
        refusal = new Refusal(part.version(), reason.substring(0, Math.min(reason.length(), LONGEST_REFUSAL)));
        wake.run();
    }

    /** Ends a fetch that is under way. */
    @Override
    public void close() {
        fetching.set("");
        if (fetcher instanceof Thread thread) {
            thread.interrupt();
        }
    }
}
