package io.aion.spring.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests leader election by simulating three brokers that compete for one lease; a broker "acts" while it considers
 * itself the leader. Requests and responses are delayed or lost, processes pause, machines sleep and clocks are set.
 * Time is in milliseconds, and each step of a request is a separate event.
 */
class OnlyOneActsPropertyTest {

    /** How long a lease must be unchanged before another broker may take it. */
    private static final Duration DURATION = Duration.ofSeconds(15);
    /** How long the leader may act after it sent its last successful renewal. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final int WORLDS = 200;
    private static final long END = 600_000;

    @Test
    void atMostOneBrokerLeadsAndExactlyOneAfterFaultsEnd() {
        long seed = Long.getLong("aion.seed", System.nanoTime());
        int termsStarted = 0;
        for (int i = 0; i < WORLDS; i++) {
            World world = new World(new Random(seed + i), DEADLINE);
            world.run();
            assertThat(world.momentsWithTwoLeaders)
                    .as("moments with two leaders, -Daion.seed=%d", seed + i)
                    .isZero();
            assertThat(world.acting())
                    .as("leaders after a minute without faults, -Daion.seed=%d", seed + i)
                    .isEqualTo(1);
            termsStarted += world.termsStarted();
        }
        // A term is one period of leadership. The faults must have caused enough changes of leader.
        assertThat(termsStarted).as("terms started, -Daion.seed=%d", seed).isGreaterThan(WORLDS * 2);
    }

    /** Proves that the simulation can detect two leaders. */
    @Test
    void simulationDetectsADeadlineLongerThanTheLease() {
        int momentsWithTwoLeaders = 0;
        for (int i = 0; i < WORLDS; i++) {
            World world = new World(new Random(i), Duration.ofSeconds(40));
            world.run();
            momentsWithTwoLeaders += world.momentsWithTwoLeaders;
        }
        assertThat(momentsWithTwoLeaders).isPositive();
    }

    private record Event(long at, long order, Runnable action) {}

    /** One simulation run. */
    private static final class World {
        private final Random random;
        private final Duration deadline;
        private final PriorityQueue<Event> events = new PriorityQueue<>((one, other) ->
                one.at != other.at ? Long.compare(one.at, other.at) : Long.compare(one.order, other.order));
        private final List<Broker> brokers = new ArrayList<>();
        private long now;
        private long order;
        private int momentsWithTwoLeaders;
        /** The lease consists of its holder and a version that counts the writes. */
        private String holder = "";

        private int version;

        /** A run either suspends machines or sets clocks. With both at once, neither clock would be reliable. */
        private final boolean sleeps;

        World(Random random, Duration deadline) {
            this.random = random;
            this.sleeps = random.nextBoolean();
            this.deadline = deadline;
            for (int i = 0; i < 3; i++) {
                brokers.add(new Broker("broker-" + i));
            }
        }

        void run() {
            brokers.forEach(broker -> schedule(random.nextInt(2_000), broker::poll));
            brokers.forEach(broker -> schedule(random.nextInt(20_000), () -> injectFault(broker)));
            for (Event next = events.poll(); next != null && next.at <= END; next = events.poll()) {
                now = next.at;
                momentsWithTwoLeaders += acting() > 1 ? 1 : 0;
                next.action.run();
                momentsWithTwoLeaders += acting() > 1 ? 1 : 0;
            }
            now = END;
        }

        /** No faults occur in the last minute. */
        private boolean isFaultFree() {
            return now > END - 60_000;
        }

        private void injectFault(Broker broker) {
            if (!isFaultFree()) {
                int pause = random.nextInt(40_000);
                switch (random.nextInt(3)) {
                    case 0 -> {
                        if (!sleeps) {
                            broker.wallOffset += random.nextInt(120_000) - 60_000;
                        }
                    }
                    case 1 -> {
                        // While a machine sleeps, only its wall clock advances.
                        broker.monotonicOffset -=
                                sleeps ? Math.max(0, now + pause - Math.max(now, broker.pausedUntil)) : 0;
                        broker.pausedUntil = Math.max(broker.pausedUntil, now + pause);
                    }
                    default -> broker.disconnectedUntil = now + random.nextInt(60_000);
                }
            }
            schedule(random.nextInt(40_000), () -> injectFault(broker));
        }

        private void schedule(long pause, Runnable action) {
            events.add(new Event(now + pause, order++, action));
        }

        /** Counts the brokers that could act now, including those whose pause has just ended. */
        private int acting() {
            return (int) brokers.stream().filter(Broker::acts).count();
        }

        private int termsStarted() {
            return brokers.stream()
                    .mapToInt(broker -> (int) broker.heldLease.term())
                    .sum();
        }

        private final class Broker {
            private final String name;
            private long wallOffset;
            private long monotonicOffset;
            private long pausedUntil;
            private long disconnectedUntil;
            private HeldLease heldLease;
            private ObservedLease observedLease;

            Broker(String name) {
                this.name = name;
                this.heldLease = HeldLease.initial(moment());
                this.observedLease = new ObservedLease("", moment());
            }

            private ClockReading moment() {
                // A sleep is subtracted when it starts. That is safe, because the broker does nothing until it ends.
                return new ClockReading(
                        Duration.ofMillis(now + monotonicOffset).toNanos(), Instant.EPOCH.plusMillis(now + wallOffset));
            }

            private boolean acts() {
                return now >= pausedUntil && heldLease.termAt(moment(), deadline) != Leadership.NO_TERM;
            }

            /** Runs the action after a network delay. If the message is lost, the broker polls again instead. */
            private void transmit(Runnable arrives) {
                boolean lost = now < disconnectedUntil || (!isFaultFree() && random.nextInt(20) == 0);
                if (lost) {
                    schedule(3_000, this::poll);
                } else {
                    schedule(random.nextInt(isFaultFree() ? 50 : 2_000), arrives);
                }
            }

            private void whenAwake(Runnable action) {
                if (now < pausedUntil) {
                    schedule(pausedUntil - now, () -> whenAwake(action));
                } else {
                    action.run();
                }
            }

            private void poll() {
                whenAwake(() -> transmit(() -> {
                    String seenHolder = holder;
                    int seenVersion = version;
                    transmit(() -> whenAwake(() -> decide(seenHolder, seenVersion)));
                }));
            }

            private void decide(String seenHolder, int seenVersion) {
                observedLease = observedLease.observe(seenVersion, moment());
                boolean ours = seenHolder.equals(name);
                if (!ours) {
                    heldLease = heldLease.afterLoss();
                }
                boolean free =
                        seenHolder.isEmpty() || observedLease.age(moment()).compareTo(DURATION) > 0;
                if (!ours && !free) {
                    schedule(800 + random.nextInt(1_000), this::poll);
                    return;
                }
                ClockReading asked = moment();
                transmit(() -> {
                    boolean writeSucceeded = version == seenVersion;
                    if (writeSucceeded) {
                        holder = name;
                        version++;
                    }
                    transmit(() -> whenAwake(() -> {
                        if (writeSucceeded) {
                            heldLease = heldLease.afterRenewal(asked, moment(), deadline);
                        }
                        schedule(2_000, this::poll);
                    }));
                });
            }
        }
    }
}
