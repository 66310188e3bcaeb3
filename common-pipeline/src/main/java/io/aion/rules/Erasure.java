package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says what must go from the state of a rule. */
@FunctionalInterface
public interface Erasure {

    /**
     * Whether these values must go.
     *
     * @param metadata a remembered kanban, or single fields of one at the paths that they had there
     * @param time the own time of that kanban, in milliseconds since the epoch
     */
    boolean covers(Map<String, @Nullable Object> metadata, long time);
}
