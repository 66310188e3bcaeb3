package io.aion.services.change;

import io.aion.services.Device;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Order;
import io.aion.services.Microservice.Port;
import io.aion.services.ReadyMade;
import io.aion.services.Secrets;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.services.Volumes;
import io.aion.services.change.ServicesDiff.Value;
import io.aion.text.TimeSpans;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Flattens a device, page or microservice to keys and values for comparison. Edges are compared separately. */
final class SettingsFlattener {

    private SettingsFlattener() {}

    static Map<String, Value> of(Device device) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("addr", Value.of(device.addr()));
        values.put("sshPort", Value.of(Integer.toString(device.sshPort())));
        values.put("username", Value.of(device.username()));
        values.put("password", Value.of("password", device.password()));
        values.put("aionHome", Value.of(device.aionHome()));
        values.put("aionPort", Value.of(Integer.toString(device.aionPort())));
        values.put("maxRate", device.maxRate() == 0 ? Value.of("") : numberValue(device.maxRate()));
        values.put("allow", Value.of(String.join(", ", device.allow())));
        values.put("publicKey", Value.of(device.publicKey()));
        return values;
    }

    static Map<String, Value> of(UserPage page) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("folder", Value.of(page.folder()));
        values.put("port", numberValue(page.port()));
        values.put("listen", Value.of(page.listen()));
        values.put("nodePort", page.nodePort() == 0 ? Value.of("") : numberValue(page.nodePort()));
        values.put("certificate", Value.of(page.certificate()));
        values.put("access", Value.of(page.access().name().toLowerCase(Locale.ROOT)));
        values.put("sends", listValue(page.sends()));
        values.put("follows", listValue(page.follows()));
        values.put("reads", listValue(page.reads()));
        values.put("writes", listValue(page.writes()));
        values.put("maxRate", numberValue(page.maxRate()));
        values.put("maxSize", numberValue(page.maxSize()));
        values.put("title", Value.of(page.title()));
        values.put(
                "show",
                Value.of(page.show().stream()
                        .map(SettingsFlattener::describe)
                        .toList()
                        .toString()));
        return values;
    }

    private static String describe(ShowItem item) {
        return switch (item) {
            case ShowItem.Reading widget ->
                (widget.curve() ? "curve " : "value ") + widget.field() + " as "
                        + (widget.label() + " " + widget.unit()).strip()
                        + widget.limit().map(limit -> " with limit " + limit).orElse("")
                        + (widget.decimals().isPresent()
                                ? " with " + widget.decimals().getAsInt() + " decimals"
                                : "");
            case ShowItem.Repeat widget ->
                widget.kind() + " " + widget.by() + " as " + widget.label() + " "
                        + widget.show().stream()
                                .map(SettingsFlattener::describe)
                                .toList();
            case ShowItem.Tags widget -> "tags " + widget.service();
            case ShowItem.Alarms widget -> "alarms " + widget.services();
            case ShowItem.Input widget ->
                "input " + widget.field() + " as " + (widget.label() + " " + widget.unit()).strip()
                        + (widget.text() ? " with a text" : "");
            case ShowItem.Lookup widget ->
                "lookup " + widget.service() + " as " + widget.label() + " " + widget.fields();
            case ShowItem.Picture widget ->
                "picture " + widget.service() + " as " + widget.label() + " " + widget.caption()
                        + widget.button()
                                .map(button -> " with " + describe(button))
                                .orElse("");
            case ShowItem.Button widget ->
                "button " + widget.label() + " to " + widget.service() + " "
                        + widget.metadata().entrySet().stream()
                                .map(field -> field.getKey() + ": "
                                        + Secrets.mask(
                                                field.getKey(), field.getValue().toString()))
                                .toList();
        };
    }

    static Map<String, Value> of(Microservice service) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("command", listValue(service.command()));
        String prefix = "readyMade." + service.readyMade().map(ReadyMade::name).orElse("") + ".";
        service.scalarSettings().forEach((path, value) -> values.put(prefix + path, Value.of(path, value)));
        values.put("fromFolder", booleanValue(service.fromFolder()));
        values.put("startup", booleanValue(service.startup()));
        values.put("always", booleanValue(service.always()));
        values.put("scale", numberValue(service.scale()));
        values.put("multiple", booleanValue(service.multiple()));
        values.put("minInstances", numberValue(service.minInstances()));
        values.put("maxInstances", numberValue(service.maxInstances()));
        values.put(
                "interval",
                numberValue(service.interval().map(java.time.Duration::toMillis).orElse(0L)));
        service.stopTimeout().ifPresent(timeout -> values.put("stopTimeout", numberValue(timeout.toSeconds())));
        service.env().forEach((key, value) -> values.put("env." + key, Value.of(key, value)));
        values.put("ports", listValue(service.ports(), SettingsFlattener::describePort));
        values.put("network", Value.of(service.network() == Network.NODE_PORT ? "NodePort" : "ClusterIP"));
        values.put("tag", Value.of(service.tag()));
        values.put("position", Value.of(service.position().folder()));
        values.put("directoryPath", Value.of(service.directoryPath()));
        values.put("volumeMountPathList", listValue(service.volumeMountPathList(), Volumes::format));
        values.put("privileged", booleanValue(service.privileged()));
        values.put("serviceAccount", Value.of(service.serviceAccount()));
        values.put("withoutKanban", booleanValue(service.withoutKanban()));
        values.put("targetNode", Value.of(service.targetNode()));
        service.resources()
                .requests()
                .forEach((key, value) -> values.put("resources.requests." + key, Value.of(value)));
        service.resources().limits().forEach((key, value) -> values.put("resources.limits." + key, Value.of(value)));
        values.put("runtimeClass", Value.of(service.runtimeClass()));
        values.put("gpu", numberValue(service.gpu()));
        values.put("supplementalGroups", listValue(service.supplementalGroups(), String::valueOf));
        values.put("order", Value.of(service.order() == Order.STRICT ? "strict" : "normal"));
        values.put("fast", booleanValue(service.fast()));
        values.put("inMemory", booleanValue(service.inMemory()));
        service.cycle().ifPresent(cycle -> {
            values.put("cycle", Value.of(cycle.lengthText()));
            values.put("onTime", Value.of(cycle.goalText()));
        });
        values.put("traced", booleanValue(service.traced()));
        values.put("whenFull", Value.of(service.dropsOldest() ? "dropOldest" : "wait"));
        service.personalData().ifPresent(data -> {
            values.put(
                    "personalData.keep",
                    Value.of(data.keep().map(TimeSpans::format).orElse("")));
            values.put("personalData.folders", data.folders().isEmpty() ? Value.of("none") : listValue(data.folders()));
            values.put("personalData.metadata", listValue(data.metadata()));
        });
        return values;
    }

    /** Converts a list. The list may be a command, so the argument after a password option is masked as well. */
    private static Value listValue(List<String> entries) {
        return new Value(
                String.join("\n", entries), Secrets.maskArguments(entries).toString());
    }

    private static <T> Value listValue(List<T> items, Function<T, String> format) {
        return listValue(items.stream().map(format).toList());
    }

    private static Value booleanValue(boolean value) {
        return Value.of(value ? "yes" : "no");
    }

    private static Value numberValue(long value) {
        return Value.of(String.format(Locale.ROOT, "%d", value));
    }

    private static String describePort(Port port) {
        return (port.name().isEmpty() ? "" : port.name() + " ")
                + port.port()
                + "/"
                + port.protocol()
                + (port.nodePort() == 0 ? "" : " on " + port.nodePort());
    }
}
