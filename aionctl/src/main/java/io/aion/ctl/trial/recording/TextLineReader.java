package io.aion.ctl.trial.recording;

import io.aion.services.yaml.TextEncoding;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a UTF-8 or UTF-16 file. Keeps the line breaks, because they are part of the value in a quoted CSV
 * cell.
 */
final class TextLineReader implements AutoCloseable {

    private static final int ENCODING_PROBE_BYTES = 64;

    private final Reader reader;
    private final double totalChars;
    private final char[] buffer = new char[1 << 16];
    private int position;
    private int limit;
    private long charsRead;

    TextLineReader(Path file) throws IOException {
        long size = Files.size(file);
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        in.mark(ENCODING_PROBE_BYTES);
        Charset charset = TextEncoding.detect(in.readNBytes(ENCODING_PROBE_BYTES));
        in.reset();
        reader = new InputStreamReader(in, charset.newDecoder());
        totalChars = Math.max(1, charset.equals(StandardCharsets.UTF_8) ? size : size / 2);
    }

    /** Returns the next line, or null at the end of the file. */
    @Nullable
    String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        boolean isLineComplete = false;
        while (!isLineComplete && (position < limit || fillBuffer())) {
            if (!line.isEmpty() && line.charAt(line.length() - 1) == '\r' && buffer[position] != '\n') {
                break; // The previous buffer ended with a lone CR.
            }
            int start = position;
            while (!isLineComplete && position < limit) {
                char c = buffer[position++];
                // A line ends with LF, CRLF or a lone CR.
                isLineComplete = c == '\n' || (c == '\r' && position < limit && buffer[position] != '\n');
            }
            line.append(buffer, start, position - start);
        }
        return line.isEmpty() ? null : line.toString();
    }

    /** Returns the approximate fraction that has been read, from 0 to 1. */
    double progress() {
        return Math.min(1, charsRead / totalChars);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private boolean fillBuffer() throws IOException {
        limit = reader.read(buffer);
        // Skip a byte order mark at the start of the file.
        position = charsRead == 0 && buffer[0] == '\uFEFF' ? 1 : 0;
        charsRead += Math.max(0, limit);
        return limit > 0;
    }
}
