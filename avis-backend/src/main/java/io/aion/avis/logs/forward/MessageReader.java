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
    private static final long MAX_MILLIS = 253_402_300_799_999L;

    private static final int EVENT_TIME = 0;
    private static final int EVENT_TIME_BYTES = 8;
    // The first byte of each compression format's magic number.
    private static final int GZIP = 0x1F;
    private static final int ZSTD = 0x28;

    /** Receives the decoded records. */
    interface RecordSink {
        void accept(SentRecord record) throws IOException;
    }

    private final MessageUnpacker in;
    private final Clock clock;
    private final RecordSink out;

    /** The error in the current message, or an empty string. */
    private String fault = "";

    MessageReader(MessageUnpacker in, Clock clock, RecordSink out) {
        this.in = in;
        this.clock = clock;
        this.out = out;
    }

    /**
     * The result of reading a message.
     *
     * @param chunk the id to acknowledge once all lines are stored, or empty if the sender wants no acknowledgement
     * @param fault the reason why part of the message was unreadable, or empty
     */
    record MessageResult(String chunk, String fault) {}

    /**
     * Reads the next message.
     *
     * @throws MessagePackException if the data is malformed, so that the start of the next message is unknown
     */
    MessageResult read() throws IOException {
        if (in.getNextFormat().getValueType() != ValueType.ARRAY) {
            // A heartbeat.
            in.skipValue();
            return new MessageResult("", "");
        }
        int size = in.unpackArrayHeader();
        if (size < 2) {
            in.skipValue(size);
            return new MessageResult("", "a message has " + size + " parts; it needs a tag and entries");
        }
        String tag = new PackedTextReader(in).text();
        int partsRead = 2;
        fault = "";
        // A message is [tag, entries, options] or [tag, time, record, options]. The options may be absent.
        switch (in.getNextFormat().getValueType()) {
            case ARRAY -> readEntries(tag, in, in.unpackArrayHeader());
            case BINARY -> readPacked(tag, in.unpackBinaryHeader());
            case STRING -> readPacked(tag, in.unpackRawStringHeader());
            default -> {
                long at = readTime(in);
                if (size > partsRead) {
                    out.accept(new RecordReader(in).read(tag, at));
                    partsRead++;
                }
            }
        }
        String chunk = "";
        if (size > partsRead && in.getNextFormat().getValueType() == ValueType.MAP) {
            chunk = readChunkId();
            partsRead++;
        }
        in.skipValue(size - partsRead);
        return new MessageResult(chunk, fault);
    }

    private void readEntries(String tag, MessageUnpacker from, int count) throws IOException {
        RecordReader records = new RecordReader(from);
        for (int i = 0; i < count; i++) {
            readEntry(tag, from, records);
        }
    }

    private void readEntry(String tag, MessageUnpacker from, RecordReader records) throws IOException {
        int size = from.unpackArrayHeader();
        if (size >= 2) {
            out.accept(records.read(tag, readTime(from)));
        } else {
            fault = "an entry has " + size + " parts; it needs a time and a record";
        }
        from.skipValue(size >= 2 ? size - 2 : size);
    }

    /**
     * Reads the entries of PackedForward mode, which are concatenated into one payload and may be compressed. After an
     * error, the rest of the payload is skipped, and later messages can still be read.
     */
    private void readPacked(String tag, int length) throws IOException {
        PayloadStream payload = new PayloadStream(in, length);
        int count = 0;
        try (MessageUnpacker entries = MessagePack.newDefaultUnpacker(decompress(payload))) {
            RecordReader records = new RecordReader(entries);
            for (; entries.hasNext(); count++) {
                readEntry(tag, entries, records);
            }
        } catch (MessagePackException | java.util.zip.ZipException | java.io.EOFException e) {
            fault = "after " + count + " entries of a chunk the rest can't be read: " + e.getMessage();
        }
        payload.skipRest();
    }

    /**
     * Decompresses the payload if it starts with the magic number of gzip or zstd. An uncompressed entry never starts
     * that way. The message's compression option can't be used, because it comes after the payload.
     */
    private static InputStream decompress(PayloadStream payload) throws IOException {
        BufferedInputStream in = new BufferedInputStream(payload);
        in.mark(1);
        int first = in.read();
        in.reset();
        return switch (first) {
            case GZIP -> new GZIPInputStream(in);
            case ZSTD -> ZstdChunk.open(in);
            default -> in;
        };
    }

    /** Reads the options, and returns the id to acknowledge, or an empty string. */
    private String readChunkId() throws IOException {
        String chunk = "";
        int size = in.unpackMapHeader();
        PackedTextReader texts = new PackedTextReader(in);
        for (int i = 0; i < size; i++) {
            if (texts.text().equals("chunk")) {
                chunk = texts.text();
            } else {
                in.skipValue();
            }
        }
        return chunk;
    }

    /** Reads a timestamp as epoch milliseconds. Uses the current time if it is missing. */
    private long readTime(MessageUnpacker from) throws IOException {
        long millis;
        switch (from.getNextFormat().getValueType()) {
            case INTEGER -> {
                double seconds = from.unpackBigInteger().doubleValue();
                millis = (long) Math.min(seconds * 1_000, MAX_MILLIS);
            }
            case FLOAT -> millis = (long) Math.min(from.unpackDouble() * 1_000, MAX_MILLIS);
            case EXTENSION -> millis = eventTime(from);
            case ARRAY -> {
                // Fluent Bit may send an array of the timestamp and metadata.
                int size = from.unpackArrayHeader();
                millis = size == 0 ? 0 : readTime(from);
                from.skipValue(Math.max(0, size - 1));
            }
            default -> {
                from.skipValue();
                millis = 0;
            }
        }
        return millis <= 0 ? clock.millis() : millis;
    }

    /**
     * Reads Fluentd's EventTime (32-bit seconds and nanoseconds) as epoch milliseconds. Returns 0 for another extension
     * type.
     */
    private static long eventTime(MessageUnpacker from) throws IOException {
        ExtensionTypeHeader header = from.unpackExtensionTypeHeader();
        PayloadStream payload = new PayloadStream(from, header.getLength());
        ByteBuffer bytes = ByteBuffer.wrap(payload.readNBytes(EVENT_TIME_BYTES));
        payload.skipRest();
        return header.getType() == EVENT_TIME && bytes.remaining() == EVENT_TIME_BYTES
                ? Integer.toUnsignedLong(bytes.getInt()) * 1_000 + Integer.toUnsignedLong(bytes.getInt()) / 1_000_000
                : 0;
    }
}
