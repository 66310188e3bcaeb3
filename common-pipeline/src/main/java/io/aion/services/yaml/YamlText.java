package io.aion.services.yaml;

import io.aion.services.FilePosition;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.reader.StreamReader;

/** Decodes a YAML file, checking its size and rejecting characters that YAML does not allow. */
public final class YamlText {

    /**
     * The size limit of a Kubernetes ConfigMap, which may hold the file. A file with 1,000 microservices uses about a
     * third of it.
     */
    public static final int MAX_BYTES = 1 << 20;

    private static final Pattern LINE_END = Pattern.compile("\\r\\n|[\\n\\r\\x{85}\\x{2028}\\x{2029}]");

    private YamlText() {}

    /** Splits a text at the line breaks of YAML 1.1. */
    public static String[] lines(String text) {
        return LINE_END.split(text, -1);
    }

    /**
     * Decodes a UTF-8 or UTF-16 file, and removes its byte order mark.
     *
     * @throws InvalidYamlException if the file is too large, is not valid text, or has a character that YAML does not
     *     allow
     */
    public static String decode(byte[] fileBytes) {
        byte[] content = fileBytes.length > MAX_BYTES ? fileBytes : TextEncoding.toUtf8(fileBytes);
        if (content.length > MAX_BYTES) {
            throw new InvalidYamlException(
                    FilePosition.START,
                    "the file has " + content.length + " bytes; at most " + MAX_BYTES + " are allowed",
                    "the file must fit into a Kubernetes ConfigMap");
        }
        // toUtf8 leaves UTF-16 unchanged only if it cannot be decoded.
        if (!TextEncoding.detect(content).equals(StandardCharsets.UTF_8)) {
            throw new InvalidYamlException(
                    FilePosition.START, "the file is not valid UTF-16", "save it again, as UTF-8");
        }
        CharBuffer text = CharBuffer.allocate(content.length);
        ByteBuffer bytes = ByteBuffer.wrap(content);
        CoderResult result = StandardCharsets.UTF_8.newDecoder().decode(bytes, text, true);
        text.flip();
        String decoded = text.toString();
        if (result.isError()) {
            int badByte = content[bytes.position()] & 0xFF;
            throw new InvalidYamlException(
                    positionAt(decoded, decoded.length()),
                    String.format("the byte 0x%02X here is not UTF-8", badByte),
                    "save the file as UTF-8");
        }
        return checkPrintable(decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded);
    }

    private static String checkPrintable(String text) {
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int c = text.codePointAt(i);
            if (!StreamReader.isPrintable(c)) {
                String remedy = c == 0 ? "save the file as UTF-8: a part of it may be UTF-16" : "remove it";
                throw new InvalidYamlException(
                        positionAt(text, i),
                        "the character " + Lookalikes.describe(c) + " is not allowed in YAML",
                        remedy);
            }
        }
        return text;
    }

    /** Returns the position of the character at an index. */
    private static FilePosition positionAt(String text, int index) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < index; i++) {
            char c = text.charAt(i);
            // Count CR LF as one line break.
            if (c == '\n' || (c == '\r' && text.charAt(Math.min(i + 1, text.length() - 1)) != '\n')) {
                line++;
                lineStart = i + 1;
            }
        }
        return new FilePosition(line, text.codePointCount(lineStart, index) + 1);
    }
}
