package io.aion.status.board;

import io.aion.kanban.KanbanId;
import io.aion.messaging.Progress;
import io.aion.messaging.message.BatchSummary;
import io.aion.routes.Destination;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.status.board.BoardRoutes.Edge;
import io.aion.status.cycle.CycleBoard;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Current state, added up from the log of finished kanban, the depths of the queues and the routes of the file. Times
 * are microseconds since the epoch and come from outside. Not for several threads at once.
 */
public final class Board {

    /**
     * What the board remembers at most.
     *
     * @param instances lines of instances that the file does not have (the file's own have one each)
     * @param ids identities of the last kanban: to know a repeated one, and when the parent of a hop was sent
     * @param expected kanban expected at one instance
     * @param grace how long a kanban may be on its way before it is missing; longer than RabbitMQ's counts are old
     */
    public record Limits(int instances, int ids, int expected, Duration grace) {

        /** 20,000 ids are 100 s at 200 kanban/s and 0.6 MB. RabbitMQ counts every 5 s, the board asks as often. */
        public static final Limits DEFAULT = new Limits(1_000, 20_000, 10_000, Duration.ofSeconds(15));
    }

    private static final InstanceLine NOTHING = new InstanceLine();
    private static final Comparator<Instance> ORDER =
            Comparator.comparing(Instance::service).thenComparingInt(Instance::number);
    private static final int HOPS = 4_096;
    private final Limits limits;
    private final Map<Instance, InstanceLine> lines = new HashMap<>();
    private final Map<Instance, QueueHealth> queues = new HashMap<>();
    private final SentKanban sent;
    private final Recent<Edge, Long> lastOnEdge = new Recent<>(Edge.MOST);
    private final Hops hops = new Hops(HOPS);
    private final Expected expected;
    private final Unlogged unlogged;
    private final CycleBoard cycles = new CycleBoard();

    private final Receiver.Books books;
    private final BoardRoutes routes = new BoardRoutes();

    /** Only for a short cycle, because a matcher tells the rest of the board up to a second later what waits. */
    private final Map<Instance, BatchMatcher> matchers = new HashMap<>();

    private long lastBatchAt;
    private long changed;
    private @Nullable Depths depths;
    private long countedAt;
    private long kanban;
    private long reordered;
    private long repeated;

    public Board(Limits limits) {
        this.limits = limits;
        this.sent = new SentKanban(limits.ids());
        this.expected = new Expected(limits.expected(), micros(limits.grace()));
        this.unlogged = new Unlogged(limits.expected(), micros(limits.grace()));
        this.books = new Receiver.Books(sent, expected, unlogged, hops, cycles);
    }

    /**
     * The file has changed. Until the change has surely been carried out (the grace), a kanban is expected only where
     * the new file and all those of that time send it.
     */
    public void routes(ServicesFile file, long now) {
        releaseBatches();
        forgetFormerRoutes(now);
        // The board learns of a file after the service broker, and held kanban take the new edges.
        routes.change(file).forEach(expected::forget);
        changed = now;
        countedAt = countedAt == 0 ? now : countedAt;
        waitedFor().forEach(instance -> queues.computeIfAbsent(instance, _ -> new QueueHealth()));
        expected.retain(routes.known()::contains);
        unlogged.watch(BoardRoutes.names(file, Microservice::inMemory));
        cycles.file(file, now);
        matchers.clear();
        BoardRoutes.instances(
                        file,
                        service -> service.inMemory()
                                && !service.isRule()
                                && service.cycle().filter(Cycle::isShort).isPresent())
                .forEach(instance -> matchers.put(instance, new BatchMatcher(receiver(instance))));
    }

    /** The cycles, which it feeds with what the log says. */
    public CycleBoard cycles() {
        return cycles;
    }

    /** The instances that the file gives a queue. */
    public Set<Instance> waitedFor() {
        return routes.withQueue();
    }

    /** The log has one more. */
    public void finished(Finished record, long now) {
        if (!record.id().isEmpty() && sent.find(record.id()) != null) {
            repeated++;
            return;
        }
        count(record, 1, _ -> record.sent());
        single(record.instance(), now).handled(record, now);
        if (!record.id().isEmpty()) {
            sent.add(record.id(), record.sent(), record.flow());
            forgetFormerRoutes(now);
            routes.targets(record).forEach(target -> expect(record, target, now));
        }
    }

    /** The same for many. */
    public void finished(FinishedBatch batch, long now) {
        BatchSummary summary = batch.summary();
        Finished last = batch.last();
        lastBatchAt = now;
        if (!sent.addIfAllNew(summary)) {
            batch.open().forEach(record -> finished(record, now));
            return;
        }
        count(last, summary.size(), summary::sent);
        if (last.parents().isEmpty()) {
            cycles.began(last.instance(), summary, now);
        } else if (matchers.get(last.instance()) instanceof BatchMatcher matcher) {
            matcher.handled(batch, now);
        } else {
            Receiver maker = receiver(last.instance());
            batch.open().forEach(record -> maker.handled(record, now));
        }
        forgetFormerRoutes(now);
        for (Destination target : routes.targets(last)) {
            BatchMatcher matcher = matchers.get(new Instance(target.service(), target.number()));
            if (matcher != null && routes.surelyReaches(last, target)) {
                matcher.sent(batch, now);
            } else {
                batch.open().forEach(record -> expect(record, target, now));
            }
        }
    }

    /** Opens the batches whose other side has not come. To be called once a second while the file has a cycle. */
    public void expireBatches(long now) {
        matchers.values().forEach(matcher -> matcher.expire(now));
    }

    /** The gateway counts a kanban as handled whose microservice has not answered it. */
    public void handled(Instance instance, String id, String flow, long entered) {
        single(instance, entered).arrived(id, flow, entered);
        cycles.unanswered(instance, id);
    }

    /** A person has sent a kanban to this instance. The log does not say to which. */
    public void sentByHand(Instance instance, String id, String flow) {
        queue(instance).ifPresent(queue -> queue.sent(id, flow));
    }

    /** The log has a kanban that went straight to this microservice: by hand, or from another device. */
    public void sentDirectly(String service, String id) {
        unlogged.logged(service, id);
    }

    /** Its hop begins anew: the time for which it was parked is no hop. */
    public void sentAgain(SentAgain kanban) {
        if (sent.find(kanban.id()) != null) {
            sent.add(kanban.id(), kanban.at(), kanban.flow());
        }
        sentByHand(kanban.instance(), kanban.id(), kanban.flow());
    }

    /** An instance has told how far it is, or that it waits for its counterpart. */
    public void underway(Underway told) {
        if (told.id().equals(Progress.OUTAGE)) {
            queue(told.instance()).ifPresent(queue -> queue.outage(told.text(), told.at()));
            return;
        }
        InstanceLine line = line(told.instance());
        if (line != null) {
            line.underway(told);
        }
        queue(told.instance()).ifPresent(queue -> queue.activity().active());
    }

    /** An operator has dropped or set aside what waited for a microservice: those kanban are not lost. */
    public void emptied(String service) {
        releaseBatches();
        expected.forget(service);
    }

    /** A person has dropped a kanban that this instance gave up, perhaps before RabbitMQ counted it in {@code dead}. */
    public void dropped(Instance instance, String id) {
        releaseBatches();
        expected.forget(instance, id);
    }

    /** Kanban wait in a queue of no instance while a change is carried out. Nobody can tell them from lost ones. */
    public void detoured() {
        expected.depthsUnknown();
    }

    /** RabbitMQ has counted its queues. */
    public void depths(Depths newest, long now) {
        // No change is carried out while RabbitMQ is away.
        changed = depths == null ? now : changed;
        depths = newest;
        countedAt = now;
        queues.keySet()
                .removeIf(one -> !waitedFor().contains(one) && !newest.counted().containsKey(one));
        newest.counted()
                .forEach((instance, count) ->
                        queues.computeIfAbsent(instance, _ -> new QueueHealth()).counted(count, now));
        expected.depths(newest, now);
    }

    /** RabbitMQ does not answer: how much waits where is not known. */
    public void depthsUnknown() {
        depths = null;
        expected.depthsUnknown();
    }

    /** The queues in which kanban have waited for too long without one being handled, or whose instance has an outage. */
    public List<StuckQueue> stuck(long now) {
        return queues.entrySet().stream()
                .flatMap(queue -> queue.getValue().stuck(queue.getKey(), now).stream())
                .toList();
    }

    /** When the flow of the first kanban began that an instance has yet to finish, in milliseconds; {@link Long#MAX_VALUE} if it knows none. */
    public long oldestUnfinished(Instance instance) {
        return queue(instance)
                .flatMap(QueueHealth::firstFlow)
                .map(flow -> KanbanId.time(flow).orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
    }

    /** What it shows. */
    public BoardState state(long now) {
        Set<Instance> shown = new TreeSet<>(ORDER);
        shown.addAll(routes.known());
        lines.entrySet().stream().filter(line -> line.getValue().hasNews()).forEach(line -> shown.add(line.getKey()));
        if (depths != null) {
            depths.waiting().entrySet().stream()
                    .filter(queue -> queue.getValue() > 0)
                    .forEach(queue -> shown.add(queue.getKey()));
        }
        List<BoardState.Line> services = new ArrayList<>(shown.size());
        long waiting = 0;
        for (Instance instance : shown) {
            Long depth = depths == null ? null : depths.waiting().get(instance);
            waiting += depth == null ? 0 : depth;
            services.add(lines.getOrDefault(instance, NOTHING)
                    .line(instance, depth, queue(instance).flatMap(queue -> queue.growth(now)), now));
        }
        List<@Nullable Double> hop = hops.millis(0.5, 0.99);
        long lost = expected.lost(now);
        return new BoardState(
                Iso.micros(now),
                services,
                new BoardState.Totals(
                        kanban,
                        lost,
                        expected.grown() == 0 ? null : Iso.micros(expected.grown()),
                        waiting,
                        depths == null && countedAt > 0 ? Iso.micros(countedAt) : null,
                        depths == null ? null : depths.dead(),
                        depths == null ? null : depths.unrouted(),
                        hop.get(0),
                        hop.get(1),
                        hops.areStarts(),
                        reordered,
                        repeated,
                        unlogged.count(now)),
                cycles.states());
    }

    private void expect(Finished record, Destination target, long now) {
        if (routes.surelyReaches(record, target)) {
            single(new Instance(target.service(), target.number()), now).sent(record, now);
        } else {
            unlogged.logged(target.service(), record.id());
        }
    }

    /** The receiver, for a kanban that does not pass its matcher. */
    private Receiver single(Instance instance, long now) {
        if (matchers.get(instance) instanceof BatchMatcher matcher) {
            matcher.pause(now);
        }
        return receiver(instance);
    }

    private Receiver receiver(Instance instance) {
        return new Receiver(
                instance, line(instance), queues.get(instance), routes.known().contains(instance), books);
    }

    private void releaseBatches() {
        matchers.values().forEach(matcher -> matcher.pause(lastBatchAt));
    }

    private void forgetFormerRoutes(long now) {
        if (depths != null && Math.abs(now - changed) >= micros(limits.grace())) {
            routes.settled();
        }
    }

    /** Counts so many kanban of one edge, of which this is the last. */
    private void count(Finished last, int size, IntToLongFunction sentAt) {
        kanban += size;
        Edge edge = Edge.of(last);
        long before = lastOnEdge.getOrDefault(edge, 0L);
        for (int i = 0; i < size; i++) {
            long at = sentAt.applyAsLong(i);
            if (at > 0) {
                reordered += before > at ? 1 : 0;
                before = at;
            }
        }
        lastOnEdge.put(edge, before);
        if (line(last.instance()) instanceof InstanceLine line) {
            line.out(last, routes.countsAsOutput(last) ? size : 0, sentAt);
        }
    }

    private @Nullable InstanceLine line(Instance instance) {
        Set<Instance> known = routes.known();
        InstanceLine line = lines.get(instance);
        if (line == null && (known.contains(instance) || lines.size() < limits.instances() + known.size())) {
            line = new InstanceLine();
            lines.put(instance, line);
        }
        return line;
    }

    private Optional<QueueHealth> queue(Instance instance) {
        return Optional.ofNullable(queues.get(instance));
    }

    private static long micros(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
    }
}
