package io.aion.rules;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects when a rule's state mixes the values of one field from two origins, such as two machines, and provides the
 * text for a health alert. The detector does not affect any output, so its state is not persisted.
 *
 * <p>A rule keeps separate state for each <em>series</em> of kanban. Users can choose the field that separates the
 * series with the setting {@code by}.
 */
public final class MixingDetector {

    /**
     * How long the alert lasts after a single change of origin. The alert expires, because the change may only be a
     * renamed machine.
     */
    private static final long ALERT_DURATION_MILLIS = 600_000;

    /** The machine, camera and MQTT topic that a value comes from. A component is empty if the kanban lacks it. */
    private record Origin(String machine, String camera, String topic) {

        /** A camera frame that a machine triggered has the same origin as that machine's readings. */
        boolean differsFrom(Origin other) {
            boolean isTriggeredFrame =
                    !machine.isEmpty() && machine.equals(other.machine) && camera.isEmpty() != other.camera.isEmpty();
            return !isTriggeredFrame && !equals(other);
        }

        String displayName() {
            return (machine + " " + camera + " " + topic).strip().replace("  ", " ");
        }
    }

    private final OriginResolver origins;
    private final RuleSources sources;
    private final boolean isMixingIntended;
    /** The last origin for each pair of series and field. */
    private final Map<List<String>, Origin> lastOrigins = new HashMap<>();

    private String alertText = "";
    /** When the alert ends. A second change of origin makes it permanent, with {@link Long#MAX_VALUE}. */
    private long alertUntil;

    /** Creates a detector. It reports nothing if the user has chosen what to mix, with {@code by} or {@code combine}. */
    public MixingDetector(OriginResolver origins, boolean isMixingIntended) {
        this.origins = origins;
        sources = origins.sources();
        this.isMixingIntended = isMixingIntended;
    }

    /** Records that these fields of the input are added to the state of the given series. */
    public synchronized void record(String series, Collection<String> fields, RuleInput input) {
        if (isMixingIntended || alertUntil == Long.MAX_VALUE) {
            return;
        }
        if (lastOrigins.size() > RuleState.MAX_ENTRIES) {
            lastOrigins.clear();
        }
        Origin inputOrigin = originOf(input);
        boolean hasAlertedBefore = !alertText.isEmpty();
        for (String field : fields) {
            Origin origin =
                    sources.groupingOf(field) instanceof String by ? groupOrigin(by, input.metadata()) : inputOrigin;
            if (!origin.displayName().isEmpty()
                    && lastOrigins.put(List.of(series, field), origin) instanceof Origin previous
                    && previous.differsFrom(origin)) {
                alertText =
                        "the rule mixes '%s' of %s and %s, so a value from one source can hide a value from the other. Set 'by' to a field that identifies the source. If mixing is intended, write 'combine: yes'"
                                .formatted(
                                        field,
                                        Metadata.truncate(previous.displayName()),
                                        Metadata.truncate(origin.displayName()));
                alertUntil = hasAlertedBefore ? Long.MAX_VALUE : input.arrivedAt() + ALERT_DURATION_MILLIS;
            }
        }
    }

    /** Returns the text of the health alert, or empty if there is none at this time. */
    public synchronized Optional<String> currentAlert(long now) {
        return now < alertUntil ? Optional.of(alertText) : Optional.empty();
    }

    private Origin originOf(RuleInput input) {
        Map<String, @Nullable Object> metadata = input.metadata();
        // An explicit machine name identifies the origin, whichever topic carries the reading.
        String topic = MachineId.machineInfo(metadata).containsKey("name") ? "" : origins.topicOf(metadata);
        // The source stands in for the machine only in a connector's reading, a window's output or an MQTT message.
        boolean hasSource = MachineId.isReading(metadata) || metadata.containsKey("window") || !topic.isEmpty();
        return new Origin(
                hasSource ? origins.machineOrSourceOf(input) : MachineId.of(metadata, ""),
                origins.cameraOf(metadata),
                topic);
    }

    /**
     * Returns the origin of a value that an upstream rule has kept or aggregated.
     *
     * <p>The origin is normally the kanban's machine. It is the value of the grouping field if that field names an MQTT
     * topic, machine or camera. The same applies to a window rule's output if there are several sources.
     *
     * @param by the upstream rule's grouping field. If it is empty, so is the origin, and the value is not checked
     */
    private Origin groupOrigin(String by, Map<String, @Nullable Object> metadata) {
        boolean byIdentifiesOrigin = by.startsWith("mqtt.") || by.startsWith("machine.") || by.equals("camera");
        boolean usesByValue = !by.isEmpty()
                && (byIdentifiesOrigin || (sources.hasSeveralOrigins() && metadata.containsKey("window")));
        return new Origin(
                usesByValue ? TagValues.groupName(metadata, by, "") : by.isEmpty() ? "" : origins.nameOf(metadata, ""),
                "",
                "");
    }
}
