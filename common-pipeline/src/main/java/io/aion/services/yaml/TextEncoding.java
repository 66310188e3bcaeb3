package io.aion.services.yaml;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Detects the encoding of a user's file. PowerShell and older Windows editors save UTF-16, which YAML allows. AION
 * stores and sends such files as UTF-8.
 */
public final class TextEncoding {

    private static final int BOM = 0xFEFF;
    private static final int BOM_REVERSED = 0xFFFE;

    private TextEncoding() {}

    /**
     * Returns UTF-16BE, UTF-16LE or UTF-8. Without a byte order mark, it relies on a YAML file starting with an ASCII
     * character.
     */
    public static Charset detect(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        // An ASCII character is the bytes 00 xx in big-endian UTF-16, and xx 00 in little-endian.
        int firstUnit = codeUnitAt(content, 0);
        if (firstUnit == BOM || (firstUnit != 0 && firstUnit < 0x80 && hasZeroHighBytes(content, 0))) {
            return StandardCharsets.UTF_16BE;
        }
        if (firstUnit == BOM_REVERSED
                || (firstUnit != 0 && (firstUnit & 0x80FF) == 0 && hasZeroHighBytes(content, 1))) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    /** Converts a file to UTF-8. The bytes are returned unchanged if they are already UTF-8 or can't be decoded. */
    public static byte[] toUtf8(byte[] content) {
        if (detect(content).equals(StandardCharsets.UTF_8)) {
            return content;
        }
        try {
            return decode(content).getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            return content;
        }
    }

    /**
     * Decodes a UTF-8 or UTF-16 file and removes its byte order mark.
     *
     * @throws CharacterCodingException if the bytes are invalid
     */
    public static String decode(byte[] content) throws CharacterCodingException {
        String text =
                detect(content).newDecoder().decode(ByteBuffer.wrap(content)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Reads two bytes as a big-endian UTF-16 code unit. */
    private static int codeUnitAt(byte[] content, int index) {
        return (content[index] & 0xFF) << 8 | (content[index + 1] & 0xFF);
    }

    /**
     * Returns whether at least a quarter of the UTF-16 units have a zero high byte, as Latin letters do. One stray NUL
     * thus does not make UTF-8 look like UTF-16.
     *
     * @param from the index of the first high byte
     */
    private static boolean hasZeroHighBytes(byte[] content, int from) {
        int zeros = 0;
        for (int i = from; i < content.length; i += 2) {
            zeros += content[i] == 0 ? 1 : 0;
        }
        // There are length / 2 units, so a quarter of them is length / 8.
        return zeros * 8L >= content.length;
    }
}
