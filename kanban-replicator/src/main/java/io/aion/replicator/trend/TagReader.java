package io.aion.replicator.trend;

import io.aion.rules.Limit;
import io.aion.rules.PartialReadings;
import io.aion.rules.TagValues;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Takes the sample of one tag from a reading. Trends and their summaries both use this class, so that they agree. */
final class TagReader {

    /** The maximum length of a state, which is a text or boolean value of the tag. */
    private static final int MAX_STATE_LENGTH = 200;

    /**
     * A machine's reading, with the facts that concern all of its tags.
     *
     * @param minor the values that changed by less than their deadband
     * @param fields the top-level names in the metadata and in {@code minor}
     * @param partial null without a deadband, and otherwise whether the reading omits unchanged tags
     * @param omitted the sample of each tag that the reading lacks, or null if the reading says nothing about such tags
     */
    record Reading(
            long at,
            Map<String, @Nullable Object> metadata,
            Map<?, ?> minor,
            Set<?> fields,
            @Nullable Object partial,
            TrendLine.@Nullable Sample omitted) {

        static Reading of(long at, Map<String, @Nullable Object> metadata) {
            Map<?, ?> machine = metadata.get("machine") instanceof Map<?, ?> fields ? fields : Map.of();
            Map<?, ?> minor = machine.get("minor") instanceof Map<?, ?> values ? values : Map.of();
            Set<Object> names = new HashSet<>(metadata.keySet());
            names.addAll(minor.keySet());
            Object partial = machine.get("partial");
            return new Reading(
                    at,
                    metadata,
                    minor,
                    names,
                    partial,
                    partial != null || machine.get("offline") != null
                            ? TrendLine.Sample.of(at, Double.NaN, Boolean.TRUE.equals(partial), null)
                            : null);
        }
    }

    final String field;
    /** The top-level fields of a reading that may contain the tag. */
    final List<String> rootFields;

    private final boolean hasStates;
    /** The metadata paths at which a reading may contain the tag's value. */
    private final List<String> valuePaths;
    /** The tag itself or, if the field selects one bit, the tag of the word that contains that bit. */
    private final String baseTag;

    /** Creates a reader. Without {@code hasStates}, a text counts as a missing value and a boolean as a number. */
    TagReader(String field, boolean hasStates) {
        this.field = field;
        this.hasStates = hasStates;
        valuePaths = TagValues.pathsOf(field);
        baseTag = TagValues.wordOf(field);
        rootFields = Stream.of(field, baseTag)
                .flatMap(name -> Stream.of(name, PartialReadings.rootField(name), Limit.fieldOf(name)))
                .distinct()
                .toList();
    }

    /** Returns the tag's sample, or null if the reading says nothing about the tag. */
    TrendLine.@Nullable Sample read(Reading reading) {
        Map<String, @Nullable Object> metadata = reading.metadata();
        if (metadata.get(field) instanceof Object value) {
            return sampleOf(reading.at(), value);
        }
        if (Collections.disjoint(reading.fields(), rootFields)) {
            return reading.omitted();
        }
        for (String path : valuePaths) {
            if ((!reading.minor().isEmpty() || !path.startsWith("machine.minor.")) && TagValues.has(metadata, path)) {
                return sampleOf(reading.at(), TagValues.valueAt(metadata, path));
            }
        }
        return reading.omitted() == null
                ? null
                : TrendLine.Sample.of(reading.at(), Double.NaN, PartialReadings.isUnchanged(metadata, baseTag), null);
    }

    private TrendLine.Sample sampleOf(long at, @Nullable Object rawValue) {
        String state = hasStates && (rawValue instanceof String || rawValue instanceof Boolean)
                ? StringUtils.truncate(rawValue.toString(), MAX_STATE_LENGTH)
                : null;
        double value = switch (rawValue) {
            case Number number -> number.doubleValue();
            case Boolean isOn -> isOn ? 1 : 0;
            // A text state is drawn at 0. NaN marks a reading without a usable value.
            case null, default -> state == null ? Double.NaN : 0;
        };
        return TrendLine.Sample.of(at, value, false, state);
    }
}
