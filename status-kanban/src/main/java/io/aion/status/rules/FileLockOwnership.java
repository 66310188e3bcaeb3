package io.aion.status.rules;

import io.aion.spring.AionHome;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the owner of the rules on one machine. The owner holds a file lock, which the operating system releases when
 * the process dies. POSIX also releases it when the process closes any other descriptor of the file, so nothing else in
 * AION's services may open that file.
 */
public final class FileLockOwnership implements RuleOwnership {

    private static final Logger LOG = LoggerFactory.getLogger(FileLockOwnership.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Path file;
    private @Nullable FileChannel channel;
    private volatile boolean isWaiting;
    private boolean isClosed;

    /** Creates the ownership without taking the lock. */
    public FileLockOwnership(AionHome home) {
        // As a pod, status-kanban can write only to this folder and to Data, which sweeps and erasures read.
        file = home.root().resolve("audit").resolve(".rules-lock");
    }

    @Override
    public void whenOwner(Runnable startRules) {
        if (tryStart(startRules)) {
            return;
        }
        notReadyReason().ifPresent(LOG::warn);
        Thread.ofVirtual().name("rule-ownership").start(() -> {
            try {
                do {
                    Thread.sleep(RETRY_DELAY);
                } while (!tryStart(startRules));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public boolean mayRun() {
        return !isWaiting;
    }

    /** A waiting process is not ready, so that a Kubernetes Service leads to the owner. */
    @Override
    public Optional<String> notReadyReason() {
        return isWaiting
                ? Optional.of("another status-kanban runs the rules and holds the lock " + file
                        + ". This process stands by, and takes over when the other process stops")
                : Optional.empty();
    }

    @Override
    public synchronized void release(Runnable stopRules) {
        isClosed = true;
        stopRules.run();
        close();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("could not close {}: {}", file, e.toString());
        }
    }

    /** Returns whether the wait is over. */
    private synchronized boolean tryStart(Runnable startRules) {
        if (isClosed) {
            return true;
        }
        boolean hasWaited = isWaiting;
        isWaiting = isHeldByAnother();
        if (!isWaiting) {
            if (hasWaited) {
                LOG.info("the other status-kanban has stopped, so this one runs the rules now");
            }
            startRules.run();
        }
        return !isWaiting;
    }

    private boolean isHeldByAnother() {
        try {
            if (channel == null) {
                Files.createDirectories(
                        file.getParent(),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            }
            return channel.tryLock() == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            // A full or read-only disk must not stop the alarms. Redis still rejects the commits of a second owner.
            LOG.warn(
                    "could not lock {}, so AION can't prevent a second status-kanban process from running the same rules: {}",
                    file,
                    e.toString());
            return isWaiting;
        }
    }
}
