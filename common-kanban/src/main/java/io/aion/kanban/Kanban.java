package io.aion.kanban;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable message from one microservice to the next. Its fields match the protobuf message {@code StatusKanban} of
 * aion-core, AION's predecessor. An absent field is empty, and never {@code null}. The
 * {@linkplain KanbanLimits#STANDARD limits}, such as 1 MiB in total, are checked only when the kanban is finished or
 * sent.
 *
 * @param startAt the start time that the sender reports ({@code 2006-01-02T15:04:05.000+09:00}); not interpreted
 * @param finishAt the end time that the sender reports; not interpreted
 * @param nextDeviceName the target device. A sender sets it to address another device, and a receiver sees its own
 *     device's name
 * @param connectionKey selects an entry of the sender's {@code nextService}; empty means {@code default}
 * @param processNumber the number of the microservice instance, from 1; 0 if not set
 * @param priorSuccess whether the previous service reported success
 * @param dataPath the folder of the files
 * @param fileList the files or folders that accompany this kanban
 * @param metadata the application data, as JSON values: strings, {@link Long}, {@link java.math.BigInteger} for larger
 *     integers, {@link Double}, {@link Boolean}, {@code null}, lists and maps
 */
public record Kanban(
        String startAt,
        String finishAt,
        String nextDeviceName,
        String connectionKey,
        int processNumber,
        boolean priorSuccess,
        String dataPath,
        List<String> fileList,
        Map<String, @Nullable Object> metadata) {

    /** The connection key of a kanban that names none. */
    public static final String DEFAULT_KEY = "default";

    private static final Kanban EMPTY = new Kanban("", "", "", "", 0, false, "", List.of(), Map.of());

    public Kanban {
        fileList = List.copyOf(fileList);
        metadata = freeze(metadata);
    }

    /** Returns a kanban in which every field is empty. */
    public static Kanban empty() {
        return EMPTY;
    }

    /** Returns a kanban that has only this metadata. */
    public static Kanban of(Map<String, ? extends @Nullable Object> metadata) {
        return EMPTY.withMetadata(metadata);
    }

    /**
     * Returns a kanban with a record's components as its metadata. With the Spring Boot starter, the application's
     * Jackson serializes the record when the kanban is finished or sent.
     */
    public static Kanban from(Record metadata) {
        return of(freeze(metadata));
    }

    /** Returns the connection key, or {@value #DEFAULT_KEY} if it is empty. */
    public String routingConnectionKey() {
        return connectionKey.isEmpty() ? DEFAULT_KEY : connectionKey;
    }

    /** Returns a copy with the given times. AION passes them on without interpreting them. */
    public Kanban withTimes(String startAt, String finishAt) {
        return new Kanban(
                startAt,
                finishAt,
                nextDeviceName,
                connectionKey,
                processNumber,
                priorSuccess,
                dataPath,
                fileList,
                metadata);
    }

    /**
     * Returns a copy addressed to one of the {@code devices} in services.yml, instead of to a local service. An unknown
     * name sends the kanban to the queue {@code unrouted}.
     */
    public Kanban withNextDeviceName(String name) {
        return new Kanban(
                startAt, finishAt, name, connectionKey, processNumber, priorSuccess, dataPath, fileList, metadata);
    }

    /**
     * Returns a copy with a key that selects an entry of {@code nextService}. Without a matching entry, {@code default}
     * applies.
     *
     * @param key the connection key. AION appends a dot and the instance number, and the result may have at most 255
     *     bytes in UTF-8
     */
    public Kanban withConnectionKey(String key) {
        return new Kanban(
                startAt, finishAt, nextDeviceName, key, processNumber, priorSuccess, dataPath, fileList, metadata);
    }

    /**
     * Returns a copy that is routed as if another instance of this microservice had sent it.
     *
     * @param number from 1 to the microservice's {@code scale}; 0 means the sender's own number
     */
    public Kanban withProcessNumber(int number) {
        return new Kanban(
                startAt, finishAt, nextDeviceName, connectionKey, number, priorSuccess, dataPath, fileList, metadata);
    }

    /** Returns a copy with the given success flag. AION only passes it on. */
    public Kanban withPriorSuccess(boolean success) {
        return new Kanban(
                startAt, finishAt, nextDeviceName, connectionKey, processNumber, success, dataPath, fileList, metadata);
    }

    /**
     * Returns a copy that refers to the given files. Their content is transferred only if the kanban goes to another
     * device.
     *
     * @param path the folder of the files, at most 4,096 characters
     * @param files absolute paths, or paths relative to that folder; at most 10,000, each of at most 4,096 characters
     */
    public Kanban withFiles(String path, List<String> files) {
        return new Kanban(
                startAt, finishAt, nextDeviceName, connectionKey, processNumber, priorSuccess, path, files, metadata);
    }

    /**
     * Returns a kanban with a copy of the given metadata.
     *
     * @param values JSON values: strings, finite numbers, booleans, null, lists and maps; at most 50,000 values in 100
     *     levels. A record becomes a map. {@code java.time} values, {@code UUID}s and enums are sent as strings
     */
    public Kanban withMetadata(Map<String, ? extends @Nullable Object> values) {
        return new Kanban(
                startAt,
                finishAt,
                nextDeviceName,
                connectionKey,
                processNumber,
                priorSuccess,
                dataPath,
                fileList,
                freeze(values));
    }

    /**
     * Returns a deeply immutable copy, with integers widened to longs, floats to doubles, and records turned into maps.
     */
    private static Map<String, @Nullable Object> freeze(Map<?, ? extends @Nullable Object> map) {
        if (map instanceof FrozenMap frozen) {
            return frozen;
        }
        if (map.isEmpty()) {
            return Map.of();
        }
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        map.forEach((key, value) -> copy.put(String.valueOf(key), freezeValue(value)));
        return new FrozenMap(copy);
    }

    private static @Nullable Object freezeValue(@Nullable Object value) {
        if (value instanceof Integer number) {
            return number.longValue();
        } else if (value instanceof Float number) {
            return number.doubleValue();
        } else if (value instanceof Map<?, ?> map) {
            return freeze(map);
        } else if (value instanceof List<?> list && !(list instanceof FrozenList)) {
            List<@Nullable Object> copy = new ArrayList<>(list.size());
            list.forEach(element -> copy.add(freezeValue(element)));
            return new FrozenList(copy);
        }
        return value instanceof Record record ? freeze(record) : value;
    }

    private static FrozenMap freeze(Record record) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Method accessor = component.getAccessor();
                accessor.trySetAccessible();
                values.put(component.getName(), freezeValue(accessor.invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(component.getAccessor() + " can't be called", e);
            }
        }
        return new FrozenMap(values, record);
    }
}
