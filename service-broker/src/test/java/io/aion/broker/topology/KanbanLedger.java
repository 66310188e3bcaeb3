package io.aion.broker.topology;

import static io.aion.broker.topology.SimulatedRabbit.check;

import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Records who has received each kanban, and checks that against the versions of services.yml. */
final class KanbanLedger {

    /** A kanban of the source with all that follows from it. */
    static final class Flow {
        private final Set<Character> reached = new TreeSet<>(Set.of(RandomEdits.SOURCE));
        private int firstVersion = Integer.MAX_VALUE;
        private int lastVersion;
        private boolean isExcused;
    }

    /** One output. It may take the routes of any version from its sender's own, or {@link #routedVersion} if that is older,
     * to the one in effect when it is routed. */
    static final class Sent {
        final Flow flow;
        private final String description;
        private final char sender;
        private final int firstVersion;
        private final Set<Character> receivers = new TreeSet<>();
        private int lastVersion;

        private Sent(Flow flow, char sender, int version, String description) {
            this.flow = flow;
            this.sender = sender;
            this.firstVersion = version;
            this.description = description;
        }

        @Override
        public String toString() {
            return description;
        }
    }

    /** The files that have taken effect, in order. */
    final List<ServicesFile> versions = new ArrayList<>();

    /** The latest version whose routes RabbitMQ has had in full. */
    int routedVersion;

    /** The versions that were replaced with the alert that kanban in transit may skip a microservice. */
    final Set<Integer> reroutedVersions = new HashSet<>();

    private final List<Sent> sent = new ArrayList<>();

    int version() {
        return versions.size() - 1;
    }

    Sent send(Flow flow, Names.Instance sender, int senderVersion, Instant now) {
        int oldest = Math.min(senderVersion, routedVersion);
        flow.firstVersion = Math.min(flow.firstVersion, oldest);
        Sent kanban = new Sent(flow, sender.service().charAt(0), oldest, "the kanban of " + sender + " at " + now);
        sent.add(kanban);
        route(kanban);
        return kanban;
    }

    /** Records that a kanban takes its routes now. A held kanban does so a second time. */
    void route(Sent kanban) {
        kanban.lastVersion = version();
        kanban.flow.lastVersion = version();
    }

    void receive(Sent kanban, String service) {
        kanban.receivers.add(service.charAt(0));
        kanban.flow.reached.add(service.charAt(0));
    }

    /** Records that the manual allows this kanban's flow to skip a microservice. */
    void excuse(Sent kanban) {
        kanban.flow.isExcused = true;
    }

    /**
     * Checks that each kanban has reached all receivers of one version. Also checks that a flow that has met only one
     * edit has reached each microservice that both files have, even if the edit has moved an edge.
     */
    void checkNothingIsLost() {
        for (Sent kanban : sent) {
            check(
                    versions.subList(kanban.firstVersion, kanban.lastVersion + 1).stream()
                            .flatMap(file -> RandomEdits.targetsOf(file, kanban.sender).stream())
                            .anyMatch(kanban.receivers::containsAll),
                    "lost: %s",
                    kanban + " has reached only " + kanban.receivers);
            Flow flow = kanban.flow;
            if (kanban.sender == RandomEdits.SOURCE
                    && !flow.isExcused
                    && !reroutedVersions.contains(flow.firstVersion)
                    && flow.lastVersion - flow.firstVersion <= 1) {
                Set<Character> missed = idsOf(flow.firstVersion);
                missed.retainAll(idsOf(flow.lastVersion));
                missed.removeAll(flow.reached);
                check(missed.isEmpty(), "skipped: %s", "the flow of " + kanban + " has not reached " + missed);
            }
        }
    }

    private Set<Character> idsOf(int version) {
        return versions.get(version).microservices().keySet().stream()
                .map(name -> name.charAt(0))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
