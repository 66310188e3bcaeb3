package io.aion.status.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.cache.CacheSettings;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.BrokerAddress;
import io.aion.routes.InstanceRoutes;
import io.aion.rules.ListedAlarm;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.RoutesFile;
import io.aion.spring.ServicesView;
import io.aion.status.board.Board;
import io.aion.status.cache.TestTemplates;
import io.aion.status.gateway.Wires;
import io.aion.status.gateway.Wires.Taken;
import io.aion.status.watch.LiveBoard;
import io.aion.testing.TestRedis;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Provides the shared set-up for tests that run rules in a {@link RuleHost}. */
abstract class HostedRules {
    static final Duration SOON = Duration.ofSeconds(60);
    static final long THEN = Instant.parse("2025-03-02T08:00:00Z").toEpochMilli();
    static final String HIGH = "  high: {readyMade: {alarm: {when: bar > 180, for: 3s, text: Too high}}}\n";

    @TempDir
    Path home;

    private int revision;

    static Clock at(long millis) {
        return Clock.fixed(Instant.ofEpochMilli(THEN + millis), ZoneOffset.UTC);
    }

    static Trail put(Wires wires, String service, long millis, Map<String, ?> metadata) throws Exception {
        Trail trail = Trail.first(KanbanId.newFlowId(at(millis)), "test", 1, 1);
        wires.put(service, Kanban.of(metadata), trail);
        return trail;
    }

    static List<ListedAlarm> alarms(Rule rule, RuleState state) {
        return rule.alarmsOf(state, _ -> true);
    }

    static long ownTime(Taken taken) {
        return KanbanId.timestampMillis(taken.trail().flow()).orElseThrow() - THEN;
    }

    static List<Taken> take(Wires wires, String queue, int atLeast) {
        List<Taken> taken = new ArrayList<>();
        await().atMost(SOON).until(() -> {
            taken.addAll(wires.take(queue));
            return taken.size() >= atLeast;
        });
        return taken;
    }

    /** Stores a revision, as the service broker does for each valid file. */
    void keepRevision(String microservices) throws IOException {
        Path revisions = Files.createDirectories(home.resolve("revisions"));
        Path written = Files.writeString(home.resolve("next"), "microservices:\n" + microservices);
        Files.move(written, revisions.resolve("20250302T%09dZ-000000000000.yml".formatted(++revision)));
    }

    /** A rule host. It has no rules until {@link #follow} gives it a file. */
    final class Running implements AutoCloseable {
        final StringRedisTemplate redis;
        final BrokerAddress address;
        final ServicesView file = new ServicesView(home.resolve("services.yml"));
        final RuleHost host;
        final LiveBoard board = new LiveBoard(Board.MemoryLimits.DEFAULT, Clock.systemUTC());

        Running(Wires wires, TestRedis server) {
            this(wires, server, Clock.systemUTC());
        }

        Running(Wires wires, TestRedis server, Clock clock) {
            this(wires, TestTemplates.of(server.url()), clock);
        }

        Running(Wires wires, StringRedisTemplate redis, Clock clock) {
            this.redis = redis;
            address = new BrokerAddress(wires.host().amqp().toString());
            host = new RuleHost(
                    new RuleHost.Settings(address, new AionHome(home), home, "", CacheSettings.NONE),
                    file,
                    redis,
                    board::oldestUnfinishedFlowStart,
                    clock);
            file.onChange(board::updateRoutes);
            host.start(() -> true);
        }

        void follow(String microservices) throws IOException {
            keepRevision(microservices);
            file.reload();
            assertThat(file.isLoaded()).isTrue();
        }

        /**
         * Applies a file that renames microservices. Like the service broker, first publishes that their former queues
         * are detours, and that the routes are in place.
         */
        void followRename(String microservices) throws IOException {
            keepRevision(microservices);
            byte[] text = ("microservices:\n" + microservices).getBytes(StandardCharsets.UTF_8);
            ServicesFile parsed = ServicesParser.parse(text, "").file().orElseThrow();
            Map<String, String> routes = new HashMap<>();
            Map<String, String> detours = new HashMap<>();
            parsed.microservices()
                    .forEach((name, one) ->
                            routes.put(name, InstanceRoutes.of(parsed).fingerprint(one)));
            parsed.servicesByFormerName()
                    .forEach((former, one) -> detours.put(Names.beforeQueue(former, 1), one.name()));
            new RoutesFile(home.resolve("revisions")).write(routes, Map.of(), "", detours, false);
            file.reload();
        }

        /** Waits for exactly these health alerts, each given as "service CAUSE". */
        void awaitTrouble(String... troubles) {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(host.troubles(List.of()).all())
                            .extracting(one -> one.service() + " " + one.cause())
                            .containsExactlyInAnyOrder(troubles));
        }

        String key(String service) {
            return "aion:{rules:" + address.virtualHost() + "}:" + service + "-001";
        }

        /** Waits until exactly these alarms are raised, each given as its text and start time. */
        void awaitAlarms(String service, String... alarms) {
            await().atMost(SOON)
                    .until(
                            () -> host.readState(new Instance(service, 1), HostedRules::alarms)
                                    .map(all -> all.stream()
                                            .filter(one -> one.state().equals("raised"))
                                            .map(one -> one.text() + " " + one.since())
                                            .toList()),
                            Optional.of(List.of(alarms))::equals);
        }

        @Override
        public void close() {
            host.close();
        }
    }
}
