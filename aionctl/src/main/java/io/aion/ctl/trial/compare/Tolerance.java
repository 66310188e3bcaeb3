package io.aion.ctl.trial.compare;

import io.aion.ctl.trial.engine.MetadataValues;
import io.aion.kanban.Kanban;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defines which differences to ignore when comparing the metadata of two kanban.
 *
 * @param ignoredPaths the paths of the fields to ignore, including their nested fields
 * @param maxNumberDifference the amount by which two numbers may differ
 */
public record Tolerance(List<String> ignoredPaths, BigDecimal maxNumberDifference) {

    /** Returns the paths of the fields that differ. */
    List<String> differingPaths(Kanban first, Kanban second) {
        if (first.metadata().equals(second.metadata())) {
            return List.of();
        }
        Map<String, @Nullable Object> firstValues = MetadataValues.flatten(first.metadata());
        Map<String, @Nullable Object> secondValues = MetadataValues.flatten(second.metadata());
        Set<String> paths = new LinkedHashSet<>(firstValues.keySet());
        paths.addAll(secondValues.keySet());
        return paths.stream()
                .filter(path -> firstValues.containsKey(path) != secondValues.containsKey(path)
                        || !MetadataValues.areEqual(firstValues.get(path), secondValues.get(path), maxNumberDifference))
                .filter(path ->
                        ignoredPaths.stream().noneMatch(field -> path.equals(field) || path.startsWith(field + ".")))
                .toList();
    }
}
