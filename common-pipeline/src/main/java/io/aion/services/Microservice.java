package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.rules.Rule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One microservice of {@code services.yml}. The components correspond to the keys of the file, with defaults applied.
 *
 * <p>A ready-made is a built-in microservice: either a connector, which has its own process, or a rule, which runs
 * inside AION.
 *
 * @param name its name
 * @param command the command; empty for the default of its image or folder
 * @param fromFolder whether its command runs from {@code AION_SERVICES_DIR} on Kubernetes. It then uses the image of
 *     the ready-mades instead of its own
 * @param startup whether it starts with AION
 * @param always whether it is kept running
 * @param scale the number of instances, each with its own queue
 * @param multiple whether several copies of an instance may run at once
 * @param minInstances the number of copies kept running with {@code multiple} and {@code always}
 * @param maxInstances the maximum number of copies with {@code multiple}
 * @param interval the interval at which it is started, if any
 * @param stopTimeout how long it may finish its work after SIGTERM; empty for the runtime's default
 * @param env its environment, unexpanded
 * @param nextService the targets for each connection key (routing key), in file order
 * @param ports the ports that it listens on
 * @param network how those ports are exposed
 * @param tag the image tag
 * @param position its category, which determines its parent folder
 * @param directoryPath its folder within that parent
 * @param volumeMountPathList its volumes
 * @param privileged whether its container is privileged
 * @param serviceAccount its Kubernetes service account
 * @param withoutKanban whether it has no input queue
 * @param targetNode the node to run on; empty for this one
 * @param resources its resource requests and limits
 * @param runtimeClass its Kubernetes runtime class; empty for the default
 * @param gpu the number of dedicated GPUs on Kubernetes
 * @param supplementalGroups additional group IDs of its pod
 * @param order the ordering guarantee for its outputs
 * @param fast whether its queues deliver a kanban before it is on disk; implied by {@code inMemory}
 * @param inMemory whether its queues keep kanban only in memory
 * @param cycle the period within which it must send or handle each kanban, if any
 * @param traced whether AION routes and logs its output to the queues that {@code env} names
 * @param renamedFrom its previous name, or empty
 * @param dropsOldest whether AION drops its oldest kanban instead of blocking senders when the disk space runs out
 *     ({@code whenFull})
 * @param personalData its declaration of personal data, if any
 * @param readyMade the ready-made that it runs; if {@code command} is also set, that command runs instead and receives
 *     the settings
 * @param line the line of its name in the file, from 1
 */
public record Microservice(
        String name,
        List<String> command,
        boolean fromFolder,
        boolean startup,
        boolean always,
        int scale,
        boolean multiple,
        int minInstances,
        int maxInstances,
        Optional<Duration> interval,
        Optional<Duration> stopTimeout,
        Map<String, String> env,
        Map<String, List<Next>> nextService,
        List<Port> ports,
        Network network,
        String tag,
        Position position,
        String directoryPath,
        List<VolumeMount> volumeMountPathList,
        boolean privileged,
        String serviceAccount,
        boolean withoutKanban,
        String targetNode,
        Resources resources,
        String runtimeClass,
        int gpu,
        List<Long> supplementalGroups,
        Order order,
        boolean fast,
        boolean inMemory,
        Optional<Cycle> cycle,
        boolean traced,
        String renamedFrom,
        boolean dropsOldest,
        Optional<PersonalData> personalData,
        Optional<ReadyMade> readyMade,
        int line) {

    public Microservice {
        command = List.copyOf(command);
        env = OrderedMaps.copy(env);
        nextService = OrderedMaps.copy(nextService);
        ports = List.copyOf(ports);
        volumeMountPathList = List.copyOf(volumeMountPathList);
        supplementalGroups = List.copyOf(supplementalGroups);
    }

    /** Returns the name of the built-in connector that it runs, or empty if it has its own program or is a rule. */
    public Optional<String> builtInConnector() {
        return readyMade.filter(builtIn -> command.isEmpty() && !isRule()).map(ReadyMade::name);
    }

    /** Returns whether it is a rule, which runs inside status-kanban and has no process. */
    public boolean isRule() {
        return has(Trait.RULE);
    }

    /**
     * Returns whether it may send several readings in one RabbitMQ message. That requires a built-in connector that
     * reads several machines, has normal ordering and has no cycle.
     */
    public boolean sendsBatches() {
        return builtInConnector().isPresent()
                && has(Trait.REACHES_MACHINE)
                && order == Order.NORMAL
                && cycle.isEmpty()
                && !(setting("machines") + setting("units")).isEmpty();
    }

    /**
     * Returns whether it accepts batches of readings. Rules and built-in connectors do, except for machine connectors.
     * Users' own programs get only single kanban.
     */
    public boolean acceptsBatches() {
        return isRule() || (builtInConnector().isPresent() && !has(Trait.REACHES_MACHINE));
    }

    /** Returns whether it is a {@code window} rule. */
    public boolean isWindow() {
        return isKind("window");
    }

    /** Returns whether it is the built-in connector or rule with the given name. */
    public boolean isKind(String kind) {
        return readyMade.isPresent() && readyMade.get().name().equals(kind);
    }

    /**
     * Returns the connection keys whose kanban are delivered only if {@code nextService} lists the key. Unlike other
     * keys, they never fall back to {@code default}.
     */
    public Set<String> optInKeys() {
        return readyMade.map(builtIn -> Rule.optInKeys(builtIn.name())).orElse(Set.of());
    }

    /**
     * Returns whether it is a ready-made (a built-in connector or rule) with the given trait, or a user's copy of one.
     */
    public boolean has(Trait trait) {
        return readyMade.isPresent() && readyMade.get().has(trait);
    }

    /** Returns a setting of its ready-made as a string, or an empty string if the setting is absent. */
    public String setting(String key) {
        return Objects.toString(settings().get(key), "");
    }

    /** Returns the settings of its ready-made, or an empty map if it has none. */
    public Map<String, Object> settings() {
        return readyMade.map(ReadyMade::settings).orElse(Map.of());
    }

    /** Returns whether its ready-made has the setting, even with an empty value. */
    public boolean hasSetting(String key) {
        return settings().containsKey(key);
    }

    /** Returns the {@linkplain ReadyMade#scalarValues scalar settings} of its ready-made by their dotted paths. */
    public Map<String, String> scalarSettings() {
        return readyMade.map(ReadyMade::scalarValues).orElse(Map.of());
    }

    /** Returns the connection keys whose {@code nextService} entry lists the receiver. */
    public List<String> keysTo(Microservice receiver) {
        return nextService.keySet().stream()
                .filter(key -> nextService.getOrDefault(key, List.of()).stream()
                        .anyMatch(next -> next.name().equals(receiver.name)))
                .toList();
    }

    /**
     * Returns the texts in which {@code $(NAME)} is expanded: its command, its environment values and, unless it is a
     * rule, its settings.
     */
    public Stream<String> expandableTexts() {
        Stream<String> settings = isRule() ? Stream.empty() : scalarSettings().values().stream();
        return Stream.concat(Stream.concat(command.stream(), env.values().stream()), settings);
    }

    /** Returns whether one of its {@link #expandableTexts} refers to a variable that its own {@code env} does not set. */
    public boolean refersTo(String variable) {
        return !env.containsKey(variable) && expandableTexts().anyMatch(text -> text.contains("$(" + variable + ")"));
    }

    /** Returns whether it has an input queue. */
    public boolean hasQueue() {
        return !withoutKanban;
    }

    /** Hashes only the name, because a microservice may have hundreds of receivers. */
    @Override
    public int hashCode() {
        return name.hashCode();
    }

    /**
     * One target of a connection key.
     *
     * @param device the other device, or empty for this one
     * @param urgent whether its kanban overtake others on the way to that device
     */
    public record Next(String name, Pattern pattern, String device, boolean urgent) {

        /** Creates a target with normal priority. */
        public Next(String name, Pattern pattern, String device) {
            this(name, pattern, device, false);
        }
    }

    /** Selects the instance of the target that receives a kanban. */
    public enum Pattern {
        /** {@code n}: the instance with the sender's number. */
        SAME,
        /** {@code "0"}: instance 1. */
        FIRST
    }

    /** A port that the microservice listens on. {@code nodePort} is 0 if none was requested. */
    public record Port(String name, String protocol, int port, int nodePort) {}

    /** How ports are exposed on Kubernetes. */
    public enum Network {
        CLUSTER_IP,
        NODE_PORT
    }

    /** The category of a microservice, as defined by aion-core, AION's predecessor. */
    public enum Position {
        RUNTIME("Runtime"),
        BACKEND_SERVICE("BackendService"),
        UI("UI");

        private final String folder;

        Position(String folder) {
            this.folder = folder;
        }

        /** Returns the name used in services.yml, which is also the folder in AION's home. */
        public String folder() {
            return folder;
        }
    }

    /** A volume: the path in the container, the path on the host, and Kubernetes' mount propagation (or empty). */
    public record VolumeMount(String container, String host, String propagation) {}

    /** Resource requests and limits as Kubernetes quantities. */
    public record Resources(Map<String, String> requests, Map<String, String> limits) {
        public Resources {
            requests = OrderedMaps.copy(requests);
            limits = OrderedMaps.copy(limits);
        }
    }

    /** The ordering guarantee for kanban when a queue is full. */
    public enum Order {
        /**
         * Sends without waiting for each confirmation from RabbitMQ. A full queue may reorder kanban, which is counted.
         */
        NORMAL,
        /** Allows only one unconfirmed kanban at a time, so that even a full queue keeps the order. */
        STRICT
    }
}
