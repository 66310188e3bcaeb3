package io.aion.services.change;

import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Describes a change of {@code services.yml} after which a microservice receives the same flows from a different
 * sender. For example, given {@code a → b}, replace {@code b → c} by {@code a → c}. A kanban waiting for {@code b}
 * would never reach {@code c}, and after the reverse change it would arrive twice.
 *
 * <p>AION therefore holds back the new kanban of {@code a}, waits until {@code b} has finished its backlog, and only
 * then applies the change. Names refer to the old file.
 *
 * @param sources the microservices at which the affected flows start ({@code a}). AION holds back their new kanban
 * @param intermediates the microservices that must finish their backlog ({@code b})
 * @param senders the microservices whose kanban take a different path afterwards. The change waits while one of their
 *     receivers has a full queue. A sender resends a rejected kanban to all its receivers, and they could not recognize
 *     the duplicate if it arrived on a new path
 * @param bypassed the microservices whose backlog would take too long to drain, each with the reason. AION does not
 *     hold back the sources for these microservices
 */
public record MovedEdges(
        Set<String> sources, Set<String> intermediates, Set<String> senders, Map<String, BacklogReason> bypassed) {

    /** Why a microservice will not finish its kanban soon. */
    public enum BacklogReason {
        /**
         * The microservice is stuck or reports an outage. The new file takes effect, and the backlog moves to the
         * dead-letter queue.
         */
        STALLED,
        /**
         * The microservice's backlog is in a spill (a disk buffer), which is too large for the dead-letter queue. The
         * new file waits until the spill is drained.
         */
        SPILLED
    }

    /**
     * A full queue that may be rejecting a sender's kanban.
     *
     * @param receiver the microservice on this device that reads the queue, or an empty string for any other queue
     */
    public record Rejection(String sender, String receiver) {}

    /**
     * Returns the moved edges, or empty if there are none. A change without moved edges may still have to wait: see
     * {@link #ofInsertions}.
     */
    public static Optional<MovedEdges> of(ServicesFile before, ServicesFile after) {
        return of(before, after, Map.of());
    }

    /** Returns the moved edges, given the microservices that will not finish their backlog soon. */
    public static Optional<MovedEdges> of(
            ServicesFile before, ServicesFile after, Map<String, BacklogReason> backlogs) {
        SenderGraph oldGraph = SenderGraph.of(before, name -> name);
        SenderGraph newGraph = SenderGraph.withFormerNames(before, after);
        // The microservices and remote targets that exist in both files.
        Set<String> keptNames = oldGraph.commonTargets(newGraph);
        Predicate<String> isSource = name -> oldGraph.directSenders(name).isEmpty()
                || before.microservice(name).orElseThrow().has(Trait.SOURCE);
        // A blocked microservice will not finish its backlog soon. A rule never counts as blocked: it runs inside AION
        // and recovers by itself, and AION can't take over its queue.
        Predicate<String> isBlocked = name -> backlogs.containsKey(name)
                && !isSource.test(name)
                && !before.microservice(name).orElseThrow().isRule();
        Set<String> sources = new TreeSet<>();
        Set<String> affectedServices = new TreeSet<>();
        Set<String> senders = new TreeSet<>();
        Map<String, BacklogReason> bypassed = new TreeMap<>();
        for (String target : keptNames) {
            Set<String> oldSenders = oldGraph.nearestSenders(target, keptNames);
            Set<String> newSenders = newGraph.nearestSenders(target, keptNames);
            // An edge has moved if the target loses one sender and gains another, and both have a common upstream
            // microservice.
            Set<String> commonUpstream = oldGraph.upstream(minus(oldSenders, newSenders), isSource);
            commonUpstream.retainAll(oldGraph.upstream(minus(newSenders, oldSenders), isSource));
            if (commonUpstream.isEmpty()) {
                continue;
            }
            // An affected path normally starts at a source. It can also start at a blocked microservice that feeds both
            // the old and the new path: all of its backlog can take the new path, so AION only holds back its outputs.
            Predicate<String> isPathStart =
                    isSource.or(isBlocked.and(commonUpstream::contains).and(keptNames::contains));
            Set<String> servicesOnPaths = oldGraph.upstream(minus(oldSenders, newSenders), isPathStart);
            servicesOnPaths.addAll(oldGraph.upstream(minus(newSenders, oldSenders), isPathStart));
            List<String> pathStarts =
                    servicesOnPaths.stream().filter(isPathStart).toList();
            List<String> blockedServices = servicesOnPaths.stream()
                    .filter(isBlocked.and(isPathStart.negate()))
                    .toList();
            blockedServices.forEach(name -> bypassed.put(name, backlogs.get(name)));
            senders.addAll(pathStarts);
            if (blockedServices.isEmpty()) {
                sources.addAll(pathStarts);
                affectedServices.addAll(servicesOnPaths);
            }
        }
        if (bypassed.containsValue(BacklogReason.SPILLED)) {
            return Optional.of(new MovedEdges(Set.of(), Set.of(), senders, bypassed));
        }
        // Hold nothing back if a source is removed, because its held kanban would have no route. Also hold nothing back
        // if a source sends to an in-memory queue.
        if (!keptNames.containsAll(sources) || sources.stream().anyMatch(name -> sendsInMemory(before, name))) {
            sources.clear();
        }
        return sources.isEmpty() && bypassed.isEmpty()
                ? Optional.empty()
                : Optional.of(new MovedEdges(sources, minus(affectedServices, sources), senders, bypassed));
    }

    /**
     * Detects a microservice that is inserted into an edge or removed from it, as when {@code a → c} becomes {@code a →
     * b → c}. Such a change holds no kanban back, and waits only if it {@linkplain #mayDuplicate may duplicate} one.
     */
    public static Optional<MovedEdges> ofInsertions(ServicesFile before, ServicesFile after) {
        SenderGraph oldGraph = SenderGraph.of(before, name -> name);
        SenderGraph newGraph = SenderGraph.withFormerNames(before, after);
        Set<String> keptNames = oldGraph.commonTargets(newGraph);
        Set<String> senders = new TreeSet<>();
        for (String target : keptNames) {
            // The microservices that reach the target through both a removed and an added edge.
            Set<String> reroutedSenders = oldGraph.upstream(
                    minus(oldGraph.directSenders(target), newGraph.directSenders(target)), keptNames::contains);
            reroutedSenders.retainAll(newGraph.upstream(
                    minus(newGraph.directSenders(target), oldGraph.directSenders(target)), keptNames::contains));
            senders.addAll(reroutedSenders);
        }
        return senders.isEmpty()
                ? Optional.empty()
                : Optional.of(new MovedEdges(Set.of(), Set.of(), senders, Map.of()));
    }

    /**
     * Returns whether a kanban that a full queue has rejected could reach a receiver twice, if its sender retries it
     * after the edit from {@code before} to {@code after}. The sender's other receivers already have that kanban. So
     * the retry is safe if the edit removes only the sender's edge to the full queue.
     */
    public boolean mayDuplicate(Rejection rejection, ServicesFile before, ServicesFile after) {
        return senders.contains(rejection.sender())
                && !minus(
                                SenderGraph.of(before, name -> name).directTargets(rejection.sender()),
                                SenderGraph.withFormerNames(before, after).directTargets(rejection.sender()))
                        .equals(Set.of(rejection.receiver()));
    }

    /** Returns whether the new file waits until a spill is drained. Meanwhile, all kanban use the old routes. */
    public boolean awaitsSpill() {
        return bypassed.containsValue(BacklogReason.SPILLED);
    }

    /** Returns the warning that {@code aionctl diff} and {@code aionctl apply} show. The warning points to line 1. */
    public Fault warning() {
        if (!bypassed.isEmpty()) {
            String names = String.join(", ", bypassed.keySet());
            String outcome = awaitsSpill()
                    ? "is too large to move to the dead-letter queue. The change waits until that backlog is delivered"
                    : "is not shrinking. On the new route, those kanban would skip a microservice or reach one twice, so AION moves them to the dead-letter queue";
            return Fault.warning(
                    1,
                    "this change reroutes kanban around " + names + ", whose backlog " + outcome,
                    "to bypass " + names
                            + " and still deliver its backlog, remove only the 'nextService' entry that leads to it,"
                            + " and keep its own 'nextService'");
        }
        if (sources.isEmpty()) {
            return Fault.warning(
                    1,
                    "a microservice that receives from " + String.join(", ", senders)
                            + " has a backlog, so this change waits",
                    "the change takes effect automatically, usually within 3 minutes");
        }
        return Fault.warning(
                1,
                "this change reroutes kanban, so it takes effect only after all kanban have left these microservices: "
                        + String.join(", ", intermediates),
                "new kanban from " + String.join(", ", sources) + " wait meanwhile, usually for about 20 s."
                        + " If a microservice on the previous route stalls, its backlog moves to the dead-letter queue");
    }

    /**
     * Returns whether a source sends to a queue that is kept only in memory ({@code inMemory}). AION never holds back
     * such a source, because that setting favors latency over completeness.
     */
    private static boolean sendsInMemory(ServicesFile file, String name) {
        return InstanceRoutes.of(file)
                .inMemoryKeys(file.microservice(name).orElseThrow())
                .entries()
                .containsValue(true);
    }

    private static Set<String> minus(Set<String> all, Set<String> removed) {
        Set<String> difference = new TreeSet<>(all);
        difference.removeAll(removed);
        return difference;
    }
}
