package io.aion.testing;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What the person (or the build) who runs the tests decides. Each setting is an environment variable, or the system
 * property of the same name in lower case with dots ({@code AION_TEST_BROKER}, {@code aion.test.broker}), which wins.
 */
final class Settings {

    /** Of {@code environment}, {@code image} and {@code package}, with commas between: only these are tried for RabbitMQ. */
    static final String BROKER = "AION_TEST_BROKER";

    /** URI of a RabbitMQ that is already there: {@code amqp://user:password@host:port}. */
    static final String RABBITMQ = "AION_TEST_RABBITMQ";

    /** URI of its management API: {@code http://user:password@host:port}. */
    static final String RABBITMQ_MANAGEMENT = "AION_TEST_RABBITMQ_MANAGEMENT";

    /** URI of a Redis that is already there: {@code redis://host:port}. */
    static final String REDIS = "AION_TEST_REDIS";

    /** URI of a MongoDB that is already there: {@code mongodb://host:port}. */
    static final String MONGO = "AION_TEST_MONGO";

    /** Path of a {@code mongod}, which tests with {@link OnMongoDb} start in place of any other store. */
    static final String MONGOD = "AION_TEST_MONGOD";

    /** URI of a MariaDB that is already there: {@code mariadb://host:port}, with a database, user and password {@code test}. */
    static final String MARIADB = "AION_TEST_MARIADB";

    private Settings() {}

    /** Names with commas between; none if it is not set. */
    static Set<String> names(String name) {
        return get(name).map(text -> Set.of(text.split(" *, *"))).orElse(Set.of());
    }

    static Optional<String> get(String name) {
        String property = System.getProperty(name.toLowerCase(Locale.ROOT).replace('_', '.'));
        String value = property != null ? property : System.getenv(name);
        return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
    }
}
