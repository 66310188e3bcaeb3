package io.aion.services.keys;

import static io.aion.services.shape.Values.flag;
import static io.aion.services.shape.Values.group;
import static io.aion.services.shape.Values.groups;
import static io.aion.services.shape.Values.integer;
import static io.aion.services.shape.Values.list;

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
import io.aion.services.TimeSpans;
import io.aion.services.TroubleTargets;
import io.aion.services.Volumes;
import io.aion.services.shape.Item;
import io.aion.services.shape.Item.Field;
import io.aion.services.shape.Item.Fields;
import io.aion.services.shape.Item.Items;
import io.aion.services.shape.Item.Leaf;
import io.aion.services.shape.Values;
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

    public static ServicesFile file(Fields root) {
        String deviceName = text(root, "deviceName", "");
        Map<String, Microservice> services =
                byName(root, "microservices", (field, name) -> microservice(field, name, deviceName));
        return new ServicesFile(
                deviceName,
                flag(root, "debug"),
                Optional.of(text(root, "timeZone", ""))
                        .filter(name ->
                                !name.isEmpty() && ZoneId.getAvailableZoneIds().contains(name))
                        .map(ZoneId::of),
                byName(root, "devices", ModelBuilder::device),
                services,
                byName(root, "pages", (field, name) -> UserPageKeys.page(field, name, services.keySet())),
                text(root, "aionArchives", ""),
                trouble(root),
                Map.of());
    }

    private static TroubleTargets trouble(Fields root) {
        // The section 'trouble' says where AION sends its health alerts.
        return group(root, "trouble")
                .map(keys -> new TroubleTargets(text(keys, "to", ""), text(keys, "heartbeat", "")))
                .orElse(TroubleTargets.NONE);
    }

    private static Device device(Field field, String name) {
        Fields fields = fields(field.value());
        return new Device(
                name,
                text(fields, "addr", ""),
                (int) integer(fields, "sshPort", 22),
                text(fields, "username", ""),
                text(fields, "password", ""),
                text(fields, "aionHome", "/var/lib/aion"),
                (int) integer(fields, "aionPort", Device.AION_PORT),
                // In the model, 0 means unlimited. An explicit 0 is therefore stored as 1, which OptionChecks rejects
                // as too low.
                fields.fields().containsKey("maxRate") ? Math.max(1, Amounts.bytes(text(fields, "maxRate", ""))) : 0,
                list(fields, "allow"),
                text(fields, "publicKey", ""));
    }

    private static Microservice microservice(Field field, String name, String deviceName) {
        Fields fields = fields(field.value());
        long interval = integer(fields, "interval", 0);
        String goal = text(fields, "onTime", "");
        int minInstances = (int) integer(fields, "minInstances", 1);
        Optional<ReadyMade> readyMade = readyMade(fields);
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
                interval == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(interval)),
                byName(fields, "env", (value, key) -> text(value.value())),
                byName(fields, "nextService", (value, key) -> targets(value, deviceName)),
                groups(fields, "ports").stream().map(ModelBuilder::port).toList(),
                text(fields, "network", "").equals("NodePort") ? Network.NODE_PORT : Network.CLUSTER_IP,
                text(fields, "tag", "latest"),
                position(text(fields, "position", "")),
                text(fields, "directoryPath", name),
                list(fields, "volumeMountPathList").stream().map(Volumes::parse).toList(),
                flag(fields, "privileged"),
                text(fields, "serviceAccount", "default"),
                flag(fields, "withoutKanban"),
                text(fields, "targetNode", ""),
                new Resources(amounts(fields, "requests"), amounts(fields, "limits")),
                text(fields, "runtimeClass", ""),
                (int) integer(fields, "gpu", 0),
                list(fields, "supplementalGroups").stream().map(Long::valueOf).toList(),
                text(fields, "order", "").equals("strict") ? Order.STRICT : Order.NORMAL,
                // 'inMemory' implies 'fast'.
                flag(fields, "fast") || flag(fields, "inMemory"),
                flag(fields, "inMemory"),
                Optional.of(text(fields, "cycle", ""))
                        .filter(length -> !length.isEmpty())
                        .map(length -> Cycle.read(length, goal.isEmpty() ? Cycle.DEFAULT_GOAL : goal)),
                flag(fields, "traced"),
                text(fields, "renamedFrom", ""),
                text(fields, "whenFull", "").equals("dropOldest"),
                personalData(fields),
                readyMade,
                field.keyAt().line());
    }

    /** Builds the targets of a connection key. A target that names this device is treated as local. */
    private static List<Next> targets(Field field, String deviceName) {
        return ((Items) field.value())
                .items().stream()
                        .map(ModelBuilder::fields)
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

    private static Port port(Fields fields) {
        return new Port(
                text(fields, "name", ""), text(fields, "protocol", "TCP"), (int) integer(fields, "port", 0), (int)
                        integer(fields, "nodePort", 0));
    }

    private static Position position(String folder) {
        for (Position position : Position.values()) {
            if (position.folder().equals(folder)) {
                return position;
            }
        }
        return Position.RUNTIME;
    }

    private static Optional<PersonalData> personalData(Fields service) {
        return group(service, "personalData")
                .map(data -> new PersonalData(
                        Optional.of(text(data, "keep", ""))
                                .filter(keep -> !keep.isEmpty())
                                .map(TimeSpans::read),
                        data.fields().containsKey("folders")
                                ? list(data, "folders").stream()
                                        .map(folder -> folder.replaceFirst("/+$", ""))
                                        .toList()
                                : PersonalData.ALL,
                        list(data, "metadata")));
    }

    private static Optional<ReadyMade> readyMade(Fields service) {
        return byName(service, "readyMade", (field, name) -> new ReadyMade(name, unwrap(fields(field.value()))))
                .values()
                .stream()
                .findFirst();
    }

    /** Converts parsed values to plain maps, lists and scalars, without their positions. */
    private static Map<String, Object> unwrap(Fields fields) {
        Map<String, Object> plain = new LinkedHashMap<>();
        fields.fields().forEach((key, field) -> plain.put(key, unwrap(field.value())));
        return OrderedMaps.copy(plain);
    }

    private static Object unwrap(Item item) {
        return switch (item) {
            case Leaf leaf -> leaf.value();
            case Items items -> items.items().stream().map(each -> unwrap(each)).toList();
            case Fields fields -> unwrap(fields);
        };
    }

    private static Map<String, String> amounts(Fields service, String key) {
        return group(service, "resources")
                .map(resources -> byName(resources, key, (value, _) -> text(value.value())))
                .orElse(Map.of());
    }

    /** Converts each entry of the mapping under a key, and returns the results by name in file order. */
    private static <V> Map<String, V> byName(Fields parent, String key, BiFunction<Field, String, V> factory) {
        Map<String, V> result = new LinkedHashMap<>();
        group(parent, key)
                .ifPresent(all -> all.fields().forEach((name, value) -> result.put(name, factory.apply(value, name))));
        return result;
    }

    private static Fields fields(Item item) {
        return (Fields) item;
    }

    private static String text(Item item) {
        return (String) ((Leaf) item).value();
    }

    private static String text(Fields fields, String key, String fallback) {
        return Values.text(fields, key).orElse(fallback);
    }
}
