package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payload;
import io.aion.cache.PayloadGone;
import io.aion.cache.PayloadPolicy;
import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.Kanban;
import io.aion.spring.AionHome;
import io.aion.spring.SpillFile;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.waiting.FileReferences;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests the deletion of payloads that the Java client has written to files and to a real Redis. */
@OnServers
class OrphanedPayloadsTest {

    private final TestRedis redis = TestRedis.own();
    private final Queues queues = new Queues();
    /** Stands in for status-kanban, and lists the payloads of {@link #held}. */
    private final HttpServer statusKanban = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    private volatile List<Kanban> held = List.of();
    private final Path home;
    private final Cache cache;
    private final Payloads payloads;
    private final OrphanedPayloads orphans;

    OrphanedPayloadsTest(@TempDir Path home) throws IOException {
        this.home = home;
        Files.writeString(
                Files.createDirectories(home.resolve(PayloadPolicy.FOLDER)).resolve("scanner_1"), "{\"keep\":86400}");
        URI url = URI.create(redis.url());
        CacheSettings settings = new CacheSettings(url.getHost(), url.getPort(), 1 << 20, CacheSettings.PAYLOAD_KEEP);
        cache = Cache.at(settings);
        payloads = new Payloads("scanner_1", home, cache, settings, Clock.systemUTC());
        statusKanban.createContext("/api/board/payloads", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            JsonMapper.shared()
                    .writeValue(
                            exchange.getResponseBody(),
                            held.stream()
                                    .map(kanban ->
                                            Payloads.of(kanban, "picture").key())
                                    .toList());
        });
        statusKanban.start();
        URI address = URI.create("http://127.0.0.1:" + statusKanban.getAddress().getPort());
        orphans = new OrphanedPayloads(home, settings, queues, () -> address, Duration.ofDays(7));
    }

    @AfterEach
    void close() {
        statusKanban.stop(0);
        payloads.close();
        cache.close();
        redis.close();
    }

    @Test
    void waitingPayloadOutlivesItsOrphanedNeighbor() {
        List<Kanban> waiting = List.of(write(Place.CACHE, 3), write(Place.FILE, 3));
        List<Kanban> orphaned = List.of(write(Place.CACHE, 3), write(Place.FILE, 3));
        waiting.forEach(queues::add);

        sweepAfter(Duration.ZERO);
        sweepAfter(Duration.ofHours(23));
        assertThat(orphaned).allMatch(this::hasPayload);
        sweepAfter(Duration.ofHours(25));
        assertThat(orphaned).noneMatch(this::hasPayload);
        sweepAfter(Duration.ofDays(30));
        assertThat(waiting).allMatch(this::hasPayload);

        queues.paths.clear();
        sweepAfter(Duration.ofDays(30));
        assertThat(waiting).noneMatch(this::hasPayload);
    }

    @Test
    void nothingIsDeletedWhileTheQueuesAreUnknownOrRightAfterwards() {
        List<Kanban> orphaned = List.of(write(Place.CACHE, 3), write(Place.FILE, 3));
        sweepAfter(Duration.ZERO);

        queues.uncertainty = "RabbitMQ is unreachable";
        sweepAfter(Duration.ofDays(3));
        queues.uncertainty = "";
        sweepAfter(Duration.ofDays(3));
        assertThat(orphaned).allMatch(this::hasPayload);
        sweepAfter(Duration.ofDays(3));
        assertThat(orphaned).noneMatch(this::hasPayload);
    }

    @Test
    void onlyAFewPayloadsOfHandledKanbanStayForADay() {
        List<Kanban> handled =
                Stream.generate(() -> write(Place.FILE, 8 << 20)).limit(4).toList();
        Kanban neverQueued = write(Place.FILE, 20 << 20);
        handled.forEach(queues::add);
        sweepAfter(Duration.ZERO);

        queues.paths.clear();
        sweepAfter(Duration.ofMinutes(2));

        assertThat(handled).filteredOn(this::hasPayload).hasSize(2);
        assertThat(neverQueued).matches(this::hasPayload);
    }

    @Test
    void payloadsThatABlockedSenderHoldsBackStayUntilItHasHadTimeToSendThem() throws IOException {
        SpillFile spills = new SpillFile(new AionHome(home));
        queues.add(write(Place.FILE, 3));
        List<Kanban> inRule =
                Stream.generate(() -> write(Place.FILE, 8 << 20)).limit(4).toList();
        Kanban inProgram = write(Place.FILE, 3);
        Set<Long> stalledQueue = Set.copyOf(queues.paths);
        inRule.forEach(queues::add);
        spills.write(new SpillFile.State(List.of(), true));
        sweepAfter(Duration.ZERO);

        queues.paths.retainAll(stalledQueue);
        sweepAfter(Duration.ofMinutes(2));
        assertThat(inRule).allMatch(this::hasPayload);
        sweepAfter(Duration.ofDays(3));
        spills.write(SpillFile.State.NONE);
        sweepAfter(Duration.ofDays(3));
        assertThat(inProgram).matches(this::hasPayload);

        for (int i = 0; i < Duration.ofHours(1).dividedBy(OrphanedPayloads.INTERVAL); i++) {
            sweepAfter(Duration.ofDays(3));
        }
        assertThat(hasPayload(inProgram)).isFalse();
    }

    @Test
    void payloadsOfStaticKanbanAndOfUnsentOutputsStayWithoutAnyQueue() {
        List<Kanban> kanban = Stream.of(write(Place.CACHE, 3), write(Place.FILE, 17 << 20), write(Place.FILE, 17 << 20))
                .toList();
        kanban.forEach(queues::add);
        sweepAfter(Duration.ZERO);

        queues.paths.clear();
        held = kanban;
        sweepAfter(Duration.ofMinutes(2));
        sweepAfter(Duration.ofDays(30));
        held = List.of();
        // An output that a rule has just sent is not in the index yet.
        sweepAfter(Duration.ofDays(30));
        assertThat(kanban).allMatch(this::hasPayload);

        sweepAfter(Duration.ofDays(30));
        assertThat(kanban).noneMatch(this::hasPayload);
    }

    @Test
    void nothingIsDeletedWhileStatusKanbanDoesNotAnswer() {
        Kanban orphan = write(Place.FILE, 3);
        sweepAfter(Duration.ZERO);

        statusKanban.stop(0);
        sweepAfter(Duration.ofDays(30));
        sweepAfter(Duration.ofDays(30));

        assertThat(orphan).matches(this::hasPayload);
    }

    @Test
    void largeOrphanOutlastsTheOrphansOfOtherInstances() throws IOException {
        Files.writeString(home.resolve(PayloadPolicy.FOLDER).resolve("teach_1"), "{\"keep\":86400}");
        Files.writeString(home.resolve(PayloadPolicy.FOLDER).resolve("limited_1"), "{\"keep\":0}");
        List<Kanban> retained = Stream.of("teach_1", "limited_1", "limited_1")
                .map(this::writeLargeFile)
                .toList();
        retained.forEach(queues::add);
        Stream.generate(() -> write(Place.FILE, 8 << 20)).limit(3).forEach(queues::add);
        sweepAfter(Duration.ZERO);

        queues.paths.clear();
        sweepAfter(Duration.ofMinutes(2));

        assertThat(retained).allMatch(this::hasPayload);
    }

    private Kanban writeLargeFile(String instance) {
        try (Payloads own = new Payloads(instance, home, cache, CacheSettings.NONE, Clock.systemUTC())) {
            return own.write(own.attach(Kanban.empty(), Map.of("picture", Payload.of(new byte[17 << 20]))))
                    .kanban();
        }
    }

    private Kanban write(Place place, int bytes) {
        return payloads.write(payloads.attach(
                        Kanban.empty(),
                        Map.of("picture", Payload.of(new byte[bytes]).in(place))))
                .kanban();
    }

    private boolean hasPayload(Kanban kanban) {
        try {
            return payloads.read(kanban, "picture").length > 0;
        } catch (PayloadGone e) {
            return false;
        }
    }

    private void sweepAfter(Duration time) {
        long now = System.currentTimeMillis() + time.toMillis();
        orphans.sweep(new SweepTime(now, now, Long.MAX_VALUE, now));
    }

    /** The kanban that the test has queued. */
    private static final class Queues implements FilesInUse {
        private final Set<Long> paths = new HashSet<>();
        private String uncertainty = "";

        void add(Kanban kanban) {
            new FileReferences(List.of()).pathsOf(kanban, "").forEach(path -> paths.add(PathHash.of(path)));
        }

        @Override
        public String useReason(long pathHash) {
            return paths.contains(pathHash) ? "a kanban waits for it" : "";
        }

        @Override
        public String uncertaintyReason(long writtenAt) {
            return uncertainty;
        }

        @Override
        public String note() {
            return "";
        }
    }
}
