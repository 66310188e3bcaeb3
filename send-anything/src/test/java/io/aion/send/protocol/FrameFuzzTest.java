package io.aion.send.protocol;

import io.aion.testing.FuzzTarget;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Fuzzes the decoder of the frames that devices exchange: it may throw only ProtocolViolationException. The examples
 * are valid frames with arbitrary field values, which seed the fuzzer. The inputs have no length prefix.
 */
class FrameFuzzTest extends FuzzTarget {

    @Override
    protected void parse(byte[] input) {
        try {
            FrameCodec.decode(input);
        } catch (ProtocolViolationException _) {
            // The connection closes with this reason.
        }
    }

    @Override
    protected List<byte[]> examples() {
        Map<String, Object> headers = Map.of("a", List.of(1, 2L, true, 1.5, "b"), "c", Map.of("d", new byte[] {1}));
        return Stream.<Frame>of(
                        new Frame.Hello(1, "edge-1", "edge-2", 3, 5),
                        new Frame.Welcome(3, 1),
                        new Frame.KanbanMessage(
                                5,
                                "q",
                                "c",
                                1,
                                false,
                                "default",
                                Map.of("messageId", "k", "headers", headers),
                                new byte[] {1},
                                true,
                                "c_1"),
                        new Frame.Offer(4, "q", "c", 1, false, "default", "k5", -1, 9, true, "k1", 3),
                        new Frame.Refused(3, "no microservice"),
                        new Frame.Stored(4, "c_1"))
                .map(FrameCodec::encode)
                .map(bytes -> Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length))
                .toList();
    }
}
