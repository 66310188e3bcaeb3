package io.aion.store;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of the embedded store.
 *
 * @param bindAddress address to listen on; loopback by default, because there is no authentication
 * @param port port to listen on; 0 chooses a free one
 * @param dataFolder folder of the data file; {@code null} keeps everything in memory, for tests
 * @param readyFile file to which the port is written once the store is listening; {@code null} for none
 * @param cacheMegabytes size of the page cache, 1 to 1024. 16 MB hold the active pages and the upper index levels for a
 *     million kanban
 * @param commitInterval the time between periodic commits. A crash loses at most this period of writes without
 *     {@code j: true}. The default is 500 ms, because each commit rewrites a path of pages in every changed map
 */
public record StoreOptions(
        String bindAddress,
        int port,
        @Nullable Path dataFolder,
        @Nullable Path readyFile,
        int cacheMegabytes,
        Duration commitInterval) {

    static final String USAGE = """
            usage: java -jar embedded-store.jar [--port N] [--bind ADDRESS] [--data DIR] [--ready-file FILE] [--cache MB]
              --port N           port to listen on, 0 = any free port (default 27017)
              --bind ADDRESS     address to listen on (default 127.0.0.1; there is no password)
              --data DIR         folder for the data file (default ./data)
              --ready-file FILE  file to write the port to when the store is ready
              --cache MB         how much of the data file to keep in memory (default 16)""";

    public StoreOptions {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("--port must be 0 to 65535, not " + port);
        }
        if (cacheMegabytes < 1 || cacheMegabytes > 1024) {
            throw new IllegalArgumentException("--cache must be 1 to 1024 (MB), not " + cacheMegabytes);
        }
        if (commitInterval.toMillis() < 10 || commitInterval.toMillis() > 1000) {
            throw new IllegalArgumentException(
                    "the commit interval must be between 10 ms and 1 s, not " + commitInterval);
        }
    }

    /** Returns options for an in-memory store on a free loopback port. */
    public static StoreOptions inMemory() {
        return new StoreOptions("127.0.0.1", 0, null, null, 16, Duration.ofMillis(500));
    }

    /** Returns options for a store in the folder, on a free loopback port. */
    public static StoreOptions inFolder(Path folder) {
        return new StoreOptions("127.0.0.1", 0, folder, null, 16, Duration.ofMillis(500));
    }

    /** Returns a copy with another port. */
    public StoreOptions withPort(int newPort) {
        return new StoreOptions(bindAddress, newPort, dataFolder, readyFile, cacheMegabytes, commitInterval);
    }

    /**
     * Parses the command line.
     *
     * @throws IllegalArgumentException if a flag is invalid
     */
    static StoreOptions parse(String... arguments) {
        String bindAddress = "127.0.0.1";
        int port = 27_017;
        Path dataFolder = Path.of("data");
        @Nullable Path readyFile = null;
        int cacheMegabytes = 16;
        for (int i = 0; i < arguments.length; i += 2) {
            String flag = arguments[i];
            if (i + 1 == arguments.length) {
                throw new IllegalArgumentException(flag + " needs a value\n" + USAGE);
            }
            String value = arguments[i + 1];
            switch (flag) {
                case "--port" -> port = parseInt(flag, value);
                case "--bind" -> bindAddress = value;
                case "--data" -> dataFolder = Path.of(value);
                case "--ready-file" -> readyFile = Path.of(value);
                case "--cache" -> cacheMegabytes = parseInt(flag, value);
                default -> throw new IllegalArgumentException("unknown flag " + flag + "\n" + USAGE);
            }
        }
        return new StoreOptions(bindAddress, port, dataFolder, readyFile, cacheMegabytes, Duration.ofMillis(500));
    }

    private static int parseInt(String flag, String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(flag + " needs a number, not \"" + value + "\"", e);
        }
    }
}
