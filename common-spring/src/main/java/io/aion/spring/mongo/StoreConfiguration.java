package io.aion.spring.mongo;

import com.mongodb.ConnectionString;
import com.mongodb.client.MongoClient;
import io.aion.spring.AionProperties;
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
        ConnectionString url = new ConnectionString(aion.mongodb().url());
        return () -> url;
    }

    @Bean
    MongoClientSettingsBuilderCustomizer storeClientSettings(List<StoreTimeouts> timeouts, Environment environment) {
        return client -> StoreDatabase.configure(
                        client, timeouts.stream().reduce(StoreTimeouts::max).orElseThrow())
                .applicationName(environment.getProperty("spring.application.name"));
    }

    @Bean
    StoreDatabase storeDatabase(MongoClient client, MongoConnectionDetails address) {
        return new StoreDatabase(client, address.getConnectionString());
    }
}
