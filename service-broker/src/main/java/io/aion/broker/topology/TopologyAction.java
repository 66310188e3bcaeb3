package io.aion.broker.topology;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One change of the RabbitMQ topology. */
public sealed interface TopologyAction {

    record DeclareExchange(Exchange exchange) implements TopologyAction {}

    record DeclareQueue(Queue queue) implements TopologyAction {}

    record PutPolicy(Policy policy) implements TopologyAction {}

    record Bind(Binding binding) implements TopologyAction {}

    record Unbind(Binding binding) implements TopologyAction {}

    /**
     * An ordered sequence of steps, for example to change the targets of a routing key atomically. The sequence is
     * aborted at the first step that fails.
     *
     * @param phases the groups of steps, with a short pause between them for kanban that are being routed
     */
    record Switch(List<List<TopologyAction>> phases) implements TopologyAction {}

    /**
     * Deletes a queue if it is still empty at that moment.
     *
     * @param evenIfRead whether to delete the queue even if it has consumers; set this only if they hold no kanban and
     *     will wait for the replacement queue
     */
    record DeleteQueue(Queue queue, boolean evenIfRead) implements TopologyAction {}

    /**
     * Moves kanban between queues and then changes bindings. The bindings change only after all waiting kanban have
     * moved. Kanban on the new route can therefore overtake only kanban that arrive during the change itself.
     *
     * @param sender the microservice whose bindings change, or an empty string
     * @param moves the moves
     * @param then the binding changes, in order
     * @param meanwhile replaces {@code then} while a backlog keeps a move from ending. It makes the same changes, but
     *     leads to the sources of the moves instead of their targets
     */
    record HandOver(String sender, List<Move> moves, List<TopologyAction> then, List<TopologyAction> meanwhile)
            implements TopologyAction {
        public HandOver {
            moves = List.copyOf(moves);
            then = List.copyOf(then);
            meanwhile = List.copyOf(meanwhile);
        }
    }

    /**
     * A move of all kanban from one queue to another.
     *
     * @param from the source queue
     * @param to the target queue
     * @param leaveToReader whether a consumer of the source may finish the kanban there; if not, the move waits until
     *     the source has no consumer
     */
    record Move(String from, String to, boolean leaveToReader) {}

    record DeleteExchange(String name) implements TopologyAction {}

    record DeletePolicy(String name) implements TopologyAction {}

    /**
     * The result of planning the topology.
     *
     * @param actions the actions, in order
     * @param drainingQueues the queues that still exist although they were removed from services.yml
     * @param problems one message for each object that can't be created, with the reason and a suggested fix
     * @param newQueues the queues that must not receive kanban yet
     * @param unroutedSenders the microservices whose outputs did not reach exactly the desired receivers when the plan
     *     was made
     * @param pendingChanges the changes in progress, one sentence each
     * @param replanAt when to plan again even without an event, if ever
     */
    record Plan(
            List<TopologyAction> actions,
            List<String> drainingQueues,
            List<String> problems,
            Set<String> newQueues,
            Set<String> unroutedSenders,
            List<String> pendingChanges,
            Optional<Instant> replanAt) {
        public Plan {
            actions = List.copyOf(actions);
            drainingQueues = List.copyOf(drainingQueues);
            problems = List.copyOf(problems);
            newQueues = Set.copyOf(newQueues);
            pendingChanges = List.copyOf(pendingChanges);
        }

        /** Returns whether anything that services.yml needs was still missing when this plan was made. */
        public boolean isUnfinished() {
            return !newQueues.isEmpty()
                    || !pendingChanges.isEmpty()
                    || actions.stream().anyMatch(Plan::isAddition);
        }

        /** Returns whether there is nothing to do, to wait for or to report. */
        public boolean isEmpty() {
            return actions.isEmpty() && drainingQueues.isEmpty() && problems.isEmpty() && !isUnfinished();
        }

        /** Returns whether the routes still differ from those in services.yml. */
        public boolean changesRoutes() {
            return !newQueues.isEmpty()
                    || actions.stream().anyMatch(action -> isAddition(action) || action instanceof Unbind);
        }

        /**
         * Returns a copy with no draining queues, and with only the actions that add something. Switches, and
         * hand-overs that add a binding, are kept whole, including their removals.
         */
        public Plan withoutRemovals() {
            return new Plan(
                    actions.stream().filter(Plan::isAddition).toList(),
                    List.of(),
                    problems,
                    newQueues,
                    unroutedSenders,
                    pendingChanges,
                    replanAt);
        }

        /** Returns whether the plan deletes a queue whose consumers will wait for its replacement. */
        public boolean replacesConsumedQueue() {
            return actions.stream().anyMatch(action -> action instanceof DeleteQueue delete && delete.evenIfRead());
        }

        private static boolean isAddition(TopologyAction action) {
            return switch (action) {
                case DeclareExchange _, DeclareQueue _, PutPolicy _, Bind _, Switch _ -> true;
                case HandOver handOver -> handOver.then().stream().anyMatch(Plan::isAddition);
                case Unbind _, DeleteQueue _, DeleteExchange _, DeletePolicy _ -> false;
            };
        }
    }
}
