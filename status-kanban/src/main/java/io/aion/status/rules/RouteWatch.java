package io.aion.status.rules;

import io.aion.services.ServicesFile;
import io.aion.services.change.CoupledChanges;
import io.aion.spring.RoutesFile;
import io.aion.status.rules.group.RuleGroup;
import io.aion.status.rules.plan.RuleAdoption;
import io.aion.status.rules.plan.RuleDefinition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Follows the routes that RabbitMQ has, and keeps the {@link RuleAdoption} up to date. Pauses the held rules
 * while the service broker changes their routes or restarts their receivers. Confined to the thread of {@link RuleHost}, except where noted.
 */
final class RouteWatch {

    /** How often to look for new routes while a rule lacks its routes. */
    private static final long POLL_MILLIS = 100;
    /** The longest pause. Alarms must continue even if the service broker dies during a change. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /** The groups that run on an earlier revision than the named one. */
    private record HeldGroups(String revision, List<RuleGroup> groups) {}

    private final RoutesFile routesFile;
    private final ScheduledExecutorService hostThread;
    private final Runnable onChange;
    /** The rules that an edit has coupled to a program, until the service broker has recorded that edit. */
    private final Set<String> coupledRules = new HashSet<>();

    private boolean isPollScheduled;
    private Optional<Map<String, String>> routesInPlace = Optional.empty();
    private String pauseId = "";
    private long resumeAtNanos = System.nanoTime();
    private volatile HeldGroups heldGroups = new HeldGroups("", List.of());
    private volatile RuleAdoption adoption = RuleAdoption.complete(ServicesFile.empty());
    private volatile long lastCheckNanos = System.nanoTime();

    /**
     * Creates the watcher.
     *
     * @param onChange called when the adoption has changed, or a pause begins or ends; must not throw
     */
    RouteWatch(RoutesFile routesFile, ScheduledExecutorService hostThread, Runnable onChange) {
        this.hostThread = hostThread;
        this.onChange = onChange;
        this.routesFile = routesFile;
    }

    RuleAdoption adoption() {
        return adoption;
    }

    boolean isHeld(String rule) {
        return adoption.held().containsKey(rule);
    }

    /** Applies the next revision of services.yml. */
    void apply(ServicesFile file) {
        coupledRules.addAll(CoupledChanges.between(adoption.file(), file).rules());
        readRoutes();
        adoption = adoption.next(file, routesInPlace);
        pollLaterIfIncomplete();
    }

    /** Pauses or resumes the held groups. Call this once the groups match the adoption of the named revision. */
    void updatePauses(Map<List<RuleDefinition>, RuleGroup> groups, String revision) {
        List<RuleGroup> held = groups.entrySet().stream()
                .filter(group -> group.getKey().stream()
                        .anyMatch(rule -> isHeld(rule.instance().service())))
                .map(Map.Entry::getValue)
                .toList();
        // A rule whose settings did not change keeps its group when it adopts the revision.
        groups.values().forEach(group -> group.pauseUntil(held.contains(group) ? resumeAtNanos : System.nanoTime()));
        heldGroups = new HeldGroups(revision, held);
    }

    /** Returns the newest revision if all held rules have paused, and otherwise an empty string. Thread-safe. */
    String readyFor() {
        HeldGroups held = heldGroups;
        return held.groups().stream().allMatch(RuleGroup::isPaused) ? held.revision() : "";
    }

    private void readRoutes() {
        Optional<RoutesFile.State> state = routesFile.read();
        if (state.map(routesFile::isCurrent).orElse(true)) {
            coupledRules.clear();
        }
        routesInPlace = state.map(found -> {
            Map<String, String> routes = new HashMap<>(found.fingerprints());
            routes.keySet().removeAll(coupledRules);
            return routes;
        });
        String requested = state.map(RoutesFile.State::pauseId).orElse("");
        if (!requested.equals(pauseId)) {
            pauseId = requested;
            resumeAtNanos = System.nanoTime() + (requested.isEmpty() ? 0 : MAX_PAUSE.toNanos());
        }
    }

    private void poll() {
        isPollScheduled = false;
        RuleAdoption before = adoption;
        Optional<Map<String, String>> routesBefore = routesInPlace;
        String pauseBefore = pauseId;
        readRoutes();
        if (!routesInPlace.equals(routesBefore)) {
            adoption = adoption.next(before.file(), routesInPlace);
        }
        pollLaterIfIncomplete();
        if ((!adoption.equals(before) || !pauseId.equals(pauseBefore)) && !hostThread.isShutdown()) {
            onChange.run();
        }
    }

    private void pollLaterIfIncomplete() {
        lastCheckNanos = System.nanoTime();
        if (!isPollScheduled && !adoption.isComplete() && !hostThread.isShutdown()) {
            isPollScheduled = true;
            var _ = hostThread.schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns whether no rule runs on an earlier revision, or the routes were checked recently. Thread-safe. */
    boolean isFresh(Duration maxAge) {
        return adoption.held().isEmpty() || System.nanoTime() - lastCheckNanos < maxAge.toNanos();
    }
}
