package io.aion.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.Kanban;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClient;

/**
 * Tests storing, reading and deleting payloads: binary data that a kanban (message) carries by reference, in Redis or
 * in a file. The instance {@code camera} writes them, and instances of "watch" read and free them.
 */
@OnServers
class PayloadsTest {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final byte[] BYTES = {1, 2, 3};

    private final String camera = "camera-" + UUID.randomUUID() + "_1";
    private final RedisClient redis = RedisClient.create(TestRedis.get().url());
    private final CacheSettings settings = at(TestRedis.get());
    private final Cache cache = Cache.at(settings);

    @TempDir
    Path home;

    private Payloads payloads;

    /** Returns settings that cache payloads of up to 100 bytes, and keep each payload for 24 hours. */
    static CacheSettings at(TestRedis redis) {
        URI uri = URI.create(redis.url());
        return new CacheSettings(uri.getHost(), uri.getPort(), 100, Duration.ofHours(24));
    }

    @BeforeEach
    void open() {
        payloads = payloadsOf(camera);
    }

    @AfterEach
    void close() {
        payloads.close();
        cache.close();
        redis.close();
    }

    @Test
    void smallPayloadStaysInTheCacheUntilItIsFreed() {
        Kanban kanban = send(Payload.of(BYTES));
        PayloadReference reference = reference(kanban);
        // 3 bytes, for 1 reader.
        assertThat(reference).isEqualTo(new PayloadReference(Place.CACHE, camera, reference.key(), 3, 1));
        assertThat(redis.get(bytes(reference.cacheKey()))).isEqualTo(BYTES);
        // Up to 24 hours, in seconds.
        assertThat(redis.ttl(reference.cacheKey())).isBetween(86_000L, 86_400L);
        assertThat(home).isEmptyDirectory();
        Payloads reader = payloadsOf("watch_1");
        assertThat(reader.read(kanban, "image")).isEqualTo(BYTES);
        assertThat(reader.read(kanban, "image")).isEqualTo(BYTES);
        reader.free(List.of(reference));
        await().atMost(SOON).until(() -> !redis.exists(reference.cacheKey()));
        assertThatExceptionOfType(PayloadGone.class)
                .isThrownBy(() -> reader.read(kanban, "image"))
                .withMessage("its payload 'image' is gone: the Redis cache has no key " + reference.cacheKey()
                        + ". Send a new kanban with the payload");
        reader.close();
    }

    @Test
    void largePayloadStaysInAFileUntilItIsFreed() throws Exception {
        byte[] large = new byte[3 * 1024 * 1024 + 1];
        large[large.length - 1] = 7;
        Kanban kanban = send(Payload.of(large));
        PayloadReference reference = reference(kanban);
        Path file = home.resolve("Data").resolve(camera).resolve("payload").resolve(reference.key());
        assertThat(reference.place()).isEqualTo(Place.FILE);
        assertThat(Files.readAllBytes(file)).isEqualTo(large);
        assertThat(names(file.resolveSibling("."))).containsExactly(reference.key());
        Payloads reader = payloadsOf("watch_1");
        assertThat(reader.read(kanban, "image")).isEqualTo(large);
        // A file of the wrong size counts as gone.
        Files.write(file, BYTES);
        assertThatExceptionOfType(PayloadGone.class)
                .isThrownBy(() -> reader.read(kanban, "image"))
                .withMessageContaining("has 3 bytes, not " + large.length);
        reader.free(List.of(reference));
        await().atMost(SOON).until(() -> Files.notExists(file));
        assertThatExceptionOfType(PayloadGone.class)
                .isThrownBy(() -> reader.read(kanban, "image"))
                .withMessage("its payload 'image' is gone: the file " + file
                        + " does not exist. Send a new kanban with the payload");
        reader.close();
    }

    @Test
    void payloadReplacedByASymbolicLinkIsReportedAsGone() throws Exception {
        PayloadReference reference = reference(send(Payload.of(BYTES).in(Place.FILE)));
        Path file = new PayloadFiles(home.resolve("Data")).file(reference);
        Path secret = Files.write(home.resolve("secret"), BYTES);
        Files.delete(file);
        Files.createSymbolicLink(file, secret);
        assertThatExceptionOfType(PayloadGone.class).isThrownBy(() -> payloads.read(kanban(reference), "image"));
    }

    @Test
    void payloadWithTheWrongSizeIsReportedAsGone() {
        Kanban kanban = send(Payload.of(BYTES));
        redis.set(reference(kanban).cacheKey(), "longer");
        assertThatExceptionOfType(PayloadGone.class)
                .isThrownBy(() -> payloads.read(kanban, "image"))
                .withMessageContaining("has 6 bytes, not 3");
        redis.del(reference(kanban).cacheKey());
    }

    @Test
    void lastOfSeveralReadersDeletesTheCacheEntry() {
        PayloadReference reference = reference(send(Payload.of(BYTES).forReaders(2)));
        // This Redis set records who has freed the payload, and expires with it. A reader that frees twice counts once.
        String readers = reference.cacheKey() + ":readers";
        redis.pexpire(reference.cacheKey(), 50_000);
        freeAs("watch_1", reference);
        assertThat(redis.smembers(readers)).containsExactly("watch_1");
        assertThat(redis.pttl(readers)).isBetween(1L, 50_000L);
        freeAs("watch_1", reference);
        assertThat(redis.exists(reference.cacheKey())).isTrue();
        freeAs("watch_2", reference);
        assertThat(redis.exists(reference.cacheKey(), readers)).isZero();
        // Freeing a deleted payload must not recreate the set.
        freeAs("watch_3", reference);
        assertThat(redis.exists(reference.cacheKey(), readers)).isZero();
    }

    @Test
    void lastOfSeveralReadersDeletesTheFile() throws Exception {
        PayloadReference reference =
                reference(send(Payload.of(BYTES).in(Place.FILE).forReaders(2)));
        PayloadReference other = reference(send(Payload.of(BYTES).in(Place.FILE).forReaders(2)));
        Path folder = home.resolve("Data").resolve(camera).resolve("payload");
        freeAs("watch_1", reference);
        freeAs("watch_1", reference);
        // A marker file records that watch_1 has freed the payload. Freeing twice counts once.
        assertThat(names(folder)).containsExactlyInAnyOrder(reference.key(), reference.key() + ".watch_1", other.key());
        freeAs("watch_2", reference);
        assertThat(names(folder)).containsExactly(other.key());
        freeAs("watch_3", reference);
        assertThat(names(folder)).containsExactly(other.key());
    }

    @Test
    void payloadFallsBackToAFileUnlessTheCacheWasRequested() {
        try (Cache noCache = Cache.at(CacheSettings.NONE);
                Payloads withoutCache = new Payloads(camera, home, noCache, settings, Clock.systemUTC())) {
            Kanban kanban = withoutCache
                    .write(withoutCache.attach(Kanban.empty(), Map.of("image", Payload.of(BYTES))))
                    .kanban();
            assertThat(reference(kanban).place()).isEqualTo(Place.FILE);
            assertThat(withoutCache.read(kanban, "image")).isEqualTo(BYTES);
            Attachment cacheOnly = withoutCache.attach(
                    Kanban.empty(), Map.of("image", Payload.of(BYTES).in(Place.CACHE)));
            assertThatExceptionOfType(CacheUnavailable.class)
                    .isThrownBy(() -> withoutCache.write(cacheOnly))
                    .withMessageContaining("REDIS_HOST is not set");
        }
    }

    @Test
    void failedOrDiscardedWriteDeletesItsPayloads() throws Exception {
        Path folder = home.resolve("Data").resolve(camera);
        Files.createDirectories(folder.getParent());
        // A file in place of the instance's folder makes the second payload's write fail.
        Files.createFile(folder);
        Map<String, Payload> two = new LinkedHashMap<>();
        two.put("first", Payload.of(BYTES));
        two.put("second", Payload.of(BYTES).in(Place.FILE));
        Attachment attachment = payloads.attach(Kanban.empty(), two);
        String first = Payloads.of(attachment.kanban(), "first").cacheKey();
        assertThatThrownBy(() -> payloads.write(attachment))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("can't write the payload file " + folder);
        await().atMost(SOON).until(() -> !redis.exists(first));
        // A successful write is undone by discard.
        Attachment written = payloads.write(payloads.attach(Kanban.empty(), Map.of("image", Payload.of(BYTES))));
        payloads.discard(written);
        await().atMost(SOON)
                .until(() -> !redis.exists(reference(written.kanban()).cacheKey()));
    }

    @Test
    void instanceDeletesItsOwnExpiredFilesOnceAnHour() throws Exception {
        MovingClock clock = new MovingClock();
        try (Payloads moving = new Payloads(camera, home, cache, settings, clock)) {
            Path folder =
                    Files.createDirectories(home.resolve("Data").resolve(camera).resolve("payload"));
            Path foreign = Files.createDirectories(home.resolve("Data/other_1/payload"));
            Path old = writeWithTime(folder.resolve("old"), clock.now.minus(Duration.ofHours(25)));
            // The leftover of an unfinished write.
            Path part = writeWithTime(folder.resolve(".part"), clock.now.minus(Duration.ofHours(25)));
            Path young = writeWithTime(folder.resolve("young"), clock.now.minus(Duration.ofHours(23)));
            Path others = writeWithTime(foreign.resolve("old"), clock.now.minus(Duration.ofHours(25)));
            // The service data-sweeper touches this file. Its modification time is the trusted time for expiry.
            Path date = home.resolve("Data/.sweeper/date");
            Files.createDirectories(date.getParent());
            writeWithTime(date, clock.now);
            writeFile(moving);
            await().atMost(SOON).until(() -> Files.notExists(old) && Files.notExists(part));
            // After 59 minutes, a write deletes nothing. After 60, it does.
            clock.now = clock.now.plus(Duration.ofMinutes(59));
            writeWithTime(old, clock.now.minus(Duration.ofHours(25)));
            writeFile(moving);
            clock.now = clock.now.plus(Duration.ofMinutes(1));
            writeWithTime(date, clock.now);
            writeWithTime(part, clock.now.minus(Duration.ofHours(25)));
            assertThat(old).exists();
            writeFile(moving);
            await().atMost(SOON).until(() -> Files.notExists(old) && Files.notExists(part));
            assertThat(young).exists();
            assertThat(others).exists();
        }
    }

    @Test
    void filesWithAShortLifetimeAreCheckedAsOftenAsTheyExpire() throws Exception {
        MovingClock clock = new MovingClock();
        CacheSettings brief = new CacheSettings(settings.host(), settings.port(), 100, Duration.ofMinutes(5));
        Path date = Files.createDirectories(home.resolve("Data/.sweeper")).resolve("date");
        try (Payloads moving = new Payloads(camera, home, cache, brief, clock)) {
            writeFile(moving);
            Path frame = writeWithTime(home.resolve("Data/" + camera + "/payload/frame"), clock.now);
            clock.now = clock.now.plus(Duration.ofMinutes(6));
            writeWithTime(date, clock.now);
            writeFile(moving);
            await().atMost(SOON).until(() -> Files.notExists(frame));
        }
    }

    @Test
    void onlyTheCopyOfAPayloadThatExpiresSoonExpiresWithIt() {
        Kanban kanban = send(Payload.of(BYTES));
        Duration soon = Duration.ofMinutes(5);
        assertThat(payloads.copy(kanban, "image", 2, soon))
                .isEqualTo(Payload.of(BYTES).forReaders(2));

        redis.expire(reference(kanban).cacheKey(), 200);
        PayloadReference copy = (PayloadReference) payloads.copy(kanban, "image", 2, soon);
        assertThat(copy.readers()).isEqualTo(2);
        assertThat(redis.ttl(copy.cacheKey())).isBetween(100L, 200L);
        payloads.free(List.of(reference(kanban)));
        await().atMost(SOON).until(() -> !redis.exists(reference(kanban).cacheKey()));
        assertThat(payloads.read(kanban(copy), "image")).isEqualTo(BYTES);
    }

    @Test
    void clockAheadOfTheTrustedTimeDoesNotExpireFiles() throws Exception {
        MovingClock clock = new MovingClock();
        Instant real = clock.now;
        // This file's modification time is the trusted time.
        Path date = home.resolve("Data/.sweeper/date");
        Path folder =
                Files.createDirectories(home.resolve("Data").resolve(camera).resolve("payload"));
        Files.createDirectories(date.getParent());
        writeWithTime(date, real);
        Path old = writeWithTime(folder.resolve("old"), real.minus(Duration.ofHours(25)));
        Path young = writeWithTime(folder.resolve("young"), real.minus(Duration.ofHours(23)));
        clock.now = real.plus(Duration.ofDays(365));
        try (Payloads ahead = new Payloads(camera, home, cache, settings, clock)) {
            writeFile(ahead);
            await().atMost(SOON).until(() -> Files.notExists(old));
            assertThat(young).exists();
            // The trusted time catches up: the clock was right, and the device had been off for a year.
            writeWithTime(date, clock.now);
            clock.now = clock.now.plus(Duration.ofHours(1));
            writeFile(ahead);
            await().atMost(SOON).until(() -> Files.notExists(young));
        }
    }

    @Test
    void cleanerThreadStartsWhenTheFirstPayloadIsFreed() {
        payloads.free(List.of());
        assertThat(threads()).noneMatch(name -> name.startsWith("payloads of " + camera));
        payloads.free(List.of(reference(send(Payload.of(BYTES)))));
        assertThat(threads()).anyMatch(name -> name.startsWith("payloads of " + camera));
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
    }

    private void freeAs(String reader, PayloadReference reference) {
        try (Payloads readerPayloads = payloadsOf(reader)) {
            readerPayloads.free(List.of(reference));
        }
    }

    /** Stores the payload under the name "image", and returns the kanban that refers to it. */
    private Kanban send(Payload payload) {
        return payloads.write(payloads.attach(Kanban.of(Map.of("n", 1)), Map.of("image", payload)))
                .kanban();
    }

    /** Writes a payload file, which also triggers the hourly deletion of expired files. */
    private static void writeFile(Payloads to) {
        to.write(to.attach(Kanban.empty(), Map.of("image", Payload.of(BYTES).in(Place.FILE))));
    }

    private Payloads payloadsOf(String instance) {
        return new Payloads(instance, home, cache, settings, Clock.systemUTC());
    }

    private static PayloadReference reference(Kanban kanban) {
        return Payloads.of(kanban, "image");
    }

    private static Kanban kanban(PayloadReference reference) {
        return PayloadMetadata.withReferences(Kanban.empty(), Map.of("image", reference));
    }

    private static Path writeWithTime(Path file, Instant modified) throws IOException {
        Files.write(file, BYTES);
        return Files.setLastModifiedTime(file, FileTime.from(modified));
    }

    /** Returns the file names, except the marker that records when the folder was last cleaned. */
    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals(".looked"))
                    .toList();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
