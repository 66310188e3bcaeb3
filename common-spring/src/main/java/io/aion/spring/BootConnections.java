package io.aion.spring;

import io.aion.messaging.connection.UriText;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Derives AION's URLs of RabbitMQ, Redis and MongoDB from Spring Boot's connection properties, such as
 * {@code aion.rabbitmq.url} from {@code spring.rabbitmq.*}. Boot's {@code ConnectionDetails} beans can't be used
 * instead: most services lack the Boot modules that provide them, and the service broker needs URLs to pass on to the
 * microservices.
 */
public final class BootConnections {

    private static final String RABBITMQ_PREFIX = "spring.rabbitmq";
    private static final String RABBITMQ_BUNDLE = RABBITMQ_PREFIX + ".ssl.bundle";
    private static final String REDIS_PREFIX = "spring.data.redis";
    private static final String MONGODB_PREFIX = "spring.mongodb";

    /**
     * The properties that AION rejects. Ignoring one would connect to another server, or without the TLS that the user
     * asked for.
     */
    private static final List<String> UNSUPPORTED_PROPERTIES = List.of(
            "ssl.bundle",
            "ssl.key-store",
            "ssl.trust-store",
            "sentinel.username",
            "cluster.nodes",
            "masterreplica.nodes",
            "additional-hosts");

    private final Binder binder;
    private final Map<String, Object> derivedUrls = new HashMap<>();

    private BootConnections(Binder binder) {
        this.binder = binder;
    }

    /**
     * Sets each of AION's URLs that is unset or blank, if Spring Boot's properties describe that server.
     *
     * @throws IllegalArgumentException if those properties ask for something that such a URL can't express
     */
    public static void apply(ConfigurableApplicationContext context) {
        BootConnections connections = new BootConnections(Binder.get(context.getEnvironment()));
        connections.derive("aion.rabbitmq.url", RABBITMQ_PREFIX, connections::rabbitMqUrl);
        connections.derive("aion.redis.url", REDIS_PREFIX, connections::redisUrl);
        connections.derive("aion.mongodb.url", MONGODB_PREFIX, connections::mongoDbUrl);
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("bootConnections", connections.derivedUrls));
    }

    private void derive(String property, String prefix, Supplier<String> url) {
        if (!binder.bind(prefix, Bindable.mapOf(String.class, String.class)).isBound()) {
            return;
        }
        if (!propertyOrDefault(property, "").isEmpty()) {
            LoggerFactory.getLogger(BootConnections.class).warn("{} is set, so it overrides {}.*", property, prefix);
            return;
        }
        for (String key : UNSUPPORTED_PROPERTIES) {
            boolean isSupported = (prefix + "." + key).equals(RABBITMQ_BUNDLE);
            if (!isSupported && binder.bind(prefix + "." + key, String[].class).isBound()) {
                throw new IllegalArgumentException(
                        "AION does not support " + prefix + "." + key + "; set " + property + " instead");
            }
        }
        derivedUrls.put(property, url.get());
    }

    /** Builds the AMQP URL. Also derives the management URL from it, unless that is set. */
    private String rabbitMqUrl() {
        String[] addresses =
                binder.bind(RABBITMQ_PREFIX + ".addresses", String[].class).orElseGet(() -> new String[0]);
        if (addresses.length > 1) {
            throw new IllegalArgumentException(
                    "AION accepts only one RabbitMQ address; list only one in " + RABBITMQ_PREFIX + ".addresses");
        }
        String bundle = propertyOrDefault(RABBITMQ_BUNDLE, "");
        boolean isTls = isTlsEnabled(RABBITMQ_PREFIX) || !bundle.isEmpty();
        String address = addresses.length == 1 ? addresses[0] : hostAndPort(RABBITMQ_PREFIX, isTls ? 5671 : 5672);
        UriComponentsBuilder url = UriComponentsBuilder.fromUriString(
                address.contains("://") ? address : (isTls ? "amqps://" : "amqp://") + address);
        UriComponents parsed = url.build();
        if (parsed.getUserInfo() == null) {
            url.userInfo(encodedProperty(RABBITMQ_PREFIX + ".username", "guest") + ":"
                    + encodedProperty(RABBITMQ_PREFIX + ".password", "guest"));
        }
        if (parsed.getPathSegments().isEmpty()) {
            url.replacePath("/" + encodedProperty(RABBITMQ_PREFIX + ".virtual-host", "aion"));
        }
        String management = ("amqps".equals(parsed.getScheme()) ? "https://%s@%s:15671" : "http://%s@%s:15672")
                .formatted(url.build().getUserInfo(), parsed.getHost());
        management = propertyOrDefault("aion.rabbitmq.management-url", management);
        if (!bundle.isEmpty()) {
            AionHome home =
                    new AionHome(binder.bind("aion.home", Path.class).orElseGet(() -> Path.of("/var/lib/aion")));
            String parameter = "cacertfile="
                    + UriText.encode(BundleCaFile.write(binder, bundle, home).toString());
            url.query(parameter);
            // An address that names a CA file keeps it.
            management += management.contains("?") ? "" : "?" + parameter;
        }
        derivedUrls.put("aion.rabbitmq.management-url", management);
        return url.build().toUriString();
    }

    private String redisUrl() {
        String database = "/" + propertyOrDefault(REDIS_PREFIX + ".database", "0");
        String url = propertyOrDefault(
                REDIS_PREFIX + ".url",
                "redis://" + userInfoPrefix(REDIS_PREFIX) + hostAndPort(REDIS_PREFIX, 6379) + database);
        String name = encodedProperty(REDIS_PREFIX + ".sentinel.master", "");
        if (!name.isEmpty()) {
            String[] nodes = binder.bind(REDIS_PREFIX + ".sentinel.nodes", String[].class)
                    .orElseGet(() -> new String[0]);
            String password = encodedProperty(REDIS_PREFIX + ".sentinel.password", "");
            url = "redis-sentinel://" + userInfoPrefix(REDIS_PREFIX) + String.join(",", nodes) + database
                    + (password.isEmpty() ? "" : "?sentinelPassword=" + password) + "#" + name;
        }
        return isTlsEnabled(REDIS_PREFIX) ? url.replaceFirst("^redis(?!s)", "rediss") : url;
    }

    private String mongoDbUrl() {
        String protocol = propertyOrDefault(MONGODB_PREFIX + ".protocol", "mongodb");
        String host = protocol.endsWith("+srv")
                ? propertyOrDefault(MONGODB_PREFIX + ".host", "")
                : hostAndPort(MONGODB_PREFIX, 27017);
        String url = propertyOrDefault(
                MONGODB_PREFIX + ".uri",
                protocol + "://" + userInfoPrefix(MONGODB_PREFIX) + host + "/"
                        + encodedProperty(MONGODB_PREFIX + ".database", "aion"));
        url = withOption(url, "authSource", "authentication-database");
        return withOption(withOption(url, "replicaSet", "replica-set-name"), "tls", "ssl.enabled");
    }

    /**
     * Appends the MongoDB property {@code key} to the URL as the query parameter {@code option}, if the property is
     * set.
     */
    private String withOption(String url, String option, String key) {
        String value = encodedProperty(MONGODB_PREFIX + "." + key, "");
        return value.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + option + "=" + value;
    }

    private String hostAndPort(String prefix, int defaultPort) {
        return propertyOrDefault(prefix + ".host", "localhost") + ":"
                + propertyOrDefault(prefix + ".port", Integer.toString(defaultPort));
    }

    /** Returns {@code user:password@}, or an empty string if neither is set. */
    private String userInfoPrefix(String prefix) {
        String userInfo = encodedProperty(prefix + ".username", "") + ":" + encodedProperty(prefix + ".password", "");
        return userInfo.equals(":") ? "" : userInfo + "@";
    }

    private boolean isTlsEnabled(String prefix) {
        return binder.bind(prefix + ".ssl.enabled", Boolean.class).orElseGet(() -> false);
    }

    private String encodedProperty(String name, String fallback) {
        return UriText.encode(propertyOrDefault(name, fallback));
    }

    /**
     * Returns a property, or the fallback if the property is blank. Compose turns an unset variable into an empty one.
     */
    private String propertyOrDefault(String name, String fallback) {
        String value = binder.bind(name, String.class).orElseGet(() -> "");
        return value.isBlank() ? fallback : value;
    }
}
