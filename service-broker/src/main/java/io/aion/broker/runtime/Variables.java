package io.aion.broker.runtime;

import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes;
import io.aion.services.VariableExpansion;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.Secrets;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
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
import tools.jackson.databind.json.JsonMapper;

/**
 * The environment of one instance in any runtime: AION's variables, overridden by {@code env} in services.yml.
 *
 * <p>A <em>connector</em> is a built-in microservice ({@link ReadyMade}). Several variables tell a connector what the
 * services downstream of it need. A <em>model connector</em> runs a machine learning model. <em>Payloads</em> are large
 * data, such as pictures, that a kanban carries by reference.
 *
 * @param all the fully expanded values by name
 * @param hidden the names of confidential variables
 * @param secrets the values and parts of values to mask, longest first
 */
public record Variables(Map<String, String> all, Set<String> hidden, List<String> secrets) {

    /** The variable with the number of instances. Changing it does not restart an instance. */
    public static final String SCALE = "AION_SCALE";

    private static final String RABBITMQ_URL = "RABBITMQ_URL";

    /** Seven days, the longest time for which the clients can keep a payload. */
    private static final String MAX_PAYLOAD_KEEP = "604800";

    /**
     * The inputs that are the same for all instances.
     *
     * @param given the variables that every instance gets
     * @param device the name of this device
     * @param url the AMQP URL for microservices
     * @param rabbit rewrites a {@code RABBITMQ_URL} from services.yml for this runtime
     * @param secretsFolder the folder in which {@code ${secret:name}} is looked up
     */
    public record SharedInputs(
            Map<String, String> given, String device, String url, UnaryOperator<String> rabbit, Path secretsFolder) {

        /** Omits the values, which may be secret. */
        @Override
        public String toString() {
            return "SharedInputs[given=" + given.keySet() + ", device=" + device + "]";
        }
    }

    public Variables {
        all = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(all));
        hidden = Set.copyOf(hidden);
        secrets = List.copyOf(secrets);
    }

    /**
     * Builds the environment of one instance.
     *
     * @param shared the inputs that are the same for all instances
     * @throws IOException if a secret is missing
     */
    public static Variables of(ServicesFile file, Microservice service, int number, SharedInputs shared)
            throws IOException {
        Map<String, String> all = new LinkedHashMap<>(shared.given());
        String url = shared.url();
        String queue = queue(service, number);
        all.put("DEVICE_NAME", shared.device());
        all.put("SERVICE_NAME", service.name());
        all.put("MS_NUMBER", Integer.toString(number));
        all.put("MSNUMBER", Integer.toString(number));
        all.put(SCALE, Integer.toString(service.scale()));
        all.put("AION_ORDER", service.order() == Microservice.Order.STRICT ? "strict" : "normal");
        if (service.multiple()) {
            all.put("AION_MULTIPLE", "true");
        }
        service.cycle().ifPresent(cycle -> all.put("AION_CYCLE_MICROS", Long.toString(cycle.micros())));
        InMemoryKeys inMemory = InstanceRoutes.of(file).inMemoryKeys(service);
        if (inMemory.usesMemory()) {
            all.put(InMemoryKeys.VARIABLE, inMemory.toJson());
        }
        // AION's predecessor aion-core uses an empty value for false, but Spring Boot treats anything except "false" as
        // true.
        all.put("DEBUG", Boolean.toString(file.debug()));
        file.timeZone().ifPresent(zone -> all.put(ServicesFile.TIME_ZONE_VARIABLE, zone.getId()));
        all.put("OTEL_SERVICE_NAME", service.name());
        all.merge(
                "OTEL_RESOURCE_ATTRIBUTES",
                "service.namespace=aion,service.instance.id=" + Names.instanceName(service.name(), number),
                (before, own) -> before + "," + own);
        all.put("AION_AMQP_URL", url);
        all.put(RABBITMQ_URL, url);
        all.put("AION_EXCHANGE", Names.afterExchange(service.name()));
        if (!queue.isEmpty()) {
            all.put("AION_QUEUE", queue);
            all.put("QUEUE_ORIGIN", queue);
            all.put("QUEUE_FROM", queue);
            all.put("QUEUE_TO", Names.toQueue(service.name(), number));
        }
        if (service.nextService().values().stream()
                .flatMap(List::stream)
                .anyMatch(next -> InstanceRoutes.of(file).otherDevices().contains(next.device()))) {
            // A kanban may have to wait for an unreachable device, and is useless without its payloads.
            all.putIfAbsent("AION_PAYLOAD_KEEP", MAX_PAYLOAD_KEEP);
        }
        if (service.has(Trait.LOADS_MODELS)
                && service.nextService().values().stream().allMatch(List::isEmpty)) {
            // This model connector is the last in its chain. Without this variable, it would pass on payloads that
            // nothing deletes. Other services don't get the variable, because they would be restarted whenever it
            // changes.
            all.put("AION_LAST_SERVICE", "true");
        }
        // Tell a sender of payloads if a payload has several readers. Tell a model connector to attach a snapshot if an
        // alarm is downstream.
        if (service.has(Trait.SENDS_PAYLOADS)) {
            Map<String, Integer> readers = InstanceRoutes.of(file).receiverCounts(service, number);
            if (readers.values().stream().anyMatch(count -> count > 1)) {
                all.put("AION_READERS", JsonMapper.shared().writeValueAsString(readers));
            }
            if (service.has(Trait.LOADS_MODELS) && feedsAlarm(file, service, new HashSet<>())) {
                all.put("AION_SEND_SNAPSHOT", "true");
            }
        }
        if (service.sendsBatches()) {
            all.put("AION_BATCH_EXCHANGE", Names.BATCH_EXCHANGE);
        }
        // A connector reports 'online' and 'offline' only if services.yml has a route for that key. Without such a
        // route, the report would go to the 'default' targets.
        if (hasRoute(service, "online")) {
            all.put("AION_SEND_ONLINE", "true");
        }
        if (hasRoute(service, "offline")) {
            all.put("AION_SEND_OFFLINE", "true");
        }
        // A deadband makes a connector suppress small changes of a value. An alarm downstream needs those changes too.
        if (service.readyMade()
                        .filter(connector -> connector.settings().containsKey("deadband"))
                        .isPresent()
                && new SourceGraph(file).feedsAlarm(service)) {
            all.put("AION_SEND_MINOR", "true");
        }
        if (service.readyMade()
                .filter(connector -> connector.name().equals("opcua-server"))
                .isPresent()) {
            all.put("AION_ALARMS_BY", JsonMapper.shared().writeValueAsString(alarmsBy(file, service)));
        }
        SecretFiles files = new SecretFiles(shared.secretsFolder());
        List<String> used = new ArrayList<>();
        for (Map.Entry<String, String> own : service.env().entrySet()) {
            // Substitute secrets last, so that $(NAME) or $$ inside a secret is not expanded.
            String value = files.substitute(VariableExpansion.expand(own.getValue(), all), used);
            all.put(
                    own.getKey(),
                    own.getKey().equals(RABBITMQ_URL) ? shared.rabbit().apply(value) : value);
        }
        all.putAll(RabbitHost.localParts(all, shared.rabbit()));
        if (service.readyMade().isPresent()) {
            all.put(ReadyMade.SETTINGS_VARIABLE, settings(service.readyMade().get(), all, files, used));
        }
        List<String> secrets = InstanceSecrets.values(all, used);
        return new Variables(all, hidden(all, secrets), secrets);
    }

    /**
     * Returns the setting {@code by} of each alarm that sends to this microservice. That setting names the field by
     * which the alarm tells its sources apart. The receiver can't see from the alarm's output which field that is.
     */
    private static Map<String, Object> alarmsBy(ServicesFile file, Microservice receiver) {
        Map<String, Object> fields = new TreeMap<>();
        for (Microservice sender : file.microservices().values()) {
            if (sender.has(Trait.RAISES_ALARMS)
                    && sender.readyMade().orElseThrow().settings().get("by") instanceof String by
                    && sender.nextService().values().stream()
                            .flatMap(List::stream)
                            .anyMatch(next -> next.name().equals(receiver.name()))) {
                fields.put(sender.name(), by);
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
    private static String settings(ReadyMade readyMade, Map<String, String> all, SecretFiles files, List<String> used)
            throws IOException {
        Map<String, String> filled = new LinkedHashMap<>();
        for (Map.Entry<String, String> setting : readyMade.scalarValues().entrySet()) {
            filled.put(setting.getKey(), files.substitute(VariableExpansion.expand(setting.getValue(), all), used));
        }
        used.addAll(InstanceSecrets.values(filled, List.of()));
        return readyMade.toJson(filled);
    }

    /** Returns a copy with some values replaced or added. Confidential variables stay confidential. */
    public Variables with(Map<String, String> overrides) {
        Map<String, String> changed = new LinkedHashMap<>(all);
        changed.putAll(overrides);
        return new Variables(changed, hidden, secrets);
    }

    /** Returns the queue of an instance, or an empty string if it uses no kanban. */
    public static String queue(Microservice service, int number) {
        return service.hasQueue() ? Names.beforeQueue(service.name(), number) : "";
    }

    /** Returns the names of confidential variables, including any whose value merely contains a secret. */
    private static Set<String> hidden(Map<String, String> all, List<String> secrets) {
        Set<String> hidden = new HashSet<>();
        all.forEach((name, value) -> {
            // The connector settings are always confidential, because JSON escapes could hide a secret from the search.
            if (name.equals(ReadyMade.SETTINGS_VARIABLE)
                    || Secrets.containsSecret(name, value)
                    || secrets.stream().anyMatch(value::contains)) {
                hidden.add(name);
            }
        });
        return hidden;
    }

    /** Replaces the secrets in a text with {@code ***}. */
    public static String mask(String text, List<String> secrets) {
        return InstanceSecrets.mask(text, secrets);
    }

    /** Omits the values, which may be secret. */
    @Override
    public String toString() {
        return "Variables" + all.keySet();
    }

    private static boolean hasRoute(Microservice service, String key) {
        return service.readyMade().isPresent()
                && !service.nextService().getOrDefault(key, List.of()).isEmpty();
    }
}
