package io.aion.broker.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that grants the exclusive right to run instances in one AION home. The operating system releases it when
 * the process dies. POSIX also releases it when the process closes any other descriptor of the file, so the holder must
 * never open the file again.
 */
record HomeLock(Path home, FileChannel channel, FileLock lock) implements AutoCloseable {

    /** The homes that this process has locked. They are tracked so that it never opens their lock files again. */
    private static final Set<Path> LOCKED_HOMES = ConcurrentHashMap.newKeySet();

    /**
     * Acquires the lock.
     *
     * @throws IllegalStateException if this or another process already holds it
     */
    static HomeLock acquire(Path home) throws IOException {
        Files.createDirectories(home);
        Path realHome = home.toRealPath();
        if (!LOCKED_HOMES.add(realHome)) {
            throw new IllegalStateException("AION home " + home + " is already locked by this process");
        }
        try {
            return lockFile(home, realHome);
        } catch (IOException | RuntimeException e) {
            LOCKED_HOMES.remove(realHome);
            throw e;
        }
    }

    private static HomeLock lockFile(Path home, Path realHome) throws IOException {
        Path file = realHome.resolve("lock");
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            @Nullable FileLock lock = channel.tryLock();
            if (lock != null) {
                channel.truncate(0);
                channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.UTF_8)));
                return new HomeLock(realHome, channel, lock);
            }
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        channel.close();
        String holderPid = Files.readString(file).trim();
        throw new IllegalStateException("AION home " + home + " is in use by the running process "
                + (holderPid.isEmpty() ? "that holds " + file : holderPid)
                + "; stop that process, or choose another home with AION_HOME");
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            lock.release();
            channel.close();
            LOCKED_HOMES.remove(home);
        }
    }
}
