package io.aion.fleet.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class LinkCallsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final CompletableFuture<Boolean> entered = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @Test
    void slowCallBlocksNoOtherCallAndFailsWhenTheConnectionCloses() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket one = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket other = server.accept()) {
            LinkCalls master = linkOver(one, "press-1");
            LinkCalls worker = linkOver(other, "office");
            FutureTask<LinkAnswer> slow = new FutureTask<>(() -> master.call(LinkCall.get("/slow"), TIMEOUT));
            Thread.ofVirtual().start(slow);
            entered.get();
            byte[] largest = new byte[LinkCall.MAX_BODY_BYTES];
            new Random(1).nextBytes(largest);

            assertThat(master.call(
                                    new LinkCall("PUT", "/echo", Map.of(), largest, true, LinkCall.MAX_BODY_BYTES),
                                    TIMEOUT)
                            .body())
                    .isEqualTo(largest);
            assertThat(worker.call(LinkCall.get("/echo"), TIMEOUT).status()).isEqualTo(200);
            assertThat(master.call(LinkCall.get("/slow"), Duration.ofMillis(10)).errorMessage())
                    .startsWith("press-1 did not respond");

            other.shutdownOutput();

            assertThat(slow.get().errorMessage()).isEqualTo("press-1 is not connected");
        } finally {
            released.complete(true);
        }
    }

    private LinkCalls linkOver(Socket socket, String other) throws IOException {
        LinkCalls calls = new LinkCalls(new JsonSocket(socket, TIMEOUT), other, call -> {
            if (call.path().equals("/slow")) {
                entered.complete(true);
                released.join();
            }
            return new LinkAnswer(200, Map.of(), call.body());
        });
        Thread.ofVirtual().start(new FutureTask<>(() -> {
            try (calls) {
                return calls.receive();
            }
        }));
        return calls;
    }
}
