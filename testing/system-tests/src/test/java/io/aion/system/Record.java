package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The kanban that were confirmed to the source and those that the sink received, read from their files. */
record Record(List<Long> confirmed, List<Handled> handled) {

    /** One line of the sink's file. {@code at} is in milliseconds since the epoch. */
    record Handled(long n, String id, boolean repeated, long at) {}

    static Record read(Path data) {
        return read(data, "sink");
    }

    /** Reads the record of the given receiver instead of {@code sink}. */
    static Record read(Path data, String receiver) {
        List<Long> confirmed = lines(data.resolve("source_1/confirmed")).stream()
                .map(Long::valueOf)
                .toList();
        List<Handled> handled = new ArrayList<>();
        for (String line : lines(data.resolve(receiver + "_1/handled"))) {
            String[] word = line.split(" ");
            handled.add(
                    new Handled(Long.parseLong(word[0]), word[1], word[2].equals("repeated"), Long.parseLong(word[3])));
        }
        return new Record(confirmed, handled);
    }

    /** Returns the kanban that were confirmed but not yet handled. */
    Set<Long> missing() {
        Set<Long> missing = new HashSet<>(confirmed);
        handled.forEach(one -> missing.remove(one.n()));
        return missing;
    }

    /** Returns the longest gap between two kanban at the sink within this period. */
    Duration longestPause(Instant from, Instant to) {
        long before = from.toEpochMilli();
        long longest = 0;
        for (Handled one : handled) {
            if (one.at() >= from.toEpochMilli() && one.at() <= to.toEpochMilli()) {
                longest = Math.max(longest, one.at() - before);
                before = one.at();
            }
        }
        return Duration.ofMillis(Math.max(longest, to.toEpochMilli() - before));
    }

    /** Asserts that no confirmed kanban is missing, that the order held, and that duplicates were marked. */
    void verify() {
        assertThat(missing()).as("confirmed kanban that never arrived").isEmpty();
        Set<String> seen = new HashSet<>();
        long last = 0;
        for (Handled one : handled) {
            if (seen.add(one.id())) {
                assertThat(one.n()).as("order: after %s came %s", last, one.n()).isGreaterThan(last);
                last = one.n();
            } else {
                assertThat(one.repeated())
                        .as("kanban %s came again and was not marked as repeated", one.n())
                        .isTrue();
            }
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
