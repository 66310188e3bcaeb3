package io.aion.services.yaml;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The encoding of a file that a person has written. PowerShell and older editors on Windows save UTF-16, which YAML allows; AION keeps
 * and sends such a file as UTF-8.
 */
public final class TextEncoding {

    private static final int MARK = 0xFEFF;
    private static final int MARK_REVERSED = 0xFFFE;

    private TextEncoding() {}

    /** UTF-16 of either byte order, or UTF-8. Without a byte order mark, YAML's first character tells: it is in ASCII. */
    public static Charset of(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = unit(content, 0);
        if (first == MARK || (first != 0 && first < 0x80 && latin(content, 0))) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == MARK_REVERSED || (first != 0 && (first & 0x80FF) == 0 && latin(content, 1))) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    /** The same text in UTF-8; the bytes as they are where they are UTF-8 already, or no text in their encoding. */
    public static byte[] toUtf8(byte[] content) {
        if (of(content).equals(StandardCharsets.UTF_8)) {
            return content;
        }
        try {
            return text(content).getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            return content;
        }
    }

    /**
     * The text of a file in UTF-8 or UTF-16, without its byte order mark.
     *
     * @throws CharacterCodingException where the bytes are neither
     */
    public static String text(byte[] content) throws CharacterCodingException {
        String text = of(content).newDecoder().decode(ByteBuffer.wrap(content)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static int unit(byte[] content, int at) {
        return (content[at] & 0xFF) << 8 | (content[at + 1] & 0xFF);
    }

    /** Whether a quarter of the characters or more are Latin: keys are. One stray NUL in a file of UTF-8 is not enough. */
    private static boolean latin(byte[] content, int from) {
        int empty = 0;
        for (int i = from; i < content.length; i += 2) {
            empty += content[i] == 0 ? 1 : 0;
        }
        return empty * 8L >= content.length;
    }
}
