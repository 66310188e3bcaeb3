package io.aion.sweeper.sweep;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the most recent sweeps, newest first. They survive a restart unless the disk was too full to store them. */
final class SweepHistory {

    private static final Logger log = LoggerFactory.getLogger(SweepHistory.class);
    /** Covers three days with one sweep every half hour. */
    private static final int MAX_SWEEPS = 150;

    private final AtomicFile file;
    private final Deque<SweepResult> sweeps = new ArrayDeque<>();

    SweepHistory(AtomicFile file) {
        this.file = file;
        try {
            file.read()
                    .lines()
                    .limit(MAX_SWEEPS)
                    .forEach(line -> SweepResult.parseLine(line).ifPresent(sweeps::addLast));
        } catch (IOException e) {
            log.warn("could not read the history of sweeps (file cleanups): {}", e.toString());
        }
    }

    synchronized List<SweepResult> all() {
        return List.copyOf(sweeps);
    }

    synchronized void add(SweepResult sweep) {
        sweeps.addFirst(sweep);
        if (sweeps.size() > MAX_SWEEPS) {
            sweeps.removeLast();
        }
        try {
            file.write(sweeps.stream().map(SweepResult::toLine).collect(Collectors.joining("\n", "", "\n")));
        } catch (IOException e) {
            log.debug("could not save the history of sweeps (file cleanups)", e);
        }
    }
}
