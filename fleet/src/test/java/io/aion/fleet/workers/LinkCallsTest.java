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

/** Tests the multiplexing of HTTP-like calls, in both directions, over one socket between a master and a worker. */
class LinkCallsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final CompletableFuture<Boolean> slowCallStarted = new CompletableFuture<>();
    private final CompletableFuture<Boolean> slowCallMayFinish = new CompletableFuture<>();

    @Test
    void slowCallBlocksNoOtherCallAndFailsWhenTheConnectionCloses() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket masterSocket = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket workerSocket = server.accept()) {
            LinkCalls master = linkOver(masterSocket, "press-1");
            LinkCalls worker = linkOver(workerSocket, "office");
            FutureTask<LinkAnswer> slow = new FutureTask<>(() -> master.call(LinkCall.get("/slow"), TIMEOUT));
            Thread.ofVirtual().start(slow);
            slowCallStarted.get();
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

            workerSocket.shutdownOutput();

            assertThat(slow.get().errorMessage()).isEqualTo("press-1 is not connected");
        } finally {
            slowCallMayFinish.complete(true);
        }
    }

    /** Starts one end of the link. It echoes each call's body, but blocks on "/slow" until the test ends. */
    private LinkCalls linkOver(Socket socket, String peerName) throws IOException {
        LinkCalls calls = new LinkCalls(new JsonSocket(socket, TIMEOUT), peerName, call -> {
            if (call.path().equals("/slow")) {
                slowCallStarted.complete(true);
                slowCallMayFinish.join();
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
