package io.aion.spring.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for handling kanban. The RabbitMQ address and the microservice's identity come from the
 * environment variables that AION sets.
 *
 * @param attempts how often the listener is called for one kanban before it is dead-lettered. The default of 5 bridges
 *     a short outage of a dependency, and its pauses block the queue for only 1.5 s
 * @param firstPause the pause between the first and the second attempt. It doubles with each further attempt
 * @param longestPause the upper limit for the pause between attempts
 * @param stopWait how long a running listener may continue during shutdown. The default is 2 s less than the
 *     {@code stopTimeout} of services.yml, which limits the whole shutdown
 * @param endWhenIdle for a microservice that AION starts on demand, how long its queue must be empty before the
 *     application exits. Zero keeps it running
 * @param outageExceptions the class names of the exceptions that mean that a remote system is unreachable. Subclasses
 *     and causes count too. {@code A>B} matches a B only as a cause of an A. The kanban then waits without a limit,
 *     and is not dead-lettered
 */
@ConfigurationProperties("aion.microservice")
public record MicroserviceProperties(
        @DefaultValue("5") int attempts,
        @DefaultValue("100ms") Duration firstPause,
        @DefaultValue("5s") Duration longestPause,
        @Nullable Duration stopWait,
        @DefaultValue("0s") Duration endWhenIdle,
        @DefaultValue List<String> outageExceptions) {

    public MicroserviceProperties {
        // Source code writes a nested class as Outer.Inner, but its name is Outer$Inner.
        outageExceptions = outageExceptions.stream()
                .map(name -> name.replaceAll("(\\b\\p{Lu}\\w*)\\.", "$1\\$"))
                .toList();
        if (attempts < 1) {
            throw new IllegalArgumentException("aion.microservice.attempts must be at least 1, not " + attempts);
        }
        if (firstPause.isNegative() || firstPause.compareTo(longestPause) > 0) {
            throw new IllegalArgumentException("aion.microservice.first-pause (" + firstPause
                    + ") must not be negative or longer than longest-pause (" + longestPause + ")");
        }
    }
}
