package io.aion.broker.kubernetes.objects;

import io.aion.broker.runtime.CyclePriority;
import io.aion.services.Fault;
import io.aion.services.HostVariables;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns about settings that work for a local process but not in a pod. They are not errors, because a user's image may
 * provide what seems to be missing.
 */
public final class PodWarnings {

    private static final String LOOPBACK_HOST = "(?:localhost|127(?:\\.[0-9]+){3}|\\[?::1]?)";
    /** Matches a loopback host, alone or in a URL: {@code localhost:8080} or {@code amqp://user@127.0.0.1/x}. */
    private static final Pattern LOOPBACK_ADDRESS =
            Pattern.compile("(?i)(?:[^/]*://(?:[^/]*@)?)?" + LOOPBACK_HOST + "(?:[:/?].*)?");

    /** The settings of built-in connectors that may contain a file path. */
    private static final List<String> PATH_SETTINGS = List.of("path", "folder", "read", "serial", "url");

    private final Microservice service;
    private final List<Fault> warnings = new ArrayList<>();

    private PodWarnings(Microservice service) {
        this.service = service;
    }

    /** Returns the warnings for a microservice. They never quote a setting's value, which may contain a password. */
    public static List<Fault> of(ServicesFile file, Microservice service, PodSettings settings) {
        PodWarnings collector = new PodWarnings(service);
        // A rule is a microservice that runs inside AION and has no pod.
        if (!service.isRule()) {
            Map<String, String> connectorSettings =
                    service.readyMade().map(ReadyMade::scalarValues).orElse(Map.of());
            PodCompiler.findError(service).ifPresent(reason -> collector.add("can't run on Kubernetes: " + reason, ""));
            collector.checkAddresses(file, connectorSettings);
            collector.checkFiles(settings, connectorSettings);
            collector.checkPriority();
        }
        return collector.warnings;
    }

    /**
     * Returns the warnings for a worker's services.yml. A worker is a device that this device manages. It is assumed to
     * run pods only if it addresses this device by its Kubernetes Service name; otherwise there are no warnings.
     */
    public static List<Fault> ofWorker(ServicesFile workerFile, PodSettings settings) {
        String masterServiceName = "aion-sendanything." + settings.namespace();
        if (workerFile.devices().values().stream()
                .noneMatch(device -> device.addr().startsWith(masterServiceName))) {
            return List.of();
        }
        return workerFile.microservices().values().stream()
                .flatMap(service -> of(workerFile, service, settings).stream())
                .toList();
    }

    /** Creates a warning at the line of a microservice. The text is prefixed with the microservice's name. */
    public static Fault warning(Microservice service, String text, String hint) {
        return Fault.warning(service.line(), "'" + service.name() + "' " + text, hint);
    }

    private void checkAddresses(ServicesFile file, Map<String, String> connectorSettings) {
        Map<String, String> possibleAddresses = new LinkedHashMap<>(connectorSettings);
        possibleAddresses.keySet().removeIf(key -> !key.matches("(?i).*(host|url)"));
        possibleAddresses.putAll(service.env());
        service.command().stream()
                .filter(LOOPBACK_ADDRESS.asMatchPredicate())
                .forEach(word -> possibleAddresses.put("command", word));
        possibleAddresses.forEach((key, value) -> {
            if (LOOPBACK_ADDRESS.matcher(value).matches()) {
                add(
                        "uses localhost in '" + key + "', but in a pod localhost reaches only that pod",
                        "to reach another microservice that has 'ports', use its host variable, such as $(AION_HOST_CAMERA) for 'camera'. To reach the node, use the node's address");
            }
        });
        if (connectorSettings.containsKey("listen")
                && !InstanceServices.isWildcardAddress(connectorSettings.getOrDefault("address", ""))) {
            add("listens on an address that is unreachable from outside its pod", "set 'address: 0.0.0.0'");
        }
        for (Microservice other : HostVariables.referencedBy(file, service)) {
            if (InstanceServices.exposedPorts(other).isEmpty()) {
                add(
                        "calls '" + other.name() + "', which has no Kubernetes Service and so can't be reached",
                        "add 'ports' to the called microservice, as in: ports: [{port: 8080}]");
            }
        }
    }

    private void checkFiles(PodSettings podSettings, Map<String, String> connectorSettings) {
        for (String key : service.builtInConnector().isPresent() ? PATH_SETTINGS : List.<String>of()) {
            String path = connectorSettings.getOrDefault(key, "").replaceFirst("^sqlite:", "");
            if (path.startsWith("/") && !isVisibleInPod(podSettings, path)) {
                add(
                        "sets '" + key + "' to a path that is not mounted from the node into its pod",
                        path.startsWith("/dev/")
                                ? "request the device from a device plugin in 'resources'"
                                : "use a path under $(AION_SERVICES_DIR), or add the path to 'volumeMountPathList'");
            }
        }
        if (NamedFiles.isMountNeeded(service)
                && new PodStorage(podSettings, service, false, false).hasSeparateStorage()) {
            add(
                    "needs files from the folder that contains services.yml, but that folder is not available on its targetNode",
                    "remove 'targetNode', or run that node as an AION worker device");
        }
        if (!service.fromFolder()
                && service.command().stream().anyMatch(word -> word.matches("\\$\\(AION_SERVICES_DIR\\).*\\.py"))) {
            add(
                    "runs a Python script, so on Kubernetes you must build a container image for it",
                    "set 'fromFolder: yes' to run it in AION's Python image instead");
        }
    }

    /**
     * Warns if the microservice asks for real-time scheduling without being privileged, or has a cycle so short that
     * RabbitMQ needs real-time scheduling. The cycle is the period within which the microservice must send or handle
     * each message.
     */
    private void checkPriority() {
        if (CyclePriority.requestedPriority(service).isPresent() && !service.privileged()) {
            add(
                    "can't start, because a pod may not run 'chrt'",
                    "remove 'chrt', or set 'privileged: yes' and run as root");
        }
        if (CyclePriority.isNeeded(service)) {
            add(
                    "has a cycle time (the deadline for each kanban) so short that RabbitMQ needs real-time CPU priority. RabbitMQ can't get that priority in a pod, so kanban may be late",
                    "use a longer cycle time, or run the microservices that need it outside Kubernetes, on a worker device installed from AION's package");
        }
    }

    private boolean isVisibleInPod(PodSettings podSettings, String path) {
        boolean hasDevices = service.privileged()
                || Stream.of(service.resources().requests(), service.resources().limits())
                        .flatMap(amounts -> amounts.keySet().stream())
                        .anyMatch(PodCompiler::isDeviceResource);
        return (hasDevices && path.startsWith("/dev/"))
                || new PodStorage(podSettings, service, false, false)
                        .mounts().stream().anyMatch(mount -> Path.of(path).startsWith(mount.getMountPath()));
    }

    private void add(String text, String hint) {
        warnings.add(warning(service, text, hint));
    }
}
