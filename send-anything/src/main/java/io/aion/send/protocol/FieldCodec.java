package io.aion.send.protocol;

import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes strings and AMQP header values. A value is a type letter followed by its data. The decoder checks each length
 * against the remaining input before it allocates memory.
 */
public final class FieldCodec {

    /** Limits the recursion of the decoder. Real headers are never nested this deeply. */
    private static final int MAX_DEPTH = 16;

    private FieldCodec() {}

    static void writeText(DataOutputStream out, String text) throws IOException {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static void writeTable(DataOutputStream out, Map<?, ?> table) throws IOException {
        out.writeInt(table.size());
        for (Map.Entry<?, ?> entry : table.entrySet()) {
            writeText(out, String.valueOf(entry.getKey()));
            writeValue(out, entry.getValue());
        }
    }

    private static void writeValue(DataOutputStream out, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> out.writeByte('0');
            case Boolean flag -> {
                out.writeByte('B');
                out.writeBoolean(flag);
            }
            case Long number -> {
                out.writeByte('L');
                out.writeLong(number);
            }
            case Double number -> {
                out.writeByte('D');
                out.writeDouble(number);
            }
            case Float number -> {
                out.writeByte('D');
                out.writeDouble(number);
            }
            case BigDecimal number -> {
                out.writeByte('N');
                writeText(out, number.toString());
            }
            case Number number -> {
                out.writeByte('I');
                out.writeInt(number.intValue());
            }
            case Date date -> {
                out.writeByte('T');
                out.writeLong(date.getTime());
            }
            case byte[] bytes -> {
                out.writeByte('X');
                writeBytes(out, bytes);
            }
            case Map<?, ?> table -> {
                out.writeByte('M');
                writeTable(out, table);
            }
            case List<?> list -> {
                out.writeByte('A');
                out.writeInt(list.size());
                for (Object item : list) {
                    writeValue(out, item);
                }
            }
            default -> {
                // This also covers the RabbitMQ client's LongString.
                out.writeByte('S');
                writeText(out, value.toString());
            }
        }
    }

    static String readText(ByteBuffer in) throws ProtocolViolationException {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    static byte[] readBytes(ByteBuffer in) throws ProtocolViolationException {
        byte[] bytes = new byte[readLength(in)];
        in.get(bytes);
        return bytes;
    }

    static Map<String, @Nullable Object> readTable(ByteBuffer in) throws ProtocolViolationException {
        return readTable(in, 0);
    }

    private static Map<String, @Nullable Object> readTable(ByteBuffer in, int depth) throws ProtocolViolationException {
        int size = readLength(in);
        Map<String, @Nullable Object> table = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            table.put(readText(in), readValue(in, depth + 1));
        }
        return table;
    }

    private static @Nullable Object readValue(ByteBuffer in, int depth) throws ProtocolViolationException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolViolationException(
                    "the kanban's headers are nested deeper than " + MAX_DEPTH + " levels");
        }
        byte type = in.get();
        return switch (type) {
            case '0' -> null;
            case 'B' -> in.get() != 0;
            case 'L' -> in.getLong();
            case 'D' -> in.getDouble();
            case 'I' -> in.getInt();
            case 'T' -> new Date(in.getLong());
            case 'X' -> readBytes(in);
            case 'S' -> readText(in);
            case 'N' -> parseDecimal(readText(in));
            case 'M' -> readTable(in, depth);
            case 'A' -> readList(in, depth);
            default -> throw new ProtocolViolationException("a header has the unknown type " + type);
        };
    }

    private static List<@Nullable Object> readList(ByteBuffer in, int depth) throws ProtocolViolationException {
        int size = readLength(in);
        List<@Nullable Object> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(readValue(in, depth + 1));
        }
        return list;
    }

    private static BigDecimal parseDecimal(String text) throws ProtocolViolationException {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new ProtocolViolationException("a header is not a number: " + e.getMessage());
        }
    }

    /**
     * Reads a byte or element count. Each element takes at least one byte, so the count cannot exceed the remaining
     * input.
     */
    public static int readLength(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }
}
