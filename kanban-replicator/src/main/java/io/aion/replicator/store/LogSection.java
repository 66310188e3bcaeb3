package io.aion.replicator.store;

import io.aion.rules.LimitTable;
import io.aion.rules.SourceOutage;
import io.aion.rules.TagValues;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a logged kanban (message) for the index. Machines are spread over a few numbered sections. Each stored
 * batch of kanban, a {@link Bucket}, is indexed by the {@link #keys} of its kanban. A query for one machine's history
 * therefore reads only the buckets of that machine's section. The keys are stored, so their meaning must not change.
 *
 * @param number the section, from the hash of the machine's name; -1 for a kanban without metadata
 * @param isReading whether the kanban names a machine and is not about an alarm
 * @param isAlarm whether the kanban is about an alarm
 * @param isOutage whether the kanban records the start or the end of a {@link SourceOutage}
 * @param lateMeasuredMillis the measurement time in epoch milliseconds if the kanban was sent late, and otherwise null
 */
public record LogSection(
        int number,
        boolean isReading,
        boolean isAlarm,
        boolean isOutage,
        @Nullable Long lateMeasuredMillis) {

    /**
     * A kanban is late if it was sent more than this long after it was measured. The log is in send order, so a search
     * by measurement time needs extra keys to find late kanban.
     */
    public static final long LATE_THRESHOLD_MILLIS = 60_000;

    /** The key of all kanban about alarms. */
    public static final String ALARMS_KEY = "alarms";

    /** The key of all records of outages. */
    public static final String OUTAGES_KEY = "outages";

    /** The number of sections. With more, the buckets would be smaller and compress much worse. */
    public static final int COUNT = 8;

    /** The key of all late kanban, and the prefix of the key for the late kanban of one section. */
    static final String LATE_KEY = "late";
    /** The section of a kanban without metadata. */
    static final LogSection NONE = new LogSection(-1, false, false, false, null);

    /** Returns the index key of the section that holds a machine's kanban. */
    public static String keyOf(String machine) {
        return Integer.toString(numberOf(machine));
    }

    /** Classifies a kanban that {@code service} sent at {@code sentMicros}, in epoch microseconds. */
    static LogSection of(Map<String, @Nullable Object> metadata, String service, String flow, long sentMicros) {
        if (metadata.isEmpty()) {
            return NONE;
        }
        long measuredMillis = TagValues.eventTime(metadata, flow, sentMicros / 1_000);
        // An operator's action, such as an acknowledgement, is also about an alarm.
        boolean isAlarm = metadata.containsKey("aion-operator")
                || (metadata.get("alarm") instanceof Map<?, ?> fields && fields.containsKey("since"));
        // If the metadata identifies no machine, this yields the service's name.
        String machine = TagValues.groupName(metadata, LimitTable.MACHINE_FIELD, service);
        return new LogSection(
                numberOf(machine),
                !isAlarm && (metadata.containsKey("machine") || !machine.equals(service)),
                isAlarm,
                metadata.containsKey(SourceOutage.KEY),
                measuredMillis < sentMicros / 1_000 - LATE_THRESHOLD_MILLIS ? measuredMillis : null);
    }

    /**
     * Returns the index keys. For section 3, the key is {@code 3}. An alarm also has {@code alarms}, an outage
     * {@code outages}, and a late kanban {@code late} and {@code late3}.
     */
    Stream<String> keys() {
        String topic = isAlarm ? ALARMS_KEY : OUTAGES_KEY;
        return Stream.concat(
                isAlarm || isOutage ? Stream.of("" + number, topic) : Stream.of("" + number),
                lateMeasuredMillis == null ? Stream.empty() : Stream.of(LATE_KEY, LATE_KEY + number));
    }

    private static int numberOf(String machine) {
        return Math.floorMod(machine.hashCode(), COUNT);
    }
}
