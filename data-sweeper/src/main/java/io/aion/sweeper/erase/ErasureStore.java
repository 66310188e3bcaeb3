package io.aion.sweeper.erase;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores all erasures (requests to erase personal data) in a file, newest first. Only one thread may write, but any
 * thread may read.
 */
final class ErasureStore {

    private static final Logger log = LoggerFactory.getLogger(ErasureStore.class);

    /** Limits the file to about 400 kB. The oldest completed erasures are dropped first. */
    private static final int MAX_ENTRIES = 1_000;

    private final AtomicFile file;
    private volatile List<Erasure> erasures = List.of();
    /** The modification time of the file at the last read or write. */
    private Optional<Instant> lastModified = Optional.empty();

    ErasureStore(AtomicFile file) {
        this.file = file;
        reload();
    }

    /**
     * Reloads the file if it has changed, because its disk may be mounted after AION starts. Keeps the erasures that
     * were requested in the meantime.
     */
    void reload() {
        Optional<Instant> modified = file.lastModified();
        if (modified.equals(lastModified)) {
            return;
        }
        lastModified = modified;
        try {
            List<Erasure> stored = file.readJson(Erasure[].class).map(List::of).orElse(List.of());
            Set<String> storedIds = stored.stream().map(Erasure::id).collect(Collectors.toSet());
            erasures = Stream.concat(
                            erasures.stream().filter(erasure -> !storedIds.contains(erasure.id())), stored.stream())
                    .toList();
        } catch (IOException | JacksonException e) {
            log.error(
                    "could not read the list of erasures, so AION will not resume unfinished erasures: {}",
                    e.toString());
        }
    }

    List<Erasure> all() {
        return erasures;
    }

    List<Erasure> openErasures() {
        return erasures.stream().filter(erasure -> erasure.done() == null).toList();
    }

    Optional<Erasure> get(String id) {
        return erasures.stream().filter(erasure -> erasure.id().equals(id)).findFirst();
    }

    /** Returns whether the limit of open erasures is reached. */
    boolean isFull() {
        return openErasures().size() >= MAX_ENTRIES;
    }

    /**
     * Adds an erasure, or replaces the one with the same ID. If the disk is full, the change stays in memory until a
     * later write succeeds.
     */
    void put(Erasure erasure) {
        reload();
        List<Erasure> updated = new ArrayList<>(erasures);
        if (get(erasure.id()).isPresent()) {
            updated.replaceAll(existing -> existing.id().equals(erasure.id()) ? erasure : existing);
        } else {
            updated.addFirst(erasure);
        }
        // Drop the oldest completed erasures beyond the limit.
        for (int i = updated.size() - 1; i >= 0 && updated.size() > MAX_ENTRIES; i--) {
            if (updated.get(i).done() != null) {
                updated.remove(i);
            }
        }
        write(updated);
    }

    /** Reopens all erasures that were requested up to the given time. */
    void reopen(Instant until) {
        reload();
        write(erasures.stream()
                .map(erasure -> erasure.asked().isAfter(until)
                        ? erasure
                        : erasure.reopened("this erasure must be repeated, because a backup was restored after it"))
                .toList());
    }

    private void write(List<Erasure> updated) {
        erasures = List.copyOf(updated);
        try {
            file.write(JsonMapper.shared().writeValueAsString(updated));
            lastModified = file.lastModified();
        } catch (IOException e) {
            log.error(
                    "could not save the list of erasures, so the list will be lost at a restart. Is the disk full? {}",
                    e.toString());
        }
    }
}
