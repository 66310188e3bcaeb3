package io.aion.spring.client;

import io.aion.client.InstanceEnvironment;
import io.aion.client.MicroserviceClient;
import io.aion.messaging.Handler;
import io.aion.messaging.ReceiverSettings;
import io.aion.threads.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Starts the {@link KanbanListener} after all other beans, and stops it before them. Only receiving stops, so requests
 * and tasks that Spring stops later can still send kanban.
 */
final class MicroserviceLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(MicroserviceLifecycle.class);

    private final MicroserviceClient client;
    private final ListenerDetector listeners;
    private final MicroserviceProperties properties;
    private final ConfigurableApplicationContext context;
    private volatile boolean running;

    MicroserviceLifecycle(
            MicroserviceClient client,
            ListenerDetector listeners,
            MicroserviceProperties properties,
            ConfigurableApplicationContext context) {
        this.client = client;
        this.listeners = listeners;
        this.properties = properties;
        this.context = context;
    }

    @Override
    public void start() {
        Optional<Handler> listener = listeners.listener();
        running = true;
        // Take the environment from the context, because a test may have replaced the client with a mock.
        if (KanbanAutoConfiguration.isWithoutAion(context.getBean(InstanceEnvironment.class))) {
            LOG.warn("AION_AMQP_URL is not set, so this application receives and sends no kanban."
                    + " 'aionctl env SERVICE' prints the environment variables that connect it to a running pipeline."
                    + " In a test, those variables take effect only with aion.microservice.connect-in-tests=true");
            return;
        }
        for (String property : RedisPropertyConflicts.findAffectedProperties(context.getEnvironment())) {
            LOG.warn(
                    "the property {} takes its value from REDIS_HOST or REDIS_PORT, which AION sets to the address of AION's Redis. To connect to a different"
                            + " Redis, use other variable names, such as SPRING_DATA_REDIS_HOST under 'env' in services.yml",
                    property);
        }
        List<String> unknownTypes = properties.outageExceptions().stream()
                .flatMap(entry -> Stream.of(entry.split(">", -1)).map(String::strip))
                .distinct()
                .filter(name -> !ClassUtils.isPresent(name, context.getClassLoader()))
                .toList();
        if (!unknownTypes.isEmpty()) {
            LOG.info("these types of aion.microservice.outage-exceptions are not on the class path: {}", unknownTypes);
        }
        listener.ifPresent(this::startReceiving);
        // Keep the JVM alive with a non-daemon thread, because the RabbitMQ client's threads are daemons.
        new Thread(listener.isPresent() ? this::closeWhenIdle : this::awaitClose, "microservice").start();
    }

    private void startReceiving(Handler handler) {
        ReceiverSettings defaults = client.settings();
        // By default, leave Spring 2 s to close the other beans before AION kills the process.
        Duration stopWait = Objects.requireNonNullElse(
                properties.stopWait(), defaults.reader().stopWait().minusSeconds(2));
        client.receive(
                handler,
                defaults.withAttempts(properties.attempts(), properties.firstPause(), properties.longestPause())
                        .withReader(defaults.reader().withStopWait(stopWait)));
    }

    /** Shuts the application down when no kanban has arrived for {@code endWhenIdle}. Zero disables this. */
    private void closeWhenIdle() {
        if (properties.endWhenIdle().isZero()) {
            awaitClose();
            return;
        }
        try {
            client.awaitIdle(properties.endWhenIdle());
            if (running) {
                LOG.info("the microservice is exiting because it received no kanban for {}", properties.endWhenIdle());
                context.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitClose() {
        Threads.runUntilInterrupted(client::await);
    }

    @Override
    public void stop() {
        running = false;
        client.stopReceiving();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
