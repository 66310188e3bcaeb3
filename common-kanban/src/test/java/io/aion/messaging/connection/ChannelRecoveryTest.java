package io.aion.messaging.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.BrokerScene;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests aborting AMQP channels, and replacing them after a failure, on a real RabbitMQ. */
@OnRabbitMq
class ChannelRecoveryTest {

    private static final int ROUNDS = 100;
    private static final int CLOSERS = 4;

    /** The client library frees the channel number at the second abort, while RabbitMQ still handles the first. */
    @Test
    void concurrentAbortsOfAChannelKeepTheConnectionOpen() throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                Connection connection = host.connect();
                ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < ROUNDS; round++) {
                Channel channel = connection.createChannel();
                CyclicBarrier together = new CyclicBarrier(CLOSERS);
                List<Future<?>> closers = IntStream.range(0, CLOSERS)
                        .<Future<?>>mapToObj(closer -> pool.submit(() -> {
                            together.await();
                            BrokerConnection.abortChannel(channel);
                            // The new channel may reuse the number of the aborted one.
                            BrokerConnection.abortChannel(connection.createChannel());
                            return true;
                        }))
                        .toList();
                for (Future<?> closer : closers) {
                    closer.get();
                }
            }
            assertThat(connection.isOpen()).isTrue();
        }
    }

    /** The recovery thread must survive an {@code Error}, because no other thread opens channels. */
    @Test
    void recoveryOpensANewChannelAfterAnError() throws Exception {
        try (TestVirtualHost host = TestBroker.get().newVirtualHost();
                BrokerConnection connection = BrokerConnection.open(new BrokerAddress(host.amqp()), "test")) {
            List<Channel> channels = new CopyOnWriteArrayList<>();
            List<String> reasons = new CopyOnWriteArrayList<>();
            CountDownLatch thirdChannelInUse = new CountDownLatch(1);
            CountDownLatch stopped = new CountDownLatch(1);
            Backoff backoff = new Backoff(Duration.ofMillis(1), Duration.ofMillis(1), 2);
            ChannelRecovery recovery =
                    ChannelRecovery.start("test", connection, backoff, new ChannelRecovery.ChannelUser() {
                        @Override
                        public boolean useChannel(Channel channel, long epoch) throws InterruptedException {
                            channels.add(channel);
                            if (channels.size() < 3) {
                                throw new OutOfMemoryError("using it");
                            }
                            thirdChannelInUse.countDown();
                            stopped.await();
                            return true;
                        }

                        @Override
                        public void onChannelFailure(String reason) {
                            reasons.add(reason);
                            throw new OutOfMemoryError("saying so");
                        }
                    });
            assertThat(thirdChannelInUse.await(BrokerScene.SOON.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            recovery.stop();
            stopped.countDown();
            assertThat(reasons).containsExactly("using it", "using it");
            // The two channels whose use failed were closed.
            assertThat(channels.stream().map(Channel::isOpen)).containsExactly(false, false, true);
        }
    }
}
