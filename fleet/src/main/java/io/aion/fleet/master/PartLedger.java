package io.aion.fleet.master;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Records which parts the master has sent to each worker, and the operator's settings for workers. A part is the
 * services.yml that the master generates for one worker. The ledger is stored as JSON.
 *
 * @param given the sent parts: the parts that the master has sent to each worker, newest first
 * @param held the names of the held workers. An operator has put them on hold, so they get no new part
 * @param first the name of the worker that gets each change first; empty to let AION choose
 */
record PartLedger(Map<String, List<SentPart>> given, Set<String> held, String first) {

    static final PartLedger EMPTY = new PartLedger(Map.of(), Set.of(), "");

    /**
     * The number of parts remembered per worker. A worker normally runs the newest part sent to it, because the master
     * sends nothing to an offline worker. It runs an older part only if it refused newer ones or was restored from a
     * backup. A short history therefore suffices.
     */
    private static final int MAX_PARTS_PER_WORKER = 20;

    /**
     * A part that was sent.
     *
     * @param version the hash of its text
     * @param revision the master's newest revision that contains this part; may be empty
     */
    record SentPart(String version, String revision) {}

    Optional<SentPart> find(String worker, String version) {
        return given.getOrDefault(worker, List.of()).stream()
                .filter(part -> part.version().equals(version))
                .findFirst();
    }

    PartLedger withSentPart(String worker, SentPart part) {
        List<SentPart> sentParts = given.getOrDefault(worker, List.of());
        if (sentParts.contains(part)) {
            return this;
        }
        Map<String, List<SentPart>> next = new TreeMap<>(given);
        next.put(
                worker,
                Stream.concat(
                                Stream.of(part),
                                sentParts.stream().filter(old -> !old.version().equals(part.version())))
                        .limit(MAX_PARTS_PER_WORKER)
                        .toList());
        return new PartLedger(next, held, first);
    }

    PartLedger withHold(String worker, boolean isHeld) {
        Set<String> next = new TreeSet<>(held);
        if (isHeld) {
            next.add(worker);
        } else {
            next.remove(worker);
        }
        return new PartLedger(given, next, first);
    }

    PartLedger withFirstWorker(String worker) {
        return new PartLedger(given, held, worker);
    }
}
