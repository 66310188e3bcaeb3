package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.groups.GroupCache;
import io.aion.avis.picks.groups.LineTokenizer;
import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.groups.MessageGroups;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.rules.PickRule;
import io.aion.avis.picks.rules.RuleTimeBudget;
import io.aion.spring.DeviceTrouble;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the groups of similar log messages of all services, and their picks: the entries in the list of important log
 * lines. Not thread-safe.
 *
 * <p>Messages that differ only in some words form a <em>group</em>. A group gets a <em>pick</em> when AION's built-in
 * detection or a user's rule finds it important. Crashes, health alerts, unusual silence and bursts of lines also cause
 * picks. {@link ServicePicks} does this work for one service, and this class enforces the limits across services.
 */
public final class Picks {

    /** The maximum number of services, which is the same as in the log store. */
    private static final int MAX_SERVICES = 1_000;

    private final Map<String, ServicePicks> services = new HashMap<>();
    private SharedPickState shared;
    /** Saves a map lookup for consecutive lines of the same service. */
    private @Nullable ServicePicks lastUsedService;

    private @Nullable PickTime lastTick;
    /** The number of groups that can be added before the total must be recounted. */
    private int freeSlots;

    private record GroupRef(ServicePicks service, MessageGroup group) {}

    /**
     * A pending notification.
     *
     * @param line the matched line, which distinguishes this occurrence from later ones; {@code null} if an earlier
     *     release stored the pick
     */
    public record PendingNotification(PickRule rule, PickView pick, Pick.@Nullable Line line) {}

    /** Creates an empty state. */
    public Picks(PickLimits limits, RuleTimeBudget budget) {
        this.shared = new SharedPickState(limits, List.of(), new GroupCache(), new LineTokenizer(), budget);
    }

    /** Restores a service's saved state. */
    public void restore(StoredService stored, PickTime now) {
        lastUsedService = null;
        services.put(stored.name(), new ServicePicks(stored, shared, now));
    }

    /** Returns the states of the services that have changed since the previous call. */
    public List<StoredService> takeChanged() {
        List<ServicePicks> changed =
                services.values().stream().filter(ServicePicks::isChanged).toList();
        changed.forEach(service -> service.setChanged(false));
        return changed.stream().map(ServicePicks::toStored).toList();
    }

    /** Marks services as changed again after their save has failed. */
    public void markUnsaved(List<StoredService> stored) {
        stored.stream()
                .flatMap(state -> Optional.ofNullable(services.get(state.name())).stream())
                .forEach(service -> service.setChanged(true));
    }

    /** Replaces the rules. */
    public void setRules(List<PickRule> rules, PickTime now) {
        shared = new SharedPickState(shared.limits(), rules, shared.groupCache(), shared.tokenizer(), shared.budget());
        services.values().forEach(service -> service.setRules(shared, now));
        // A silence rule fires when lines are missing, so it also needs the state of a service that has never logged.
        rules.stream()
                .filter(rule -> rule.silenceMillis() > 0)
                .forEach(rule -> getOrCreateService(rule.sourceService(), now));
    }

    /** Returns or creates a service's state. At the limit, evicts the service that has been silent for longest. */
    private ServicePicks getOrCreateService(String name, PickTime now) {
        ServicePicks cached = lastUsedService;
        if (cached != null && cached.name().equals(name)) {
            return cached;
        }
        ServicePicks state = services.get(name);
        if (state == null) {
            if (services.size() >= MAX_SERVICES) {
                services.values().stream()
                        .min(Comparator.comparingLong(
                                candidate -> candidate.lineCounts().lastEventTime()))
                        .ifPresent(oldest -> services.remove(oldest.name()));
            }
            state = new ServicePicks(StoredService.initial(name, now.epochMillis()), shared, now);
            services.put(name, state);
        }
        lastUsedService = state;
        return state;
    }

    /** Processes a line. Ignores a line that was already processed. */
    public void add(StoredLine line, PickTime now) {
        ServicePicks service = getOrCreateService(line.line().service(), now);
        int groupsBefore = service.groups().all().size();
        service.add(line, now);
        int addedGroups = service.groups().all().size() - groupsBefore;
        freeSlots -= addedGroups;
        if (addedGroups > 0 && freeSlots < 0) {
            evictIfFull();
        }
    }

    /**
     * Enforces the total limit on groups. Evicts groups without a pick before those with one, and in each set the least
     * recently seen first.
     *
     * <p>Sorting is expensive, so this method also frees extra slots: at least 1% of the limit. It frees up to 10% if
     * that requires evicting only groups without a pick.
     */
    private void evictIfFull() {
        int limit = shared.limits().maxGroups();
        freeSlots = limit;
        for (ServicePicks service : services.values()) {
            freeSlots -= service.groups().all().size();
        }
        if (freeSlots >= 0) {
            return;
        }
        List<GroupRef> evictable = services.values().stream()
                .flatMap(service -> service.groups().evictable().map(group -> new GroupRef(service, group)))
                .sorted(Comparator.comparing(GroupRef::group, MessageGroups.EVICTION_ORDER))
                .toList();
        long groupsWithoutPick =
                evictable.stream().filter(ref -> ref.group().pick() == null).count();
        // Here freeSlots is negative, and -freeSlots is the excess. The clamped term is the extra space to free.
        int evictions = Math.min(
                evictable.size(), -freeSlots + Math.clamp(groupsWithoutPick + freeSlots, limit / 100, limit / 10));
        for (GroupRef ref : evictable.subList(0, evictions)) {
            ref.service().groups().evict(ref.group());
            ref.service().setChanged(true);
        }
        freeSlots += evictions;
    }

    /** Returns the number of picked occurrences since startup. */
    public long pickedCount() {
        return services.values().stream().mapToLong(ServicePicks::pickedCount).sum();
    }

    /** Returns the sequence number from which a service's lines are unprocessed. */
    public long nextSequence(String service) {
        ServicePicks state = services.get(service);
        return state == null ? 0 : state.nextSequence();
    }

    /** Signals that all stored lines have been processed. */
    public void markCaughtUp() {
        services.values().forEach(ServicePicks::markCaughtUp);
    }

    /**
     * Runs the time-based checks: completes multi-line messages that have stopped growing, and detects services that
     * are silent or log unusually much.
     *
     * @param isStopped tests whether a microservice is currently not running
     * @param isStoreFailing whether the log store is failing. A failing store may block the services that send lines, so the
     *     time since the previous tick does not count as silence
     */
    public void tick(PickTime now, Predicate<String> isStopped, boolean isStoreFailing) {
        long blockedMillis = isStoreFailing && lastTick != null
                ? Math.max(0, now.monotonicMillis() - lastTick.monotonicMillis())
                : 0;
        lastTick = now;
        services.values().forEach(service -> service.tick(now, isStopped.test(service.name()), blockedMillis));
        evictIfFull();
    }

    /** Returns whether an instance's crash has already been recorded, or its service is unknown. */
    public boolean isKnownCrash(String service, int instance, long exitTime, PickTime now) {
        ServicePicks state = services.get(service);
        return state == null || state.isKnownCrash(instance, exitTime, now);
    }

    /** Records a crash; see {@link ServicePicks#recordCrash}. */
    public void recordCrash(
            String service, int instance, int exitCode, long exitTime, List<StoredLine> lastLines, PickTime now) {
        getOrCreateService(service, now).recordCrash(instance, exitCode, exitTime, lastLines, now);
    }

    /**
     * Creates a pick for a health alert. It is listed under the alert's subject, such as a microservice. If the subject
     * is empty or has spaces, it is listed under service-broker.
     */
    public void addAlert(DeviceTrouble trouble, PickTime now) {
        getOrCreateService(trouble.subject().matches("\\S+") ? trouble.subject() : "service-broker", now)
                .addAlert(trouble, now);
    }

    /**
     * Returns the unacknowledged picks of a time range.
     *
     * @param includeMuted whether to include muted picks
     */
    public PickView.Page page(PickView.Period period, boolean includeMuted) {
        List<PickView> picks = new ArrayList<>();
        long totalLines = 0;
        long pickedLines = 0;
        for (ServicePicks service : services.values()) {
            totalLines += singleCount(service.lineCounts().histogram(period.from(), period.to(), 1));
            pickedLines += singleCount(service.pickedCounts().histogram(period.from(), period.to(), 1));
            views(service, period).stream()
                    .filter(view -> !view.acknowledged() && (includeMuted || !view.muted()))
                    .forEach(picks::add);
        }
        picks.sort(PickView.DISPLAY_ORDER);
        return new PickView.Page(
                PickView.toIsoTime(period.from()),
                PickView.toIsoTime(period.to()),
                totalLines,
                Math.max(0, totalLines - pickedLines),
                picks);
    }

    /** Returns the total of a histogram that has a single interval. */
    private static long singleCount(int[] histogram) {
        return histogram[0];
    }

    /** Returns a service's picks in the period. Merged groups have the same display id, and share one view. */
    private static List<PickView> views(ServicePicks service, PickView.Period period) {
        Map<Integer, List<MessageGroup>> groupsByDisplayId = new HashMap<>();
        for (MessageGroup group : service.groups().all()) {
            groupsByDisplayId
                    .computeIfAbsent(group.displayId(), id -> new ArrayList<>())
                    .add(group);
        }
        List<PickView> views = new ArrayList<>();
        groupsByDisplayId.forEach((id, groups) -> {
            PickView view = PickView.of(service, service.groups().get(id).orElse(groups.getFirst()), groups, period);
            if (view != null) {
                views.add(view);
            }
        });
        return views;
    }

    /** Returns the pending notifications, and discards those whose rule no longer exists. */
    public List<PendingNotification> pendingNotifications(PickView.Period period) {
        List<PendingNotification> notifications = new ArrayList<>();
        for (ServicePicks service : services.values()) {
            for (MessageGroup group : service.groups().all()) {
                Pick pick = group.pick();
                if (pick == null) {
                    continue;
                }
                // handOn lists the rules with a pending notification, one name per line.
                for (String name : pick.handOn().lines().toList()) {
                    Optional<PendingNotification> notification = shared.findRule(name)
                            .flatMap(rule -> toNotification(service, group, pick.last(), rule, period));
                    notification.ifPresentOrElse(notifications::add, () -> group.markNotified(name));
                }
            }
        }
        return notifications;
    }

    private static Optional<PendingNotification> toNotification(
            ServicePicks service, MessageGroup group, long pickedAt, PickRule rule, PickView.Period period) {
        // Also search around the pick's own time, because the clock may have been changed after the pick was made.
        return Stream.of(period, period.around(pickedAt))
                .flatMap(range -> Stream.ofNullable(PickView.of(service, group, range, rule)))
                .findFirst()
                .map(view -> new PendingNotification(
                        rule,
                        view,
                        group.pick() == null ? null : group.pick().lines().get(rule.name())));
    }

    /** Returns the operations with which users change picks. */
    public PickChanges changes() {
        return new PickChanges(services.values(), shared.limits().perService().maxGroups());
    }
}
