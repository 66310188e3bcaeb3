package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Keeps the file of AION's embedded log store in append-only mode, so that a sequential copy of the file is consistent.
 * The store speaks MongoDB's protocol. This class encodes the one command by hand, to avoid depending on a driver.
 */
final class LogStoreHold {

    private static final int TIMEOUT_MILLIS = 120_000;
    /** The opcode of a command in MongoDB's wire protocol. */
    private static final int OP_MSG = 2013;

    /** The BSON elements of {@code {holdFile: true, $db: "admin"}}. */
    private static final byte[] HOLD_COMMAND = "\10holdFile\0\1\2$db\0\6\0\0\0admin\0\0".getBytes(UTF_8);

    private LogStoreHold() {}

    /** Starts append-only mode, which lasts until the result is closed or this process exits. */
    static Closeable acquire(URI storeUrl) throws IOException {
        int documentSize = Integer.BYTES + HOLD_COMMAND.length;
        ByteBuffer message =
                ByteBuffer.allocate(5 * Integer.BYTES + 1 + documentSize).order(ByteOrder.LITTLE_ENDIAN);
        // The header: message length, request id, responseTo, opcode, flags and section kind.
        message.putInt(message.capacity())
                .putInt(1)
                .putInt(0)
                .putInt(OP_MSG)
                .putInt(0)
                .put((byte) 0);
        message.putInt(documentSize).put(HOLD_COMMAND);
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(storeUrl.getHost(), storeUrl.getPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(message.array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            // The reply starts with its total length, in little-endian order.
            byte[] reply = in.readNBytes(Integer.reverseBytes(in.readInt()) - Integer.BYTES);
            // A successful reply has a field called "held". Searching for that name avoids parsing BSON.
            if (!new String(reply, UTF_8).contains("held")) {
                throw new IOException("it refuses");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "could not back up the kanban log (" + e + "); restart AION, or leave out --with-log", e);
        }
    }
}
