package io.aion.testing;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the settings of a test run. Each setting is an environment variable, or a system property with the same name in
 * lower case with dots ({@code AION_TEST_BROKER}, {@code aion.test.broker}). The property takes precedence.
 */
final class Settings {

    /**
     * Limits the ways to get a RabbitMQ to a comma-separated list of {@code environment}, {@code image} and
     * {@code package}.
     */
    static final String BROKER = "AION_TEST_BROKER";

    /** URI of an existing RabbitMQ: {@code amqp://user:password@host:port}. */
    static final String RABBITMQ = "AION_TEST_RABBITMQ";

    /** URI of its management API: {@code http://user:password@host:port}. */
    static final String RABBITMQ_MANAGEMENT = "AION_TEST_RABBITMQ_MANAGEMENT";

    /** URI of an existing Redis: {@code redis://host:port}. */
    static final String REDIS = "AION_TEST_REDIS";

    /** URI of an existing MongoDB: {@code mongodb://host:port}. */
    static final String MONGO = "AION_TEST_MONGO";

    /** Path of a {@code mongod}, which tests with {@link OnMongoDb} start in place of any other store. */
    static final String MONGOD = "AION_TEST_MONGOD";

    /**
     * URI of an existing MariaDB: {@code mariadb://host:port}. Its database, user and password must be {@code test}.
     */
    static final String MARIADB = "AION_TEST_MARIADB";

    private Settings() {}

    /** Returns the comma-separated values of a setting, or an empty set if it is not set. */
    static Set<String> names(String name) {
        return get(name).map(text -> Set.of(text.split(" *, *"))).orElse(Set.of());
    }

    static Optional<String> get(String name) {
        String property = System.getProperty(name.toLowerCase(Locale.ROOT).replace('_', '.'));
        String value = property != null ? property : System.getenv(name);
        return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
    }
}
