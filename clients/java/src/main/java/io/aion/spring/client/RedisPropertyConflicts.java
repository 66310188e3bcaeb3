package io.aion.spring.client;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Finds application properties that take their value from {@code REDIS_HOST} or {@code REDIS_PORT}. AION sets these
 * variables to its own cache, so such a property no longer points to the application's Redis.
 */
final class RedisPropertyConflicts {

    /** Matches placeholders such as {@code ${REDIS_HOST}} and {@code ${redis.port:6379}}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)\\$\\{redis[._](host|port)[:}]");

    private RedisPropertyConflicts() {}

    /** Returns the names of the properties that use these variables as placeholders, or that Spring binds to them. */
    static List<String> findAffectedProperties(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .flatMap(source -> source instanceof EnumerablePropertySource<?> enumerable
                        ? Stream.of(enumerable.getPropertyNames())
                        : Stream.empty())
                .distinct()
                .filter(name -> name.matches("redis\\.(host|port)") || hasPlaceholder(environment, name))
                .toList();
    }

    /**
     * Returns whether the property's effective value has such a placeholder. The first source that defines the property
     * provides that value.
     */
    private static boolean hasPlaceholder(ConfigurableEnvironment environment, String name) {
        return environment.getPropertySources().stream()
                .flatMap(source -> Stream.ofNullable(source.getProperty(name)))
                .limit(1)
                .anyMatch(value -> PLACEHOLDER.matcher(value.toString()).find());
    }
}
