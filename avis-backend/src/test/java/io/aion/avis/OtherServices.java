package io.aion.avis;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Stands in for the other services. Echoes the authorization of each call, and serves an endless event stream. */
final class OtherServices implements AutoCloseable {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    OtherServices() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> echoHeader(exchange, "Authorization"));
        server.createContext("/api/board/events", OtherServices::events);
        server.createContext("/api/file/diff", exchange -> echoHeader(exchange, "Aion-User"));
        server.setExecutor(threads);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void echoHeader(HttpExchange exchange, String header) throws IOException {
        try (exchange) {
            byte[] shown = ("[" + exchange.getRequestHeaders().getFirst(header) + "]").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, shown.length);
            exchange.getResponseBody().write(shown);
        }
    }

    private static void events(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write("data: 1\n\n".getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody().flush();
                Thread.onSpinWait();
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
