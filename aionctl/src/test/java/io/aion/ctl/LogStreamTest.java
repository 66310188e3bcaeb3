package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.aion.ctl.main.CommandTree;
import io.aion.ctl.output.InterleavedOutput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests how {@code aionctl logs -f} streams the output of microservices to the terminal. A small HTTP server stands in
 * for AION. {@code shown.await} is the assertion: it blocks until the output equals the text, or the test times out.
 */
@Timeout(60)
class LogStreamTest {

    private final CapturedOutput shown = new CapturedOutput();
    private final PrintStream out = new PrintStream(shown, true, StandardCharsets.UTF_8);

    @Test
    void partialLineIsShownBeforeItIsComplete() throws Exception {
        CountDownLatch rest = new CountDownLatch(1);
        HttpServer aion = serve(0, exchange -> {
            write(exchange, "Ready in 3");
            awaitLatch(rest);
            write(exchange, " s");
        });
        Thread follower = follow(aion);
        shown.await("Ready in 3");
        rest.countDown();
        shown.await("Ready in 3 s");
        stopBoth(follower, aion);
    }

    @Test
    void followContinuesAfterAionIsKilledAndRestarted() throws Exception {
        HttpServer killed = serve(0, exchange -> write(exchange, "before\n"));
        Thread follower = follow(killed);
        shown.await("before\n");
        killed.stop(0);
        HttpServer started = serve(killed.getAddress().getPort(), exchange -> {
            // If aionctl asked for old lines again, "before" would appear twice.
            boolean onlyNew = exchange.getRequestURI().getQuery().equals("lines=0&follow=true");
            write(exchange, onlyNew ? "after\n" : "before\nafter\n");
        });
        shown.await("before\nafter\n");
        stopBoth(follower, started);
    }

    /** Starts a server for the log of one instance. The connection stays open. */
    private static HttpServer serve(int port, HttpHandler log) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/api/services/watch/1/log", log);
        server.start();
        return server;
    }

    private static void write(HttpExchange exchange, String text) throws IOException {
        if (exchange.getResponseCode() < 0) {
            exchange.sendResponseHeaders(200, 0);
        }
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    /** Runs {@code aionctl logs -f} on a new thread, outside a terminal. */
    private Thread follow(HttpServer aion) {
        Env env = new Env(
                new ByteArrayInputStream(new byte[0]),
                out,
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                false,
                false,
                false,
                Map.of("AION_URL", "http://127.0.0.1:" + aion.getAddress().getPort()),
                Clock.systemUTC());
        return Thread.ofPlatform().start(() -> CommandTree.execute(env, "logs", "watch", "-n", "1", "-f"));
    }

    private static void stopBoth(Thread follower, HttpServer aion) throws InterruptedException {
        follower.interrupt();
        aion.stop(0);
        follower.join();
    }

    /** Captures output and lets a test wait for an expected text. */
    private static final class CapturedOutput extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            super.write(bytes, from, length);
            notifyAll();
        }

        synchronized void await(String text) throws InterruptedException {
            while (!toString(StandardCharsets.UTF_8).equals(text)) {
                wait();
            }
        }
    }

    private static void awaitLatch(CountDownLatch latch) throws IOException {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Test
    void linesOfSeveralInstancesAreNotMixed() {
        InterleavedOutput printed = new InterleavedOutput(out);
        InterleavedOutput.Source one = printed.createSource("a-1 | ");
        InterleavedOutput.Source two = printed.createSource("a-2 | ");
        one.write("x\nhalf");
        one.write(" a line");
        two.write("y\r");
        two.write("\nz");
        one.write(" and its end\n\n");
        two.write("\n");
        printed.endLine();
        assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("""
            a-1 | x
            a-1 | half a line
            a-2 | y
            a-2 | z
            a-1 |  and its end
            a-1 |\s
            a-2 |\s
            """);
    }
}
