package io.aion.avis.logs.forward;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.zip.GZIPInputStream;
import org.msgpack.core.ExtensionTypeHeader;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * Reads messages in all modes of Fluentd's forward protocol. Emits records as they arrive, because a message may not
 * fit in memory.
 */
final class MessageReader {

    /** The end of the year 9999. Later timestamps are capped, so that they can be displayed. */
    private static final long MAX_TIMESTAMP_MILLIS = 253_402_300_799_999L;

    private static final int EVENT_TIME_EXTENSION_TYPE = 0;
    private static final int EVENT_TIME_BYTES = 8;
    // The first byte of each compression format's magic number.
    private static final int GZIP_FIRST_BYTE = 0x1F;
    private static final int ZSTD_FIRST_BYTE = 0x28;

    /** Receives the decoded records. */
    interface RecordSink {
        void accept(ReceivedRecord record) throws IOException;
    }

    private final MessageUnpacker in;
    private final Clock clock;
    private final RecordSink out;

    /** The error in the current message, or an empty string. */
    private String error = "";

    MessageReader(MessageUnpacker in, Clock clock, RecordSink out) {
        this.in = in;
        this.clock = clock;
        this.out = out;
    }

    /**
     * The result of reading a message.
     *
     * @param chunkId the id to acknowledge once all lines are stored, or empty if the sender wants no acknowledgement
     * @param error the reason why part of the message was unreadable, or empty
     */
    record MessageResult(String chunkId, String error) {}

    /**
     * Reads the next message.
     *
     * @throws MessagePackException if the data is malformed, so that the start of the next message is unknown
     */
    MessageResult read() throws IOException {
        if (in.getNextFormat().getValueType() != ValueType.ARRAY) {
            // A value that is not an array is treated as a heartbeat.
            in.skipValue();
            return new MessageResult("", "");
        }
        int size = in.unpackArrayHeader();
        if (size < 2) {
            in.skipValue(size);
            return new MessageResult(
                    "", "a Fluent Forward message needs a tag and entries, but this message has " + size + " elements");
        }
        String tag = new PackedTextReader(in).readText();
        int partsRead = 2;
        error = "";
        // A message is [tag, entries, options] or [tag, time, record, options]. The options may be absent.
        switch (in.getNextFormat().getValueType()) {
            case ARRAY -> readEntries(tag, in, in.unpackArrayHeader());
            case BINARY -> readPacked(tag, in.unpackBinaryHeader());
            case STRING -> readPacked(tag, in.unpackRawStringHeader());
            default -> {
                long timestamp = readTime(in);
                if (size > partsRead) {
                    out.accept(new RecordReader(in).read(tag, timestamp));
                    partsRead++;
                }
            }
        }
        String chunkId = "";
        if (size > partsRead && in.getNextFormat().getValueType() == ValueType.MAP) {
            chunkId = readChunkId();
            partsRead++;
        }
        in.skipValue(size - partsRead);
        return new MessageResult(chunkId, error);
    }

    private void readEntries(String tag, MessageUnpacker unpacker, int count) throws IOException {
        RecordReader recordReader = new RecordReader(unpacker);
        for (int i = 0; i < count; i++) {
            readEntry(tag, unpacker, recordReader);
        }
    }

    private void readEntry(String tag, MessageUnpacker unpacker, RecordReader recordReader) throws IOException {
        int size = unpacker.unpackArrayHeader();
        if (size >= 2) {
            out.accept(recordReader.read(tag, readTime(unpacker)));
        } else {
            error = "a log entry needs a time and a record, but this entry has " + size + " elements";
        }
        unpacker.skipValue(size >= 2 ? size - 2 : size);
    }

    /**
     * Reads the entries of PackedForward mode, which are concatenated into one payload and may be compressed. After an
     * error, the rest of the payload is skipped, and later messages can still be read.
     */
    private void readPacked(String tag, int length) throws IOException {
        PayloadStream payload = new PayloadStream(in, length);
        int count = 0;
        try (MessageUnpacker entries = MessagePack.newDefaultUnpacker(decompress(payload))) {
            RecordReader recordReader = new RecordReader(entries);
            for (; entries.hasNext(); count++) {
                readEntry(tag, entries, recordReader);
            }
        } catch (MessagePackException | java.util.zip.ZipException | java.io.EOFException e) {
            error = "could not read a log chunk beyond its first " + count + " entries: " + e.getMessage();
        }
        payload.skipRemaining();
    }

    /**
     * Decompresses the payload if it starts with the magic number of gzip or zstd. An uncompressed entry never starts
     * that way. The message's compression option can't be used, because it comes after the payload.
     */
    private static InputStream decompress(PayloadStream payload) throws IOException {
        BufferedInputStream in = new BufferedInputStream(payload);
        in.mark(1);
        int firstByte = in.read();
        in.reset();
        return switch (firstByte) {
            case GZIP_FIRST_BYTE -> new GZIPInputStream(in);
            case ZSTD_FIRST_BYTE -> ZstdChunkStream.open(in);
            default -> in;
        };
    }

    /** Reads the options, and returns the id to acknowledge, or an empty string. */
    private String readChunkId() throws IOException {
        String chunkId = "";
        int size = in.unpackMapHeader();
        PackedTextReader textReader = new PackedTextReader(in);
        for (int i = 0; i < size; i++) {
            if (textReader.readText().equals("chunk")) {
                chunkId = textReader.readText();
            } else {
                in.skipValue();
            }
        }
        return chunkId;
    }

    /** Reads a timestamp as epoch milliseconds. Uses the current time if it is missing. */
    private long readTime(MessageUnpacker unpacker) throws IOException {
        if (unpacker.getNextFormat().getValueType() != ValueType.ARRAY) {
            return readPlainTime(unpacker);
        }
        // Fluent Bit may send an array of the timestamp and metadata.
        int size = unpacker.unpackArrayHeader();
        long millis = size == 0 ? clock.millis() : readPlainTime(unpacker);
        unpacker.skipValue(Math.max(0, size - 1));
        return millis;
    }

    private long readPlainTime(MessageUnpacker unpacker) throws IOException {
        long millis;
        switch (unpacker.getNextFormat().getValueType()) {
            case INTEGER -> {
                double seconds = unpacker.unpackBigInteger().doubleValue();
                millis = (long) Math.min(seconds * 1_000, MAX_TIMESTAMP_MILLIS);
            }
            case FLOAT -> millis = (long) Math.min(unpacker.unpackDouble() * 1_000, MAX_TIMESTAMP_MILLIS);
            case EXTENSION -> millis = readEventTime(unpacker);
            default -> {
                unpacker.skipValue();
                millis = 0;
            }
        }
        return millis <= 0 ? clock.millis() : millis;
    }

    /**
     * Reads Fluentd's EventTime (32-bit seconds and nanoseconds) as epoch milliseconds. Returns 0 for another extension
     * type.
     */
    private static long readEventTime(MessageUnpacker unpacker) throws IOException {
        ExtensionTypeHeader header = unpacker.unpackExtensionTypeHeader();
        PayloadStream payload = new PayloadStream(unpacker, header.getLength());
        ByteBuffer bytes = ByteBuffer.wrap(payload.readNBytes(EVENT_TIME_BYTES));
        payload.skipRemaining();
        return header.getType() == EVENT_TIME_EXTENSION_TYPE && bytes.remaining() == EVENT_TIME_BYTES
                ? Integer.toUnsignedLong(bytes.getInt()) * 1_000 + Integer.toUnsignedLong(bytes.getInt()) / 1_000_000
                : 0;
    }
}
