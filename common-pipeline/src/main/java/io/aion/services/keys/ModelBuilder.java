package io.aion.services.keys;

import static io.aion.services.shape.FieldValues.flag;
import static io.aion.services.shape.FieldValues.group;
import static io.aion.services.shape.FieldValues.groups;
import static io.aion.services.shape.FieldValues.integer;
import static io.aion.services.shape.FieldValues.list;

import io.aion.services.Amounts;
import io.aion.services.Cycle;
import io.aion.services.Device;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Order;
import io.aion.services.Microservice.Pattern;
import io.aion.services.Microservice.Port;
import io.aion.services.Microservice.Position;
import io.aion.services.Microservice.Resources;
import io.aion.services.OrderedMaps;
import io.aion.services.PersonalData;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import io.aion.services.TroubleTargets;
import io.aion.services.Volumes;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.ParsedItem;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Items;
import io.aion.services.shape.ParsedItem.Leaf;
import io.aion.text.TimeSpans;
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Builds a {@link ServicesFile} from the parsed values of {@code services.yml}, applying the defaults that
 * {@link ServicesKeys} documents.
 */
public final class ModelBuilder {

    private ModelBuilder() {}

    public static ServicesFile build(Fields root) {
        String deviceName = text(root, "deviceName", "");
        Map<String, Microservice> services =
                buildByName(root, "microservices", (field, name) -> buildMicroservice(field, name, deviceName));
        return new ServicesFile(
                deviceName,
                flag(root, "debug"),
                Optional.of(text(root, "timeZone", ""))
                        .filter(name ->
                                !name.isEmpty() && ZoneId.getAvailableZoneIds().contains(name))
                        .map(ZoneId::of),
                buildByName(root, "devices", ModelBuilder::buildDevice),
                services,
                buildByName(root, "pages", (field, name) -> UserPageKeys.buildPage(field, name, services.keySet())),
                text(root, "aionArchives", ""),
                buildTroubleTargets(root),
                Map.of());
    }

    /** Builds the section {@code trouble}, which says where AION sends its health alerts. */
    private static TroubleTargets buildTroubleTargets(Fields root) {
        return group(root, "trouble")
                .map(keys -> new TroubleTargets(text(keys, "to", ""), text(keys, "heartbeat", "")))
                .orElse(TroubleTargets.NONE);
    }

    private static Device buildDevice(Field field, String name) {
        Fields fields = asFields(field.value());
        return new Device(
                name,
                text(fields, "addr", ""),
                (int) integer(fields, "sshPort", 22),
                text(fields, "username", ""),
                text(fields, "password", ""),
                text(fields, "aionHome", "/var/lib/aion"),
                (int) integer(fields, "aionPort", Device.DEFAULT_AION_PORT),
                // In the model, 0 means unlimited. An explicit 0 is therefore stored as 1, which OptionChecks rejects
                // as too low.
                fields.fields().containsKey("maxRate") ? Math.max(1, Amounts.toBytes(text(fields, "maxRate", ""))) : 0,
                list(fields, "allow"),
                text(fields, "publicKey", ""));
    }

    private static Microservice buildMicroservice(Field field, String name, String deviceName) {
        Fields fields = asFields(field.value());
        long intervalMillis = integer(fields, "interval", 0);
        long stopSeconds = integer(fields, "stopTimeout", 0);
        String onTimeGoal = text(fields, "onTime", "");
        int minInstances = (int) integer(fields, "minInstances", 1);
        Optional<ReadyMade> readyMade = buildReadyMade(fields);
        return new Microservice(
                name,
                list(fields, "command"),
                flag(fields, "fromFolder"),
                // A ready-made (a built-in microservice) starts with AION and keeps running by default.
                flag(fields, "startup", readyMade.isPresent()),
                flag(fields, "always", readyMade.isPresent()),
                (int) integer(fields, "scale", 1),
                flag(fields, "multiple"),
                minInstances,
                (int) integer(fields, "maxInstances", Math.max(4, minInstances)),
                intervalMillis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(intervalMillis)),
                stopSeconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(stopSeconds)),
                buildByName(fields, "env", (value, key) -> text(value.value())),
                buildByName(fields, "nextService", (value, key) -> buildTargets(value, deviceName)),
                groups(fields, "ports").stream().map(ModelBuilder::buildPort).toList(),
                text(fields, "network", "").equals("NodePort") ? Network.NODE_PORT : Network.CLUSTER_IP,
                text(fields, "tag", "latest"),
                parsePosition(text(fields, "position", "")),
                text(fields, "directoryPath", name),
                list(fields, "volumeMountPathList").stream().map(Volumes::parse).toList(),
                flag(fields, "privileged"),
                text(fields, "serviceAccount", "default"),
                flag(fields, "withoutKanban"),
                text(fields, "targetNode", ""),
                new Resources(resourceAmounts(fields, "requests"), resourceAmounts(fields, "limits")),
                text(fields, "runtimeClass", ""),
                (int) integer(fields, "gpu", 0),
                list(fields, "supplementalGroups").stream().map(Long::valueOf).toList(),
                text(fields, "order", "").equals("strict") ? Order.STRICT : Order.NORMAL,
                // 'inMemory' implies 'fast'.
                flag(fields, "fast") || flag(fields, "inMemory"),
                flag(fields, "inMemory"),
                Optional.of(text(fields, "cycle", ""))
                        .filter(length -> !length.isEmpty())
                        .map(length -> Cycle.parse(length, onTimeGoal.isEmpty() ? Cycle.DEFAULT_GOAL : onTimeGoal)),
                flag(fields, "traced"),
                text(fields, "renamedFrom", ""),
                text(fields, "whenFull", "").equals("dropOldest"),
                buildPersonalData(fields),
                readyMade,
                field.keyPosition().line());
    }

    /** Builds the targets of a connection key. A target that names this device is treated as local. */
    private static List<Next> buildTargets(Field field, String deviceName) {
        return ((Items) field.value())
                .items().stream()
                        .map(ModelBuilder::asFields)
                        .map(next -> {
                            String device = text(next, "device", "");
                            return new Next(
                                    text(next, "name", ""),
                                    text(next, "pattern", "n").equals("0") ? Pattern.FIRST : Pattern.SAME,
                                    device.equals(deviceName) ? "" : device,
                                    text(next, "priority", "").equals("high"));
                        })
                        .toList();
    }

    private static Port buildPort(Fields fields) {
        return new Port(
                text(fields, "name", ""), text(fields, "protocol", "TCP"), (int) integer(fields, "port", 0), (int)
                        integer(fields, "nodePort", 0));
    }

    private static Position parsePosition(String folder) {
        for (Position position : Position.values()) {
            if (position.folder().equals(folder)) {
                return position;
            }
        }
        return Position.RUNTIME;
    }

    private static Optional<PersonalData> buildPersonalData(Fields service) {
        return group(service, "personalData")
                .map(data -> new PersonalData(
                        Optional.of(text(data, "keep", ""))
                                .filter(keep -> !keep.isEmpty())
                                .map(TimeSpans::parse),
                        data.fields().containsKey("folders")
                                ? list(data, "folders").stream()
                                        .map(folder -> folder.replaceFirst("/+$", ""))
                                        .toList()
                                : PersonalData.ALL_FOLDERS,
                        list(data, "metadata")));
    }

    private static Optional<ReadyMade> buildReadyMade(Fields service) {
        return buildByName(service, "readyMade", (field, name) -> new ReadyMade(name, unwrap(asFields(field.value()))))
                .values()
                .stream()
                .findFirst();
    }

    /** Converts parsed values to plain maps, lists and scalars, without their positions. */
    private static Map<String, Object> unwrap(Fields fields) {
        Map<String, Object> values = new LinkedHashMap<>();
        fields.fields().forEach((key, field) -> values.put(key, unwrap(field.value())));
        return OrderedMaps.copy(values);
    }

    private static Object unwrap(ParsedItem item) {
        return switch (item) {
            case Leaf leaf -> leaf.value();
            case Items items ->
                items.items().stream().map(element -> unwrap(element)).toList();
            case Fields fields -> unwrap(fields);
        };
    }

    private static Map<String, String> resourceAmounts(Fields service, String key) {
        return group(service, "resources")
                .map(resources -> buildByName(resources, key, (value, _) -> text(value.value())))
                .orElse(Map.of());
    }

    /** Converts each entry of the mapping under a key, and returns the results by name in file order. */
    private static <V> Map<String, V> buildByName(Fields parent, String key, BiFunction<Field, String, V> factory) {
        Map<String, V> result = new LinkedHashMap<>();
        group(parent, key)
                .ifPresent(section ->
                        section.fields().forEach((name, value) -> result.put(name, factory.apply(value, name))));
        return result;
    }

    private static Fields asFields(ParsedItem item) {
        return (Fields) item;
    }

    private static String text(ParsedItem item) {
        return (String) ((Leaf) item).value();
    }

    private static String text(Fields fields, String key, String fallback) {
        return FieldValues.text(fields, key).orElse(fallback);
    }
}
