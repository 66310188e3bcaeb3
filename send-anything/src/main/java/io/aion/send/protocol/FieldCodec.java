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

    /** Writes the letter of a frame or of a header's type, then the fields. A field's Java type sets its format. */
    static void write(DataOutputStream out, int letter, Object... fields) throws IOException {
        out.writeByte(letter);
        for (Object field : fields) {
            writeField(out, field);
        }
    }

    private static void writeField(DataOutputStream out, Object field) throws IOException {
        switch (field) {
            case Boolean flag -> out.writeBoolean(flag);
            case Integer number -> out.writeInt(number);
            case Long number -> out.writeLong(number);
            case Double number -> out.writeDouble(number);
            case String text -> writeField(out, text.getBytes(StandardCharsets.UTF_8));
            case byte[] bytes -> {
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Map<?, ?> table -> {
                out.writeInt(table.size());
                for (Map.Entry<?, ?> entry : table.entrySet()) {
                    writeField(out, String.valueOf(entry.getKey()));
                    writeValue(out, entry.getValue());
                }
            }
            default -> throw new IllegalArgumentException("the protocol has no format for " + field.getClass());
        }
    }

    private static void writeValue(DataOutputStream out, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> write(out, '0');
            case Boolean flag -> write(out, 'B', flag);
            case Long number -> write(out, 'L', number);
            case Double number -> write(out, 'D', number);
            case Float number -> write(out, 'D', number.doubleValue());
            case BigDecimal number -> write(out, 'N', number.toString());
            case Number number -> write(out, 'I', number.intValue());
            case Date date -> write(out, 'T', date.getTime());
            case byte[] bytes -> write(out, 'X', (Object) bytes);
            case Map<?, ?> table -> write(out, 'M', table);
            case List<?> list -> {
                write(out, 'A', list.size());
                for (Object item : list) {
                    writeValue(out, item);
                }
            }
            // This also covers the RabbitMQ client's LongString.
            default -> write(out, 'S', value.toString());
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
