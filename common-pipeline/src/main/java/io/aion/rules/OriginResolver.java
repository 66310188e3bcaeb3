package io.aion.rules;

import static io.aion.rules.LimitTable.MACHINE_FIELD;

import io.aion.rules.TopicLevel.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which origin a kanban belongs to, for every rule. An origin is a {@linkplain MachineId machine}, a camera or
 * an MQTT device. An alarm without {@code by} also keeps apart whatever the rules before it keep apart.
 *
 * @param comparedPaths the {@linkplain ComparedPaths#data paths that are data}, and never an origin: the kanban that ends
 *     the alarm has another value there
 */
public record OriginResolver(RuleSources sources, Set<String> comparedPaths) {

    /** Names origins without knowledge of a pipeline. */
    public static final OriginResolver PLAIN = new OriginResolver(RuleSources.NONE, Set.of());

    /** Returns the camera, or else the MQTT device of a kanban that identifies no machine, or else an empty text. */
    private String deviceOf(Map<String, @Nullable Object> metadata) {
        String camera = cameraOf(metadata);
        return camera.isEmpty() && MachineId.of(metadata, "").isEmpty()
                ? joinLevels(metadata, level -> level.role() == Role.DEVICE)
                : camera;
    }

    /** Returns the camera or MQTT device, followed by the values by which a window has kept the kanban apart. */
    public String deviceAndGroupOf(RuleInput input) {
        String device = deviceOf(input.metadata());
        Map<String, Object> inherited = inheritedGroup(input, device);
        return Stream.concat(
                        Stream.of(device), sources.inheritedFields().stream().map(inherited::get))
                .filter(part -> part != null && !part.equals(""))
                .map(Metadata::toText)
                .collect(Collectors.joining("/"));
    }

    /** Returns the kanban's {@link MachineId}. A kanban that names no machine belongs to the source behind its sender. */
    public String machineOrSourceOf(RuleInput input) {
        return MachineId.of(input.metadata(), sources.sourceOf(input.sender()));
    }

    /** Returns the camera's instance name, or empty. The first instance, such as {@code cam-001}, is just {@code cam}. */
    String cameraOf(Map<String, @Nullable Object> metadata) {
        return metadata.get("camera") instanceof String name && !comparedPaths.contains("camera")
                ? name.replaceFirst("-001$", "")
                : "";
    }

    /** Returns the MQTT topic without its context, or the device if there is no topic, or else an empty text. */
    String topicOf(Map<String, @Nullable Object> metadata) {
        String topic = TopicLevel.mask(metadata, levelsOf(metadata), level -> level.role() == Role.CONTEXT);
        return topic.isEmpty() ? joinLevels(metadata, level -> level.role() == Role.DEVICE) : topic;
    }

    /** Works like {@link MachineId#of}, but also treats a camera or an MQTT device as a machine. */
    public String nameOf(Map<String, @Nullable Object> metadata, String sender) {
        String device = MachineId.of(metadata, "").isEmpty() ? deviceOf(metadata) : "";
        return device.isEmpty() ? MachineId.of(metadata, sender) : device;
    }

    /** Works like {@link #nameOf}, but puts the reader before a name that two readers use for the same tag. */
    String distinctNameOf(Map<String, @Nullable Object> metadata, String sender) {
        String name = nameOf(metadata, "");
        String qualified = MachineId.sourceOf(metadata, sender) + "/" + name;
        return sources.unsharedTags().containsKey(qualified) ? qualified : name;
    }

    /** Returns the part of an MQTT topic that may name a device. A fixed last level or a wildcard there names the value. */
    String topicPrefixOf(Map<String, @Nullable Object> metadata) {
        List<TopicLevel> levels = levelsOf(metadata);
        String topic = TopicLevel.mask(metadata, levels, level -> level.role() != Role.UNKNOWN);
        return levels.stream().anyMatch(level -> level.role() == Role.UNKNOWN)
                ? topic
                : topic.replaceFirst("[^/]*$", "");
    }

    /** Sets {@code machine.name} in a reading that lacks it. */
    public RuleInput withName(RuleInput input) {
        boolean isIdentifiable = isFromDevice(input.metadata())
                || levelsOf(input.metadata()).stream().anyMatch(TopicLevel::wasOrigin);
        return isIdentifiable ? MachineId.withName(input, nameOf(input.metadata(), input.sender())) : input;
    }

    /** Returns whether a machine, a camera or an MQTT device has produced the kanban. */
    public boolean isFromDevice(Map<String, @Nullable Object> metadata) {
        return MachineId.isReading(metadata) || !deviceOf(metadata).isEmpty();
    }

    /**
     * Renames a machine to {@code reader/name} if another reader reads the same tag under the same name.
     *
     * @param usedFields the fields that the alarm uses. The name stays if only one reader reads each of them
     */
    public RuleInput withReader(RuleInput input, Stream<String> usedFields) {
        if (sources.unsharedTags().isEmpty() || !Metadata.has(input.metadata(), MACHINE_FIELD)) {
            return input;
        }
        String name = MachineId.sourceOf(input.metadata(), input.sender()) + "/" + MachineId.of(input.metadata(), "");
        return sources.unsharedTags().get(name) instanceof Set<String> tags && !usedFields.allMatch(tags::contains)
                ? input.with(MACHINE_FIELD, name)
                : input;
    }

    /** Returns the camera, MQTT device, machine or connector that a kanban's values come from, or empty if unknown. */
    public String machineOf(Map<String, @Nullable Object> metadata, String sender) {
        // An explicit machine.name takes precedence over a camera or an MQTT device.
        String device = MachineId.machineInfo(metadata).containsKey("name") ? "" : deviceOf(metadata);
        // The field "window" marks the output of a window rule. That rule is not a machine, so its output has a source
        // only if exactly one source feeds it.
        String source = metadata.containsKey("window")
                ? sources.sourceBySender().getOrDefault(sender, "")
                : MachineId.isReading(metadata) ? sources.sourceOf(sender) : "";
        return device.isEmpty() ? MachineId.of(metadata, source) : device;
    }

    /**
     * Returns the fields and values by which the rules before have kept this kanban apart.
     *
     * @param machine the kanban's origin. Values that are already a part of its name are left out
     */
    public Map<String, Object> inheritedGroup(RuleInput input, String machine) {
        Map<String, @Nullable Object> metadata = input.metadata();
        Map<String, Object> group = new LinkedHashMap<>();
        List<String> fields = new ArrayList<>(sources.inheritedFields());
        // An output of an alarm with limits is recognisable, so this also works if it comes from another device.
        if ((metadata.containsKey(LimitTable.SIDE_FIELD) && metadata.get("alarm") instanceof Map)
                || metadata.containsKey(OperatorAction.METADATA_FIELD)) {
            fields.addAll(List.of("tag", "level"));
        }
        for (String field : fields) {
            boolean isSender = field.equals(RuleSources.SENDING_ALARM)
                    && metadata.containsKey("alarm")
                    && !input.sender().isEmpty();
            Object value = isSender ? input.sender() : TagValues.valueAt(metadata, field);
            if ((value instanceof String || value instanceof Number || value instanceof Boolean)
                    && !("/" + machine + "/").contains("/" + Metadata.toText(value) + "/")) {
                group.put(field, value instanceof String text ? Metadata.truncate(text) : value);
            }
        }
        return group;
    }

    /**
     * Returns whether two MQTT kanban come from sibling topics, such as {@code plant/p1/state} and
     * {@code plant/desk/reset}. Topics that differ only in named levels are no siblings: they carry the same readings.
     */
    public boolean haveSiblingTopics(Map<String, @Nullable Object> first, Map<String, @Nullable Object> second) {
        List<String> topics = Stream.of(first, second)
                .map(metadata -> TopicLevel.mask(metadata, levelsOf(metadata), _ -> true))
                .distinct()
                .toList();
        return topics.size() == 2
                && topics.getFirst()
                        .replaceFirst("[^/]*$", "")
                        .equals(topics.getLast().replaceFirst("[^/]*$", ""));
    }

    /**
     * Returns the name that the previous release gave this kanban's origin, when it still took context such as an order
     * for a device.
     */
    public String formerNameOf(Map<String, @Nullable Object> metadata) {
        String camera = PLAIN.cameraOf(metadata);
        return camera.isEmpty() ? joinLevels(metadata, TopicLevel::wasOrigin) : camera;
    }

    /** Returns a test for that name with any context, as of earlier orders. Without context, it accepts no name. */
    public Predicate<String> formerNameTest(Map<String, @Nullable Object> metadata) {
        String pattern = levelsOf(metadata).stream()
                .filter(TopicLevel::wasOrigin)
                .map(level -> level.role() == Role.DEVICE ? Pattern.quote(level.value()) : "[^/]*")
                .collect(Collectors.joining("/", "([^/]*/)?", ""));
        return name -> !formerNameOf(metadata).equals(PLAIN.deviceOf(metadata)) && name.matches(pattern);
    }

    private String joinLevels(Map<String, @Nullable Object> metadata, Predicate<TopicLevel> filter) {
        List<TopicLevel> levels = levelsOf(metadata);
        // Most kanban have no levels, and the log asks for the origin of each.
        return levels.isEmpty()
                ? ""
                : Metadata.truncate(
                        levels.stream().filter(filter).map(TopicLevel::value).collect(Collectors.joining("/")));
    }

    private List<TopicLevel> levelsOf(Map<String, @Nullable Object> metadata) {
        return TopicLevel.allOf(metadata, comparedPaths);
    }
}
