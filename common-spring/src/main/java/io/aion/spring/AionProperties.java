package io.aion.spring;

import io.aion.cache.CacheSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.propertyeditors.URIEditor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.util.Assert;

/**
 * The settings that all services on a device share.
 *
 * @param home AION's folder: configuration, token, data and logs of microservices
 * @param deviceName name of this device, if services.yml has none
 * @param rabbitmq the connection to RabbitMQ
 * @param redis the connection to Redis
 * @param mongodb the connection to MongoDB
 * @param api access to the HTTP API
 * @param meters the metrics of instances
 * @param traces the export of traces
 */
@ConfigurationProperties("aion")
public record AionProperties(
        @DefaultValue("/var/lib/aion") Path home,
        @DefaultValue("localhost") String deviceName,
        @DefaultValue RabbitMq rabbitmq,
        @DefaultValue Redis redis,
        @DefaultValue MongoDb mongodb,
        @DefaultValue Api api,
        @DefaultValue Meters meters,
        @DefaultValue Traces traces) {

    /**
     * The addresses of RabbitMQ.
     *
     * @param url user, password, host, port and virtual host: {@code amqp://user:password@host:5672/vhost}, or
     *     {@code amqps://user:password@host:5671/vhost?cacertfile=/path/ca.crt}
     * @param management RabbitMQ's management interface: {@code http://user:password@host:15672}, or the same with
     *     {@code https://}
     */
    public record RabbitMq(
            @DefaultValue("amqp://guest:guest@localhost:5672/aion")
            String url,

            @DefaultValue(DEFAULT_MANAGEMENT_URL) @Name("management-url")
            String management) {

        private static final String DEFAULT_MANAGEMENT_URL = "http://guest:guest@localhost:15672";

        public RabbitMq {
            // Compose turns an unset variable into an empty one.
            management = management.isBlank() ? DEFAULT_MANAGEMENT_URL : management;
            // Parse the address now, so that an invalid one fails startup.
            parseUri(management);
        }

        /**
         * Returns the management address. The property is a string, because Spring would double-encode each % in a URI.
         */
        public URI managementUrl() {
            return parseUri(management);
        }

        private static URI parseUri(String text) {
            try {
                return URI.create(text);
            } catch (IllegalArgumentException e) {
                return encodeAndParse(text);
            }
        }

        /** Encodes the characters that are illegal in a URI, such as a ^ in the password. */
        private static URI encodeAndParse(String text) {
            URIEditor editor = new URIEditor();
            try {
                editor.setAsText(text);
                return (URI) editor.getValue();
            } catch (IllegalArgumentException e) {
                // Omit the cause, because it quotes the password.
                throw new IllegalArgumentException(
                        "aion.rabbitmq.management-url is not a URL such as http://user:password@host:15672");
            }
        }

        /** Hides both addresses, because they may contain a password. */
        @Override
        public String toString() {
            return "RabbitMq[url=***, management=***]";
        }
    }

    /**
     * The address of Redis.
     *
     * @param url {@code redis://user:password@host:6379/database}. Microservices use database 0 of this Redis as their
     *     cache, without a user. For Sentinel, write
     *     {@code redis-sentinel://user:password@host1:26379,host2:26379/database#name}. With Sentinel, microservices
     *     have no cache. {@code rediss} and {@code rediss-sentinel} use TLS, and take {@code ?cacertfile=/path/ca.crt}
     */
    public record Redis(
            @DefaultValue("redis://localhost:6379") String url) {

        /** Hides the address, because it may contain a password. */
        @Override
        public String toString() {
            return "Redis[url=***]";
        }

        /** Returns whether the address lists Sentinels instead of a Redis server. */
        public boolean usesSentinel() {
            return url.startsWith("redis-sentinel:") || url.startsWith("rediss-sentinel:");
        }

        /** Returns the settings of the microservices' cache: database 0, without a user. */
        public CacheSettings cacheSettings() {
            if (usesSentinel()) {
                return CacheSettings.NONE;
            }
            URI redis = URI.create(url);
            return new CacheSettings(
                    redis.getHost() == null ? "" : redis.getHost(),
                    redis.getPort() < 0 ? CacheSettings.PORT : redis.getPort(),
                    CacheSettings.PAYLOAD_IN_CACHE,
                    CacheSettings.PAYLOAD_KEEP);
        }
    }

    /**
     * The address of MongoDB or a compatible server.
     *
     * @param url {@code mongodb://user:password@host:27017/database}. {@code ?cacertfile=/path/ca.crt} turns on TLS with that CA
     */
    public record MongoDb(
            @DefaultValue("mongodb://localhost:27017/aion") String url) {

        /** Hides the address, because it may contain a password. */
        @Override
        public String toString() {
            return "MongoDb[url=***]";
        }
    }

    /**
     * Access restrictions of the HTTP API.
     *
     * @param allowedHosts host names, besides the loopback ones, that requests may use ({@code Host} and
     *     {@code Origin}). AION refuses other names, so that foreign web pages can't call it through a browser
     * @param maxBodyBytes maximum size of a request body; 2 MiB fits a kanban or a services.yml (1 MiB each)
     */
    public record Api(
            @DefaultValue List<String> allowedHosts,
            @DefaultValue("2097152") long maxBodyBytes) {}

    /**
     * The export of traces.
     *
     * @param endpoint address of an OpenTelemetry collector for OTLP over HTTP, such as {@code http://collector:4318}.
     *     Microservices receive it as {@code OTEL_EXPORTER_OTLP_ENDPOINT}. If you set that variable for AION itself, it
     *     overrides this property. If neither is set, AION sends no traces
     */
    public record Traces(@DefaultValue("") String endpoint) {}

    /**
     * The metrics of instances.
     *
     * @param maxInstances maximum number of instances with their own metrics; {@code aion_meters_hidden} counts the
     *     others. The default is ten times what a device usually runs, and gives about 1,600 lines per scrape
     * @param every how often AION updates the metrics. The default matches how often RabbitMQ updates its queue
     *     statistics, and is shorter than the usual Prometheus scrape interval
     */
    public record Meters(
            @DefaultValue("200") int maxInstances,
            @DefaultValue("5s") Duration every) {

        public Meters {
            Assert.isTrue(maxInstances >= 0, "aion.meters.max-instances must be 0 or more");
            Assert.isTrue(every.toMillis() >= 100, "aion.meters.every must be 100ms or more");
        }
    }
}
