package io.aion.services.keys;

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
import io.aion.services.Ordered;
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
import java.time.Duration;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Makes the model of what was read, with the defaults of {@link ServicesKeys}. */
public final class ModelBuilder {

    private ModelBuilder() {}

    public static ServicesFile file(Fields root) {
        String deviceName = text(root, "deviceName", "");
        Map<String, Microservice> services =
                named(root, "microservices", (field, name) -> microservice(field, name, deviceName));
        return new ServicesFile(
                deviceName,
                bool(root, "debug"),
                Optional.of(text(root, "timeZone", ""))
                        .filter(name ->
                                !name.isEmpty() && ZoneId.getAvailableZoneIds().contains(name))
                        .map(ZoneId::of),
                named(root, "devices", ModelBuilder::device),
                services,
                named(root, "pages", (field, name) -> UserPageKeys.page(field, name, services.keySet())),
                text(root, "aionArchives", ""),
                trouble(root),
                Map.of());
    }

    private static TroubleTargets trouble(Fields root) {
        return Optional.ofNullable(root.fields().get("trouble"))
                .map(field -> fields(field.value()))
                .map(keys -> new TroubleTargets(text(keys, "to", ""), text(keys, "heartbeat", "")))
                .orElse(TroubleTargets.NONE);
    }

    private static Device device(Field field, String name) {
        Fields fields = fields(field.value());
        return new Device(
                name,
                text(fields, "addr", ""),
                (int) whole(fields, "sshPort", 22),
                text(fields, "username", ""),
                text(fields, "password", ""),
                text(fields, "aionHome", "/var/lib/aion"),
                (int) whole(fields, "aionPort", Device.AION_PORT),
                // A 0 in the file is no missing limit.
                fields.fields().containsKey("maxRate") ? Math.max(1, Amounts.bytes(text(fields, "maxRate", ""))) : 0,
                texts(fields, "allow"),
                text(fields, "publicKey", ""));
    }

    private static Microservice microservice(Field field, String name, String deviceName) {
        Fields fields = fields(field.value());
        long interval = whole(fields, "interval", 0);
        String goal = text(fields, "onTime", "");
        int minInstances = (int) whole(fields, "minInstances", 1);
        Optional<ReadyMade> readyMade = readyMade(fields);
        return new Microservice(
                name,
                texts(fields, "command"),
                bool(fields, "fromFolder"),
                bool(fields, "startup", readyMade.isPresent()),
                bool(fields, "always", readyMade.isPresent()),
                (int) whole(fields, "scale", 1),
                bool(fields, "multiple"),
                minInstances,
                (int) whole(fields, "maxInstances", Math.max(4, minInstances)),
                interval == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(interval)),
                named(fields, "env", (value, key) -> text(value.value())),
                named(fields, "nextService", (value, key) -> next(value, deviceName)),
                items(fields, "ports").stream().map(item -> port(fields(item))).toList(),
                text(fields, "network", "").equals("NodePort") ? Network.NODE_PORT : Network.CLUSTER_IP,
                text(fields, "tag", "latest"),
                position(text(fields, "position", "")),
                text(fields, "directoryPath", name),
                texts(fields, "volumeMountPathList").stream()
                        .map(Volumes::parse)
                        .toList(),
                bool(fields, "privileged"),
                text(fields, "serviceAccount", "default"),
                bool(fields, "withoutKanban"),
                text(fields, "targetNode", ""),
                resources(fields),
                text(fields, "runtimeClass", ""),
                (int) whole(fields, "gpu", 0),
                text(fields, "order", "").equals("strict") ? Order.STRICT : Order.NORMAL,
                bool(fields, "fast") || bool(fields, "inMemory"),
                bool(fields, "inMemory"),
                Optional.of(text(fields, "cycle", ""))
                        .filter(length -> !length.isEmpty())
                        .map(length -> Cycle.read(length, goal.isEmpty() ? Cycle.DEFAULT_GOAL : goal)),
                bool(fields, "traced"),
                text(fields, "renamedFrom", ""),
                text(fields, "whenFull", "").equals("dropOldest"),
                personalData(fields),
                readyMade,
                field.keyAt().line());
    }

    /** A target on this device itself is a local one, however it is written. */
    private static List<Next> next(Field field, String deviceName) {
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
        return new Port(text(fields, "name", ""), text(fields, "protocol", "TCP"), (int) whole(fields, "port", 0), (int)
                whole(fields, "nodePort", 0));
    }

    private static Position position(String folder) {
        for (Position position : Position.values()) {
            if (position.folder().equals(folder)) {
                return position;
            }
        }
        return Position.RUNTIME;
    }

    private static Resources resources(Fields service) {
        Field field = service.fields().get("resources");
        if (field == null) {
            return new Resources(Map.of(), Map.of());
        }
        return new Resources(amounts(fields(field.value()), "requests"), amounts(fields(field.value()), "limits"));
    }

    private static Optional<PersonalData> personalData(Fields service) {
        return Optional.ofNullable(service.fields().get("personalData"))
                .map(field -> fields(field.value()))
                .map(data -> new PersonalData(
                        Optional.of(text(data, "keep", ""))
                                .filter(keep -> !keep.isEmpty())
                                .map(TimeSpans::read),
                        data.fields().containsKey("folders")
                                ? texts(data, "folders").stream()
                                        .map(folder -> folder.replaceFirst("/+$", ""))
                                        .toList()
                                : PersonalData.ALL,
                        texts(data, "metadata")));
    }

    private static Optional<ReadyMade> readyMade(Fields service) {
        return named(service, "readyMade", (field, name) -> new ReadyMade(name, plain(fields(field.value()))))
                .values()
                .stream()
                .findFirst();
    }

    private static Map<String, Object> plain(Fields fields) {
        Map<String, Object> plain = new LinkedHashMap<>();
        fields.fields().forEach((key, field) -> plain.put(key, plain(field.value())));
        return Ordered.copy(plain);
    }

    private static Object plain(Item item) {
        return switch (item) {
            case Leaf leaf -> leaf.value();
            case Items items -> items.items().stream().map(one -> plain(one)).toList();
            case Fields fields -> plain(fields);
        };
    }

    private static Map<String, String> amounts(Fields resources, String key) {
        return named(resources, key, (value, name) -> text(value.value()));
    }

    private static <V> Map<String, V> named(Fields parent, String key, BiFunction<Field, String, V> make) {
        Map<String, V> made = new LinkedHashMap<>();
        Field field = parent.fields().get(key);
        if (field != null) {
            fields(field.value()).fields().forEach((name, value) -> made.put(name, make.apply(value, name)));
        }
        return made;
    }

    private static List<Item> items(Fields fields, String key) {
        Field field = fields.fields().get(key);
        return field == null ? List.of() : ((Items) field.value()).items();
    }

    private static List<String> texts(Fields fields, String key) {
        return items(fields, key).stream().map(ModelBuilder::text).toList();
    }

    private static Fields fields(Item item) {
        return (Fields) item;
    }

    private static String text(Item item) {
        return (String) ((Leaf) item).value();
    }

    private static String text(Fields fields, String key, String otherwise) {
        Field field = fields.fields().get(key);
        return field == null ? otherwise : text(field.value());
    }

    private static boolean bool(Fields fields, String key) {
        return bool(fields, key, false);
    }

    private static boolean bool(Fields fields, String key, boolean otherwise) {
        Field field = fields.fields().get(key);
        return field == null ? otherwise : (Boolean) ((Leaf) field.value()).value();
    }

    private static long whole(Fields fields, String key, long otherwise) {
        Field field = fields.fields().get(key);
        return field == null ? otherwise : (Long) ((Leaf) field.value()).value();
    }
}
