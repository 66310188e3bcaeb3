package io.aion.spring;

import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import java.time.Clock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Declares the beans that all services share. Each service imports this class. When several services run in one process
 * (all-in-one), the beans therefore exist only once.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AionProperties.class)
public class CommonConfiguration {

    @Bean
    static KnownProperties knownProperties() {
        return new KnownProperties();
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }

    @Bean
    BrokerAddress brokerAddress(AionProperties properties, AionHome home) {
        return new BrokerAddress(properties.rabbitmq().url(), new ClusterMarker(home)::isSet);
    }

    @Bean
    LogReaderFactory logReaderFactory(BrokerAddress address) {
        return LogReaderFactory.unshared(address);
    }

    @Bean
    AionHome aionHome(AionProperties properties) {
        return new AionHome(properties.home());
    }

    @Bean
    ProcessWatch processWatch(AionHome home) {
        return new ProcessWatch(home);
    }

    @Bean
    ApiToken apiToken(AionHome home) {
        return ApiToken.readOrCreate(home);
    }

    @Bean
    ApiGuard apiGuard(ApiToken token, AionProperties properties, ObjectProvider<OpenPath> openPaths) {
        return new ApiGuard(token, properties.api(), openPaths.stream().toList());
    }

    @Bean
    MeterRefresher meterRefresh(ObjectProvider<MeterSource> sources, AionProperties properties) {
        return new MeterRefresher(
                sources.orderedStream().toList(), properties.meters().every());
    }
}
