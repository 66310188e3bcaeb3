package io.aion.send.protocol;

import static io.aion.send.protocol.FieldCodec.write;

import io.aion.send.protocol.Frame.Accepted;
import io.aion.send.protocol.Frame.Bye;
import io.aion.send.protocol.Frame.Heartbeat;
import io.aion.send.protocol.Frame.Hello;
import io.aion.send.protocol.Frame.KanbanMessage;
import io.aion.send.protocol.Frame.Offer;
import io.aion.send.protocol.Frame.Refused;
import io.aion.send.protocol.Frame.Resume;
import io.aion.send.protocol.Frame.RetryLater;
import io.aion.send.protocol.Frame.Sent;
import io.aion.send.protocol.Frame.Stored;
import io.aion.send.protocol.Frame.Welcome;
import io.aion.send.protocol.Frame.Withdrawn;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Map;

/** Encodes and decodes frames. A frame is a four-byte length, one byte for the kind, and the fields. */
final class FrameCodec {

    private static final byte HELLO = 'H';
    private static final byte WELCOME = 'W';
    static final byte KANBAN = 'K';
    private static final byte ACCEPTED = 'T';
    private static final byte REFUSED = 'R';
    private static final byte HEARTBEAT = 'A';
    private static final byte BYE = 'B';
    private static final byte OFFER = 'F';
    private static final byte RESUME = 'G';
    private static final byte SENT = 'E';
    private static final byte WITHDRAWN = 'X';
    private static final byte STORED = 'S';
    private static final byte RETRY_LATER = 'L';
    /** The magic number ("AION") in the greeting, which distinguishes this protocol from others. */
    private static final int MAGIC = 0x41494F4E;

    /** The initial buffer size in bytes, which fits a frame with short strings. */
    private static final int INITIAL_CAPACITY = 512;

    private FrameCodec() {}

    static byte[] encode(Frame frame) {
        int size = frame instanceof KanbanMessage message ? message.body().length + INITIAL_CAPACITY : INITIAL_CAPACITY;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(size);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            // Reserve space for the length, which is filled in below.
            out.writeInt(0);
            encode(out, frame);
        } catch (IOException e) {
            throw new UncheckedIOException("writing into memory", e);
        }
        byte[] encoded = bytes.toByteArray();
        ByteBuffer.wrap(encoded).putInt(encoded.length - Integer.BYTES);
        return encoded;
    }

    private static void encode(DataOutputStream out, Frame frame) throws IOException {
        switch (frame) {
            case Hello hello -> {
                write(out, HELLO, MAGIC, hello.minVersion(), hello.from(), hello.to(), hello.maxVersion());
                writeProcessId(out, hello.processId());
            }
            case Welcome welcome -> {
                write(out, WELCOME, welcome.version());
                writeProcessId(out, welcome.processId());
            }
            case KanbanMessage message ->
                write(
                        out,
                        KANBAN,
                        message.sequence(),
                        message.queue(),
                        message.service(),
                        message.instanceNumber(),
                        message.routedByKey(),
                        message.connectionKey(),
                        message.properties(),
                        message.body(),
                        message.hasPaths(),
                        message.fileOwner());
            case Offer offer ->
                write(
                        out,
                        OFFER,
                        offer.transferId(),
                        offer.queue(),
                        offer.service(),
                        offer.instanceNumber(),
                        offer.routedByKey(),
                        offer.connectionKey(),
                        offer.kanbanId(),
                        offer.fingerprint(),
                        offer.totalBytes(),
                        offer.isPipelined(),
                        offer.flowId(),
                        offer.fileCount());
            case Resume(long transferId, long firstMissingChunk) -> write(out, RESUME, transferId, firstMissingChunk);
            case Sent(long transferId, long chunkCount) -> write(out, SENT, transferId, chunkCount);
            case Withdrawn(long transferId, String reason) -> write(out, WITHDRAWN, transferId, reason);
            case Stored(long transferId, String owner) -> write(out, STORED, transferId, owner);
            case RetryLater(long transferId, String reason) -> write(out, RETRY_LATER, transferId, reason);
            case Accepted(long sequence) -> write(out, ACCEPTED, sequence);
            case Refused(long sequence, String reason) -> write(out, REFUSED, sequence, reason);
            case Heartbeat() -> write(out, HEARTBEAT);
            case Bye(String reason) -> write(out, BYE, reason);
        }
    }

    /** Writes the process ID, an optional last field that version 3 added. An ID of 0 is omitted. */
    private static void writeProcessId(DataOutputStream out, long processId) throws IOException {
        if (processId != 0) {
            out.writeLong(processId);
        }
    }

    private static long readProcessId(ByteBuffer in) {
        return in.hasRemaining() ? in.getLong() : 0;
    }

    /** Decodes a frame without its length prefix. */
    static Frame decode(byte[] bytes) throws ProtocolViolationException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {

            // Trailing bytes are ignored, so that later versions can add fields.
            return decode(in);
        } catch (BufferUnderflowException e) {
            throw new ProtocolViolationException("a frame is too short for its fields");
        }
    }

    private static Frame decode(ByteBuffer in) throws ProtocolViolationException {
        byte kind = in.get();
        return switch (kind) {
            case HELLO -> {
                if (in.getInt() != MAGIC) {
                    throw new ProtocolViolationException("the received data is not AION's device-to-device protocol");
                }
                int minVersion = in.getInt();
                // Version 1 sends only the first three fields, so its oldest and newest versions are the same.
                yield new Hello(
                        minVersion,
                        FieldCodec.readText(in),
                        FieldCodec.readText(in),
                        in.hasRemaining() ? Math.max(minVersion, in.getInt()) : minVersion,
                        readProcessId(in));
            }
            case WELCOME -> new Welcome(in.getInt(), readProcessId(in));
            case KANBAN -> readKanban(in);
            case OFFER ->
                new Offer(
                        in.getLong(),
                        FieldCodec.readText(in),
                        FieldCodec.readText(in),
                        in.getInt(),
                        in.get() != 0,
                        FieldCodec.readText(in),
                        FieldCodec.readText(in),
                        in.getLong(),
                        in.getLong(),
                        in.get() != 0,
                        // The last two fields are only for display. An AION that predates these fields omits them.
                        in.hasRemaining() ? FieldCodec.readText(in) : "",
                        in.hasRemaining() ? in.getInt() : 0);
            case RESUME -> new Resume(in.getLong(), in.getLong());
            case SENT -> new Sent(in.getLong(), in.getLong());
            case WITHDRAWN -> new Withdrawn(in.getLong(), FieldCodec.readText(in));
            case STORED -> new Stored(in.getLong(), FieldCodec.readText(in));
            case RETRY_LATER -> new RetryLater(in.getLong(), FieldCodec.readText(in));
            case ACCEPTED -> new Accepted(in.getLong());
            case REFUSED -> new Refused(in.getLong(), FieldCodec.readText(in));
            case HEARTBEAT -> new Heartbeat();
            case BYE -> new Bye(FieldCodec.readText(in));
            default -> throw new ProtocolViolationException("a frame has the unknown kind " + kind);
        };
    }

    private static KanbanMessage readKanban(ByteBuffer in) throws ProtocolViolationException {
        long sequence = in.getLong();
        String queue = FieldCodec.readText(in);
        String service = FieldCodec.readText(in);
        int number = in.getInt();
        boolean routedByKey = in.get() != 0;
        String connectionKey = FieldCodec.readText(in);
        Map<String, Object> properties = FieldCodec.readTable(in);
        byte[] body = FieldCodec.readBytes(in);
        // Version 1 omits the last two fields: whether there are paths, and the owner of the files.
        boolean isVersion1 = !in.hasRemaining();
        boolean hasPaths = !isVersion1 && in.get() != 0;
        String fileOwner = isVersion1 ? "" : FieldCodec.readText(in);
        return new KanbanMessage(
                sequence, queue, service, number, routedByKey, connectionKey, properties, body, hasPaths, fileOwner);
    }
}
