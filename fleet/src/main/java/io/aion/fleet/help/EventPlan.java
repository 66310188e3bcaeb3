package io.aion.fleet.help;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.PipelineTrouble;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/** Decides which Kubernetes Events to create for health alerts. Times are monotonic milliseconds. */
public final class EventPlan {

    /** How long an alert must last, so that a normal startup creates no Events. */
    private static final long SETTLE_MS = 20_000;

    /** The interval for repeating an open alert. By default, Kubernetes deletes an Event after an hour. */
    private static final long REPEAT_MS = 3_000_000;

    /**
     * An Event to create.
     *
     * @param reason in UpperCamelCase, by Kubernetes convention
     */
    public record DueEvent(boolean warning, String reason, String message) {}

    /** An open alert. Its next Event is due at {@code dueAt}. */
    private record TrackedAlert(String title, String reason, long dueAt, boolean raised) {}

    private final Map<String, TrackedAlert> tracked = new HashMap<>();

    /** Emits an Event when an alert starts, and another when it ends. If the sink throws, the next call retries. */
    public void update(List<DeviceTrouble> troubles, long now, Consumer<DueEvent> sink) {
        Set<String> cleared = new HashSet<>(tracked.keySet());
        for (DeviceTrouble trouble : troubles) {
            String key = trouble.identity().toString();
            cleared.remove(key);
            String title = (trouble.worker().isEmpty() ? "" : trouble.worker() + ": ") + trouble.text();
            TrackedAlert last = tracked.computeIfAbsent(key, _ -> new TrackedAlert(title, "", now + SETTLE_MS, false));
            // Report a rejected services.yml at once, and again whenever its error changes.
            boolean newFileError = trouble.kind() == PipelineTrouble.REFUSED_FILE
                    && !trouble.reason().equals(last.reason());
            if (newFileError || now >= last.dueAt()) {
                String reason = Arrays.stream(trouble.code().split("-"))
                        .map(StringUtils::capitalize)
                        .collect(Collectors.joining());
                String message = Stream.of(title, trouble.reason(), trouble.cure())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(". "));
                sink.accept(new DueEvent(true, reason, message));
                // A one-time occurrence, such as a restart, is neither repeated nor cleared.
                boolean ongoing = !trouble.kind().isEvent();
                tracked.put(
                        key,
                        new TrackedAlert(title, trouble.reason(), ongoing ? now + REPEAT_MS : Long.MAX_VALUE, ongoing));
            }
        }
        for (String key : cleared) {
            if (tracked.get(key) instanceof TrackedAlert last && last.raised()) {
                sink.accept(new DueEvent(false, "Cleared", "Over: " + last.title()));
            }
            tracked.remove(key);
        }
    }
}
