package io.aion.spring.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import tools.jackson.databind.JsonNode;

/**
 * Checks that each common way to write a Spring bean either works as a listener for kanban (messages) or fails the
 * startup with a reason. {@code KanbanTester.hand} passes a message to the listener without RabbitMQ, and
 * {@code givenUp} is the dead-letter reason.
 */
class ListenerIdiomsTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class, JacksonAutoConfiguration.class));

    record Part(@Positive int n) {}

    @Test
    void interfaceAnnotationsApplyEvenWithTwoValidators() {
        application
                .withBean(Implementing.class)
                .withBean("validator", LocalValidatorFactoryBean.class)
                .withBean("mvcValidator", LocalValidatorFactoryBean.class)
                .run(context -> {
                    assertThat(outputs(context, new Part(1))).containsExactly(Map.of("n", 1L));
                    assertThat(context.getBean(KanbanTester.class)
                                    .hand(new Part(0))
                                    .givenUp())
                            .contains("not valid: n ");
                });
    }

    @Test
    void scopedBeanListensAndItsOutputHasTheFlushedValues() {
        SimpleThreadScope scope = new SimpleThreadScope();
        application
                .withInitializer(context -> context.getBeanFactory().registerScope("refresh", scope))
                .withUserConfiguration(SpringHabitsTest.Database.class, Refreshed.class)
                .run(context -> {
                    assertThat(outputs(context, Map.of())).containsExactly(Map.of("version", 1L));
                    assertThat(outputs(context, Map.of())).containsExactly(Map.of("version", 2L));
                    // Simulates a refresh, which discards the scoped bean.
                    List.of(context.getBeanDefinitionNames()).forEach(scope::remove);
                    assertThat(outputs(context, Map.of())).containsExactly(Map.of("version", 1L));
                });
    }

    @Test
    void inactiveScopeOrAsyncFailsTheStartup() {
        // Each listener with a part of its error message. The scope "refresh" is not registered here.
        Map.of(Refreshed.class, "refresh", AsyncListener.class, "remove @Async")
                .forEach((listener, cause) -> application
                        .withUserConfiguration(listener)
                        .run(context -> assertThat(context.getStartupFailure())
                                .rootCause()
                                .hasMessageContaining(cause)));
    }

    @Test
    void onlyAnArrayNodeProducesSeveralOutputs() {
        Map<String, Object> tree = Map.of("order", Map.of("id", 1L), "buyer", Map.of("id", 2L));
        application.withBean(Tree.class).run(context -> {
            assertThat(outputs(context, Map.of("it", tree))).containsExactly(tree);
            assertThat(outputs(context, Map.of("it", List.of(tree, tree)))).containsExactly(tree, tree);
            // The listener returns the field "it", and a bare number is not a valid output.
            assertThat(context.getBean(KanbanTester.class).hand(Map.of("it", 1)).givenUp())
                    .contains("JSON object");
        });
    }

    @Test
    void propertiesAffectedByAionsRedisVariablesAreFoundUnlessOverridden() {
        // AION sets REDIS_HOST and REDIS_PORT to its own cache, which redirects the properties that use them. Spring
        // also binds REDIS_HOST to redis.host. The port is safe, because SPRING_DATA_REDIS_PORT overrides it.
        MockEnvironment environment = new MockEnvironment()
                .withProperty("spring.data.redis.host", "${REDIS_HOST:localhost}")
                .withProperty("spring.data.redis.port", "${REDIS_PORT}")
                .withProperty("redis.host", "sessions")
                .withProperty("other.host", "${REDIS_HOST_OF_SHOP}");
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "variables", Map.of("REDIS_HOST", "cache", "SPRING_DATA_REDIS_PORT", "6380")));

        assertThat(RedisPropertyConflicts.findAffectedProperties(environment))
                .containsExactlyInAnyOrder("spring.data.redis.host", "redis.host");
    }

    private static List<Object> outputs(ApplicationContext context, Object input) {
        return context.getBean(KanbanTester.class).hand(input).outputs().stream()
                .<Object>map(Kanban::metadata)
                .toList();
    }

    interface Api<T> {
        @KanbanListener
        T on(@Valid T part);
    }

    static class Implementing implements Api<Part> {
        @Override
        public Part on(Part part) {
            return part;
        }
    }

    /** Returns an entity whose version is set only when the transaction is flushed, as with JPA. */
    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Refreshed {
        private int version;

        @KanbanListener
        @Transactional
        Map<String, Integer> on() {
            Map<String, Integer> entity = new HashMap<>();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void flush() {
                    entity.put("version", ++version);
                }
            });
            return entity;
        }
    }

    @EnableAsync
    static class AsyncListener {
        @KanbanListener
        @Async
        void on(Part part) {}
    }

    static class Tree {
        @KanbanListener
        JsonNode on(JsonNode tree) {
            return tree.path("it");
        }
    }
}
