package io.aion.spring;

import io.aion.messaging.connection.UriText;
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

    private static final String RABBITMQ = "spring.rabbitmq";
    private static final String REDIS = "spring.data.redis";
    private static final String MONGODB = "spring.mongodb";

    /**
     * The properties that AION rejects. Ignoring one would connect to another server, or without the TLS that the user
     * asked for.
     */
    private static final List<String> UNSUPPORTED = List.of(
            "ssl.bundle",
            "ssl.key-store",
            "ssl.trust-store",
            "sentinel.master",
            "cluster.nodes",
            "masterreplica.nodes",
            "additional-hosts");

    private final Binder binder;
    private final Map<String, Object> urls = new HashMap<>();

    private BootConnections(Binder binder) {
        this.binder = binder;
    }

    /**
     * Sets each of AION's URLs that is unset or blank, if Spring Boot's properties describe that server.
     *
     * @throws IllegalArgumentException if those properties ask for something that such a URL can't express
     */
    public static void apply(ConfigurableApplicationContext context) {
        BootConnections boot = new BootConnections(Binder.get(context.getEnvironment()));
        boot.derive("aion.rabbitmq.url", RABBITMQ, boot::rabbitMq);
        boot.derive("aion.redis.url", REDIS, boot::redis);
        boot.derive("aion.mongodb.url", MONGODB, boot::mongoDb);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("bootConnections", boot.urls));
    }

    private void derive(String property, String prefix, Supplier<String> url) {
        if (!binder.bind(prefix, Bindable.mapOf(String.class, String.class)).isBound()) {
            return;
        }
        if (!get(property, "").isEmpty()) {
            LoggerFactory.getLogger(BootConnections.class).warn("{} is set, so it overrides {}.*", property, prefix);
            return;
        }
        for (String key : UNSUPPORTED) {
            if (binder.bind(prefix + "." + key, String[].class).isBound()) {
                throw new IllegalArgumentException("AION does not support " + prefix + "." + key + "; set " + property);
            }
        }
        urls.put(property, url.get());
    }

    /** Builds the AMQP URL. Also derives the management URL from it, unless that is set. */
    private String rabbitMq() {
        String[] addresses =
                binder.bind(RABBITMQ + ".addresses", String[].class).orElseGet(() -> new String[0]);
        if (addresses.length > 1) {
            throw new IllegalArgumentException(
                    "AION connects to one RabbitMQ; name only one in " + RABBITMQ + ".addresses");
        }
        String address = addresses.length == 1 ? addresses[0] : host(RABBITMQ, tls(RABBITMQ) ? 5671 : 5672);
        UriComponentsBuilder url = UriComponentsBuilder.fromUriString(
                address.contains("://") ? address : (tls(RABBITMQ) ? "amqps://" : "amqp://") + address);
        UriComponents parsed = url.build();
        if (parsed.getUserInfo() == null) {
            url.userInfo(encoded(RABBITMQ + ".username", "guest") + ":" + encoded(RABBITMQ + ".password", "guest"));
        }
        if (parsed.getPathSegments().isEmpty()) {
            url.replacePath("/" + encoded(RABBITMQ + ".virtual-host", "aion"));
        }
        String management = ("amqps".equals(parsed.getScheme()) ? "https://%s@%s:15671" : "http://%s@%s:15672")
                .formatted(url.build().getUserInfo(), parsed.getHost());
        urls.put("aion.rabbitmq.management-url", get("aion.rabbitmq.management-url", management));
        return url.build().toUriString();
    }

    private String redis() {
        String url = get(
                REDIS + ".url", "redis://" + login(REDIS) + host(REDIS, 6379) + "/" + get(REDIS + ".database", "0"));
        return tls(REDIS) ? url.replaceFirst("^redis:", "rediss:") : url;
    }

    private String mongoDb() {
        String protocol = get(MONGODB + ".protocol", "mongodb");
        String host = protocol.endsWith("+srv") ? get(MONGODB + ".host", "") : host(MONGODB, 27017);
        String url = get(
                MONGODB + ".uri",
                protocol + "://" + login(MONGODB) + host + "/" + encoded(MONGODB + ".database", "aion"));
        url = withOption(url, "authSource", "authentication-database");
        return withOption(withOption(url, "replicaSet", "replica-set-name"), "tls", "ssl.enabled");
    }

    private String withOption(String url, String option, String key) {
        String value = encoded(MONGODB + "." + key, "");
        return value.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + option + "=" + value;
    }

    private String host(String prefix, int port) {
        return get(prefix + ".host", "localhost") + ":" + get(prefix + ".port", Integer.toString(port));
    }

    private String login(String prefix) {
        String login = encoded(prefix + ".username", "") + ":" + encoded(prefix + ".password", "");
        return login.equals(":") ? "" : login + "@";
    }

    private boolean tls(String prefix) {
        return binder.bind(prefix + ".ssl.enabled", Boolean.class).orElseGet(() -> false);
    }

    private String encoded(String name, String fallback) {
        return UriText.encode(get(name, fallback));
    }

    /**
     * Returns a property, or the fallback if it is blank, because Compose turns an unset variable into an empty one.
     */
    private String get(String name, String fallback) {
        String value = binder.bind(name, String.class).orElseGet(() -> "");
        return value.isBlank() ? fallback : value;
    }
}
