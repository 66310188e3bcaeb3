package io.aion.spring;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Writes server-sent events on the request's thread, without buffering. A slow subscriber delays only itself, and the
 * server's write timeout drops one that stops reading.
 */
public final class EventStream {

    private static final byte[] EMPTY_COMMENT = ":\n\n".getBytes(StandardCharsets.UTF_8);
    private final OutputStream out;
    private long lastWriteNanos = System.nanoTime();

    /** Starts the response immediately, so that the subscriber sees that it is connected. */
    public EventStream(HttpServletResponse response) throws IOException {
        response.setContentType("text/event-stream");
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        response.setHeader("Cache-Control", "no-store");
        out = response.getOutputStream();
        out.write(EMPTY_COMMENT);
        out.flush();
    }

    /**
     * Sends an unnamed event.
     *
     * @param id the ID from which a subscriber resumes after a lost connection; empty for none
     * @param json the data, on one line
     */
    public void send(String id, byte[] json) throws IOException {
        write(id.isEmpty() ? "" : "id: " + id + "\n", json);
    }

    /**
     * Sends a named event.
     *
     * @param json the data, on one line
     */
    public void sendNamed(String name, byte[] json) throws IOException {
        write("event: " + name + "\n", json);
    }

    private void write(String fieldLines, byte[] json) throws IOException {
        out.write((fieldLines + "data: ").getBytes(StandardCharsets.UTF_8));
        out.write(json);
        out.write("\n\n".getBytes(StandardCharsets.UTF_8));
        out.flush();
        lastWriteNanos = System.nanoTime();
    }

    /** Sends a keep-alive comment. */
    public void sendKeepAlive() throws IOException {
        out.write(EMPTY_COMMENT);
        out.flush();
        lastWriteNanos = System.nanoTime();
    }

    /** Sends a keep-alive if nothing was sent for the given time. */
    void sendKeepAliveIfIdle(Duration maxIdle) throws IOException {
        if (System.nanoTime() - lastWriteNanos >= maxIdle.toNanos()) {
            sendKeepAlive();
        }
    }
}
