package io.aion.avis.picks.state;

import io.aion.avis.logs.lines.StoredLine;
import io.aion.avis.picks.groups.Group;
import io.aion.avis.picks.groups.GroupCache;
import io.aion.avis.picks.groups.Groups;
import io.aion.avis.picks.groups.LineTokenizer;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.rules.Budget;
import io.aion.avis.picks.rules.PickRule;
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

/** All services, and what of them is picked. Not for several threads at once. */
public final class Picks {

    /** As many as have logs at once. */
    private static final int MOST_SERVICES = 1_000;

    private final Map<String, ServicePicks> services = new HashMap<>();
    private SharedPickState common;
    private @Nullable ServicePicks before;
    private @Nullable PickTime ticked;
    /** So many groups may come until all have to be counted again. */
    private int room;

    private record Owned(ServicePicks service, Group group) {}

    /**
     * Something that a rule wants to be told.
     *
     * @param line what the rule picked, which tells it from what it picks later; {@code null} where an earlier release stored it
     */
    public record Due(PickRule rule, PickView pick, Pick.@Nullable Line line) {}

    /** Nothing yet. */
    public Picks(PickLimits limits, Budget budget) {
        this.common = new SharedPickState(limits, List.of(), new GroupCache(), new LineTokenizer(), budget);
    }

    /** Goes on from what was stored. */
    public void restore(StoredService stored, PickTime now) {
        before = null;
        services.put(stored.name(), new ServicePicks(stored, common, now));
    }

    /** What has to be stored since the last call. */
    public List<StoredService> takeChanged() {
        List<ServicePicks> changed =
                services.values().stream().filter(ServicePicks::isChanged).toList();
        changed.forEach(service -> service.setChanged(false));
        return changed.stream().map(ServicePicks::stored).toList();
    }

    /** It could not be stored, and has to be later. */
    public void putBack(List<StoredService> stored) {
        stored.stream()
                .flatMap(one -> Optional.ofNullable(services.get(one.name())).stream())
                .forEach(service -> service.setChanged(true));
    }

    /** Other rules hold from now on. */
    public void rules(List<PickRule> rules, PickTime now) {
        common = new SharedPickState(common.limits(), rules, common.recent(), common.words(), common.budget());
        services.values().forEach(service -> service.rules(common, now));
        // A service that never says anything may be missed all the same.
        rules.stream().filter(rule -> rule.silence() > 0).forEach(rule -> service(rule.from(), now));
    }

    private ServicePicks service(String name, PickTime now) {
        ServicePicks last = before;
        if (last != null && last.name().equals(name)) {
            return last;
        }
        ServicePicks known = services.get(name);
        if (known == null) {
            if (services.size() >= MOST_SERVICES) {
                services.values().stream()
                        .min(Comparator.comparingLong(one -> one.lines().last()))
                        .ifPresent(oldest -> services.remove(oldest.name()));
            }
            known = new ServicePicks(StoredService.begin(name, now.date()), common, now);
            services.put(name, known);
        }
        before = known;
        return known;
    }

    /** The next line. One that is known already changes nothing. */
    public void add(StoredLine line, PickTime now) {
        ServicePicks service = service(line.line().service(), now);
        int groups = service.groups().all().size();
        service.add(line, now);
        int more = service.groups().all().size() - groups;
        room -= more;
        if (more > 0 && room < 0) {
            makeRoom();
        }
    }

    /**
     * Where all services have too many groups together, those go that came longest ago; picks only once nothing else is left. It takes long to find
     * them, so up to a tenth goes at once, but of picks no more than a hundredth.
     */
    private void makeRoom() {
        int most = common.limits().groups();
        room = most;
        for (ServicePicks service : services.values()) {
            room -= service.groups().all().size();
        }
        if (room >= 0) {
            return;
        }
        List<Owned> free = services.values().stream()
                .flatMap(service -> service.groups().free().map(group -> new Owned(service, group)))
                .sorted(Comparator.comparing(Owned::group, Groups.GOES_FIRST))
                .toList();
        long unpicked = free.stream().filter(one -> one.group().pick() == null).count();
        int go = Math.min(free.size(), -room + Math.clamp(unpicked + room, most / 100, most / 10));
        for (Owned one : free.subList(0, go)) {
            one.service().groups().drop(one.group());
            one.service().setChanged(true);
        }
        room += go;
    }

    /** How often something was picked so far. */
    public long count() {
        return services.values().stream().mapToLong(ServicePicks::count).sum();
    }

    /** Place of the first line of a service that is not known here. */
    public long next(String service) {
        ServicePicks known = services.get(service);
        return known == null ? 0 : known.next();
    }

    /** All lines that were stored before are known. */
    public void caughtUp() {
        services.values().forEach(ServicePicks::caughtUp);
    }

    /**
     * Looks what time has brought.
     *
     * @param rests whether AION runs a microservice of that name, but not now
     * @param wait whether senders may have to wait, so that no silence means anything
     */
    public void tick(PickTime now, Predicate<String> rests, boolean wait) {
        long waited = wait && ticked != null ? Math.max(0, now.steady() - ticked.steady()) : 0;
        ticked = now;
        services.values().forEach(service -> service.tick(now, rests.test(service.name()), waited));
        makeRoom();
    }

    /** Whether it is known that an instance has ended then. */
    public boolean knowsEnd(String service, int instance, long date, PickTime now) {
        ServicePicks known = services.get(service);
        return known == null || known.knowsEnd(instance, date, now);
    }

    /** An instance has ended with an error; see {@link ServicePicks#ended}. */
    public void ended(String service, int instance, int code, long date, List<StoredLine> last, PickTime now) {
        service(service, now).ended(instance, code, date, last, now);
    }

    /** A trouble has begun. Without a subject that is a name, it stands under the service broker. */
    public void trouble(DeviceTrouble trouble, PickTime now) {
        service(trouble.subject().matches("\\S+") ? trouble.subject() : "service-broker", now)
                .trouble(trouble, now);
    }

    // --- what is shown

    /**
     * What was picked in a time.
     *
     * @param muted whether with those that nobody wants to see
     */
    public PickView.Page page(PickView.Period period, boolean muted) {
        List<PickView> picks = new ArrayList<>();
        long lines = 0;
        long picked = 0;
        for (ServicePicks service : services.values()) {
            lines += sum(service.lines().parts(period.from(), period.to(), 1));
            picked += sum(service.picked().parts(period.from(), period.to(), 1));
            views(service, period).stream()
                    .filter(view -> !view.acknowledged() && (muted || !view.muted()))
                    .forEach(picks::add);
        }
        picks.sort(PickView.ORDER);
        return new PickView.Page(
                PickView.date(period.from()), PickView.date(period.to()), lines, Math.max(0, lines - picked), picks);
    }

    private static long sum(int[] one) {
        return one[0];
    }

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

    /** What rules want to be told, as it is now. */
    public List<Due> due(PickView.Period period) {
        List<Due> due = new ArrayList<>();
        for (ServicePicks service : services.values()) {
            for (Group group : service.groups().all()) {
                Pick pick = group.pick();
                if (pick == null) {
                    continue;
                }
                for (String name : pick.handOn().lines().toList()) {
                    Optional<Due> one =
                            common.rule(name).flatMap(rule -> due(service, group, pick.last(), rule, period));
                    one.ifPresentOrElse(due::add, () -> group.handedOn(name));
                }
            }
        }
        return due;
    }

    private static Optional<Due> due(
            ServicePicks service, Group group, long last, PickRule rule, PickView.Period period) {
        // The clock may have been set since.
        return Stream.of(period, period.around(last))
                .flatMap(time -> Stream.ofNullable(PickView.of(service, group, time, rule)))
                .findFirst()
                .map(view -> new Due(
                        rule,
                        view,
                        group.pick() == null ? null : group.pick().lines().get(rule.name())));
    }

    /** What people change. */
    public PickChanges changes() {
        return new PickChanges(services.values(), common.limits().ofOne().groups());
    }
}
