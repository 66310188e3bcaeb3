package io.aion.avis.logs.forward;

import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.zip.ZipException;

/**
 * Decompresses a stream of zstd frames. The caller must close this stream, because the number of concurrent decoders is
 * limited.
 */
final class ZstdChunkStream extends FilterInputStream {

    /** Allows two decoders at a time. Each needs up to 8 MiB, and the heap has only 96 MiB. */
    private static final Semaphore DECODER_PERMITS = new Semaphore(2, true);

    private ZstdChunkStream(InputStream compressed) {
        super(new ZstdInputStream(new ZstdFrameValidator(compressed)));
    }

    /** Opens a stream, and blocks until a decoder is free. */
    static ZstdChunkStream open(InputStream compressed) throws InterruptedIOException {
        InterruptibleIo.await(DECODER_PERMITS::acquire);
        return new ZstdChunkStream(compressed);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return super.read(bytes, offset, length);
        } catch (RuntimeException e) {
            // The decoder reports damaged input with several unchecked exceptions.
            throw (ZipException) new ZipException("the zstd data is damaged: " + e.getMessage()).initCause(e);
        }
    }

    @Override
    public void close() {
        DECODER_PERMITS.release();
    }
}
