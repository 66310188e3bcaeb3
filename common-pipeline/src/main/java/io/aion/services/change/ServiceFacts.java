package io.aion.services.change;

import io.aion.services.Device;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Order;
import io.aion.services.Microservice.Port;
import io.aion.services.Secrets;
import io.aion.services.ShowItem;
import io.aion.services.TimeSpans;
import io.aion.services.UserPage;
import io.aion.services.Volumes;
import io.aion.services.change.Changes.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Flattens a device, page or microservice to keys and values for comparison. Edges are compared separately. */
final class ServiceFacts {

    private ServiceFacts() {}

    static Map<String, Value> of(Device device) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("addr", Value.of(device.addr()));
        values.put("sshPort", Value.of(Integer.toString(device.sshPort())));
        values.put("username", Value.of(device.username()));
        values.put("password", Value.of("password", device.password()));
        values.put("aionHome", Value.of(device.aionHome()));
        values.put("aionPort", Value.of(Integer.toString(device.aionPort())));
        values.put("maxRate", device.maxRate() == 0 ? Value.of("") : number(device.maxRate()));
        values.put("allow", Value.of(String.join(", ", device.allow())));
        values.put("publicKey", Value.of(device.publicKey()));
        return values;
    }

    static Map<String, Value> of(UserPage page) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("folder", Value.of(page.folder()));
        values.put("port", number(page.port()));
        values.put("listen", Value.of(page.listen()));
        values.put("nodePort", page.nodePort() == 0 ? Value.of("") : number(page.nodePort()));
        values.put("certificate", Value.of(page.certificate()));
        values.put("access", Value.of(page.access().name().toLowerCase(Locale.ROOT)));
        values.put("sends", list(page.sends()));
        values.put("follows", list(page.follows()));
        values.put("reads", list(page.reads()));
        values.put("writes", list(page.writes()));
        values.put("maxRate", number(page.maxRate()));
        values.put("maxSize", number(page.maxSize()));
        values.put("title", Value.of(page.title()));
        values.put(
                "show",
                Value.of(page.show().stream()
                        .map(ServiceFacts::describe)
                        .toList()
                        .toString()));
        return values;
    }

    private static String describe(ShowItem item) {
        return switch (item) {
            case ShowItem.Reading entry ->
                (entry.curve() ? "curve " : "value ") + entry.field() + " as "
                        + (entry.label() + " " + entry.unit()).strip()
                        + entry.limit().map(limit -> " with limit " + limit).orElse("")
                        + (entry.decimals().isPresent()
                                ? " with " + entry.decimals().getAsInt() + " decimals"
                                : "");
            case ShowItem.Repeat entry ->
                entry.kind() + " " + entry.by() + " as " + entry.label() + " "
                        + entry.show().stream().map(ServiceFacts::describe).toList();
            case ShowItem.Tags entry -> "tags " + entry.service();
            case ShowItem.Alarms entry -> "alarms " + entry.services();
            case ShowItem.Input entry ->
                "input " + entry.field() + " as " + (entry.label() + " " + entry.unit()).strip()
                        + (entry.text() ? " with a text" : "");
            case ShowItem.Lookup entry -> "lookup " + entry.service() + " as " + entry.label() + " " + entry.fields();
            case ShowItem.Picture entry ->
                "picture " + entry.service() + " as " + entry.label() + " " + entry.caption()
                        + entry.button()
                                .map(button -> " with " + describe(button))
                                .orElse("");
            case ShowItem.Button entry ->
                "button " + entry.label() + " to " + entry.service() + " "
                        + entry.metadata().entrySet().stream()
                                .map(field -> field.getKey() + ": "
                                        + Secrets.mask(
                                                field.getKey(), field.getValue().toString()))
                                .toList();
        };
    }

    static Map<String, Value> of(Microservice service) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("command", list(service.command()));
        service.readyMade()
                .ifPresent(readyMade -> readyMade
                        .values()
                        .forEach((path, value) ->
                                values.put("readyMade." + readyMade.name() + "." + path, Value.of(path, value))));
        values.put("fromFolder", bool(service.fromFolder()));
        values.put("startup", bool(service.startup()));
        values.put("always", bool(service.always()));
        values.put("scale", number(service.scale()));
        values.put("multiple", bool(service.multiple()));
        values.put("minInstances", number(service.minInstances()));
        values.put("maxInstances", number(service.maxInstances()));
        values.put(
                "interval",
                number(service.interval().map(java.time.Duration::toMillis).orElse(0L)));
        service.env().forEach((key, value) -> values.put("env." + key, Value.of(key, value)));
        values.put(
                "ports", list(service.ports().stream().map(ServiceFacts::port).toList()));
        values.put("network", Value.of(service.network() == Network.NODE_PORT ? "NodePort" : "ClusterIP"));
        values.put("tag", Value.of(service.tag()));
        values.put("position", Value.of(service.position().folder()));
        values.put("directoryPath", Value.of(service.directoryPath()));
        values.put(
                "volumeMountPathList",
                list(service.volumeMountPathList().stream().map(Volumes::write).toList()));
        values.put("privileged", bool(service.privileged()));
        values.put("serviceAccount", Value.of(service.serviceAccount()));
        values.put("withoutKanban", bool(service.withoutKanban()));
        values.put("targetNode", Value.of(service.targetNode()));
        service.resources()
                .requests()
                .forEach((key, value) -> values.put("resources.requests." + key, Value.of(value)));
        service.resources().limits().forEach((key, value) -> values.put("resources.limits." + key, Value.of(value)));
        values.put("runtimeClass", Value.of(service.runtimeClass()));
        values.put("gpu", number(service.gpu()));
        values.put(
                "supplementalGroups",
                list(service.supplementalGroups().stream().map(String::valueOf).toList()));
        values.put("order", Value.of(service.order() == Order.STRICT ? "strict" : "normal"));
        values.put("fast", bool(service.fast()));
        values.put("inMemory", bool(service.inMemory()));
        service.cycle().ifPresent(cycle -> {
            values.put("cycle", Value.of(cycle.lengthText()));
            values.put("onTime", Value.of(cycle.goalText()));
        });
        values.put("traced", bool(service.traced()));
        values.put("whenFull", Value.of(service.dropsOldest() ? "dropOldest" : "wait"));
        service.personalData().ifPresent(data -> {
            values.put(
                    "personalData.keep",
                    Value.of(data.keep().map(TimeSpans::write).orElse("")));
            values.put("personalData.folders", data.folders().isEmpty() ? Value.of("none") : list(data.folders()));
            values.put("personalData.metadata", list(data.metadata()));
        });
        return values;
    }

    /** Converts a list. The list may be a command, so the argument after a password option is masked as well. */
    private static Value list(List<String> entries) {
        return new Value(
                String.join("\n", entries), Secrets.maskArguments(entries).toString());
    }

    private static Value bool(boolean value) {
        return Value.of(value ? "yes" : "no");
    }

    private static Value number(long value) {
        return Value.of(String.format(Locale.ROOT, "%d", value));
    }

    private static String port(Port port) {
        return (port.name().isEmpty() ? "" : port.name() + " ")
                + port.port()
                + "/"
                + port.protocol()
                + (port.nodePort() == 0 ? "" : " on " + port.nodePort());
    }
}
