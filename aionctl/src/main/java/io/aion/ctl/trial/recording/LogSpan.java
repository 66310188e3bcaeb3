package io.aion.ctl.trial.recording;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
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
 * A span of the log of an AION. The log answers newest first, so this reads slices of time and turns each one round. It needs only
 * {@code GET /api/kanban}, which a master also passes on to its workers.
 */
public final class LogSpan implements Recording {

    private static final int PAGE = 1_000;
    /** A slice is kept in memory, so its length follows the rate of kanban: about this many pages. */
    private static final int PAGES = 4;

    private static final Duration SHORTEST = Duration.ofMillis(1);

    /** @param length that the next slice should have */
    private record Slice(List<Json> entries, Instant end, Duration length) {}

    private final AionApi api;
    private final String conditions;
    private final Instant from;
    private final Instant to;
    private volatile Instant reached;
    /** Most entries of a log are receipts. */
    private volatile String withoutReceipts = "&receipts=false";

    /** @param conditions further parameters of the query, each with {@code &} before it */
    public LogSpan(AionApi api, String conditions, Instant from, Instant to) {
        this.api = api;
        this.conditions = conditions;
        // The log counts in microseconds.
        this.from = from.truncatedTo(ChronoUnit.MICROS);
        this.to = to.truncatedTo(ChronoUnit.MICROS);
        reached = this.from;
    }

    @Override
    public Instant read(Consumer<Json> entry) {
        Slice slice = new Slice(List.of(), from, Duration.ofSeconds(30));
        while (slice.end().isBefore(to)) {
            Slice before = slice;
            // AION looks for the next slice while this one is handled.
            CompletableFuture<Slice> next = CompletableFuture.supplyAsync(
                    () -> slice(before.end(), before.length()), Thread.ofVirtual()::start);
            before.entries().forEach(entry);
            reached = before.end();
            try {
                slice = next.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof Failure failure ? failure : e;
            }
        }
        slice.entries().forEach(entry);
        return to;
    }

    @Override
    public Recording between(Instant start, Instant end) {
        return new LogSpan(api, conditions, start.isAfter(from) ? start : from, end.isBefore(to) ? end : to);
    }

    @Override
    public double progress() {
        return (double) Duration.between(from, reached).toMillis()
                / Math.max(1, Duration.between(from, to).toMillis());
    }

    @Override
    public Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException {
        List<String> names = Entries.fileNames(entry);
        try {
            List<Json> files = api.get(
                            "/api/kanban/" + AionApi.escaped(entry.at("id").text()))
                    .at("files")
                    .items();
            if (files.size() != names.size()) {
                return Optional.empty();
            }
            for (int i = 0; i < files.size(); i++) {
                Path file = folder.resolve(names.get(i));
                Files.createDirectories(file.getParent());
                api.download(files.get(i).at("link").text(), file);
            }
            return Optional.of(names);
        } catch (Failure e) {
            if (e.exit() != ExitCode.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Slice slice(Instant start, Duration wanted) {
        for (Duration length = wanted; ; length = length.dividedBy(2).truncatedTo(ChronoUnit.MICROS)) {
            Instant end = start.plus(length).isBefore(to) ? start.plus(length) : to;
            Optional<List<Json>> entries = entries(start, end, length.compareTo(SHORTEST) > 0);
            if (entries.isPresent()) {
                boolean few = entries.get().size() < PAGES * PAGE / 2;
                return new Slice(entries.get(), end, few ? length.multipliedBy(2) : length);
            }
        }
    }

    private Json page(String query) {
        try {
            return api.get(query + withoutReceipts);
        } catch (Failure e) {
            if (withoutReceipts.isEmpty() || !String.valueOf(e.getMessage()).contains("no condition \"receipts\"")) {
                throw e;
            }
            // A device with an earlier AION.
            withoutReceipts = "";
            return api.get(query);
        }
    }

    /** Oldest first; empty if they are too many, and a shorter slice is possible. */
    private Optional<List<Json>> entries(Instant start, Instant end, boolean mayRefuse) {
        String query = "/api/kanban?limit=" + PAGE + "&from=" + start + "&to=" + end + conditions;
        List<Json> entries = new ArrayList<>();
        Json page = page(query);
        for (int pages = 1; ; pages++) {
            entries.addAll(page.at("kanban").items());
            if (page.at("next").isNull()) {
                Collections.reverse(entries);
                return Optional.of(entries);
            }
            Duration read = Duration.between(Instant.parse(page.at("reached").text()), end);
            boolean tooMany =
                    pages > 4 * PAGES || read.multipliedBy(2L * PAGES).compareTo(Duration.between(start, end)) < 0;
            if (mayRefuse && tooMany) {
                return Optional.empty();
            }
            page = page(query + "&next=" + AionApi.escaped(page.at("next").text()));
        }
    }
}
