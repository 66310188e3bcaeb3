package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.ConnectionFactory;
import io.aion.messaging.BrokerAddress;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests how AION derives its URLs of RabbitMQ, Redis and MongoDB from Spring Boot's connection properties. */
class BootConnectionsTest {

    static class EmptyProgram {}

    @Test
    void individualSpringPropertiesAreCombinedIntoUrls() {
        AionProperties aion = startedWith(
                "AION_RABBITMQ_URL=",
                "SPRING_RABBITMQ_HOST=mq",
                "SPRING_RABBITMQ_USERNAME=plant",
                "SPRING_RABBITMQ_PASSWORD=a/b@c +%:,",
                "SPRING_RABBITMQ_VIRTUAL_HOST=/",
                "SPRING_DATA_REDIS_HOST=cache",
                "SPRING_DATA_REDIS_PASSWORD=p#",
                "SPRING_DATA_REDIS_DATABASE=2",
                "SPRING_DATA_REDIS_SSL_ENABLED=true",
                "SPRING_MONGODB_PORT=27018",
                "SPRING_MONGODB_USERNAME=u",
                "SPRING_MONGODB_PASSWORD=p",
                "SPRING_MONGODB_AUTHENTICATIONDATABASE=admin");
        ConnectionFactory rabbit = new BrokerAddress(aion.rabbitmq().url()).connections();
        assertThat(rabbit.getHost()).isEqualTo("mq");
        assertThat(rabbit.getPassword()).isEqualTo("a/b@c +%:,");
        assertThat(rabbit.getVirtualHost()).isEqualTo("/");
        assertThat(aion.rabbitmq().managementUrl()).hasAuthority("plant:a/b@c +%:,@mq:15672");
        assertThat(aion.redis().url()).isEqualTo("rediss://:p%23@cache:6379/2");
        assertThat(aion.mongodb().url()).isEqualTo("mongodb://u:p@localhost:27018/aion?authSource=admin");
    }

    @Test
    void completeAddressesAreUsedUnchanged() {
        AionProperties aion = startedWith(
                "SPRING_RABBITMQ_ADDRESSES=amqps://u:p%2F@mq/hall",
                "SPRING_DATA_REDIS_URL=redis://cache:1/3", "SPRING_MONGODB_URI=mongodb://a,b/log");
        assertThat(aion.rabbitmq().url()).isEqualTo("amqps://u:p%2F@mq/hall");
        assertThat(aion.rabbitmq().management()).isEqualTo("https://u:p%2F@mq:15671");
        assertThat(aion.redis().url()).isEqualTo("redis://cache:1/3");
        assertThat(aion.mongodb().url()).isEqualTo("mongodb://a,b/log");
    }

    @Test
    void sentinelPropertiesBecomeASentinelAddressWithoutACache() {
        AionProperties aion = startedWith(
                "SPRING_DATA_REDIS_SENTINEL_MASTER=plant",
                "SPRING_DATA_REDIS_SENTINEL_NODES=a:26379,b:26380",
                "SPRING_DATA_REDIS_SENTINEL_PASSWORD=s#",
                "SPRING_DATA_REDIS_PASSWORD=p",
                "SPRING_DATA_REDIS_SSL_ENABLED=true");
        assertThat(aion.redis().url()).isEqualTo("rediss-sentinel://:p@a:26379,b:26380/0?sentinelPassword=s%23#plant");
        assertThat(aion.redis().cacheSettings().host()).isEmpty();
    }

    @Test
    void aionPropertiesOverrideSpringProperties() {
        AionProperties aion = startedWith(
                "SPRING_RABBITMQ_ADDRESSES=mq:1",
                "AION_RABBITMQ_MANAGEMENT_URL=http://own",
                "SPRING_DATA_REDIS_SENTINEL_MASTER=other",
                "AION_REDIS_URL=redis://own:1");
        assertThat(aion.rabbitmq())
                .isEqualTo(new AionProperties.RabbitMq("amqp://guest:guest@mq:1/aion", "http://own"));
        assertThat(aion.redis().url()).isEqualTo("redis://own:1");
    }

    @Test
    void settingsThatAUrlCannotExpressFailTheStart() {
        assertThatThrownBy(() -> startedWith("SPRING_RABBITMQ_SSL_BUNDLE=plant"))
                .hasMessageContaining("spring.rabbitmq.ssl.bundle");
        assertThatThrownBy(() -> startedWith("SPRING_RABBITMQ_ADDRESSES=a,b")).hasMessageContaining("only one");
    }

    /** Starts an empty application with only these environment variables, and returns its bound properties. */
    static AionProperties startedWith(String... variables) {
        Map<String, Object> all = new HashMap<>();
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, all));
        try (var context = ServiceProgram.of(EmptyProgram.class, "data-sweeper")
                .web(WebApplicationType.NONE)
                .environment(environment)
                .run()) {
            return Binder.get(context.getEnvironment()).bindOrCreate("aion", AionProperties.class);
        }
    }
}
