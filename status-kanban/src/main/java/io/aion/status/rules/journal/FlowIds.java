package io.aion.status.rules.journal;

import io.aion.kanban.KanbanId;
import io.aion.rules.Output;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the flows that one instance begins. Each follows from the output's content, so an output that is made again after a
 * kill or a power cut has the same id, and counts once.
 */
final class FlowIds {

    private static final int REMEMBERED = 256;

    private final String seed;
    /** An alarm that is raised, cleared and raised within one own time has equal outputs. Each needs its own id. */
    private final SequencedSet<String> recent = new LinkedHashSet<>();

    FlowIds(String seed) {
        this.seed = seed;
    }

    /** A UUIDv7 with the output's own time, from which the next rule and {@code {$time}} read it. */
    String next(Output output) {
        String content = output.key() + '\n' + output.time() + sorted(output.metadata());
        for (int ordinal = 0; ; ordinal++) {
            UUID hash = UUID.fromString(KanbanId.derived(content, seed, 0, ordinal));
            long high = (output.time() << 16) | 0x7000L | (hash.getMostSignificantBits() & 0x0FFFL);
            String id = new UUID(high, hash.getLeastSignificantBits()).toString();
            if (recent.add(id)) {
                if (recent.size() > REMEMBERED) {
                    recent.removeFirst();
                }
                return id;
            }
        }
    }

    /** The order of an object's members may change in the store. */
    private static String sorted(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> member.getKey() + "=" + sorted(member.getValue()))
                        .sorted()
                        .toList()
                        .toString();
            case List<?> list -> list.stream().map(FlowIds::sorted).toList().toString();
            case String text -> '"' + text + '"';
            case null, default -> String.valueOf(value);
        };
    }
}
