package io.aion.broker.runtime;

import io.aion.cache.CacheSettings;
import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes;
import io.aion.services.DetectorUse;
import io.aion.services.Masker;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.Secrets;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.services.VariableExpansion;
import io.aion.spring.SecretFiles;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The environment of one instance in any runtime: AION's variables, overridden by {@code env} in services.yml.
 *
 * <p>A <em>connector</em> is a built-in microservice ({@link ReadyMade}). Several variables tell a connector what the
 * services downstream of it need. A <em>model connector</em> runs a machine learning model. <em>Payloads</em> are large
 * data, such as pictures, that a kanban carries by reference.
 *
 * @param values the fully expanded values by name
 * @param confidentialNames the names of confidential variables
 * @param secrets the values and parts of values to mask
 */
public record Variables(Map<String, String> values, Set<String> confidentialNames, List<String> secrets) {

    /** Earlier secrets are dropped beyond this number, because every line that is shown is searched for each secret. */
    private static final int MAX_SECRETS = 100;

    /** The variable with the number of instances. Changing it does not restart an instance. */
    public static final String SCALE_VARIABLE = "AION_SCALE";

    private static final String RABBITMQ_URL = "RABBITMQ_URL";

    /** Seven days, the longest time for which the clients can keep a payload. */
    private static final int MAX_PAYLOAD_RETENTION_SECONDS = 604_800;

    /**
     * The inputs that are the same for all instances.
     *
     * @param baseVariables the variables that every instance gets
     * @param deviceName the name of this device
     * @param amqpUrl the AMQP URL for microservices
     * @param urlRewriter rewrites a {@code RABBITMQ_URL} from services.yml for this runtime
     * @param secretsFolder the folder in which {@code ${secret:name}} is looked up
     */
    public record SharedInputs(
            Map<String, String> baseVariables,
            String deviceName,
            String amqpUrl,
            UnaryOperator<String> urlRewriter,
            Path secretsFolder) {

        /** Omits the values, which may be secret. */
        @Override
        public String toString() {
            return "SharedInputs[given=" + baseVariables.keySet() + ", device=" + deviceName + "]";
        }
    }

    public Variables {
        values = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(values));
        confidentialNames = Set.copyOf(confidentialNames);
        secrets = List.copyOf(secrets);
    }

    /**
     * Builds the environment of one instance.
     *
     * @param shared the inputs that are the same for all instances
     * @throws IOException if a secret is missing
     */
    public static Variables of(ServicesFile file, Microservice service, int instanceNumber, SharedInputs shared)
            throws IOException {
        Map<String, String> env = new LinkedHashMap<>(shared.baseVariables());
        String amqpUrl = shared.amqpUrl();
        String queue = inputQueue(service, instanceNumber);
        env.put("DEVICE_NAME", shared.deviceName());
        env.put("SERVICE_NAME", service.name());
        env.put("MS_NUMBER", Integer.toString(instanceNumber));
        env.put("MSNUMBER", Integer.toString(instanceNumber));
        env.put(SCALE_VARIABLE, Integer.toString(service.scale()));
        env.put("AION_ORDER", service.order() == Microservice.Order.STRICT ? "strict" : "normal");
        if (service.multiple()) {
            env.put("AION_MULTIPLE", "true");
        }
        service.cycle().ifPresent(cycle -> env.put("AION_CYCLE_MICROS", Long.toString(cycle.micros())));
        service.stopTimeout().ifPresent(timeout -> env.put("AION_STOP_SECONDS", Long.toString(timeout.toSeconds())));
        InMemoryKeys inMemoryKeys = InstanceRoutes.of(file).inMemoryKeys(service);
        if (inMemoryKeys.usesMemory()) {
            env.put(InMemoryKeys.VARIABLE, inMemoryKeys.toJson());
        }
        // AION's predecessor aion-core uses an empty value for false, but Spring Boot treats anything except "false" as
        // true.
        env.put("DEBUG", Boolean.toString(file.debug()));
        file.timeZone().ifPresent(zone -> env.put(ServicesFile.TIME_ZONE_VARIABLE, zone.getId()));
        env.put("OTEL_SERVICE_NAME", service.name());
        env.merge(
                "OTEL_RESOURCE_ATTRIBUTES",
                "service.namespace=aion,service.instance.id=" + Names.instanceName(service.name(), instanceNumber),
                (existing, added) -> existing + "," + added);
        env.put("AION_AMQP_URL", amqpUrl);
        env.put(RABBITMQ_URL, amqpUrl);
        env.put("AION_EXCHANGE", Names.afterExchange(service.name()));
        if (!queue.isEmpty()) {
            env.put("AION_QUEUE", queue);
            env.put("QUEUE_ORIGIN", queue);
            env.put("QUEUE_FROM", queue);
            env.put("QUEUE_TO", Names.toQueue(service.name(), instanceNumber));
        }
        if (defaultPayloadKeepSeconds(file, service) == MAX_PAYLOAD_RETENTION_SECONDS) {
            env.putIfAbsent("AION_PAYLOAD_KEEP", Integer.toString(MAX_PAYLOAD_RETENTION_SECONDS));
        }
        if (service.has(Trait.LOADS_MODELS)
                && service.nextService().values().stream().allMatch(List::isEmpty)) {
            // This model connector is the last in its chain. Without this variable, it would pass on payloads that
            // nothing deletes. Other services don't get the variable, because a change of it would restart them.
            env.put("AION_LAST_SERVICE", "true");
        }
        // Tell a sender of payloads whether any payload has several readers. Tell a model connector to attach a
        // snapshot if an alarm is downstream.
        if (service.has(Trait.SENDS_PAYLOADS)) {
            Map<String, Integer> readerCounts = InstanceRoutes.of(file).receiverCounts(service, instanceNumber);
            if (readerCounts.values().stream().anyMatch(count -> count > 1)) {
                env.put("AION_READERS", JsonMapper.shared().writeValueAsString(readerCounts));
            }
            if (service.has(Trait.LOADS_MODELS) && feedsAlarm(file, service, new HashSet<>())) {
                env.put("AION_SEND_SNAPSHOT", "true");
            }
        }
        if (service.has(Trait.LOADS_MODELS)) {
            Map<String, List<?>> use = new DetectorUse(file).forModel(service);
            if (!use.isEmpty()) {
                env.put("AION_DETECTOR_USE", JsonMapper.shared().writeValueAsString(use));
            }
        }
        if (service.sendsBatches()) {
            env.put("AION_BATCH_EXCHANGE", Names.BATCH_EXCHANGE);
        }
        // A connector reports 'online' and 'offline' only if services.yml has a route for that key. Without such a
        // route, the report would go to the 'default' targets.
        if (isConnectorWithRoute(service, "online")) {
            env.put("AION_SEND_ONLINE", "true");
        }
        if (isConnectorWithRoute(service, "offline")) {
            env.put("AION_SEND_OFFLINE", "true");
        }
        SourceGraph graph = new SourceGraph(file);
        if (!graph.outageReaders(service).isEmpty()) {
            env.put("AION_OUTAGE_READERS", String.join(" ", graph.outageReaders(service)));
        }
        if (!graph.filteringSenders(service).isEmpty()) {
            env.put("AION_FILTERING_SENDERS", String.join(" ", graph.filteringSenders(service)));
        }
        // A deadband makes a connector suppress small changes of a value. An alarm downstream needs those changes too.
        if (!service.setting("deadband").isEmpty() && graph.feedsAlarm(service)) {
            env.put("AION_SEND_MINOR", "true");
        }
        if (service.readyMade().map(ReadyMade::name).orElse("").equals("opcua-server")) {
            env.put("AION_ALARMS_BY", JsonMapper.shared().writeValueAsString(alarmKeyFields(file, service)));
        }
        SecretFiles secretFiles = new SecretFiles(shared.secretsFolder());
        List<String> usedSecrets = new ArrayList<>();
        for (Map.Entry<String, String> variable : service.env().entrySet()) {
            // Substitute secrets last, so that $(NAME) or $$ inside a secret is not expanded.
            String value = secretFiles.substitute(VariableExpansion.expand(variable.getValue(), env), usedSecrets);
            env.put(
                    variable.getKey(),
                    variable.getKey().equals(RABBITMQ_URL)
                            ? shared.urlRewriter().apply(value)
                            : value);
        }
        env.putAll(RabbitHost.localizeHostVariables(env, shared.urlRewriter()));
        if (service.readyMade().isPresent()) {
            env.put(
                    ReadyMade.SETTINGS_VARIABLE,
                    connectorSettingsJson(service.readyMade().get(), env, secretFiles, usedSecrets));
        }
        List<String> secrets = Secrets.findValues(env, usedSecrets);
        return new Variables(env, findConfidentialNames(env, secrets), secrets);
    }

    /**
     * Returns a microservice's {@code AION_PAYLOAD_KEEP} unless its {@code env} sets one. A sender to another device
     * gets the maximum, because that device may be unreachable for days, and some clients let every payload expire.
     */
    public static int defaultPayloadKeepSeconds(ServicesFile file, Microservice service) {
        return service.nextService().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(next -> InstanceRoutes.of(file).otherDevices().contains(next.device()))
                ? MAX_PAYLOAD_RETENTION_SECONDS
                : (int) CacheSettings.PAYLOAD_KEEP.toSeconds();
    }

    /**
     * Returns the setting {@code by} of each alarm that sends to this microservice. That setting names the field by
     * which the alarm tells its sources apart. The receiver can't see from the alarm's output which field that is.
     */
    private static Map<String, Object> alarmKeyFields(ServicesFile file, Microservice receiver) {
        Map<String, Object> fields = new TreeMap<>();
        for (Microservice sender : new SourceGraph(file).senders(receiver)) {
            if (sender.has(Trait.RAISES_ALARMS) && !sender.setting("by").isEmpty()) {
                fields.put(sender.name(), sender.setting("by"));
            }
        }
        return fields;
    }

    /**
     * Returns whether the sender's payloads reach an alarm, directly or through built-in connectors that forward them.
     */
    private static boolean feedsAlarm(ServicesFile file, Microservice sender, Set<String> visited) {
        return visited.add(sender.name())
                && sender.nextService().values().stream()
                        .flatMap(List::stream)
                        .flatMap(next -> file.microservice(next.name()).stream())
                        .anyMatch(next -> next.has(Trait.RAISES_ALARMS)
                                || ((next.has(Trait.HANDS_ON_EACH) || next.has(Trait.SENDS_PAYLOADS))
                                        && feedsAlarm(file, next, visited)));
    }

    /**
     * Returns a connector's settings as JSON. Values are expanded before encoding, so quotes and line breaks in a
     * secret are escaped.
     */
    private static String connectorSettingsJson(
            ReadyMade readyMade, Map<String, String> env, SecretFiles secretFiles, List<String> usedSecrets)
            throws IOException {
        Map<String, String> expanded = new LinkedHashMap<>();
        for (Map.Entry<String, String> setting : readyMade.scalarValues().entrySet()) {
            expanded.put(
                    setting.getKey(),
                    secretFiles.substitute(VariableExpansion.expand(setting.getValue(), env), usedSecrets));
        }
        usedSecrets.addAll(Secrets.findValues(expanded, List.of()));
        return readyMade.toJson(expanded);
    }

    /** Returns a copy with some values replaced or added. Confidential variables stay confidential. */
    public Variables with(Map<String, String> overrides) {
        Map<String, String> merged = new LinkedHashMap<>(values);
        merged.putAll(overrides);
        return new Variables(merged, confidentialNames, secrets);
    }

    /** Returns the queue of an instance, or an empty string if it uses no kanban. */
    public static String inputQueue(Microservice service, int instanceNumber) {
        return service.hasQueue() ? Names.beforeQueue(service.name(), instanceNumber) : "";
    }

    /** Returns the names of confidential variables, including any whose value merely contains a secret. */
    private static Set<String> findConfidentialNames(Map<String, String> env, List<String> secrets) {
        Set<String> names = new HashSet<>();
        env.forEach((name, value) -> {
            // The connector settings are always confidential, because JSON escapes could hide a secret from the search.
            if (name.equals(ReadyMade.SETTINGS_VARIABLE)
                    || Secrets.containsSecret(name, value)
                    || secrets.stream().anyMatch(value::contains)) {
                names.add(name);
            }
        });
        return names;
    }

    /** Returns the current secrets followed by those of earlier runs, whose output may still contain an old password. */
    public static List<String> withEarlierSecrets(List<String> earlier, List<String> current) {
        return Stream.concat(current.stream(), earlier.stream())
                .distinct()
                .limit(Math.max(current.size(), MAX_SECRETS))
                .toList();
    }

    /** Replaces the secrets in a text with {@code ***}. */
    public static String mask(String text, List<String> secrets) {
        return new Masker(secrets).mask(text);
    }

    /** Omits the values, which may be secret. */
    @Override
    public String toString() {
        return "Variables" + values.keySet();
    }

    private static boolean isConnectorWithRoute(Microservice service, String key) {
        return service.readyMade().isPresent()
                && !service.nextService().getOrDefault(key, List.of()).isEmpty();
    }
}
