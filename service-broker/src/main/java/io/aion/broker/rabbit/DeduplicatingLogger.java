package io.aion.broker.rabbit;

import java.util.Collection;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each warning only once for as long as it persists. */
final class DeduplicatingLogger {

    private final Logger log;
    private final String prefix;
    private Set<String> loggedWarnings = Set.of();

    /**
     * Creates the logger.
     *
     * @param owner the class whose logger is used
     * @param prefix the prefix of each message
     */
    DeduplicatingLogger(Class<?> owner, String prefix) {
        this.log = LoggerFactory.getLogger(owner);
        this.prefix = prefix;
    }

    /**
     * Sets the current warnings, and logs those that the previous call did not have. An empty collection clears them.
     */
    void warn(Collection<String> warnings) {
        warnings.stream()
                .filter(warning -> !loggedWarnings.contains(warning))
                .forEach(warning -> log.warn("{}: {}", prefix, warning));
        loggedWarnings = Set.copyOf(warnings);
    }
}
