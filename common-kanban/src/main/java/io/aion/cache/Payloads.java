package io.aion.cache;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the payloads of one microservice instance. A payload is binary data that is stored in the cache or in a file,
 * while its kanban carries only a reference.
 *
 * <p>This class writes the payloads of outputs, reads received payloads, and frees them once they are handled. It opens
 * no connection or thread until a payload is used. Thread-safe.
 */
public final class Payloads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Payloads.class);
    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);

    private final String instance;
    private final Path home;
    private final Cache cache;
    private final CacheSettings settings;
    private final PayloadFiles files;
    private final PayloadCleaner cleaner;
    private final PayloadCleaner.LogThrottle fallbackLogThrottle;
    private final Clock clock;
    private Instant lastCleanupAt = Instant.EPOCH;

    /**
     * Creates the manager for an instance.
     *
     * @param instance the instance's folder name, {@code <service>_<number>}
     * @param home {@code AION_HOME}
     * @param cache the cache, which the caller closes
     */
    public Payloads(String instance, Path home, Cache cache, CacheSettings settings, Clock clock) {
        this.instance = instance;
        this.home = home;
        this.cache = cache;
        this.settings = settings;
        this.clock = clock;
        files = new PayloadFiles(home.resolve("Data"));
        cleaner = new PayloadCleaner(instance, clock);
        fallbackLogThrottle = new PayloadCleaner.LogThrottle(clock);
    }

    /**
     * Returns a kanban's payload references by name.
     *
     * @throws BadReference if a reference is malformed
     */
    public static Map<String, PayloadReference> of(Kanban kanban) {
        return PayloadMetadata.allReferences(kanban);
    }

    /**
     * Returns the payload reference with the given name.
     *
     * @throws IllegalArgumentException if the kanban has no such payload
     * @throws BadReference if the reference is malformed
     */
    public static PayloadReference of(Kanban kanban, String name) {
        return PayloadMetadata.get(kanban, name);
    }

    /** Returns a kanban's payload references by name, skipping malformed ones. */
    public static Map<String, PayloadReference> usable(Kanban kanban) {
        return PayloadMetadata.validReferences(PayloadMetadata.rawReferences(kanban));
    }

    /**
     * Rewrites a kanban's references for payloads that were copied to files of another instance.
     *
     * @param instance the new owner, {@code <service>_<number>}
     * @param readers maps the reader count of each original to that of its copy
     * @return the metadata entry to replace; empty if the kanban has no payloads
     */
    public static Map<String, Object> inFilesOf(String instance, Kanban kanban, IntUnaryOperator readers) {
        return PayloadMetadata.relocateToFiles(instance, kanban, readers);
    }

    /**
     * Reads a payload of a kanban.
     *
     * @throws IllegalArgumentException if the kanban has no such payload
     * @throws PayloadGone if the payload no longer exists, or does not match its reference
     * @throws CacheException if the cache does not respond
     */
    public byte[] read(Kanban kanban, String name) {
        PayloadReference reference = PayloadMetadata.get(kanban, name);
        return switch (reference.place()) {
            case CACHE -> readFromCache(reference, name);
            case FILE -> readFromFile(reference, name);
        };
    }

    /**
     * Validates payloads and attaches them to an output, without writing them. The new and the forwarded payloads get a
     * reader for each receiver in services.yml.
     *
     * @throws BadKanban if a payload's name, size or reader count is invalid, or there are too many payloads
     */
    public Attachment attach(Kanban kanban, Map<String, ? extends Payload> payloads) {
        return Attachment.of(kanban, payloads, instance, settings.payloadInCache(), clock)
                .forReceivers(PayloadPolicy.read(home, instance).receivers(kanban));
    }

    /**
     * Writes the new payloads. If the cache fails, falls back to a file, unless the cache was requested explicitly.
     *
     * @throws RuntimeException if a write fails. The payloads written so far are then deleted
     */
    public Attachment write(Attachment attachment) {
        List<PayloadReference> writtenReferences = new ArrayList<>();
        PayloadPolicy policy = PayloadPolicy.read(home, instance);
        boolean isDurable = policy.receivers(attachment.kanban()) > 0;
        boolean expires = policy.keepSeconds() != settings.payloadKeep().toSeconds();
        try {
            return attachment.write((planned, payload) -> {
                PayloadReference ref = write(planned, payload, isDurable, expires);
                writtenReferences.add(ref);
                return ref;
            });
        } catch (RuntimeException e) {
            writtenReferences.forEach(this::delete);
            throw e;
        }
    }

    /**
     * Copies a payload for other readers. The copy of a cached payload that expires within {@code maxLifetime} expires
     * with it, and a full cache may evict both.
     *
     * @return the reference of such a copy, or else the bytes, which the caller must attach and write
     * @throws RuntimeException as {@link #read} does, or if the cache refuses the copy
     */
    public Payload copy(Kanban kanban, String name, int readers, Duration maxLifetime) {
        byte[] bytes = read(kanban, name);
        PayloadReference original = of(kanban, name);
        long millisLeft = original.place() == Place.CACHE ? cache.redis().millisLeft(original.cacheKey()) : 0;
        if (millisLeft <= 0 || millisLeft > maxLifetime.toMillis()) {
            return Payload.of(bytes).forReaders(readers);
        }
        var copy = new PayloadReference(Place.CACHE, instance, KanbanId.newFlowId(clock), bytes.length, readers);
        cache.redis().put(copy.cacheKey(), bytes, Duration.ofMillis(millisLeft));
        return copy;
    }

    /** Deletes the written payloads of a kanban that will not be sent. */
    public void discard(Attachment attachment) {
        attachment.newReferences().forEach(this::delete);
    }

    /**
     * Returns the payloads to free after a kanban is handled: the received payloads that no output forwards.
     *
     * @param received the input kanban
     * @param outputReferences the unparsed payload references of each output, as {@link #handedOn} returns them
     */
    public static List<PayloadReference> unused(Kanban received, List<@Nullable Object> outputReferences) {
        Map<String, PayloadReference> unused = new LinkedHashMap<>();
        usable(received).values().forEach(ref -> unused.putIfAbsent(ref.identity(), ref));
        for (Object references : outputReferences) {
            PayloadMetadata.validReferences(references).values().forEach(ref -> unused.remove(ref.identity()));
        }
        return List.copyOf(unused.values());
    }

    /**
     * Returns the payload references that a kanban hands on (forwards) to its receiver, as an unparsed metadata entry.
     * Returns null if the kanban has no payloads.
     */
    public static @Nullable Object handedOn(Kanban output) {
        return PayloadMetadata.rawReferences(output);
    }

    /** Returns the kanban without its payload references. */
    public static Kanban without(Kanban kanban) {
        if (handedOn(kanban) == null) {
            return kanban;
        }
        Map<String, @Nullable Object> metadata = new LinkedHashMap<>(kanban.metadata());
        metadata.remove(PayloadMetadata.METADATA_KEY);
        return kanban.withMetadata(metadata);
    }

    /**
     * Releases, in the background, payloads that this instance has handled. Each payload is deleted once its last
     * reader has released it.
     */
    public void free(List<PayloadReference> references) {
        for (PayloadReference ref : references) {
            if (ref.readers() == 1) {
                delete(ref);
            } else {
                cleaner.submit("mark " + describe(ref) + " as handled", () -> {
                    switch (ref.place()) {
                        case CACHE -> cache.redis().markHandled(ref.cacheKey(), instance, ref.readers());
                        case FILE -> files.markHandled(ref, instance);
                    }
                });
            }
        }
    }

    /** Waits up to 2 s for pending deletions. */
    @Override
    public void close() {
        cleaner.close();
    }

    private PayloadReference write(PayloadReference planned, NewPayload payload, boolean isDurable, boolean expires) {
        if (planned.place() == Place.CACHE) {
            try {
                if (isDurable) {
                    cache.redis().checkRoom(payload.bytes().length);
                }
                Duration ttl = isDurable && !expires ? Duration.ZERO : settings.payloadKeep();
                cache.redis().put(planned.cacheKey(), payload.bytes(), ttl);
                return planned;
            } catch (CacheException e) {
                if (payload.place() == Place.CACHE) {
                    throw e;
                }
                if (fallbackLogThrottle.shouldLog()) {
                    LOG.warn(
                            "could not store a payload in the Redis cache, so it is stored in a file instead (logged at most once a minute): {}",
                            e.getMessage());
                }
            }
        }
        PayloadReference fileReference = planned.withPlace(Place.FILE);
        files.write(fileReference, payload.bytes());
        if (expires) {
            deleteExpiredFilesIfDue();
        }
        return fileReference;
    }

    private synchronized void deleteExpiredFilesIfDue() {
        Instant now = clock.instant();
        // Use the absolute difference, so that a clock that is set back does not postpone the cleanup.
        Duration elapsed = Duration.between(lastCleanupAt, now).abs();
        if (elapsed.compareTo(CLEANUP_INTERVAL) >= 0 || elapsed.compareTo(settings.payloadKeep()) >= 0) {
            lastCleanupAt = now;
            cleaner.submit(
                    "delete old payload files of " + instance,
                    () -> files.deleteExpired(instance, now, settings.payloadKeep()));
        }
    }

    private void delete(PayloadReference ref) {
        cleaner.submit("delete " + describe(ref), () -> {
            switch (ref.place()) {
                case CACHE -> cache.redis().delete(ref.cacheKey());
                case FILE -> files.delete(ref);
            }
        });
    }

    private byte[] readFromCache(PayloadReference reference, String name) {
        Optional<byte[]> cachedBytes = cache.redis().get(reference.cacheKey());
        byte[] bytes = cachedBytes.orElseThrow(
                () -> goneException(name, "the Redis cache has no key " + reference.cacheKey()));
        if (bytes.length != reference.bytes()) {
            throw goneException(name, describeSizeMismatch(reference, bytes.length));
        }
        return bytes;
    }

    private byte[] readFromFile(PayloadReference reference, String name) {
        OptionalLong size = files.size(reference);
        if (size.isPresent() && size.getAsLong() != reference.bytes()) {
            throw goneException(name, describeSizeMismatch(reference, size.getAsLong()));
        }
        Optional<byte[]> bytes = size.isPresent() ? files.read(reference) : Optional.empty();
        return bytes.orElseThrow(() -> goneException(name, "the file " + files.file(reference) + " does not exist"));
    }

    private static PayloadGone goneException(String name, String reason) {
        return new PayloadGone(
                "its payload '" + name + "' is gone: " + reason + ". Send a new kanban with the payload");
    }

    private String describeSizeMismatch(PayloadReference reference, long actualBytes) {
        return describe(reference) + " has " + actualBytes + " bytes, not " + reference.bytes();
    }

    private String describe(PayloadReference reference) {
        return switch (reference.place()) {
            case CACHE -> reference.cacheKey() + " in the cache";
            case FILE -> "the file " + files.file(reference);
        };
    }
}
