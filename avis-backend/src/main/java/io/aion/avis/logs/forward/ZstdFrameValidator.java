package io.aion.avis.logs.forward;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.ZipException;

/**
 * Validates the headers of zstd frames (RFC 8878), and passes the data through unchanged. The decoder alone would
 * allocate any window size that a frame requests, and would miss some truncated frames.
 */
final class ZstdFrameValidator extends InputStream {

    /** The window size that the RFC recommends decoders support. It covers compression levels up to 19. */
    private static final long MAX_WINDOW_BYTES = 8 << 20;

    private static final int MAX_BLOCK_BYTES = 128 << 10;
    private static final long MAGIC = 0xFD2FB528L;
    private static final int RLE_BLOCK_TYPE = 1;
    private static final int CHECKSUM_BYTES = 4;
    private static final int MAX_HEADER_BYTES = 18;

    private final InputStream in;
    /** A validated header that the caller has not read yet. */
    private final ByteBuffer header = ByteBuffer.allocate(MAX_HEADER_BYTES).flip();
    /** The number of content bytes before the next header. */
    private int remainingContentBytes;

    private boolean inFrame;
    private boolean hasChecksum;

    /** Wraps a stream whose {@link InputStream#available} returns 0 only at its end. */
    ZstdFrameValidator(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] singleByte = new byte[1];
        return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (!header.hasRemaining() && remainingContentBytes == 0 && !readNextHeader()) {
            return -1;
        }
        if (header.hasRemaining()) {
            int count = Math.min(length, header.remaining());
            header.get(bytes, offset, count);
            return count;
        }
        int count = in.read(bytes, offset, Math.min(length, remainingContentBytes));
        if (count < 0) {
            throw truncated();
        }
        remainingContentBytes -= count;
        return count;
    }

    /** Reads and validates the next frame or block header. Returns false at the end of the last frame. */
    private boolean readNextHeader() throws IOException {
        if (!inFrame && in.available() == 0) {
            return false;
        }
        header.clear();
        if (inFrame) {
            readBlockHeader();
        } else {
            readFrameHeader();
        }
        header.flip();
        return true;
    }

    private void readFrameHeader() throws IOException {
        if (readLittleEndian(4) != MAGIC) {
            throw new ZipException("the data is not a zstd frame");
        }
        // Bits 7-6: width of the content size. Bit 5: single segment, which means that the window is the whole content.
        // Bit 2: checksum. Bits 1-0: width of the dictionary id.
        int descriptor = (int) readLittleEndian(1);
        boolean singleSegment = (descriptor & 0x20) != 0;
        int windowDescriptor = singleSegment ? 0 : (int) readLittleEndian(1);
        if ((descriptor & 0x3) != 0) {
            throw new ZipException(
                    "the zstd data needs a dictionary, which AION does not support. Compress the logs without a dictionary.");
        }
        int sizeFlag = descriptor >> 6;
        // The flags 1 to 3 mean 2, 4 or 8 bytes. Flag 0 means one byte in a single-segment frame, and otherwise none.
        long contentSize = readLittleEndian(sizeFlag > 0 ? 1 << sizeFlag : singleSegment ? 1 : 0);
        // The window descriptor has a 5-bit exponent, counted from 1 KiB, and a 3-bit mantissa in eighths.
        long base = 1L << 10 + (windowDescriptor >> 3);
        long windowBytes = singleSegment ? contentSize : base + base / 8 * (windowDescriptor & 0x7);
        if (Long.compareUnsigned(windowBytes, MAX_WINDOW_BYTES) > 0) {
            throw new ZipException("the zstd data needs a window of more than " + (MAX_WINDOW_BYTES >> 20)
                    + " MiB to decompress. Use compression level 19 or lower.");
        }
        hasChecksum = (descriptor & 0x4) != 0;
        inFrame = true;
    }

    private void readBlockHeader() throws IOException {
        // Bit 0: last block. Bits 2-1: block type. The rest: size. A run-length block stores only one byte.
        int bits = (int) readLittleEndian(3);
        if (bits >> 3 > MAX_BLOCK_BYTES) {
            throw new ZipException("a zstd block is too large");
        }
        inFrame = (bits & 1) == 0;
        // The frame's checksum follows its last block, and is passed through as content.
        remainingContentBytes =
                ((bits >> 1 & 0x3) == RLE_BLOCK_TYPE ? 1 : bits >> 3) + (!inFrame && hasChecksum ? CHECKSUM_BYTES : 0);
    }

    /** Reads a number, and appends its bytes to {@link #header}. */
    private long readLittleEndian(int byteCount) throws IOException {
        long number = 0;
        for (int i = 0; i < byteCount; i++) {
            int next = in.read();
            if (next < 0) {
                throw truncated();
            }
            header.put((byte) next);
            number |= (long) next << Byte.SIZE * i;
        }
        return number;
    }

    private static EOFException truncated() {
        return new EOFException("the zstd data ends in the middle of a frame");
    }
}
