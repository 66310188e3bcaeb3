package io.aion.avis.userpages.followed;

import io.aion.avis.series.SeriesStore;
import io.aion.kanban.Kanban;
import io.aion.log.Position;
import io.aion.rules.Limits;
import io.aion.rules.MachineId;
import io.aion.rules.TagValues;
import io.aion.services.ServicesFile;
import io.aion.services.ShowItem;
import io.aion.services.ShowItem.FieldPath;
import io.aion.services.UserPage;
import io.aion.spring.AtomicFile;
import io.aion.spring.DataLinks;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds the data that user-defined pages display: recent kanban, each microservice's latest kanban, field values and
 * charts ("curves"). The data comes from the kanban log, and is saved with its {@code logPosition}, so that reading
 * resumes there after a crash.
 *
 * <p>All other positions are sequence numbers in the buffer of recent kanban. A browser passes its last position to
 * {@link #since} to get the kanban that follow.
 */
public final class FollowedKanban {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedKanban.class);
    private static final int MAX_KANBAN = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private final AtomicFile file;
    private final SeriesStore series;
    private final DataLinks links;
    private final Clock clock;
    private final RecentItems<ShownKanban> recent;
    /**
     * The latest kanban of each microservice and the latest value of each field. Unlike {@link #recent}, this data is
     * saved.
     */
    private final PageMemory memory;
    /** The microservices that pages "follow": the pages receive their whole kanban, not just single fields. */
    private Set<String> services = Set.of();

    private Set<FieldPath> fields = Set.of();
    private Set<FieldPath> curves = Set.of();
    /** The fields that are kept separately for each "thing": the item, such as a machine, that a tile or row shows. */
    private Set<ThingField> thingFields = Set.of();

    private Set<ThingField> thingCurves = Set.of();
    /** The microservices of which pages need anything: whole kanban or single fields. */
    private Set<String> sources = Set.of();

    private @Nullable Position logPosition;
    private boolean changed;

    /**
     * The kanban that a browser has not received yet.
     *
     * @param kanban the kanban, oldest first
     * @param position the browser's position after receiving them
     * @param missed the microservices for which the browser may have missed kanban that are no longer available
     */
    public record Updates(List<Item> kanban, long position, Set<String> missed) {}

    /**
     * A kanban with its position. {@code gap} means that the browser may have missed the microservice's previous
     * kanban.
     */
    public record Item(long position, boolean gap, ShownKanban kanban) {}

    public FollowedKanban(AtomicFile file, SeriesStore series, DataLinks links, Clock clock) {
        this.file = file;
        this.series = series;
        this.links = links;
        this.clock = clock;
        // Start the positions at the current time. A browser's position from before a restart is then far lower, and is
        // detected as a gap.
        long position = clock.millis() * 1_000;
        PageMemory.Stored stored = load().orElse(new PageMemory.Stored(null, position, List.of(), Map.of(), List.of()));
        recent =
                new RecentItems<>(MAX_KANBAN, MAX_BYTES, kanban -> kanban.json().length(), position);
        memory = new PageMemory(stored);
        logPosition = stored.read();
    }

    /** Adapts the retained data to the pages of a services.yml. Returns whether they need any data. */
    public synchronized boolean configure(ServicesFile config) {
        services = collect(config, UserPage::followed);
        fields = collect(
                config,
                page -> page.readings().stream().map(ShowItem.Reading::field).toList());
        memory.keepOnly(services, fields);
        curves = collect(config, UserPage::curves);
        thingFields = collectRepeated(config, ThingField::of);
        thingCurves = collectRepeated(config, ThingField::curvesOf);
        memory.things().keepOnly(thingFields);
        updateCurves();
        sources = new HashSet<>(services);
        fields.forEach(field -> sources.add(field.service()));
        thingFields.forEach(field -> sources.add(field.field().service()));
        return !sources.isEmpty();
    }

    private void updateCurves() {
        Set<FieldPath> all = new HashSet<>(curves);
        all.addAll(memory.things().curves(thingCurves));
        series.keepOnly(all);
    }

    /** Returns the position of the last processed log entry, or null. */
    public synchronized @Nullable Position logPosition() {
        return logPosition;
    }

    /**
     * Processes logged kanban up to a position. Returns whether there is anything new for subscribers.
     *
     * @param live false while the feed catches up after a restart. Browsers may have seen these kanban already, so they
     *     receive only each microservice's latest kanban
     */
    public synchronized boolean add(List<LoggedKanban> kanban, Position last, boolean live) {
        long before = recent.position();
        for (LoggedKanban one : kanban) {
            List<FieldPath> shown = fields.stream()
                    .filter(field -> field.service().equals(one.service()))
                    .toList();
            // A null entry is a receipt: it only records that a kanban was handled without an output. It has nothing to
            // show.
            if (one.entry() != null && sources.contains(one.service())) {
                one.content().ifPresent(content -> add(one, content, shown, live));
                changed = true;
            }
        }
        logPosition = last;
        return recent.position() != before;
    }

    private void add(LoggedKanban kanban, Kanban content, List<FieldPath> shown, boolean live) {
        long now = clock.millis();
        long at = Math.min(
                now, TagValues.eventTime(content.metadata(), kanban.trail().flow(), kanban.sentAt(clock)));
        for (FieldPath field : shown) {
            FieldValue.find(content.metadata(), field.path(), memory.value(field), at)
                    .ifPresent(found -> {
                        memory.add(field, found, at, now);
                        found.number().ifPresent(number -> series.add(field, at, number));
                    });
        }
        for (ThingField field : thingFields) {
            if (field.field().service().equals(kanban.service())) {
                addToThing(field, content, at);
            }
        }
        if (services.contains(kanban.service())) {
            ShownKanban one = kanban.toShown(content, links, clock);
            if (live) {
                recent.add(one);
            } else {
                recent.markGap();
            }
            memory.add(recent.position(), one);
        }
    }

    /** Finds the thing that the kanban's {@code by} field names, and updates that thing's value and chart. */
    private void addToThing(ThingField field, Kanban content, long at) {
        Optional<FieldValue.Found> named = FieldValue.find(content.metadata(), field.by());
        // A machine's kanban may lack the field with the machine's name. Derive the name from its other metadata then.
        if (named.isEmpty()
                && field.by().equals(Limits.MACHINE)
                && content.metadata().containsKey("machine")) {
            named = Optional.of(new FieldValue.Found(
                    MachineId.of(content.metadata(), field.field().service())));
        }
        Optional<Thing> thing =
                named.flatMap(name -> Thing.of(JsonMapper.shared().valueToTree(name.value())));
        Optional<FieldValue> before = thing.flatMap(one -> memory.things().value(field, one));
        Optional<FieldValue.Found> found = field.field().path().equals(field.by())
                ? named
                : FieldValue.find(content.metadata(), field.field().path(), before, at);
        if (thing.isEmpty() || found.isEmpty()) {
            return;
        }
        if (memory.things().add(field, thing.get(), found.get(), at, clock.millis()) && thingCurves.contains(field)) {
            updateCurves();
        }
        found.get()
                .number()
                .ifPresent(number -> series.add(field.curve(thing.get().name()), at, number));
    }

    /** Returns a field's latest value for each {@link Thing}, by name. */
    public synchronized Map<String, ThingValues.Entry> values(ThingField field) {
        return memory.things().snapshot(field);
    }

    /**
     * Removes a {@link Thing} until its next kanban arrives. Saves at once, so that a restart does not restore the
     * thing from the log.
     */
    public synchronized void forget(ShowItem.Repeat repeat, String thing) {
        memory.things().forget(ThingField.of(repeat), thing);
        changed = true;
        save();
    }

    /** Records that log entries were skipped. */
    public synchronized void markGap() {
        recent.markGap();
        memory.dropAll(recent.position());
        logPosition = null;
        changed = true;
    }

    public synchronized long position() {
        return recent.position();
    }

    /**
     * Returns the subscribed microservices' kanban after a position. If some of those kanban were evicted, a
     * microservice without a buffered kanban gets its latest kanban instead.
     */
    public synchronized Updates since(long position, Set<String> wanted) {
        RecentItems.Since<ShownKanban> since = recent.since(position);
        long next = since.position() - since.items().size();
        List<Item> items = new ArrayList<>();
        Set<String> gaps = new HashSet<>(since.gap() ? wanted : Set.of());
        for (ShownKanban kanban : since.items()) {
            next++;
            // Only a microservice's first kanban after a gap gets the gap flag.
            if (wanted.contains(kanban.service())) {
                items.add(new Item(next, gaps.remove(kanban.service()), kanban.withFreshLinks(links, clock)));
            }
        }
        // The browser's position is ahead of ours if the clock was set back during a restart.
        long known = position > since.position() ? 0 : position;
        for (String service : gaps) {
            newest(service)
                    .filter(newest -> newest.position() > known)
                    .ifPresent(newest -> items.add(new Item(newest.position(), true, newest.kanban())));
        }
        items.sort(Comparator.comparingLong(Item::position));
        gaps.removeIf(service -> !memory.missed(service, known));
        return new Updates(items, since.position(), gaps);
    }

    public synchronized Optional<PageMemory.Newest> newest(String service) {
        return memory.newest(service)
                .map(one -> new PageMemory.Newest(one.position(), one.kanban().withFreshLinks(links, clock)));
    }

    /**
     * Returns a microservice's latest kanban, followed by its buffered ones, newest first. The latest may appear twice.
     */
    public synchronized List<ShownKanban> recent(String service) {
        return Stream.concat(
                        memory.newest(service).map(PageMemory.Newest::kanban).stream(),
                        recent.since(0).items().reversed().stream()
                                .filter(one -> one.service().equals(service)))
                .toList();
    }

    public synchronized Optional<FieldValue> value(FieldPath field) {
        return memory.value(field);
    }

    public synchronized void erase(Predicate<ShownKanban> erased) {
        // The buffer can't remove single items, so markGap discards all of them.
        if (recent.since(0).items().stream().anyMatch(erased)) {
            recent.markGap();
        }
        memory.erase(erased, fields);
        // Always save, because the file may hold a matching kanban that is no longer in memory.
        changed = true;
        save();
    }

    /** Saves the charts before the log position, so that a crash in between repeats values rather than losing them. */
    public synchronized void save() {
        // The log position advances without marking the state as changed, so always save if there is a position.
        if (!changed && logPosition == null) {
            return;
        }
        try {
            series.save();
            file.write(JsonText.escapeSurrogates(JsonMapper.shared().writeValueAsString(memory.stored(logPosition))));
            changed = false;
        } catch (IOException e) {
            LOG.warn("the values and curves of the pages can't be saved beside {}: {}", file, e.toString());
        }
    }

    private Optional<PageMemory.Stored> load() {
        try {
            return Optional.of(file.read())
                    .filter(text -> !text.isEmpty())
                    .map(text -> JsonMapper.shared().readValue(text, PageMemory.Stored.class));
        } catch (IOException | JacksonException e) {
            LOG.warn("pages begin without values, because {} can't be read: {}", file, e.getClass());
            return Optional.empty();
        }
    }

    private static Set<ThingField> collectRepeated(
            ServicesFile file, Function<ShowItem.Repeat, List<ThingField>> ofRepeat) {
        return collect(file, UserPage::repeats).stream()
                .flatMap(repeat -> ofRepeat.apply(repeat).stream())
                .collect(Collectors.toSet());
    }

    private static <T> Set<T> collect(ServicesFile file, Function<UserPage, Collection<T>> ofPage) {
        return file.pages().values().stream()
                .flatMap(page -> ofPage.apply(page).stream())
                .collect(Collectors.toSet());
    }
}
