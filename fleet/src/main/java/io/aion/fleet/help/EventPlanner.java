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
public final class EventPlanner {

    /** How long an alert must last, so that a normal startup creates no Events. */
    private static final long DEBOUNCE_MS = 20_000;

    /** The interval for repeating an open alert: 50 minutes. By default, Kubernetes deletes an Event after an hour. */
    private static final long REPEAT_INTERVAL_MS = 3_000_000;

    /**
     * An Event to create.
     *
     * @param reason in UpperCamelCase, by Kubernetes convention
     */
    public record DueEvent(boolean isWarning, String reason, String message) {}

    /**
     * An open alert.
     *
     * @param reason the alert's reason when its last Event was created; empty before the first Event
     * @param dueAt when its next Event is due; {@link Long#MAX_VALUE} for never
     * @param needsClearedEvent whether to create an Event when the alert ends
     */
    private record TrackedAlert(String title, String reason, long dueAt, boolean needsClearedEvent) {}

    private final Map<String, TrackedAlert> trackedAlerts = new HashMap<>();

    /**
     * Emits an Event when an alert has lasted for {@link #DEBOUNCE_MS}. For an ongoing alert, repeats the Event
     * periodically, and emits another when the alert ends. If the sink throws, the next call retries.
     */
    public void update(List<DeviceTrouble> troubles, long now, Consumer<DueEvent> sink) {
        Set<String> clearedKeys = new HashSet<>(trackedAlerts.keySet());
        for (DeviceTrouble trouble : troubles) {
            String key = trouble.identity().toString();
            clearedKeys.remove(key);
            String title = (trouble.worker().isEmpty() ? "" : trouble.worker() + ": ") + trouble.text();
            TrackedAlert previous =
                    trackedAlerts.computeIfAbsent(key, _ -> new TrackedAlert(title, "", now + DEBOUNCE_MS, false));
            // Report a rejected services.yml at once, and again whenever its error changes.
            boolean isNewFileError = trouble.kind() == PipelineTrouble.REFUSED_FILE
                    && !trouble.reason().equals(previous.reason());
            if (isNewFileError || now >= previous.dueAt()) {
                String reason = Arrays.stream(trouble.code().split("-"))
                        .map(StringUtils::capitalize)
                        .collect(Collectors.joining());
                // Erasure can't reach Events. The details of an ongoing alert may quote a kanban or a program's output.
                boolean hasOwnWords = trouble.kind().isEvent() || trouble.kind() == PipelineTrouble.REFUSED_FILE;
                String message = Stream.of(title, hasOwnWords ? trouble.reason() : "", trouble.cure())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(". "));
                sink.accept(new DueEvent(true, reason, message));
                // A one-time occurrence, such as a restart, is neither repeated nor cleared.
                boolean isOngoing = !trouble.kind().isEvent();
                trackedAlerts.put(
                        key,
                        new TrackedAlert(
                                title,
                                trouble.reason(),
                                isOngoing ? now + REPEAT_INTERVAL_MS : Long.MAX_VALUE,
                                isOngoing));
            }
        }
        for (String key : clearedKeys) {
            if (trackedAlerts.get(key) instanceof TrackedAlert previous && previous.needsClearedEvent()) {
                sink.accept(new DueEvent(false, "Cleared", "Over: " + previous.title()));
            }
            trackedAlerts.remove(key);
        }
    }
}
