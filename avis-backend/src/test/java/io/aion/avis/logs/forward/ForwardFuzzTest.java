package io.aion.avis.logs.forward;

import io.aion.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;
import tools.jackson.core.JacksonException;

/**
 * Fuzzes the parsers of incoming log records: Fluentd's forward protocol (MessagePack), and the JSON records of the log
 * queue and the journal. Malformed input may cause only the exceptions that {@code parse} catches. In the hex examples,
 * 9N starts an array of N elements, 8N a map of N entries, and a174 is the tag "t".
 */
class ForwardFuzzTest extends FuzzTarget {

    @Override
    protected void parse(byte[] input) {
        LineJoiner joiner = new LineJoiner(_ -> {});
        try (MessageUnpacker in = MessagePack.newDefaultUnpacker(new ByteArrayInputStream(input))) {
            if (input.length > 0 && input[0] == '{') {
                joiner.add(new JsonRecord(input).toReceivedRecord("queue", 1));
            } else {
                MessageReader reader = new MessageReader(in, Clock.systemUTC(), joiner::add);
                while (in.hasNext()) {
                    reader.read();
                }
            }
        } catch (IOException | MessagePackException | JacksonException _) {
            // The receivers refuse such input with a reason.
        }
        joiner.flush();
    }

    @Override
    protected List<byte[]> examples() throws IOException {
        MessageBufferPacker packer = MessagePack.newDefaultBufferPacker();
        packer.packArrayHeader(2).packLong(1_800_000_000).packMapHeader(4);
        for (String text : List.of("log", "ERROR dark", "partial_id", "a", "partial_last", "false", "more")) {
            packer.packString(text);
        }
        packer.packMapHeader(1).packString("n").packArrayHeader(1).packDouble(1.5);
        byte[] entry = packer.toByteArray();
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(entry);
        }
        // A zstd frame with one uncompressed block.
        ByteArrayOutputStream zstd = new ByteArrayOutputStream();
        zstd.write(HexFormat.of()
                .parseHex("28b52ffd0000%02x%02x00".formatted((entry.length << 3 | 1) & 0xff, entry.length >> 5)));
        zstd.write(entry);
        return List.of(
                packed(entry),
                packed(gzip.toByteArray()),
                packed(zstd.toByteArray()),
                HexFormat.of().parseHex("92a17491" + HexFormat.of().formatHex(entry)),
                // Each map is the key of the enclosing map.
                HexFormat.of().parseHex("93a17401" + "81".repeat(30) + "a16b" + "01".repeat(30)),
                // A time in nested lists.
                HexFormat.of().parseHex("92a1749192" + "91".repeat(200_000) + "0180"),
                "{\"time\":\"2026-01-31 19:00:00 +0900\",\"log\":\"a\",\"kubernetes\":{\"container_name\":\"b\"},\"n\":[1e3]}"
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Wraps encoded entries in a PackedForward message. */
    private static byte[] packed(byte[] entries) throws IOException {
        MessageBufferPacker packer = MessagePack.newDefaultBufferPacker();
        packer.packArrayHeader(3)
                .packString("door")
                .packBinaryHeader(entries.length)
                .writePayload(entries);
        packer.packMapHeader(1).packString("chunk").packString("c");
        return packer.toByteArray();
    }
}
