package io.aion.broker.api.original;

import static java.util.Map.entry;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.Volumes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Converts between a {@code services.yml} and a setting ({@link OriginalMessages#SETTING}), the gRPC message in which
 * aion-core, the original AION, carries the same configuration.
 */
final class OriginalSetting {

    private OriginalSetting() {}

    /** Converts a setting to a services.yml in UTF-8. Equal settings yield identical text. */
    static byte[] toYaml(Map<String, Object> setting) {
        Map<String, Object> file = new LinkedHashMap<>(setting);
        // In aion-core, debug is free text that is passed on to microservices. Here it must be a boolean.
        file.computeIfPresent("debug", (_, text) -> text.toString().matches("(?i)true|yes|on|y|1"));
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        options.setSplitLines(false);
        return new Yaml(options).dump(file).getBytes(StandardCharsets.UTF_8);
    }

    /** Converts a worker's part of services.yml to the setting that an aion-core worker expects. */
    static Map<String, Object> fromServicesFile(ServicesFile part) {
        return Map.of(
                "deviceName", part.deviceName(),
                "debug", part.debug() ? "true" : "",
                "devices", mapValues(part.devices(), device -> Map.of("addr", device.addr())),
                "microservices",
                        mapValues(part.microservices(), service -> toMicroserviceMessage(service, part.deviceName())));
    }

    private static Map<String, Object> toMicroserviceMessage(Microservice service, String workerName) {
        return Map.ofEntries(
                entry("command", service.command()),
                entry("nextService", mapValues(service.nextService(), OriginalSetting::toNextMessages)),
                entry("scale", service.scale()),
                entry("env", service.env()),
                entry("position", service.position().folder()),
                entry("always", service.always()),
                entry("multiple", service.multiple()),
                entry("startup", service.startup()),
                entry(
                        "ports",
                        service.ports().stream()
                                .map(OriginalSetting::toPortMessage)
                                .toList()),
                entry("directoryPath", service.directoryPath()),
                entry("serviceAccount", service.serviceAccount()),
                entry("network", service.network() == Microservice.Network.NODE_PORT ? "NodePort" : "ClusterIP"),
                entry("tag", service.tag()),
                entry(
                        "volumeMountPathList",
                        service.volumeMountPathList().stream()
                                .map(Volumes::format)
                                .toList()),
                entry("privileged", service.privileged()),
                entry("withoutKanban", service.withoutKanban()),
                // Without targetNode, the worker's pods could be scheduled on any node.
                entry("targetNode", workerName),
                entry(
                        "resources",
                        Map.of(
                                "requests",
                                service.resources().requests(),
                                "limits",
                                service.resources().limits())));
    }

    /**
     * Converts the targets. The pattern {@code "0"} means the first instance, and {@code "n"} the instance with the
     * sender's number.
     */
    private static List<Map<String, String>> toNextMessages(List<Microservice.Next> targets) {
        return targets.stream()
                .map(next -> Map.of(
                        "name", next.name(),
                        "pattern", next.pattern() == Microservice.Pattern.FIRST ? "0" : "n",
                        "device", next.device()))
                .toList();
    }

    private static Map<String, Object> toPortMessage(Microservice.Port port) {
        return Map.of(
                "name", port.name(), "protocol", port.protocol(), "port", port.port(), "nodePort", port.nodePort());
    }

    private static <T> Map<String, Object> mapValues(Map<String, T> map, Function<T, Object> convert) {
        return map.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, mapping -> convert.apply(mapping.getValue())));
    }
}
