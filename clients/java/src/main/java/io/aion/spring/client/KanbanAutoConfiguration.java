package io.aion.spring.client;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiFunction;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration that turns an application into an AION microservice. It sets up a {@link MicroserviceClient}, the
 * {@link KanbanListener}, a health indicator and meters.
 *
 * <p>The client is configured from environment variables, unless the application or a test defines an
 * {@link InstanceEnvironment} bean. Without {@code AION_AMQP_URL} the client does not connect, so that the context can
 * load in a test.
 */
@AutoConfiguration
@EnableConfigurationProperties(MicroserviceProperties.class)
public class KanbanAutoConfiguration {

    static final String CLIENT_BEAN_NAME = "microserviceClient";

    /** A placeholder address that marks an application as running without AION. */
    private static final String NO_BROKER_URL = "amqp://without-aion.invalid";

    private static final String BOOT_4_HEALTH_INDICATOR = "org.springframework.boot.health.contributor.HealthIndicator";
    /** The maximum number of outgoing kanban that are kept in memory, for a test to inspect, when AION is absent. */
    private static final int MAX_UNSENT_KANBAN = 1_000;

    @Bean
    static ListenerDetector kanbanListeners(ConfigurableListableBeanFactory beans) {
        return new ListenerDetector(beans);
    }

    @Bean
    @ConditionalOnMissingBean
    InstanceEnvironment instanceEnvironment(ConfigurableEnvironment environment) {
        boolean isTest = TestIsolation.isRunningInTest();
        // A test sees no environment variables unless it opts in, so that it does not connect to a live pipeline.
        boolean useAllProperties =
                !isTest || environment.getProperty("aion.microservice.connect-in-tests", Boolean.class, false);
        PropertyResolver properties = useAllProperties ? environment : TestIsolation.propertiesForTest(environment);
        if (!StringUtils.hasText(properties.getProperty("AION_AMQP_URL"))) {
            String home = Path.of(System.getProperty("java.io.tmpdir"), "aion").toString();
            return InstanceEnvironment.of(
                    Map.of("AION_AMQP_URL", NO_BROKER_URL, "SERVICE_NAME", "test", "AION_HOME", home));
        }
        if (!isTest) {
            MicroserviceClient.endAtSecondSignal();
        }
        // Strip single quotes: Spring keeps the shell quoting when it imports variables from an aion.env file.
        return InstanceEnvironment.from(name -> properties.getProperty(name, "").replaceFirst("^'(.*)'$", "$1"));
    }

    static boolean isWithoutAion(InstanceEnvironment environment) {
        return environment.broker().uri().equals(NO_BROKER_URL);
    }

    /** Creates the hook that adds Jackson, tracing and transactions to the client's {@code send}. */
    @Bean
    SpringSendHook kanbanSending(InstanceEnvironment environment, BeanFactory beans) {
        return new SpringSendHook(
                new MetadataMapper(beans),
                new KanbanObservations(beans),
                isWithoutAion(environment) ? new LinkedBlockingQueue<>(MAX_UNSENT_KANBAN) : null);
    }

    @Bean
    KanbanTester kanbanTester(ListenerDetector listeners, SpringSendHook sending) {
        return new KanbanTester(listeners, sending);
    }

    /**
     * Creates the client. Spring closes it after the web server has stopped and the beans that use it are destroyed.
     */
    @Bean(CLIENT_BEAN_NAME)
    @ConditionalOnMissingBean(name = CLIENT_BEAN_NAME)
    @Fallback
    MicroserviceClient microserviceClient(InstanceEnvironment environment, SpringSendHook sending) {
        return isWithoutAion(environment)
                ? MicroserviceClient.unconnected(environment, sending)
                : MicroserviceClient.connect(environment, sending);
    }

    @Bean
    MicroserviceLifecycle microserviceLifecycle(
            MicroserviceClient client,
            ListenerDetector listeners,
            MicroserviceProperties properties,
            ConfigurableApplicationContext context) {
        return new MicroserviceLifecycle(client, listeners, properties, context);
    }

    /**
     * Reports UP if the client is connected, DOWN if it is not, and UNKNOWN if the application runs without AION. A
     * client with a listener counts as connected only while it consumes its queue.
     *
     * @param health creates the {@code Health} type of Spring Boot 3 or 4 from a status and details
     */
    private static <T> T health(MicroserviceClient client, BiFunction<String, Map<String, String>, T> health) {
        String queue = client.environment().queue();
        if (isWithoutAion(client.environment())) {
            return health.apply("UNKNOWN", Map.of("reason", "AION_AMQP_URL is not set"));
        }
        return client.isConnected()
                ? health.apply("UP", Map.of("queue", queue))
                : health.apply(
                        "DOWN",
                        Map.of("queue", queue, "reason", "RabbitMQ is unreachable, or the queue does not exist yet"));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = BOOT_4_HEALTH_INDICATOR)
    static class KanbanHealth {

        @Bean
        HealthIndicator kanbanHealthIndicator(MicroserviceClient client) {
            return () -> health(
                    client,
                    (status, details) ->
                            Health.status(status).withDetails(details).build());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnMissingClass(BOOT_4_HEALTH_INDICATOR)
    static class KanbanHealthOfBoot3 {

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator kanbanHealthIndicator(MicroserviceClient client) {
            return () -> health(
                    client,
                    (status, details) -> org.springframework.boot.actuate.health.Health.status(status)
                            .withDetails(details)
                            .build());
        }
    }

    /** Registers this instance's {@code aion.microservice.kanban.*} meters, and pushes all meters to AION. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class KanbanMeters {

        @Bean
        MeterBinder kanbanMeterBinder(MicroserviceClient client) {
            return new ClientMeters(client);
        }

        @Bean
        SmartInitializingSingleton kanbanMetricsPusher(BeanFactory beans, InstanceEnvironment environment) {
            return () -> beans.getBeanProvider(MeterRegistry.class).forEach(it -> MetricsPusher.start(it, environment));
        }
    }
}
