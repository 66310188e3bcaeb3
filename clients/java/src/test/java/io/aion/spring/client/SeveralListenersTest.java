package io.aion.spring.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.client.testing.Simulation;
import io.aion.kanban.Kanban;
import io.aion.messaging.OutageException;
import io.aion.messaging.Work;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests the choice of a listener, typed state, and the exceptions that mean an outage (an unreachable remote system). A
 * kanban is a message, and its connection key is its routing key. {@code hand} and {@code handFrom(sender, ...)} pass
 * one to the listeners without RabbitMQ, and {@code givenUp} is the dead-letter reason.
 */
class SeveralListenersTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KanbanAutoConfiguration.class, JacksonAutoConfiguration.class));

    record Stock(int itemCount, BigDecimal unitPrice, Instant countedAt) {}

    record Line(int quantity) {}

    record Order(List<Line> lines) {}

    static class ByKey {
        @KanbanListener(connectionKey = "order")
        Kanban order(Work work) {
            if (work.timer().isEmpty()) {
                work.setTimer("expire", work.time().plusSeconds(5));
            }
            return Kanban.of(Map.of("by", "key", "names", work.state().names()));
        }
    }

    static class BySender {
        @KanbanListener(sender = "shop")
        Kanban shop() {
            return Kanban.of(Map.of("by", "sender"));
        }
    }

    static class ByBoth {
        @KanbanListener(connectionKey = "order", sender = "shop")
        Kanban both() {
            return Kanban.of(Map.of("by", "both"));
        }
    }

    static class Rest {
        @KanbanListener
        Kanban rest(Kanban kanban, Work work) {
            if (kanban.connectionKey().equals("postpone")) {
                work.setTimer("expire", work.time().plusSeconds(9));
            }
            return Kanban.of(Map.of("by", "rest"));
        }
    }

    record Scripted(Consumer<Work> action) {
        @KanbanListener
        void run(Order order, Work work) {
            action.accept(work);
        }
    }

    @Test
    void theMostSpecificListenerGetsTheKanban() {
        application
                .withUserConfiguration(ByKey.class, BySender.class, ByBoth.class, Rest.class)
                .run(context -> {
                    KanbanTester aion = context.getBean(KanbanTester.class);
                    assertThat(producers(aion.handFrom("shop", withKey("order")).outputs()))
                            .containsExactly("both");
                    assertThat(producers(aion.handFrom("erp", withKey("order")).outputs()))
                            .containsExactly("key");
                    assertThat(producers(aion.handFrom("shop", withKey("")).outputs()))
                            .containsExactly("sender");
                    assertThat(producers(aion.handFrom("erp", withKey("")).outputs()))
                            .containsExactly("rest");
                });
    }

    @Test
    void ambiguousListenersFailTheStartup() {
        application
                .withUserConfiguration(ByKey.class, BySender.class)
                .run(context -> assertThat(context.getStartupFailure())
                        .rootCause()
                        .hasMessageContainingAll("ByKey.order", "BySender.shop"));
    }

    @Test
    void aKanbanWithoutAListenerIsDeadLettered() {
        application
                .withUserConfiguration(ByKey.class)
                .run(context -> assertThat(context.getBean(KanbanTester.class)
                                .handFrom("erp", withKey("refund"))
                                .givenUp())
                        .contains("'refund'", "'erp'", "ByKey.order"));
    }

    @Test
    void aTimerGoesToTheListenerThatSetItLast() {
        application.withUserConfiguration(ByKey.class, Rest.class).run(context -> {
            Simulation run = new Simulation(context.getBean(KanbanTester.class).listener());
            // AION's record of the timer's listener must not show among the names in the state.
            assertThat(run.hand(withKey("order")).get(0).metadata()).containsEntry("names", List.of());
            assertThat(producers(run.advance(Duration.ofSeconds(10)))).containsExactly("key");
            assertThat(run.state().names()).isEmpty();
            // ByKey sets the timer "expire", and then Rest sets it again.
            run.hand(withKey("order"));
            run.hand(withKey("postpone"));
            assertThat(producers(run.advance(Duration.ofSeconds(10)))).containsExactly("rest");
        });
    }

    @Test
    void typedStateReturnsWhatWasWritten() {
        Stock stock = new Stock(3, new BigDecimal("19.90"), Instant.parse("2026-03-01T06:00:00.123456789Z"));
        withAction(work -> {
                    work.state().write("stock", stock);
                    work.state().set("count", work.state().read("count", int.class, 6) + 1);
                    assertThat(work.state().read("stock", Stock.class)).isEqualTo(stock);
                    assertThat(work.state().read("count", int.class)).isEqualTo(7);
                    // Reading an entry as the wrong type dead-letters the kanban.
                    work.state().read("count", Stock.class);
                })
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .run(context -> assertThat(context.getBean(KanbanTester.class).hand(Map.of()))
                        .satisfies(handling -> assertThat(handling.failure()).isNull())
                        .satisfies(handling -> assertThat(handling.givenUp()).contains("'count'", "Stock")));
    }

    @Test
    void aMissingFieldAndAWrongTypeHaveDifferentReasons() {
        withAction(work -> {}).run(context -> {
            KanbanTester aion = context.getBean(KanbanTester.class);
            assertThat(aion.hand(Map.of("lines", List.of(Map.of()))).givenUp())
                    .endsWith("lines[0].quantity is missing");
            assertThat(aion.hand(Map.of("lines", List.of(Map.of("quantity", "many"))))
                            .givenUp())
                    .endsWith("lines[0].quantity is not a valid int");
        });
    }

    @Test
    void onlyAListedCauseIsAnOutage() {
        ApplicationContextRunner failing = withAction(work -> {
            throw new UncheckedIOException(new ConnectException("refused"));
        });
        failing.run(context -> assertThat(
                        context.getBean(KanbanTester.class).hand(Map.of()).failure())
                .isInstanceOf(UncheckedIOException.class));
        // The cause, a ConnectException, is a SocketException. A listed class that does not exist is ignored.
        failing.withPropertyValues("aion.microservice.outage-exceptions=com.absent.Failure,java.net.SocketException")
                .run(context -> assertThat(context.getBean(KanbanTester.class)
                                .hand(Map.of())
                                .failure())
                        .isInstanceOf(OutageException.class)
                        .hasMessageContaining("refused"));
    }

    @Test
    void aNestedExceptionCanBeNamedAsInSourceCode() {
        application
                .withPropertyValues("aion.microservice.outage-exceptions=shop.Erp.Down,shop.Erp.Errors.Down")
                .run(context -> assertThat(
                                context.getBean(MicroserviceProperties.class).outageExceptions())
                        .containsExactly("shop.Erp$Down", "shop.Erp$Errors$Down"));
    }

    private ApplicationContextRunner withAction(Consumer<Work> action) {
        return application.withBean(Scripted.class, () -> new Scripted(action));
    }

    private static Kanban withKey(String connectionKey) {
        return Kanban.empty().withConnectionKey(connectionKey);
    }

    /** Returns the label of the listener that produced each output. */
    private static List<String> producers(List<Kanban> outputs) {
        return outputs.stream()
                .map(output -> String.valueOf(output.metadata().get("by")))
                .toList();
    }
}
