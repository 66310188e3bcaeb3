package io.aion.lists;

import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import java.util.Optional;

/**
 * Identifies the limits of an alarm rule. Two rules may read one file with different mappings.
 *
 * @param name the file's path, relative to the folder of {@code services.yml}
 */
public record LimitsSource(String name, ColumnMapping columns) {

    /** Returns the source of a microservice's limits, or empty if it has no {@code limits}. */
    public static Optional<LimitsSource> of(Microservice service) {
        return LimitsFile.configuredPath(service)
                .flatMap(_ -> service.readyMade())
                .map(LimitsSource::of);
    }

    /** Returns the source of a rule's limits. Its name is empty if the rule has no {@code limits}. */
    public static LimitsSource of(ReadyMade rule) {
        return new LimitsSource(
                rule.settings().getOrDefault("limits", "").toString(), ColumnMapping.of(rule.settings()));
    }
}
