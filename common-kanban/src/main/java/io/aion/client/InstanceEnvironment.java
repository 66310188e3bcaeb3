package io.aion.client;

import io.aion.cache.CacheSettings;
import io.aion.messaging.BrokerAddress;
import io.aion.time.ShortCycle;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings that AION passes to a microservice instance in environment variables.
 *
 * @param broker RabbitMQ's address, {@code AION_AMQP_URL}
 * @param service {@code SERVICE_NAME}
 * @param number the instance number: {@code MS_NUMBER}, else {@code MSNUMBER}, else 1
 * @param scale {@code AION_SCALE}: the number of instances; 0 if not set
 * @param queue {@code AION_QUEUE}, else {@code before.<service>.<NNN>}
 * @param exchange {@code AION_EXCHANGE}, else {@code after.<service>}
 * @param deviceName {@code DEVICE_NAME}; empty if not set
 * @param strictOrder whether {@code AION_ORDER} is {@code strict}, which allows only one kanban in flight
 * @param home {@code AION_HOME}, else {@code /var/lib/aion}
 * @param kanbanUrl {@code AION_KANBAN_URL}: the HTTP address of status-kanban, for static kanban; empty if not set
 * @param cache {@code REDIS_HOST}, {@code REDIS_PORT} and the payload settings
 * @param cycle {@code AION_CYCLE_MICROS}: the period within which each kanban must be handled; zero if not set
 * @param inMemory {@code AION_IN_MEMORY}: for each connection key, whether its kanban use an in-memory queue; empty if
 *     not set
 * @param multiple {@code AION_MULTIPLE}: whether several processes of this instance share its queue. Each process then
 *     takes one kanban at a time
 * @param stopTimeout {@code AION_STOP_SECONDS}, else 10 s: how long AION waits for the process after SIGTERM
 */
public record InstanceEnvironment(
        BrokerAddress broker,
        String service,
        int number,
        int scale,
        String queue,
        String exchange,
        String deviceName,
        boolean strictOrder,
        Path home,
        String kanbanUrl,
        CacheSettings cache,
        Duration cycle,
        Map<String, Boolean> inMemory,
        boolean multiple,
        Duration stopTimeout) {

    private static final String DEFAULT_HOME = "/var/lib/aion";

    public InstanceEnvironment {
        inMemory = Map.copyOf(inMemory);
    }

    /** Reads the environment of this process. */
    public static InstanceEnvironment current() {
        return of(System.getenv());
    }

    /**
     * Reads the given variables.
     *
     * @throws IllegalArgumentException if a variable is missing or invalid. The message names it and the fix
     */
    public static InstanceEnvironment of(Map<String, String> variables) {
        return from(variables::get);
    }

    /** Like {@link #of}, with a function that returns the value of a variable, or null. */
    public static InstanceEnvironment from(Function<String, @Nullable String> variables) {
        String service = requiredString(variables, "SERVICE_NAME", "the microservice's name in services.yml");
        String url = requiredString(variables, "AION_AMQP_URL", "amqp://user:password@host:port/vhost");
        // The last two arguments of optionalInt are the fallback and the minimum.
        int number = optionalInt(variables, "MS_NUMBER", optionalInt(variables, "MSNUMBER", 1, 1), 1);
        return new InstanceEnvironment(
                optionalString(variables, "AION_AMQP_CLUSTER", "").equals("true")
                        ? new BrokerAddress(url, () -> true)
                        : new BrokerAddress(url),
                service,
                number,
                optionalInt(variables, "AION_SCALE", 0, 1),
                optionalString(variables, "AION_QUEUE", Names.beforeQueue(service, number)),
                optionalString(variables, "AION_EXCHANGE", Names.afterExchange(service)),
                optionalString(variables, "DEVICE_NAME", ""),
                optionalString(variables, "AION_ORDER", "").equals("strict"),
                Path.of(optionalString(variables, "AION_HOME", DEFAULT_HOME)),
                optionalString(variables, "AION_KANBAN_URL", ""),
                readCacheSettings(variables),
                readCycle(variables),
                InMemoryKeys.parse(optionalString(variables, InMemoryKeys.VARIABLE, "{}"))
                        .entries(),
                optionalString(variables, "AION_MULTIPLE", "").equals("true"),
                Duration.ofSeconds(optionalInt(variables, "AION_STOP_SECONDS", 10, 3)));
    }

    /** Returns the folder for this instance's files, {@code <home>/Data/<service>_<number>}. */
    public Path dataPath() {
        return home.resolve("Data").resolve(folderName());
    }

    /** Creates the data folder if possible. A failure is ignored, because most handlers write no files. */
    void createDataPath() {
        boolean unused = dataPath().toFile().mkdirs();
    }

    /** Returns the name of this instance's data folder. */
    String folderName() {
        return service + "_" + number;
    }

    /**
     * Returns whether the cycle, the period within which each kanban must be handled, is short enough to need
     * low-latency settings.
     */
    boolean hasShortCycle() {
        return cycle.compareTo(Duration.ZERO) > 0
                && cycle.compareTo(Duration.of(ShortCycle.MAX_MICROS, ChronoUnit.MICROS)) <= 0;
    }

    private static Duration readCycle(Function<String, @Nullable String> variables) {
        String micros = optionalString(variables, "AION_CYCLE_MICROS", "0");
        if (!micros.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("the environment variable AION_CYCLE_MICROS is '" + micros
                    + "'; it must be a whole number of microseconds");
        }
        return Duration.of(Long.parseLong(micros), ChronoUnit.MICROS);
    }

    private static CacheSettings readCacheSettings(Function<String, @Nullable String> variables) {
        return new CacheSettings(
                optionalString(variables, "REDIS_HOST", ""),
                optionalInt(variables, "REDIS_PORT", CacheSettings.PORT, 1),
                optionalInt(variables, "AION_PAYLOAD_IN_CACHE", CacheSettings.PAYLOAD_IN_CACHE, 0),
                Duration.ofSeconds(
                        optionalInt(variables, "AION_PAYLOAD_KEEP", (int) CacheSettings.PAYLOAD_KEEP.toSeconds(), 1)));
    }

    private static String requiredString(Function<String, @Nullable String> variables, String name, String hint) {
        String value = optionalString(variables, name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException("the environment variable " + name + " is not set: AION sets it for the"
                    + " microservices it starts; to run one manually, set it to " + hint);
        }
        return value;
    }

    private static String optionalString(Function<String, @Nullable String> variables, String name, String fallback) {
        String value = variables.apply(name);
        return value == null || value.isBlank() ? fallback : value.strip();
    }

    private static int optionalInt(Function<String, @Nullable String> variables, String name, int fallback, int min) {
        String value = optionalString(variables, name, "");
        if (value.isEmpty()) {
            return fallback;
        }
        try {
            int number = Integer.parseInt(value);
            if (number >= min) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is too small.
        }
        throw new IllegalArgumentException("the environment variable " + name + " is '" + value
                + "'; it must be a whole number of at least " + min);
    }
}
