package io.aion.send.files;

import io.aion.send.protocol.FieldCodec;
import io.aion.send.protocol.ProtocolViolationException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * An element of a chunk (the unit in which files are sent to another device): a folder, or a part of a file.
 *
 * @param name the path relative to the transfer's folder
 * @param isFolder whether this is a folder, in which case the remaining components are unused
 * @param fileSize the size of the whole file
 * @param offset the offset of this part in the file
 * @param data the content, as a view of the chunk's buffer
 */
record FileSegment(String name, boolean isFolder, long fileSize, long offset, ByteBuffer data) {

    private static final byte KIND_FOLDER = 'd';
    private static final byte KIND_FILE = 'f';
    /** The header without the name: kind, length of the name, file size, offset and length of the data. */
    private static final int FIXED_HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES + Long.BYTES + Integer.BYTES;

    /** Returns the size of a segment's header. */
    static int headerSize(byte[] name) {
        return FIXED_HEADER_BYTES + name.length;
    }

    /** Writes a segment's header. The caller appends the data. */
    static void writeHeader(ByteBuffer out, byte[] name, boolean isFolder, long fileSize, long offset, int length) {
        out.put(isFolder ? KIND_FOLDER : KIND_FILE)
                .putInt(name.length)
                .put(name)
                .putLong(fileSize)
                .putLong(offset)
                .putInt(length);
    }

    /** Truncates a name for an error message. */
    static String abbreviate(String name) {
        return name.length() <= 200 ? name : name.substring(0, 200) + "...";
    }

    /**
     * Reduces a long all-zero segment to its last byte, so that the rest becomes a hole in a sparse file. AION releases
     * without support for sparse files and aion-core (the original AION) send holes as zeros.
     */
    FileSegment withoutZeros() {
        int length = data.remaining();
        if (length < FileHole.MIN_LENGTH_BYTES || data.getLong(data.limit() - Long.BYTES) != 0) {
            return this;
        }
        for (int position = data.position(); position < data.limit() - Long.BYTES; position += Long.BYTES) {
            if (data.getLong(position) != 0) {
                return this;
            }
        }
        return new FileSegment(name, isFolder, fileSize, offset + length - 1, data.slice(data.limit() - 1, 1));
    }

    /** Reads the next segment of a chunk. */
    static FileSegment read(ByteBuffer in) throws ProtocolViolationException {
        try {
            byte kind = in.get();
            byte[] name = new byte[FieldCodec.readLength(in)];
            in.get(name);
            long fileSize = in.getLong();
            long offset = in.getLong();
            ByteBuffer data = in.slice(in.position() + Integer.BYTES, FieldCodec.readLength(in));
            in.position(in.position() + data.remaining());
            return new FileSegment(
                    new String(name, StandardCharsets.UTF_8), kind == KIND_FOLDER, fileSize, offset, data);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new ProtocolViolationException(
                    "a received chunk of file data is truncated in the middle of a segment");
        }
    }
}
