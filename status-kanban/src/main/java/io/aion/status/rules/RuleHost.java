package io.aion.status.rules;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.messaging.BrokerAddress;
import io.aion.rules.LimitTable;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.rules.StateBudget;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.HealthFacts;
import io.aion.spring.ProcessWatch;
import io.aion.spring.RoutesFile;
import io.aion.spring.ServicesView;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.status.rules.group.GroupContext;
import io.aion.status.rules.group.ResentOutputs;
import io.aion.status.rules.group.RuleConnections;
import io.aion.status.rules.group.RuleGroup;
import io.aion.status.rules.group.RuleSnapshot;
import io.aion.status.rules.group.RuleStore;
import io.aion.status.rules.group.RuleTrouble;
import io.aion.status.rules.group.UpstreamTracker;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.status.rules.plan.RuleGroupPlanner;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Runs the rules of services.yml and updates them when the file changes. A rule is a built-in microservice that only
 * computes, such as an alarm. Rules that send to each other form a group, which runs on one thread. The host connects
 * to RabbitMQ only if there are rules. A rule adopts a change only when RabbitMQ has its routes: see {@link RouteWatch}.
 *
 * <p>A revision is one version of services.yml. A new revision can leave kanban behind in the queues of removed rules
 * and in detours; see {@link LeftoverWatch}. A spill, the disk buffer of a stalled receiver, counts as a detour too.
 * The host tracks the detours so that a rule's timers don't fire before the waiting kanban arrive.
 */
public final class RuleHost implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RuleHost.class);

    /**
     * If services.yml was last checked longer ago than this, a group reloads it before handling more kanban. The
     * service broker relies on that when it can't query the {@link #revision}, for example while this process is
     * paused.
     */
    private static final Duration MAX_FILE_AGE = Duration.ofMillis(1_500);

    /**
     * The environment in which rules run.
     *
     * @param servicesDir the directory that contains the {@code limits} files
     * @param deviceName the device name to use if services.yml sets none
     * @param cache the cache that holds the payloads (large data that kanban carry by reference), which rules must free
     */
    public record Settings(
            BrokerAddress broker, AionHome home, Path servicesDir, String deviceName, CacheSettings cache) {}

    private final Settings settings;
    private final ServicesView services;
    private final RuleStore store;
    private final StateBudget budget = new StateBudget(Runtime.getRuntime().maxMemory(), ProcessWatch.ADVICE);
    private final UnusedStates unusedStates;
    private final RouteWatch routes;
    private final LeftoverWatch leftovers;
    private final LimitFiles limitFiles;
    private final LimitAudit limitAudit;
    private final Cache cache;
    private final Clock clock;
    private final Map<Instance, Long> troubleSinceNanos = new HashMap<>();
    private final ToLongFunction<Instance> oldestUnfinishedFlowStart;
    private final Map<List<RuleDefinition>, RuleGroup> groups = new ConcurrentHashMap<>();
    private final Map<Instance, RuleGroup> groupByInstance = new ConcurrentHashMap<>();
    /** Stopping a rule or reading a file can take long. That must delay no other listener, and no virtual thread. */
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("rules").factory());

    private @Nullable GroupContext context;
    /** The rules of the current services.yml, even while their groups are being replaced. */
    private volatile List<RuleDefinition> rules = List.of();

    /** The revision from which the groups were built. Groups of earlier revisions no longer consume kanban. */
    private volatile ServicesFile groupedFile = ServicesFile.empty();

    private String groupedRevision = "";
    private volatile String revision = "";
    private volatile BooleanSupplier isOwner = () -> false;
    private volatile boolean running;
    /** Whether the first services.yml has been applied, or there was none at the start. */
    private volatile boolean initialized;

    /**
     * Creates the host, which does nothing until {@link #start}.
     *
     * @param oldestUnfinishedFlowStart looks up an instance's oldest unfinished kanban and returns when that kanban's
     *     flow started, in epoch milliseconds. Returns {@link Long#MAX_VALUE} if no such kanban is known
     */
    public RuleHost(
            Settings settings,
            ServicesView services,
            StringRedisTemplate redis,
            ToLongFunction<Instance> oldestUnfinishedFlowStart,
            Clock clock) {
        this.oldestUnfinishedFlowStart = oldestUnfinishedFlowStart;
        this.settings = settings;
        this.services = services;
        this.clock = clock;
        store = new RuleStore(redis, settings.broker().virtualHost());
        unusedStates = new UnusedStates(store);
        routes = new RouteWatch(
                new RoutesFile(services.revisionsFolder()), executor, withErrorLogging(() -> regroup(groupedFile)));
        limitFiles = new LimitFiles(settings.servicesDir());
        limitAudit = new LimitAudit(settings.home(), clock);
        cache = Cache.at(settings.cache());
        leftovers =
                new LeftoverWatch(services.revisionsFolder(), () -> context().connections().queueProber);
    }

    /** Starts the rules of the loaded services.yml in the background. Each turn first checks {@code isOwner}. */
    public void start(BooleanSupplier isOwner) {
        this.isOwner = isOwner;
        running = true;
        initialized = !services.isLoaded();
        services.onChange(_ -> {
            if (running && services.isLoaded()) {
                executor.execute(withErrorLogging(this::applyFile));
            }
        });
        executor.scheduleWithFixedDelay(withErrorLogging(this::pollLeftovers), 1, 1, TimeUnit.SECONDS);
        executor.scheduleWithFixedDelay(withErrorLogging(this::reloadLimits), 1, 1, TimeUnit.SECONDS);
        executor.scheduleWithFixedDelay(
                withErrorLogging(() -> ageUnusedStates(runningInstances(), 1)), 1, 1, TimeUnit.HOURS);
    }

    /**
     * Applies a function to a copy of the entries in an instance's state. Returns empty if the
     * instance is not a rule or its state has not been loaded.
     */
    public <T> Optional<T> readState(Instance instance, BiFunction<Rule, RuleState, T> reader) {
        return Optional.ofNullable(groupByInstance.get(instance)).flatMap(group -> group.readState(instance, reader));
    }

    /** Returns the limits that a rule checks now. */
    public LimitTable limits(String ruleName) {
        return rules.stream()
                .filter(definition -> definition.instance().service().equals(ruleName))
                .map(definition -> definition.context().limits())
                .findAny()
                .orElse(LimitTable.NONE);
    }

    /** Returns the folder with the lists of tags and limits. */
    public Path servicesDir() {
        return settings.servicesDir();
    }

    /**
     * Returns the name of the revision by which the rules route their output, or empty before the first one. By the
     * time this method returns a new name, all outdated groups have stopped.
     */
    public String revision() {
        return revision;
    }

    /** Returns the newest revision once each rule that runs on an earlier one has paused, and otherwise empty. */
    public String readyFor() {
        // The service broker asks right after an edit, and paused rules wait for the answer.
        services.current(Duration.ZERO);
        return routes.readyFor();
    }

    /** Returns whether Redis holds the state of any rule. May throw {@link DataAccessException}. */
    public boolean hasStoredState() {
        return !store.isEmpty();
    }

    /** Returns the facts for the health alerts about the storage of the rules' state. */
    public HealthFacts.RuleStorage storageHealth() {
        return store.health(clock.instant());
    }

    /** Returns the text of a health alert if the rules have nearly used up their shared memory budget. */
    public Optional<String> budgetWarning() {
        return budget.warning();
    }

    /** Counts the states that no rule uses against the memory budget. May throw {@link DataAccessException}. */
    public void measureUnusedStates() {
        budget.setUnusedBytes(initialized ? store.unusedBytes(runningInstances()) : 0);
    }

    /** Returns snapshots of all rules, except those in groups that don't respond within 5 s. */
    public List<RuleSnapshot> snapshots() {
        return groups.values().stream()
                .flatMap(group -> group.snapshots().orElse(List.of()).stream())
                .toList();
    }

    /**
     * Returns how many of an instance's unacknowledged kanban are really still waiting. A rule acknowledges kanban only
     * seconds after handling them. For any other microservice, returns {@code unackedCount} unchanged.
     */
    public long waitingCount(Instance instance, long unackedCount) {
        return Optional.ofNullable(groupByInstance.get(instance))
                .flatMap(group -> group.waitingCount(instance, unackedCount))
                .orElse(unackedCount);
    }

    /**
     * Returns the rules that currently can't evaluate their input.
     *
     * @param stuckQueues the stuck queues reported by the live status
     */
    public synchronized RuleTroubles troubles(List<StuckQueue> stuckQueues) {
        List<RuleTrouble> ownTroubles = Stream.concat(
                        groups.values().stream().flatMap(group -> group.troubles().stream()),
                        rules.stream()
                                .flatMap(rule ->
                                        limitFiles.findTrouble(rule).or(() -> leftovers.findTrouble(rule)).stream()))
                .toList();
        troubleSinceNanos
                .keySet()
                .retainAll(ownTroubles.stream().map(RuleTrouble::instance).toList());
        ownTroubles.forEach(trouble -> troubleSinceNanos.putIfAbsent(trouble.instance(), System.nanoTime()));
        return new RuleTroubles(rules, ownTroubles, Map.copyOf(troubleSinceNanos), stuckQueues);
    }

    /** Erases the matching data from the state of all rules, and returns the number of changed entries. */
    public ErasureResponse erase(ErasureCriteria request) {
        StateErasure erasure = new StateErasure(request, services.current());
        // Run on the host's thread, so that no group is replaced meanwhile.
        List<Optional<Integer>> changedCounts = CompletableFuture.supplyAsync(
                        () -> Stream.concat(
                                        Stream.of(unusedStates.erase(runningInstances(), erasure, request.dryRun())),
                                        groups.values().stream()
                                                .map(group -> group.erase(erasure::forRule, request.dryRun())))
                                .toList(),
                        executor)
                .join();
        boolean isComplete = initialized && changedCounts.stream().allMatch(Optional::isPresent);
        return new ErasureResponse(
                changedCounts.stream().mapToLong(count -> count.orElse(0)).sum(),
                isComplete
                        ? ""
                        : "could not erase data from the state of at least one rule; 'aionctl get services' shows the cause");
    }

    @Override
    public void close() {
        running = false;
        executor.close();
        stopGroups(groups.keySet());
        if (context != null) {
            context.connections().close();
        }
        cache.close();
    }

    private void applyFile() {
        groupedRevision = services.revision();
        ServicesFile newFile = services.current();
        leftovers.applyChange(newFile, routes::apply);
        regroup(newFile);
        initialized = true;
        // Adding 0 hours marks the states of removed rules as unused without aging them.
        ageUnusedStates(rules.stream().map(RuleDefinition::instance).toList(), 0);
    }

    /** Updates the detours, and regroups if the set of removed rules that must keep running has changed. */
    private void pollLeftovers() {
        if (leftovers.poll(instance -> groups.values().stream().anyMatch(group -> group.isIdle(instance)))) {
            regroup(groupedFile);
        }
    }

    private void reloadLimits() {
        // New limits that come with a new services.yml take effect with that file.
        if (limitFiles.reload(groups.keySet().stream().flatMap(List::stream).toList())
                && services.current(Duration.ZERO) == groupedFile) {
            regroup(groupedFile);
        }
    }

    /** Returns the limits for a rule. A held rule keeps those that it checks now. */
    private LimitTable limitsFor(Microservice rule) {
        LimitTable current = limits(rule.name());
        return routes.isHeld(rule.name()) && !current.equals(LimitTable.NONE) ? current : limitFiles.limitsOf(rule);
    }

    /**
     * Restarts the groups whose definition has changed. A removed rule stays in a group while it is "leaving", that is,
     * still draining its queue.
     */
    private void regroup(ServicesFile appliedFile) {
        leftovers.readDetours();
        Set<List<RuleDefinition>> desiredGroups = RuleGroupPlanner.plan(
                routes.adoption(), leftovers.leavingRules(), this::limitsFor, settings.deviceName());
        List<RuleDefinition> planned =
                desiredGroups.stream().flatMap(List::stream).toList();
        rules = planned.stream().filter(rule -> !rule.isLeaving()).toList();
        List<List<RuleDefinition>> outdatedGroups = groups.keySet().stream()
                .filter(group -> !desiredGroups.contains(group))
                .toList();
        outdatedGroups.forEach(
                group -> Objects.requireNonNull(groups.get(group)).stopForReplacement());
        groupedFile = appliedFile;
        stopGroups(outdatedGroups);
        groups.keySet().retainAll(desiredGroups);
        boolean lacksLimits = planned.stream().anyMatch(limitFiles::isMissing);
        desiredGroups.stream()
                .filter(group -> group.stream().noneMatch(limitFiles::isMissing))
                .filter(group -> initialized || !lacksLimits || !RuleGroupPlanner.canStartLate(group, planned))
                .forEach(group -> groups.computeIfAbsent(group, _ -> new RuleGroup(group, context())));
        groups.forEach((members, group) -> members.forEach(rule -> groupByInstance.put(rule.instance(), group)));
        routes.updatePauses(groups, groupedRevision);
        // A long limits file takes seconds to load, so the groups that don't need it have started first.
        if (lacksLimits) {
            planned.stream().filter(limitFiles::isMissing).forEach(limitFiles::loadIfMissing);
            regroup(appliedFile);
            return;
        }
        groupByInstance.keySet().retainAll(Set.copyOf(runningInstances()));
        budget.retain(runningInstances());
        revision = routes.adoption().isComplete() ? groupedRevision : revision;
        // Auditing a long file takes seconds too, in which a waiting rule could not learn of its routes.
        rules.stream()
                .filter(rule -> rule.role() == RuleDefinition.Role.WANTED)
                .filter(rule -> !routes.isHeld(rule.instance().service()))
                .forEach(limitAudit::recordChanges);
    }

    /** Returns the context that all groups share. The first call connects to RabbitMQ. */
    private GroupContext context() {
        if (context == null) {
            RuleConnections connections = new RuleConnections(settings.broker());
            context = new GroupContext(
                    connections,
                    store,
                    budget,
                    settings.home(),
                    folder -> new Payloads(folder, settings.home().root(), cache, settings.cache(), clock),
                    new UpstreamTracker(
                            connections.queueProber,
                            oldestUnfinishedFlowStart,
                            leftovers::detours,
                            leftovers::areDetoursKnown),
                    new ResentOutputs(),
                    // Tests whether an instance is upstream of a rule that keeps state.
                    sender -> rules.stream()
                            .anyMatch(rule -> rule.upstream().contains(sender)
                                    && rule.createRule().keepsState()),
                    // Tests whether this process owns the rules, and the groups still match services.yml.
                    // While its storage is stalled, the rules continue with the file that they have.
                    () -> isOwner.getAsBoolean()
                            && ((services.current(MAX_FILE_AGE) == groupedFile && routes.isFresh(MAX_FILE_AGE))
                                    || services.isStalled()),
                    clock);
        }
        return context;
    }

    private List<Instance> runningInstances() {
        return groups.keySet().stream()
                .flatMap(List::stream)
                .map(RuleDefinition::instance)
                .toList();
    }

    private void ageUnusedStates(List<Instance> usedInstances, int hours) {
        if (services.isLoaded()) {
            unusedStates.age(usedInstances, hours);
        }
    }

    /** Wraps a task to log its exceptions. The executor would swallow them and never run the task again. */
    private static Runnable withErrorLogging(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("could not apply services.yml to the rules", e);
            }
        };
    }

    /** Stops groups in parallel, because each may wait for RabbitMQ. */
    private void stopGroups(Collection<List<RuleDefinition>> keys) {
        try (ExecutorService closers = Executors.newVirtualThreadPerTaskExecutor()) {
            keys.forEach(group -> closers.execute(Objects.requireNonNull(groups.get(group))::close));
        }
    }
}
