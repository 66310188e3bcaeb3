package io.aion.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The machine, camera and MQTT topic that a reading comes from. Rules compare origins to avoid mixing the values of
 * different devices. A component is empty if the reading does not contain it.
 */
public record Origin(String machine, String camera, String topic) {

    private static final Pattern DEVICE_LEVEL_NAME =
            Pattern.compile("(?i)(machine|device|plc|camera|asset|station)_?(id|name)?");
    private static final Pattern TAG_LEVEL_NAME = Pattern.compile(
            "(?i)(tag|event|what|signal|metric|measure(ment)?|quantity|field|key|var(iable)?|param(eter)?|property|attribute"
                    + "|(data)?point|value|type|kind|topic|message|state|status|action|command|cmd|alarm)s?_?(id|name|type)?");

    /**
     * Returns whether a level of an MQTT topic identifies a device, judging by the name that the subscription gives the
     * level, such as {@code plc_id}.
     *
     * @param isLastLevel whether it is the topic's last level, which more often names a tag
     */
    public static boolean identifiesDevice(String level, boolean isLastLevel) {
        return isLastLevel ? DEVICE_LEVEL_NAME.matcher(level).matches() : !identifiesTag(level);
    }

    /** Returns whether a named level of an MQTT topic identifies a tag or an event. */
    public static boolean identifiesTag(String level) {
        return TAG_LEVEL_NAME.matcher(level).matches();
    }

    /**
     * Extracts the origin from a reading's metadata.
     *
     * @param source the microservice that received the reading, or empty if unknown
     */
    static Origin of(Map<String, @Nullable Object> metadata, String source) {
        // An explicit machine name identifies the origin, whichever topic carries the reading.
        // Otherwise use the topic or, if it is absent, the topic levels that identify the device.
        String topic = MachineId.machineInfo(metadata).containsKey("name")
                ? ""
                : Metadata.asObject(metadata.get("mqtt")).get("topic") instanceof String name
                        ? name
                        : mqttDevice(metadata);
        // The source stands in for the machine only in a connector's reading, a window rule's output or an MQTT
        // message.
        return new Origin(
                MachineId.of(
                        metadata,
                        MachineId.isReading(metadata) || metadata.containsKey("window") || !topic.isEmpty()
                                ? source
                                : ""),
                cameraName(metadata),
                topic);
    }

    /**
     * Returns the name of the reading's camera. Without a camera, returns the name of its MQTT device, unless the
     * reading identifies a machine. Otherwise returns an empty text.
     */
    static String deviceName(Map<String, @Nullable Object> metadata) {
        String camera = cameraName(metadata);
        return camera.isEmpty() && MachineId.of(metadata, "").isEmpty() ? mqttDevice(metadata) : camera;
    }

    /**
     * Returns whether two origins differ. A camera frame that a machine triggered has the same origin as that machine's
     * readings.
     */
    boolean differsFrom(Origin other) {
        boolean isTriggeredFrame =
                !machine.isEmpty() && machine.equals(other.machine) && camera.isEmpty() != other.camera.isEmpty();
        return !isTriggeredFrame && !equals(other);
    }

    String displayName() {
        return (machine + " " + camera + " " + topic).strip().replace("  ", " ");
    }

    /**
     * Returns the camera's instance name, or empty. The first instance, such as {@code cam-001}, is just {@code cam}.
     */
    private static String cameraName(Map<String, @Nullable Object> metadata) {
        return metadata.get("camera") instanceof String name ? name.replaceFirst("-001$", "") : "";
    }

    /** Joins the values of the topic levels that identify a device, as in {@code hall1/press3}. */
    private static String mqttDevice(Map<String, @Nullable Object> metadata) {
        Map<String, @Nullable Object> mqtt = Metadata.asObject(metadata.get("mqtt"));
        if (!mqtt.containsKey("levels")) {
            return "";
        }
        // "levels" maps each level's name to its value, in no particular order. To tell whether a level is the last
        // one, look up its value in the topic. If two levels have the same value, the second uses the last occurrence.
        // A window rule's output has no topic, so none of its levels counts as the last.
        List<String> topicLevels =
                List.of(Objects.toString(mqtt.get("topic"), "").split("/", -1));
        List<String> deviceParts = new ArrayList<>();
        new TreeMap<>(Metadata.asObject(mqtt.get("levels"))).forEach((level, value) -> {
            String text = String.valueOf(value);
            int index = deviceParts.contains(text) ? topicLevels.lastIndexOf(text) : topicLevels.indexOf(text);
            if (identifiesDevice(level, index == topicLevels.size() - 1)) {
                deviceParts.add(text);
            }
        });
        deviceParts.sort(Comparator.comparingInt(topicLevels::indexOf));
        return AlarmSettings.truncate(String.join("/", deviceParts));
    }
}
