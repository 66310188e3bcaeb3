package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.ServicesFile;
import io.aion.services.keys.MicroserviceKeys;
import io.aion.services.shape.TextRules;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Checks that names fit the limits of RabbitMQ and Kubernetes, and that renames are unambiguous. */
public final class NameChecks implements ServicesCheck {

    /** The maximum length of a queue name or routing key in AMQP 0-9-1. */
    private static final int AMQP_MAX_BYTES = 255;

    private static final String HOST_NAME_REGEX = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        ServicesFile file = draft.file();
        for (Microservice service : file.microservices().values()) {
            if (TextRules.SERVICE_NAME.problem(service.name()).isEmpty()
                    && !service.name().matches(HOST_NAME_REGEX)) {
                faults.warning(
                        draft.keyPositionOf(service),
                        "the name '" + service.name() + "' does not work on Kubernetes",
                        "Kubernetes names may contain only lower-case letters, digits and '-'");
            }
            service.nextService().keySet().forEach(key -> checkConnectionKey(draft, faults, service, key));
            service.nextService().forEach((key, targets) -> {
                for (int i = 0; i < targets.size(); i++) {
                    checkDeviceQueueName(draft, faults, service, key, i, targets.get(i));
                }
            });
        }
        file.devices().keySet().forEach(device -> checkDeviceName(draft, faults, device));
        if (!file.deviceName().isEmpty() && file.devices().containsKey(file.deviceName())) {
            faults.warning(
                    draft.keyPositionAt("devices", file.deviceName()),
                    "'" + file.deviceName()
                            + "' is the name of this device (deviceName), so its entry in 'devices' has no effect",
                    "");
        }
        checkRenames(draft, faults);
    }

    private static void checkConnectionKey(ServicesDraft draft, Faults faults, Microservice service, String key) {
        // Measure the longest routing key, which is that of the highest instance number.
        int length = utf8Length(Names.afterKey(key, MicroserviceKeys.MAX_SCALE));
        if (length > AMQP_MAX_BYTES && TextRules.CONNECTION_KEY.problem(key).isEmpty()) {
            faults.error(
                    draft.keyPositionOf(service, "nextService", key),
                    "the connection key is too long: with the instance number it has " + length
                            + " bytes, RabbitMQ allows " + AMQP_MAX_BYTES,
                    "each '.', '*', '#' and '%' counts as three bytes");
        }
        if (key.equals("service-broker")) {
            faults.warning(
                    draft.keyPositionOf(service, "nextService", key),
                    "the connection key 'service-broker' is reserved: microservices use it to tell AION that they are stopping",
                    "use another key");
        }
    }

    private static void checkDeviceQueueName(
            ServicesDraft draft, Faults faults, Microservice service, String key, int index, Next next) {
        if (!next.device().isEmpty()) {
            int length = utf8Length(
                    Names.deviceQueue(next.device(), next.name(), MicroserviceKeys.MAX_SCALE, next.urgent()));
            if (length > AMQP_MAX_BYTES) {
                faults.error(
                        draft.positionOf(service, "nextService", key, index, "device"),
                        "the device name and the microservice name are too long together: the name of their queue has "
                                + length + " bytes, RabbitMQ allows " + AMQP_MAX_BYTES,
                        "each '.' counts as three bytes");
            }
        }
    }

    /**
     * Checks the length of the binding key for kanban that are addressed to a device. Of the RabbitMQ names that depend
     * only on the device's name, this is the longest.
     */
    private static void checkDeviceName(ServicesDraft draft, Faults faults, String device) {
        int length = utf8Length(Names.deviceBindingKey(device));
        if (length > AMQP_MAX_BYTES) {
            faults.error(
                    draft.keyPositionAt("devices", device),
                    "the device's name is too long: the binding key of its queue has " + length
                            + " bytes, RabbitMQ allows " + AMQP_MAX_BYTES,
                    "each '.' counts as three bytes");
        }
    }

    private static void checkRenames(ServicesDraft draft, Faults faults) {
        Map<String, String> successorsByOldName = new HashMap<>();
        for (Microservice service : draft.file().microservices().values()) {
            String oldName = service.renamedFrom();
            if (oldName.isEmpty()) {
                continue;
            }
            FilePosition position = draft.positionOf(service, "renamedFrom");
            if (draft.namesIn("microservices").contains(oldName)) {
                faults.error(
                        position,
                        "'renamedFrom: " + oldName + "' refers to a microservice that is still in the file",
                        "remove that microservice, or remove 'renamedFrom'");
            }
            String otherSuccessor = successorsByOldName.putIfAbsent(oldName.toLowerCase(Locale.ROOT), service.name());
            if (otherSuccessor != null) {
                faults.error(
                        position,
                        "'renamedFrom: " + oldName + "' is also set for '" + otherSuccessor + "'",
                        "only one microservice can take over the queued kanban of the old name");
            }
        }
    }

    private static int utf8Length(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length;
    }
}
