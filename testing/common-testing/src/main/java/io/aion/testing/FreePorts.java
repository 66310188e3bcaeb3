package io.aion.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/**
 * Allocates ports for servers that tests kill and restart. The ports are below the kernel's ephemeral range, because an
 * outgoing connection could otherwise take a port while its server is down, even by connecting to that port. The script
 * tests run at the same time, and use lower ports ({@code free_base}) and higher ports ({@code free_ports}).
 */
public final class FreePorts {

    private static final int FIRST = 20_000;
    private static final int COUNT = 4_000;

    private static final Random RANDOM = new Random();
    private static final Set<Integer> TRIED = new HashSet<>();

    /**
     * Has one byte for each port, which stays locked until this JVM exits. Maven tests two modules at once, and a
     * server binds its port late.
     */
    private static final FileChannel RESERVATIONS = openReservations();

    private FreePorts() {}

    /** Returns a port that is free now, and that no running JVM of this user has been given. */
    public static synchronized int next() {
        for (int attempt = 0; attempt < COUNT; attempt++) {
            int port = FIRST + RANDOM.nextInt(COUNT);
            if (TRIED.add(port) && reserve(port) && isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port from " + FIRST + " to " + (FIRST + COUNT - 1));
    }

    private static FileChannel openReservations() {
        String name = "aion-ports-" + System.getProperty("user.name") + ".lock";
        Path file = Path.of(System.getProperty("java.io.tmpdir"), name);
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.tryLock(port, 1, false) != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        // Bind to all addresses, because a listener on any of them is a conflict.
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
