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
 * Ports for servers that are killed and come back. They lie below the range that the kernel gives to outgoing connections:
 * one of those could take the port while its server is away, even by connecting to it.
 * The scripts' tests run at the same time, with ports below these ({@code free_base}) and above them ({@code free_ports}).
 */
public final class FreePorts {

    private static final int FIRST = 20_000;
    private static final int COUNT = 4_000;

    private static final Random RANDOM = new Random();
    private static final Set<Integer> TRIED = new HashSet<>();

    /** One byte for each port, locked until this JVM ends: Maven tests two modules at once, and a server binds late. */
    private static final FileChannel RESERVATIONS = openReservations();

    private FreePorts() {}

    /** A port that nobody listens on at this moment, and that no running JVM of this user was given before. */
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
        // On all addresses: what listens on any of them is in the way.
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
