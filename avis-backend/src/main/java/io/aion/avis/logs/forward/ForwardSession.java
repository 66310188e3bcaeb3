package io.aion.avis.logs.forward;

import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.store.LogWriter;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import org.msgpack.core.MessageInsufficientBufferException;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the connection of one sender of Fluentd's forward protocol. Authenticates the sender if a shared key is set,
 * joins split lines, and passes the lines to the {@link LogWriter} in batches.
 */
final class ForwardSession {

    private static final Logger LOG = LoggerFactory.getLogger(ForwardSession.class);

    /** The approximate size in bytes at which a batch of lines is passed to the writer. */
    private static final int BATCH_BYTES = 256 << 10;
    /** A short timeout is enough, because a real sender responds immediately. */
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;
    /**
     * The TCP keepalive settings: four probes, 15 s apart, after an idle minute. The probes detect a sender that has
     * lost power, and so never closes its connection.
     */
    private static final Map<SocketOption<Integer>, Integer> KEEPALIVE_OPTIONS = Map.of(
            ExtendedSocketOptions.TCP_KEEPIDLE, 60,
            ExtendedSocketOptions.TCP_KEEPINTERVAL, 15,
            ExtendedSocketOptions.TCP_KEEPCOUNT, 4);

    private final Socket socket;
    private final ForwardSettings settings;
    private final LogWriter writer;
    private final Clock clock;
    private List<LogLine> batch = new ArrayList<>();
    private int batchBytes;
    private final LineJoiner joiner = new LineJoiner(this::addToBatch);

    ForwardSession(Socket socket, ForwardSettings settings, LogWriter writer, Clock clock) {
        this.socket = socket;
        this.settings = settings;
        this.writer = writer;
        this.clock = clock;
    }

    /** Reads until the sender disconnects or violates the protocol. */
    void run() {
        String sender = String.valueOf(socket.getRemoteSocketAddress());
        try (socket;
                SenderStream stream = new SenderStream(
                        socket.getInputStream(), settings.tlsSocketFactory().isEmpty(), this::flushBatch);
                MessageUnpacker in = MessagePack.newDefaultUnpacker(stream)) {
            socket.setTcpNoDelay(true);
            enableKeepAlive();
            OutputStream out = socket.getOutputStream();
            if (!settings.sharedKey().isEmpty()) {
                socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
                String rejectionReason = new ForwardHandshake(settings).authenticate(in, out);
                if (!rejectionReason.isEmpty()) {
                    LOG.warn("rejected the logs of {}: {}", sender, rejectionReason);
                    return;
                }
                // 0 disables the timeout.
                socket.setSoTimeout(0);
            }
            try (ChunkAcknowledger acknowledger = new ChunkAcknowledger(out)) {
                readMessages(in, stream, acknowledger, sender);
            }
        } catch (MessageInsufficientBufferException e) {
            LOG.debug("the log sender {} disconnected in the middle of a message", sender, e);
        } catch (MessagePackException e) {
            LOG.warn(
                    "closed the connection of the log sender {}, because its data is not a valid Fluent Forward message: {}",
                    sender,
                    e.getMessage());
        } catch (InterruptedException | IOException e) {
            LOG.debug("{} has gone", sender, e);
        }
    }

    private void enableKeepAlive() throws IOException {
        socket.setKeepAlive(true);
        for (Map.Entry<SocketOption<Integer>, Integer> option : KEEPALIVE_OPTIONS.entrySet()) {
            if (socket.supportedOptions().contains(option.getKey())) {
                socket.setOption(option.getKey(), option.getValue());
            }
        }
    }

    private void readMessages(MessageUnpacker in, SenderStream stream, ChunkAcknowledger acknowledger, String sender)
            throws IOException, InterruptedException {
        MessageReader messages = new MessageReader(in, clock, this::onRecord);
        boolean hasWarned = false;
        try {
            while (in.hasNext()) {
                MessageReader.MessageResult result = messages.read();
                if (!result.error().isEmpty() && !hasWarned) {
                    LOG.warn(
                            "AION can't read logs from the sender {}, so it does not acknowledge them: {}",
                            sender,
                            result.error());
                    hasWarned = true;
                }
                // A chunk id requests an acknowledgement, which is sent once the complete lines are stored. Pieces of
                // an incomplete line are acknowledged while they are still in the joiner.
                if (!result.chunkId().isEmpty() && result.error().isEmpty()) {
                    flushBatch();
                    acknowledger.add(result.chunkId(), writer.flush());
                }
                stream.markEndOfMessage();
            }
        } finally {
            joiner.flush();
            flushBatch();
        }
    }

    private void addToBatch(LogLine line) {
        batch.add(line);
        batchBytes += line.estimatedBytes();
    }

    private void onRecord(ReceivedRecord record) throws IOException {
        joiner.add(record);
        if (batchBytes >= BATCH_BYTES) {
            flushBatch();
        }
    }

    private void flushBatch() throws InterruptedIOException {
        if (!batch.isEmpty()) {
            // The position is null, because these lines can't be read from their source again.
            InterruptibleIo.await(() -> writer.add(batch, null));
            batch = new ArrayList<>();
            batchBytes = 0;
        }
    }
}
