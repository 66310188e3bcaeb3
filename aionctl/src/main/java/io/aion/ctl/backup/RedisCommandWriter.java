package io.aion.ctl.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes commands in the format of Redis's append-only file, and replaces the namespace in AION's keys. Strings hold
 * raw bytes, decoded as ISO-8859-1.
 */
final class RedisCommandWriter {

    private final OutputStream out;
    private final Pattern namespacePattern;
    private final String targetNamespace;

    RedisCommandWriter(OutputStream out, String fromNamespace, String toNamespace) {
        this.out = out;
        // Matches keys such as "aion:KIND:NAMESPACE" and "aion:{KIND:NAMESPACE}...", up to the end of the namespace.
        namespacePattern = Pattern.compile("^(aion:\\{?\\w+:)" + Pattern.quote(fromNamespace) + "(?=}|$)");
        targetNamespace = toNamespace;
    }

    void writeCommand(String command, String key, List<String> arguments) throws IOException {
        write("*" + (2 + arguments.size()));
        writeBulkString(command);
        writeBulkString(namespacePattern.matcher(key).replaceFirst(match -> match.group(1) + targetNamespace));
        for (String argument : arguments) {
            writeBulkString(argument);
        }
    }

    /** Copies all commands from another append-only file. */
    void copyCommands(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        for (int count = readLength(in); count > 0; count = readLength(in)) {
            List<String> words = new ArrayList<>();
            while (words.size() < count) {
                words.add(new String(in.readNBytes(readLength(in)), ISO_8859_1));
                // Skip the CRLF that ends each string.
                in.skipNBytes(2);
            }
            if (count < 2) {
                throw new IOException("the Redis data in the backup is damaged: a command has no key");
            }
            writeCommand(words.get(0), words.get(1), words.subList(2, count));
        }
    }

    /** Reads the number in a line such as {@code *3} or {@code $12}. Returns 0 at the end of the input. */
    private static int readLength(InputStream in) throws IOException {
        int length = 0;
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            length = Character.isDigit(next) ? length * 10 + next - '0' : length;
        }
        return length;
    }

    private void writeBulkString(String word) throws IOException {
        write("$" + word.length());
        write(word);
    }

    private void write(String line) throws IOException {
        out.write((line + "\r\n").getBytes(ISO_8859_1));
    }
}
