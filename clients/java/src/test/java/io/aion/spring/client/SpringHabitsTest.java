package io.aion.spring.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.aion.client.MicroserviceClient;
import io.aion.client.testing.Handling;
import io.aion.client.testing.Simulation;
import io.aion.kanban.Kanban;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.Work;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.UrlResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;

/**
 * Tests that listeners for kanban (messages) work with Spring's Jackson settings, validation and transactions, without
 * a running AION. {@code KanbanTester.hand} passes a message to the listener, {@code givenUp} is the dead-letter
 * reason, and {@code sent} drains what the client has sent. clients/java/guide/run also runs this class on Spring Boot
 * 3.5 and Java 17.
 */
class SpringHabitsTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(Stream.of(
                            KanbanAutoConfiguration.class.getName(),
                            "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration",
                            "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
                            "org.springframework.boot.autoconfigure.validation.ValidationAutoConfiguration",
                            "org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration")
                    .filter(name -> ClassUtils.isPresent(name, null))
                    .map(name -> ClassUtils.resolveClassName(name, null))
                    .toArray(Class<?>[]::new)))
            .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE");

    record Line(@Positive int count, BigDecimal unitPrice) {}

    record Order(UUID id, Instant at, List<@Valid Line> lines) {}

    record Login(String userName, @JsonIgnore String password, float share, byte[] key) {}

    @Test
    void recordsKeepTheirValues() {
        Order order = new Order(
                UUID.randomUUID(),
                Instant.parse("2026-03-01T06:00:00.123456789Z"),
                List.of(new Line(1, new BigDecimal("19.90")), new Line(2, new BigDecimal("12345678901234567.891"))));
        application.withBean(Echo.class).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            Kanban output = aion.hand(order).outputs().get(0);
            assertThat(aion.read(output, Order.class)).isEqualTo(order);
            // A decimal with more digits than a double holds is sent as a string.
            assertThat(output.metadata())
                    .containsEntry("id", order.id().toString())
                    .containsEntry("at", "2026-03-01T06:00:00.123456789Z")
                    .containsEntry(
                            "lines",
                            List.of(
                                    Map.of("count", 1L, "unit_price", new BigDecimal("19.90")),
                                    Map.of("count", 2L, "unit_price", "12345678901234567.891")));
        });
    }

    @Test
    void invalidKanbanIsDeadLetteredAndItsFieldIsNamed() {
        application.withBean(Echo.class).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            // 5.0 is accepted as an int, whereas 0 violates @Positive.
            assertThat(aion.hand(orderWithCount(5.0)).handled()).isTrue();
            assertThat(aion.hand(orderWithCount(0)).givenUp())
                    .startsWith("the kanban's metadata are not valid: lines[0].count ");
            // None of these is an int. The reason must not quote the value.
            for (Object wrong : List.of(1.5, "secret", 1L << 40, List.of())) {
                assertThat(aion.hand(orderWithCount(wrong)).givenUp())
                        .startsWith("the kanban's metadata do not match the listener's parameter: lines[0].count ")
                        .doesNotContain("secret");
            }
            assertThat(aion.hand(Map.of("lines", List.of(Map.of()))).givenUp())
                    .startsWith("the kanban's metadata do not match the listener's parameter: lines[0].count ");
            assertThat(aion.hand(Map.of("at", "today")).givenUp()).endsWith("at is not a valid Instant");
        });
    }

    @Test
    void everyOutputPathUsesTheApplicationsJacksonSettings() {
        application.withBean(EveryWay.class).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            // Snake case, no password, and the key in Base64.
            Map<String, Object> login = Map.of("user_name", "ada", "share", 0.1, "key", "AQ==");
            Handling handling = aion.hand(Map.of());
            assertThat(handling.outputs())
                    .extracting(Kanban::metadata)
                    .containsExactly(Map.of("inner", List.of(login)), login, login);
            assertThat(handling.outputs().get(2).connectionKey()).isEqualTo("alert");
            assertThat(aion.sent()).extracting(Kanban::metadata).containsExactly(login);
            assertThat(aion.sent()).isEmpty();
        });
    }

    @Test
    void lazyListenerIsFoundAndATimerCallPassesNullForTheRecord() {
        application
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .withBean(Timed.class)
                .run(context -> {
                    Simulation run =
                            new Simulation(context.getBean(KanbanTester.class).listener());
                    assertThat(run.hand(Kanban.of(Map.of("count", 1)))).isEmpty();
                    assertThat(run.advance(Duration.ofSeconds(1))).hasSize(1);
                });
    }

    @Test
    void refusedOutputRollsBackTheListenersTransaction() {
        application.withUserConfiguration(Database.class).withBean(Stores.class).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            assertThat(aion.hand(Map.of("count", 1)).outputs()).hasSize(1);
            // The output has that many characters, which exceeds the size limit.
            assertThat(aion.hand(Map.of("count", 2_000_000)).givenUp()).contains("refused");
            assertThat(context.getBean(JdbcTemplate.class).queryForList("select n from counts", Integer.class))
                    .containsExactly(1);
        });
    }

    @Test
    void sendIsDeferredUntilTheCommit() {
        application.withUserConfiguration(Database.class).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            MicroserviceClient client = context.getBean(MicroserviceClient.class);
            TransactionTemplate transaction =
                    new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            TransactionTemplate nested = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

            transaction.executeWithoutResult(status -> {
                assertThat(send(client, "kept")).isDone();
                nested.executeWithoutResult(inner -> {
                    send(client, "undone");
                    inner.setRollbackOnly();
                });
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        send(client, "from a callback");
                    }
                });
                assertThat(aion.sent()).isEmpty();
            });
            assertThat(aion.sent())
                    .extracting(one -> one.metadata().get("v"))
                    .containsExactly("kept", "from a callback");

            assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                        send(client, "rolled back");
                        // JSON has no NaN, so this send throws and rolls the transaction back.
                        send(client, Double.NaN);
                    }))
                    .isInstanceOf(KanbanRefused.class);
            assertThat(aion.sent()).isEmpty();
        });
    }

    @Test
    void healthIsNotUpWithoutAion() {
        application.run(context -> {
            Object health = ReflectionTestUtils.invokeMethod(context.getBean("kanbanHealthIndicator"), "health");
            assertThat(String.valueOf(health)).contains("UNKNOWN", "AION_AMQP_URL");
        });
    }

    @Test
    void unusableListenerFailsTheStartup() {
        application
                .withBean(Later.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContaining("returns java.util.concurrent.CompletableFuture"));
        // Echo uses @Valid, but this application has no validator.
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class))
                .withBean(Echo.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContaining("add spring-boot-starter-validation"));
    }

    @Test
    void anIdeFindsTheProperties() throws Exception {
        assertThat(Collections.list(
                        getClass().getClassLoader().getResources("META-INF/spring-configuration-metadata.json")))
                .anySatisfy(file -> assertThat(new UrlResource(file).getContentAsString(StandardCharsets.UTF_8))
                        .contains("aion.microservice.end-when-idle", "how often the listener is called"));
    }

    private static Map<String, Object> orderWithCount(Object count) {
        return Map.of("lines", List.of(Map.of("count", count)));
    }

    private static CompletableFuture<Void> send(MicroserviceClient client, Object value) {
        try {
            return client.send(Kanban.of(Map.of("v", value)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static class Echo {
        @KanbanListener
        Order echo(@Valid Order order) {
            return order;
        }
    }

    record EveryWay(MicroserviceClient client) {
        @KanbanListener
        List<Object> handle(Work work) throws InterruptedException {
            Login login = new Login("ada", "secret", 0.1f, new byte[] {1});
            client.send(Kanban.from(login));
            work.finish(Kanban.of(Map.of("inner", List.of(login))));
            return List.of(login, Kanban.from(login).withConnectionKey("alert"));
        }
    }

    static class Timed {
        @KanbanListener
        void handle(@Valid @Nullable Line line, Work work) {
            if (line == null) {
                work.finish(Kanban.empty());
            } else {
                work.setTimer("close", work.time().plusSeconds(line.count()));
            }
        }
    }

    static class Later {
        @KanbanListener
        CompletableFuture<Line> handle(Line line) {
            return CompletableFuture.completedFuture(line);
        }
    }

    static class Stores {
        private final JdbcTemplate jdbc;

        Stores(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @KanbanListener
        @Transactional
        Map<String, String> store(Line line) {
            jdbc.update("insert into counts values (?)", line.count());
            return Map.of("text", "x".repeat(line.count()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class Database {
        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder()
                    .setType(EmbeddedDatabaseType.H2)
                    .generateUniqueName(true)
                    .build();
        }

        @Bean
        JdbcTemplate jdbc(DataSource source) {
            JdbcTemplate jdbc = new JdbcTemplate(source);
            jdbc.execute("create table counts (n int)");
            return jdbc;
        }

        @Bean
        PlatformTransactionManager transactions(DataSource source) {
            return new DataSourceTransactionManager(source);
        }
    }
}
