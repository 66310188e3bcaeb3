package io.aion.spring.mongo;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import io.aion.spring.AionProperties;
import io.aion.spring.ServerCa;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.boot.mongodb.autoconfigure.MongoConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Points Spring Boot's MongoDB client at {@code aion.mongodb.url}. Spring Boot itself adds the health indicator and the
 * driver's metrics.
 */
@Configuration(proxyBeanMethods = false)
public class StoreConfiguration {

    @Bean
    @ConditionalOnMissingBean
    MongoConnectionDetails storeAddress(AionProperties aion) {
        ConnectionString url =
                new ConnectionString(ServerCa.withoutParameter(aion.mongodb().url()));
        return () -> url;
    }

    @Bean
    MongoClientSettingsBuilderCustomizer storeClientSettings(List<StoreTimeouts> timeouts, Environment environment) {
        return client -> StoreDatabase.configure(
                        client, timeouts.stream().reduce(StoreTimeouts::max).orElseThrow())
                .applicationName(environment.getProperty("spring.application.name"));
    }

    /** Turns on TLS if the address names a CA. The driver verifies the server's name. */
    @Bean
    MongoClientSettingsBuilderCustomizer storeTls(AionProperties aion) {
        return client -> ServerCa.sslContext(aion.mongodb().url())
                .ifPresent(context ->
                        client.applyToSslSettings(tls -> tls.enabled(true).context(context)));
    }

    @Bean
    StoreDatabase storeDatabase(MongoClient client, MongoConnectionDetails address) {
        return new StoreDatabase(client, address.getConnectionString());
    }
}
