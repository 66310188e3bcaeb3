package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.groups.Group;
import io.aion.avis.picks.groups.GroupCache;
import io.aion.avis.picks.groups.Groups;
import io.aion.avis.picks.groups.LineTokenizer;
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
    private @Nullable ServicePicks lastUsed;
    private @Nullable PickTime lastTick;
    /** The number of groups that can be added before the total must be recounted. */
    private int freeSlots;

    private record GroupRef(ServicePicks service, Group group) {}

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
        lastUsed = null;
        services.put(stored.name(), new ServicePicks(stored, shared, now));
    }

    /** Returns the states of the services that have changed since the previous call. */
    public List<StoredService> takeChanged() {
        List<ServicePicks> changed =
                services.values().stream().filter(ServicePicks::isChanged).toList();
        changed.forEach(service -> service.setChanged(false));
        return changed.stream().map(ServicePicks::stored).toList();
    }

    /** Marks services as changed again after their save has failed. */
    public void markUnsaved(List<StoredService> stored) {
        stored.stream()
                .flatMap(one -> Optional.ofNullable(services.get(one.name())).stream())
                .forEach(service -> service.setChanged(true));
    }

    /** Replaces the rules. */
    public void setRules(List<PickRule> rules, PickTime now) {
        shared = new SharedPickState(shared.limits(), rules, shared.recent(), shared.words(), shared.budget());
        services.values().forEach(service -> service.setRules(shared, now));
        // A silence rule fires when lines are missing, so it also needs the state of a service that has never logged.
        rules.stream().filter(rule -> rule.silence() > 0).forEach(rule -> service(rule.from(), now));
    }

    /** Returns or creates a service's state. At the limit, evicts the service that has been silent for longest. */
    private ServicePicks service(String name, PickTime now) {
        ServicePicks last = lastUsed;
        if (last != null && last.name().equals(name)) {
            return last;
        }
        ServicePicks known = services.get(name);
        if (known == null) {
            if (services.size() >= MAX_SERVICES) {
                services.values().stream()
                        .min(Comparator.comparingLong(one -> one.lines().last()))
                        .ifPresent(oldest -> services.remove(oldest.name()));
            }
            known = new ServicePicks(StoredService.initial(name, now.date()), shared, now);
            services.put(name, known);
        }
        lastUsed = known;
        return known;
    }

    /** Processes a line. Ignores a line that was already processed. */
    public void add(StoredLine line, PickTime now) {
        ServicePicks service = service(line.line().service(), now);
        int groups = service.groups().all().size();
        service.add(line, now);
        int added = service.groups().all().size() - groups;
        freeSlots -= added;
        if (added > 0 && freeSlots < 0) {
            evictIfFull();
        }
    }

    /**
     * Enforces the total limit on groups. Evicts groups without a pick before those with one, and in each set the least
     * recently seen first.
     *
     * <p>Sorting is expensive, so this method evicts more than the excess: another 1 % to 10 % of the limit. Beyond 1
     * %, it evicts only groups without a pick.
     */
    private void evictIfFull() {
        int limit = shared.limits().groups();
        freeSlots = limit;
        for (ServicePicks service : services.values()) {
            freeSlots -= service.groups().all().size();
        }
        if (freeSlots >= 0) {
            return;
        }
        List<GroupRef> evictable = services.values().stream()
                .flatMap(service -> service.groups().evictable().map(group -> new GroupRef(service, group)))
                .sorted(Comparator.comparing(GroupRef::group, Groups.EVICTION_ORDER))
                .toList();
        long unpicked =
                evictable.stream().filter(one -> one.group().pick() == null).count();
        // Here freeSlots is negative, and -freeSlots is the excess. The clamped term is the extra space to free.
        int evictions =
                Math.min(evictable.size(), -freeSlots + Math.clamp(unpicked + freeSlots, limit / 100, limit / 10));
        for (GroupRef one : evictable.subList(0, evictions)) {
            one.service().groups().evict(one.group());
            one.service().setChanged(true);
        }
        freeSlots += evictions;
    }

    /** Returns the number of picked occurrences since startup. */
    public long count() {
        return services.values().stream().mapToLong(ServicePicks::count).sum();
    }

    /** Returns the sequence number from which a service's lines are unprocessed. */
    public long nextSequence(String service) {
        ServicePicks known = services.get(service);
        return known == null ? 0 : known.nextSequence();
    }

    /** Signals that all stored lines have been processed. */
    public void caughtUp() {
        services.values().forEach(ServicePicks::caughtUp);
    }

    /**
     * Runs the time-based checks: completes multi-line messages that have stopped growing, and detects services that
     * are silent or log unusually much.
     *
     * @param isStopped tests whether a microservice is currently not running
     * @param blocked whether the log store is failing. A failing store may block the services that send lines, so the
     *     time since the previous tick does not count as silence
     */
    public void tick(PickTime now, Predicate<String> isStopped, boolean blocked) {
        long blockedMillis = blocked && lastTick != null ? Math.max(0, now.steady() - lastTick.steady()) : 0;
        lastTick = now;
        services.values().forEach(service -> service.tick(now, isStopped.test(service.name()), blockedMillis));
        evictIfFull();
    }

    /** Returns whether an instance's crash has already been recorded, or its service is unknown. */
    public boolean isKnownCrash(String service, int instance, long date, PickTime now) {
        ServicePicks known = services.get(service);
        return known == null || known.isKnownCrash(instance, date, now);
    }

    /** Records a crash; see {@link ServicePicks#recordCrash}. */
    public void recordCrash(String service, int instance, int code, long date, List<StoredLine> last, PickTime now) {
        service(service, now).recordCrash(instance, code, date, last, now);
    }

    /**
     * Creates a pick for a health alert. It is listed under the alert's subject, such as a microservice. If the subject
     * is empty or has spaces, it is listed under service-broker.
     */
    public void addAlert(DeviceTrouble trouble, PickTime now) {
        service(trouble.subject().matches("\\S+") ? trouble.subject() : "service-broker", now)
                .addAlert(trouble, now);
    }

    /**
     * Returns the unacknowledged picks of a time range.
     *
     * @param muted whether to include muted picks
     */
    public PickView.Page page(PickView.Period period, boolean muted) {
        List<PickView> picks = new ArrayList<>();
        long lines = 0;
        long picked = 0;
        for (ServicePicks service : services.values()) {
            lines += sum(service.lines().histogram(period.from(), period.to(), 1));
            picked += sum(service.picked().histogram(period.from(), period.to(), 1));
            views(service, period).stream()
                    .filter(view -> !view.acknowledged() && (muted || !view.muted()))
                    .forEach(picks::add);
        }
        picks.sort(PickView.ORDER);
        return new PickView.Page(
                PickView.date(period.from()), PickView.date(period.to()), lines, Math.max(0, lines - picked), picks);
    }

    /** Returns the total of a histogram that has a single interval. */
    private static long sum(int[] one) {
        return one[0];
    }

    /** Returns a service's picks in the period. Merged groups have the same {@code shownAs} id, and share one view. */
    private static List<PickView> views(ServicePicks service, PickView.Period period) {
        Map<Integer, List<Group>> shown = new HashMap<>();
        for (Group group : service.groups().all()) {
            shown.computeIfAbsent(group.shownAs(), id -> new ArrayList<>()).add(group);
        }
        List<PickView> views = new ArrayList<>();
        shown.forEach((id, groups) -> {
            PickView view = PickView.of(service, service.groups().get(id).orElse(groups.getFirst()), groups, period);
            if (view != null) {
                views.add(view);
            }
        });
        return views;
    }

    /** Returns the pending notifications, and discards those whose rule no longer exists. */
    public List<PendingNotification> due(PickView.Period period) {
        List<PendingNotification> due = new ArrayList<>();
        for (ServicePicks service : services.values()) {
            for (Group group : service.groups().all()) {
                Pick pick = group.pick();
                if (pick == null) {
                    continue;
                }
                // handOn lists the rules with a pending notification, one name per line.
                for (String name : pick.handOn().lines().toList()) {
                    Optional<PendingNotification> one =
                            shared.rule(name).flatMap(rule -> due(service, group, pick.last(), rule, period));
                    one.ifPresentOrElse(due::add, () -> group.markNotified(name));
                }
            }
        }
        return due;
    }

    private static Optional<PendingNotification> due(
            ServicePicks service, Group group, long last, PickRule rule, PickView.Period period) {
        // Also search around the pick's own time, because the clock may have been changed after the pick was made.
        return Stream.of(period, period.around(last))
                .flatMap(time -> Stream.ofNullable(PickView.of(service, group, time, rule)))
                .findFirst()
                .map(view -> new PendingNotification(
                        rule,
                        view,
                        group.pick() == null ? null : group.pick().lines().get(rule.name())));
    }

    /** Returns the operations with which users change picks. */
    public PickChanges changes() {
        return new PickChanges(services.values(), shared.limits().perService().groups());
    }
}
