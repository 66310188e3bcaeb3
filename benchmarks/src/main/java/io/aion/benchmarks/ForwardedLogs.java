package io.aion.benchmarks;

import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.lines.Retention;
import io.aion.avis.logs.store.LogStore;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.picks.LineFeed;
import io.aion.avis.picks.Picker;
import io.aion.avis.picks.state.PickLimits;
import io.aion.spring.mongo.StoreDatabase;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;

/** Logs over the forward protocol, as avis-backend takes them in; benchmarks/forward puts it on one core. */
final class ForwardedLogs {

    private static final int LINES = 1_000;
    /** Chunks that are not acknowledged yet: what Fluent Bit has under way with two workers. */
    private static final int AHEAD = 4;

    private static final int SERVICES = 8;

    private ForwardedLogs() {}

    /** Takes and stores them until it is ended, and picks those that matter if asked to; writes its port into a file. */
    static void serve(String mongodb, Path ready, boolean picks) throws InterruptedException, IOException {
        Clock clock = Clock.systemUTC();
        LogStore store = new LogStore(StoreDatabase.connect(mongodb, Duration.ofSeconds(10)));
        BlockIndex index = new BlockIndex();
        LineFeed feed = new LineFeed();
        LogWriter writer =
                new LogWriter(store, index, new Retention(Duration.ofDays(30).toMillis(), 256 << 20), clock, feed);
        writer.start();
        if (picks) {
            new Picker(feed, writer, index, store, new PickLimits(5_000, 3_600_000, false), clock).start();
        }
        ForwardServer server = new ForwardServer(
                new ForwardSettings("127.0.0.1", 0, 16, "", Map.of(), Optional.empty()), writer, clock);
        server.start();
        while (server.port() == 0) {
            Thread.sleep(10);
        }
        Files.writeString(ready, String.valueOf(server.port()));
        Thread.currentThread().join();
    }

    /** Prints how many lines a second were acknowledged. */
    static void send(int port, int seconds) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                MessageUnpacker in = MessagePack.newDefaultUnpacker(socket.getInputStream())) {
            OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 20);
            long begun = System.nanoTime();
            long end = begun + Duration.ofSeconds(seconds).toNanos();
            int sent = 0;
            int stored = 0;
            for (; stored < sent || System.nanoTime() < end; stored++) {
                for (; sent - stored < AHEAD && System.nanoTime() < end; sent++) {
                    out.write(chunk(sent));
                    out.flush();
                }
                if (stored < sent) {
                    in.skipValue();
                }
            }
            System.out.printf(Locale.ROOT, "%.0f%n", stored * LINES * 1e9 / (System.nanoTime() - begun));
        }
    }

    /** Prints how many lines a second are unpacked where nothing is done with them. */
    static void decode(int seconds) throws IOException {
        byte[] chunk = chunk(0);
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        long begun = System.nanoTime();
        long lines = 0;
        for (; System.nanoTime() < end; lines += LINES) {
            try (MessageUnpacker in = MessagePack.newDefaultUnpacker(chunk)) {
                in.unpackArrayHeader();
                in.unpackString();
                try (MessageUnpacker entries =
                        MessagePack.newDefaultUnpacker(in.readPayload(in.unpackBinaryHeader()))) {
                    while (entries.hasNext()) {
                        entries.unpackValue();
                    }
                }
                in.unpackValue();
            }
        }
        System.out.printf(Locale.ROOT, "%.0f%n", lines * 1e9 / (System.nanoTime() - begun));
    }

    /** Lines as a container has them. */
    private static byte[] chunk(int number) throws IOException {
        ByteArrayOutputStream entries = new ByteArrayOutputStream();
        try (MessagePacker packer = MessagePack.newDefaultPacker(entries)) {
            for (int i = 0; i < LINES; i++) {
                packer.packArrayHeader(2).packLong(1_769_854_830L + number).packMapHeader(2);
                packer.packString("source").packString("stdout");
                packer.packString("log")
                        .packString("2026-01-31 10:20:30,123 INFO reader: label " + (number * LINES + i)
                                + " read with confidence 0." + (i * 7919 % 1_000) + " in " + i % 97 + " ms");
            }
        }
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        try (MessagePacker packer = MessagePack.newDefaultPacker(chunk)) {
            packer.packArrayHeader(3).packString("service-" + number % SERVICES).packBinaryHeader(entries.size());
            packer.writePayload(entries.toByteArray());
            packer.packMapHeader(1).packString("chunk").packString("c" + number);
        }
        return chunk.toByteArray();
    }
}
