package io.aion.ctl.trial.recording;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Reads a time range from AION's log. The API returns the newest kanban first, so this class reads short time slices
 * and reverses each one. It uses only {@code GET /api/kanban}, which a master can forward to its workers.
 */
public final class LogRangeReader implements Recording {

    private static final int PAGE_SIZE = 1_000;
    /** Slices are held in memory, so their duration adapts to the kanban rate to stay near this size. */
    private static final int TARGET_PAGES_PER_SLICE = 4;

    private static final Duration MIN_SLICE_DURATION = Duration.ofMillis(1);

    /** The entries of one time slice, and the duration to try for the next slice. */
    private record Slice(List<Json> entries, Instant end, Duration nextDuration) {}

    private final AionApi api;
    private final String extraQuery;
    private final Instant from;
    private final Instant to;
    private volatile Instant readUntil;
    /**
     * A query parameter that excludes receipts, or empty if the server does not support it. A receipt only records that
     * a kanban was handled. Receipts make up most of a log.
     */
    private volatile String receiptFilter = "&receipts=false";

    /** Creates a reader. {@code extraQuery} holds additional query parameters, each preceded by {@code &}. */
    public LogRangeReader(AionApi api, String extraQuery, Instant from, Instant to) {
        this.api = api;
        this.extraQuery = extraQuery;
        // The log has a resolution of microseconds.
        this.from = from.truncatedTo(ChronoUnit.MICROS);
        this.to = to.truncatedTo(ChronoUnit.MICROS);
        readUntil = this.from;
    }

    @Override
    public Instant read(Consumer<Json> consumer) {
        Slice slice = new Slice(List.of(), from, Duration.ofSeconds(30));
        while (slice.end().isBefore(to)) {
            Slice current = slice;
            // Prefetch the next slice while the current one is processed.
            CompletableFuture<Slice> next = CompletableFuture.supplyAsync(
                    () -> readSlice(current.end(), current.nextDuration()), Thread.ofVirtual()::start);
            current.entries().forEach(consumer);
            readUntil = current.end();
            try {
                slice = next.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof CommandFailedException failure ? failure : e;
            }
        }
        slice.entries().forEach(consumer);
        return to;
    }

    @Override
    public Recording between(Instant start, Instant end) {
        return new LogRangeReader(api, extraQuery, start.isAfter(from) ? start : from, end.isBefore(to) ? end : to);
    }

    @Override
    public double progress() {
        return (double) Duration.between(from, readUntil).toMillis()
                / Math.max(1, Duration.between(from, to).toMillis());
    }

    @Override
    public Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException {
        List<String> names = RecordingEntries.fileNames(entry);
        try {
            List<Json> files = api.get("/api/kanban/" + AionApi.urlEncode(entry.text("id")))
                    .items("files");
            if (files.size() != names.size()) {
                return Optional.empty();
            }
            for (int i = 0; i < files.size(); i++) {
                Path file = folder.resolve(names.get(i));
                Files.createDirectories(file.getParent());
                api.download(files.get(i).text("link"), file);
            }
            return Optional.of(names);
        } catch (CommandFailedException e) {
            e.rethrowUnless(ExitCode.REFUSED);
            return Optional.empty();
        }
    }

    /**
     * Reads the next slice, and halves its duration until the slice is small enough. After a slice with less than half
     * the target size, the duration doubles.
     */
    private Slice readSlice(Instant start, Duration initialDuration) {
        for (Duration duration = initialDuration;
                ;
                duration = duration.dividedBy(2).truncatedTo(ChronoUnit.MICROS)) {
            Instant end = start.plus(duration).isBefore(to) ? start.plus(duration) : to;
            Optional<List<Json>> entries = readEntries(start, end, duration.compareTo(MIN_SLICE_DURATION) > 0);
            if (entries.isPresent()) {
                boolean isSparse = entries.get().size() < TARGET_PAGES_PER_SLICE * PAGE_SIZE / 2;
                return new Slice(entries.get(), end, isSparse ? duration.multipliedBy(2) : duration);
            }
        }
    }

    private Json fetchPage(String query) {
        try {
            return api.get(query + receiptFilter);
        } catch (CommandFailedException e) {
            if (receiptFilter.isEmpty() || e.exitCode() != ExitCode.REFUSED) {
                throw e;
            }
            // Older versions of AION refuse this parameter. Any other refusal is repeated without it.
            receiptFilter = "";
            return api.get(query);
        }
    }

    /** Reads a slice, oldest first. With {@code canShrink}, returns empty if the slice is too large. */
    private Optional<List<Json>> readEntries(Instant start, Instant end, boolean canShrink) {
        String query = "/api/kanban?limit=" + PAGE_SIZE + "&from=" + start + "&to=" + end + extraQuery;
        List<Json> entries = new ArrayList<>();
        Json page = fetchPage(query);
        for (int pageCount = 1; ; pageCount++) {
            entries.addAll(page.items("kanban"));
            if (page.at("next").isNull()) {
                Collections.reverse(entries);
                return Optional.of(entries);
            }
            // "reached" is the oldest time that the search has covered so far.
            Duration timeCovered = Duration.between(Instant.parse(page.text("reached")), end);
            // The slice is too large if its first page covers less than an eighth of its duration, which predicts over
            // twice the target size. It is also too large once more than four times the target size has been read.
            boolean isTooLarge = pageCount > 4 * TARGET_PAGES_PER_SLICE
                    || timeCovered.multipliedBy(2L * TARGET_PAGES_PER_SLICE).compareTo(Duration.between(start, end))
                            < 0;
            if (canShrink && isTooLarge) {
                return Optional.empty();
            }
            page = fetchPage(query + "&next=" + AionApi.urlEncode(page.text("next")));
        }
    }
}
