package io.aion.spring.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import io.aion.messaging.GiveUp;
import io.aion.messaging.Work;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Tests the Spring Boot starter on a real RabbitMQ. The application is instance 1 of the microservice "watch". Its
 * output kanban (messages) arrive in the queue "out" with the routing key "key.instance", and its dead letters in the
 * queue "dead".
 */
@OnRabbitMq
class StarterTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String QUEUE = Names.beforeQueue("watch", 1);

    private final TestVirtualHost host = TestBroker.get().newVirtualHost();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class))
            .withBean(InstanceEnvironment.class, this::environment)
            .withBean(MeterRegistry.class, SimpleMeterRegistry::new);
    private Connection connection;
    private Channel channel;

    @BeforeEach
    void topology() throws Exception {
        connection = host.connect();
        channel = Objects.requireNonNull(connection.createChannel());
        channel.queueDeclare(
                QUEUE, true, false, false, Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
        channel.exchangeDeclare(Names.afterExchange("watch"), "topic", true);
        channel.exchangeDeclare(Names.DEAD, "fanout", true);
        for (String queue : List.of("out", "dead")) {
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        }
        channel.queueBind("out", Names.afterExchange("watch"), "#");
        channel.queueBind("dead", Names.DEAD, "");
    }

    @AfterEach
    void end() throws Exception {
        connection.close();
        host.close();
    }

    @Test
    void listenersReturnValueIsPublishedAndHealthAndMetricsAreReported() {
        application.withUserConfiguration(Watch.class).run(context -> {
            publishInput("k1", 0.5);
            publishInput("k2", 0.93);
            GetResponse first = awaitMessage("out");
            GetResponse second = awaitMessage("out");
            assertThat(first.getEnvelope().getRoutingKey()).isEqualTo("default.1");
            assertThat(second.getEnvelope().getRoutingKey()).isEqualTo("alert.1");
            // An output's id derives from its input's id, the service, the instance and the output's index.
            assertThat(second.getProps().getMessageId()).isEqualTo(KanbanId.derive("k2", "watch", 1, 0));
            assertThat(KanbanCodec.fromJson(second.getBody()).metadata())
                    .containsEntry("load", 0.93)
                    .containsEntry("about", "k2");

            HealthIndicator health = context.getBean(HealthIndicator.class);
            assertThat(Objects.requireNonNull(health.health()).getStatus()).isEqualTo(Status.UP);
            MeterRegistry meters = context.getBean(MeterRegistry.class);
            context.getBean(MeterBinder.class).bindTo(meters);
            await().atMost(TIMEOUT)
                    .until(() -> meters.get("aion.microservice.kanban.handled")
                                    .functionCounter()
                                    .count()
                            == 2);
            // "In hand" counts the kanban that are received but not yet acknowledged.
            assertThat(meters.get("aion.microservice.kanban.in.hand").gauge().value())
                    .isZero();
        });
    }

    @Test
    void aRecordGetsAllDigitsThatWereSent() {
        application
                .withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
                .withBean(Prices.class)
                .run(_ -> {
                    String prices = "\"net\":19.90,\"gross\":12345678901234567.891";
                    // The prices as plain JSON, as a kanban's metadata, and beside a member that is named like a kanban
                    // field. A decimal with more digits than a double holds is output as a string.
                    for (String body : List.of("{%s}", "{\"metadata\":{%s}}", "{\"startAt\":6,%s}")) {
                        channel.basicPublish(
                                "", QUEUE, null, body.formatted(prices).getBytes(StandardCharsets.UTF_8));
                        assertThat(new String(awaitMessage("out").getBody(), StandardCharsets.UTF_8))
                                .contains("{\"net\":19.90,\"gross\":\"12345678901234567.891\"}");
                    }
                });
    }

    @Test
    void giveUpDeadLettersTheKanbanWithItsReason() {
        application.withUserConfiguration(Refuses.class).run(_ -> {
            publishInput("k1", 1);
            assertThat(String.valueOf(
                            awaitMessage("dead").getProps().getHeaders().get("aion-dead-reason")))
                    .isEqualTo("no such machine");
        });
    }

    @Test
    void attemptsAreAsConfigured() {
        application
                .withUserConfiguration(Fails.class)
                .withPropertyValues("aion.microservice.attempts=2", "aion.microservice.first-pause=1ms")
                .run(_ -> {
                    publishInput("k1", 1);
                    assertThat(String.valueOf(
                                    awaitMessage("dead").getProps().getHeaders().get("aion-dead-reason")))
                            .contains("failed 2 times")
                            .contains("not today");
                });
    }

    @Test
    void kanbanInProgressIsFinishedAtShutdown() throws Exception {
        Slow slow = new Slow();
        application.withBean(Slow.class, () -> slow).run(_ -> {
            publishInput("k1", 1);
            publishInput("k2", 1);
            slow.entered.await();
            Thread.ofVirtual().start(slow.release::countDown);
        });
        assertThat(awaitMessage("out").getEnvelope().getRoutingKey()).isEqualTo("default.1");
        // "k2" stays queued, unless the listener got to it before the shutdown.
        assertThat(host.countMessages(QUEUE)).isEqualTo(slow.calls == 1 ? 1 : 0);
    }

    @Test
    void theWaitForTheListenerEndsBeforeTheStopTimeout() {
        Slow slow = new Slow();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class))
                .withPropertyValues(
                        "AION_AMQP_URL=" + host.amqp(),
                        "SERVICE_NAME=watch",
                        "AION_HOME=/nowhere",
                        "AION_STOP_SECONDS=3")
                .withBean(Slow.class, () -> slow)
                .run(context -> {
                    publishInput("k1", 1);
                    slow.entered.await();
                    long start = System.nanoTime();
                    context.stop();
                    // The wait is 2 s shorter than the stop timeout. Without the variable, it is 8 s.
                    assertThat(Duration.ofNanos(System.nanoTime() - start))
                            .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(7));
                    slow.release.countDown();
                });
    }

    @Test
    void applicationEndsWhenIdleIfConfigured() throws Exception {
        publishInput("k1", 0.5);
        application
                .withUserConfiguration(Watch.class)
                .withPropertyValues("aion.microservice.end-when-idle=3s")
                .run(context -> {
                    awaitMessage("out");
                    await().atMost(TIMEOUT)
                            .until(() -> !context.getSourceApplicationContext().isActive());
                });
    }

    @Test
    void applicationWithoutAListenerCanSend() {
        application.run(context -> {
            context.getBean(MicroserviceClient.class)
                    .send(Kanban.of(Map.of("load", 1)))
                    .get();
            assertThat(awaitMessage("out").getEnvelope().getRoutingKey()).isEqualTo("default.1");
        });
    }

    @Test
    void aTaskCanStillSendAfterTheListenerHasStopped() {
        CountDownLatch destroying = new CountDownLatch(1);
        ThreadPoolTaskExecutor tasks = new ThreadPoolTaskExecutor() {
            @Override
            public void destroy() {
                destroying.countDown();
                super.destroy();
            }
        };
        tasks.setWaitForTasksToCompleteOnShutdown(true);
        tasks.setAwaitTerminationMillis(TIMEOUT.toMillis());
        application
                .withBean(ThreadPoolTaskExecutor.class, () -> tasks)
                .withUserConfiguration(Watch.class)
                .run(context -> {
                    MicroserviceClient client = context.getBean(MicroserviceClient.class);
                    await().atMost(TIMEOUT).until(client::isConnected);
                    // The task sends only once the shutdown has reached its executor.
                    var _ = tasks.submit(() -> {
                        destroying.await();
                        return client.send(Kanban.of(Map.of("listening", client.isConnected())));
                    });
                });
        assertThat(KanbanCodec.fromJson(awaitMessage("out").getBody()).metadata())
                .containsEntry("listening", false);
    }

    @Test
    void invalidListenersAndSettingsFailTheStartupWithAReason() {
        application
                .withUserConfiguration(Watch.class, Refuses.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContaining("there are 2 methods with @KanbanListener")
                        .hasMessageContaining("Watch.watch")
                        .hasMessageContaining("Refuses.refuse"));
        application
                .withUserConfiguration(Wrong.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContaining("Wrong.wrong has a parameter of type java.lang.String"));
        application
                .withPropertyValues("aion.microservice.attempts=0")
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContaining("aion.microservice.attempts must be at least 1"));
    }

    @Test
    void testContextConnectsOnlyIfConfiguredExplicitly(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("aion.env"), "SERVICE_NAME='watch'\nAION_AMQP_URL=" + host.amqp());
        String imported = "spring.config.import=file:" + file + "[.properties]";
        Map<String, Object> variables = Map.of("AION_AMQP_URL", host.amqp(), "SERVICE_NAME", "watch");
        ApplicationContextRunner exported = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class))
                .withUserConfiguration(Watch.class)
                .withPropertyValues("AION_HOME=" + folder)
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables)))
                .withInitializer(new ConfigDataApplicationContextInitializer());
        // Environment variables and system properties alone must not make a test connect, so it has no receive
        // statistics.
        for (var unasked : List.of(exported, exported.withSystemProperties(imported))) {
            unasked.run(context -> assertThat(
                            context.getBean(MicroserviceClient.class).received())
                    .isEmpty());
        }
        // The test's own properties do: the switch, an imported file, or the address.
        for (var asking : List.of(
                exported.withPropertyValues("aion.microservice.connect-in-tests=true"),
                exported.withPropertyValues(imported),
                exported.withPropertyValues("AION_AMQP_URL=" + host.amqp(), "SERVICE_NAME=watch"))) {
            asking.run(_ -> {
                publishInput("k1", 0.93);
                assertThat(awaitMessage("out").getEnvelope().getRoutingKey()).isEqualTo("alert.1");
            });
        }
    }

    @Test
    void traceContextPropagatesThroughSendToTheListener() {
        Propagation tracer = new Propagation();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(tracer);
        application
                .withBean(ObservationRegistry.class, () -> registry)
                .withUserConfiguration(Watch.class)
                .run(context -> {
                    MicroserviceClient client = context.getBean(MicroserviceClient.class);
                    Kanban kanban = Kanban.of(Map.of("load", 0.5));
                    // Outside an observation, there is no trace to propagate.
                    client.send(kanban).get();
                    assertThat(awaitMessage("out").getProps().getHeaders()).doesNotContainKey("traceparent");

                    Observation.createNotStarted("request", registry)
                            .observeChecked(() -> client.send(kanban).get());
                    GetResponse sent = awaitMessage("out");
                    // Feeds the traced output back in as the listener's input.
                    channel.basicPublish("", QUEUE, sent.getProps(), sent.getBody());
                    assertThat(awaitMessage("out").getProps().getHeaders().get("traceparent"))
                            .asString()
                            .startsWith(Propagation.TRACE);
                    assertThat(tracer.received).startsWith(Propagation.TRACE);
                });
    }

    /** Uses the carriers as the handlers of Micrometer Tracing do. */
    private static final class Propagation implements ObservationHandler<Observation.Context> {
        static final String TRACE = "00-" + "ab".repeat(16);
        volatile String received = "";

        @Override
        @SuppressWarnings({"unchecked", "rawtypes"})
        public void onStart(Observation.Context context) {
            if (context instanceof SenderContext sender) {
                sender.getSetter().set(sender.getCarrier(), "traceparent", TRACE + "-0123456789abcdef-01");
            } else if (context instanceof ReceiverContext receiver) {
                received = String.valueOf(
                        receiver.getGetter().get(Objects.requireNonNull(receiver.getCarrier()), "traceparent"));
            }
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }
    }

    private InstanceEnvironment environment() {
        return InstanceEnvironment.of(
                Map.of("AION_AMQP_URL", host.amqp(), "SERVICE_NAME", "watch", "AION_HOME", "/nowhere"));
    }

    private void publishInput(String id, double load) throws Exception {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                .messageId(id)
                .deliveryMode(2)
                .build();
        channel.basicPublish("", QUEUE, properties, KanbanCodec.toJson(Kanban.of(Map.of("load", load))));
    }

    private GetResponse awaitMessage(String queue) {
        return await().atMost(TIMEOUT).until(() -> channel.basicGet(queue, true), Objects::nonNull);
    }

    @Configuration(proxyBeanMethods = false)
    static class Watch {
        @KanbanListener
        Kanban watch(Kanban kanban) {
            double load = (double) Objects.requireNonNull(kanban.metadata().get("load"));
            return Kanban.of(Map.of("load", load, "about", MDC.get("kanban")))
                    .withConnectionKey(load > 0.8 ? "alert" : "");
        }
    }

    static final class Prices {
        record Price(BigDecimal net, BigDecimal gross) {}

        @KanbanListener
        Price pass(Price price) {
            return price;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Refuses {
        @KanbanListener
        void refuse(Kanban kanban, Work work) {
            throw new GiveUp("no such machine");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Fails {
        @KanbanListener
        List<Kanban> fail(Kanban kanban) {
            throw new IllegalStateException("not today");
        }

        @Bean
        String other() {
            return "";
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Wrong {
        @KanbanListener
        void wrong(String text) {}
    }

    static final class Slow {
        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch release = new CountDownLatch(1);
        private int calls;

        @KanbanListener
        List<Kanban> handle(Kanban kanban) throws InterruptedException {
            calls++;
            entered.countDown();
            release.await();
            return List.of(kanban);
        }
    }
}
