package io.aion.avis.userpages.followed;

import io.aion.avis.series.SeriesStore;
import io.aion.kanban.Kanban;
import io.aion.log.LogPosition;
import io.aion.rules.LimitTable;
import io.aion.rules.MachineId;
import io.aion.rules.SourceOutage;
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
 * charts ("curves"). The data comes from the kanban log. It is saved together with a {@link LogPosition}, so that
 * reading resumes there after a crash.
 *
 * <p>A position of type {@code long} is unrelated to the log. It is a sequence number in the buffer of recent kanban. A
 * browser passes its last position to {@link #since} to get the kanban that follow.
 */
public final class FollowedKanban {

    private static final Logger LOG = LoggerFactory.getLogger(FollowedKanban.class);
    private static final int MAX_RECENT_KANBAN = 2_000;
    private static final int MAX_RECENT_BYTES = 4 << 20;

    private final AtomicFile file;
    private final SeriesStore series;
    private final DataLinks links;
    private final Clock clock;
    private final RecentItems<ShownKanban> recent;
    /**
     * The latest kanban of each microservice and the latest value of each field. Unlike {@link #recent}, this data is
     * saved.
     */
    private final LatestPageData latestData;
    /** The microservices that pages "follow": the pages receive their whole kanban, not just single fields. */
    private Set<String> followedServices = Set.of();

    private Set<FieldPath> fields = Set.of();
    private Set<FieldPath> curveFields = Set.of();
    /** The fields that are kept separately for each "thing": the item, such as a machine, that a tile or row shows. */
    private Set<ThingField> thingFields = Set.of();

    private Set<ThingField> thingCurveFields = Set.of();
    /** The microservices of which pages need anything: whole kanban or single fields. */
    private Set<String> sourceServices = Set.of();

    /** The current name for each former name of a microservice. */
    private Map<String, String> renames = Map.of();

    private @Nullable LogPosition logPosition;
    private boolean hasUnsavedChanges;

    /**
     * The kanban that a browser has not received yet.
     *
     * @param kanban the kanban, oldest first
     * @param position the browser's position after receiving them
     * @param servicesWithGap the microservices for which the browser may have missed kanban that are no longer available
     */
    public record Updates(List<PositionedKanban> kanban, long position, Set<String> servicesWithGap) {}

    /**
     * A kanban with its position. {@code gap} means that the browser may have missed the microservice's previous
     * kanban.
     */
    public record PositionedKanban(long position, boolean gap, ShownKanban kanban) {}

    public FollowedKanban(AtomicFile file, SeriesStore series, DataLinks links, Clock clock) {
        this.file = file;
        this.series = series;
        this.links = links;
        this.clock = clock;
        // Start the positions at the current time. A browser's position from before a restart is then far lower, and is
        // detected as a gap.
        long position = clock.millis() * 1_000;
        LatestPageData.Stored stored =
                load().orElse(new LatestPageData.Stored(null, position, List.of(), Map.of(), List.of(), Map.of()));
        recent = new RecentItems<>(
                MAX_RECENT_KANBAN, MAX_RECENT_BYTES, kanban -> kanban.json().length(), position);
        latestData = new LatestPageData(stored);
        logPosition = stored.read();
    }

    /** Adapts the retained data to the pages of a services.yml. Returns whether the pages need any data. */
    public synchronized boolean configure(ServicesFile servicesFile) {
        if (!renames.equals(servicesFile.renames().latestNames())) {
            renames = servicesFile.renames().latestNames();
            save(); // A renamed curve continues from its file.
        }
        followedServices = collect(servicesFile, UserPage::followedServices);
        fields = collect(
                servicesFile,
                page -> page.readings().stream().map(ShowItem.Reading::field).toList());
        latestData.keepOnly(followedServices, fields);
        curveFields = collect(servicesFile, UserPage::curveFields);
        thingFields = collectRepeated(servicesFile, ThingField::of);
        thingCurveFields = collectRepeated(servicesFile, ThingField::curvesOf);
        latestData.things().keepOnly(thingFields);
        updateCurves();
        sourceServices = new HashSet<>(followedServices);
        fields.forEach(field -> sourceServices.add(field.service()));
        thingFields.forEach(field -> sourceServices.add(field.field().service()));
        return !sourceServices.isEmpty();
    }

    private void updateCurves() {
        Set<FieldPath> allCurves = new HashSet<>(curveFields);
        allCurves.addAll(latestData.things().curveKeys(thingCurveFields));
        series.recordOnly(allCurves, key -> ThingField.formerCurveKeys(key, renames));
    }

    /** Returns the position of the last processed log entry, or null. */
    public synchronized @Nullable LogPosition logPosition() {
        return logPosition;
    }

    /**
     * Processes logged kanban up to a position. Returns whether there is anything new for subscribers.
     *
     * @param isLive false while the log's backlog is read after a restart. Browsers may have seen these kanban already,
     *     so they receive only each microservice's latest kanban
     */
    public synchronized boolean add(List<LoggedKanban> kanban, LogPosition lastPosition, boolean isLive) {
        long positionBefore = recent.position();
        for (LoggedKanban logged : kanban) {
            List<FieldPath> shownFields = fields.stream()
                    .filter(field -> field.service().equals(logged.service()))
                    .toList();
            if (logged.key().connectionKey().equals(SourceOutage.KEY)) {
                logged.content()
                        .flatMap(content -> SourceOutage.of(logged.service(), content.metadata(), logged.sentAt(clock)))
                        .ifPresent(latestData::add);
            } else if (logged.entry() != null && sourceServices.contains(logged.service())) {
                // A null entry is a receipt: it only records that a kanban was handled without an output.
                logged.content().ifPresent(content -> add(logged, content, shownFields, isLive));
                hasUnsavedChanges = true;
            }
        }
        logPosition = lastPosition;
        return recent.position() != positionBefore;
    }

    private void add(LoggedKanban kanban, Kanban content, List<FieldPath> shownFields, boolean isLive) {
        long now = clock.millis();
        long eventTime = Math.min(
                now, TagValues.eventTime(content.metadata(), kanban.trail().flow(), kanban.sentAt(clock)));
        for (FieldPath field : shownFields) {
            FieldValue.find(content.metadata(), field.path(), latestData.value(field), eventTime)
                    .ifPresent(found -> {
                        latestData.add(field, found, eventTime, now);
                        found.toNumber().ifPresent(number -> series.add(field, eventTime, number));
                    });
        }
        for (ThingField field : thingFields) {
            if (field.field().service().equals(kanban.service())) {
                addToThing(field, content, eventTime);
            }
        }
        if (followedServices.contains(kanban.service())) {
            ShownKanban shownKanban = kanban.toShown(content, links, clock);
            if (isLive) {
                recent.add(shownKanban);
            } else {
                recent.markGap();
            }
            latestData.add(recent.position(), shownKanban);
        }
    }

    /** Finds the thing that the kanban's {@code by} field names, and updates that thing's value and chart. */
    private void addToThing(ThingField field, Kanban content, long eventTime) {
        Optional<FieldValue.FoundValue> thingName = FieldValue.find(content.metadata(), field.by());
        // If things are identified by machine.name and the kanban has none, derive the name from the machine's source
        // and unit.
        if (thingName.isEmpty()
                && field.by().equals(LimitTable.MACHINE_FIELD)
                && content.metadata().containsKey("machine")) {
            thingName = Optional.of(new FieldValue.FoundValue(
                    MachineId.of(content.metadata(), field.field().service())));
        }
        Optional<Thing> thing =
                thingName.flatMap(name -> Thing.of(JsonMapper.shared().valueToTree(name.value())));
        Optional<FieldValue> previous =
                thing.flatMap(identified -> latestData.things().value(field, identified));
        Optional<FieldValue.FoundValue> found = field.field().path().equals(field.by())
                ? thingName
                : FieldValue.find(content.metadata(), field.field().path(), previous, eventTime);
        if (thing.isEmpty() || found.isEmpty()) {
            return;
        }
        // add returns true for a new thing, which may need a chart.
        if (latestData.things().add(field, thing.get(), found.get(), eventTime, clock.millis())
                && thingCurveFields.contains(field)) {
            updateCurves();
        }
        found.get()
                .toNumber()
                .ifPresent(number -> series.add(field.curveKey(thing.get().name()), eventTime, number));
    }

    /** Returns a field's latest value for each {@link Thing}, by name. */
    public synchronized Map<String, ThingValues.Entry> values(ThingField field) {
        return latestData.things().snapshot(field);
    }

    /**
     * Removes a {@link Thing} until its next kanban arrives. Saves at once, so that a restart does not restore the
     * thing from the log.
     */
    public synchronized void forget(ShowItem.Repeat repeat, String thing) {
        latestData.things().forget(ThingField.of(repeat), thing);
        hasUnsavedChanges = true;
        save();
    }

    /** Records that log entries were skipped. */
    public synchronized void markGap() {
        recent.markGap();
        latestData.dropAll(recent.position());
        logPosition = null;
        hasUnsavedChanges = true;
    }

    public synchronized long position() {
        return recent.position();
    }

    /**
     * Returns the subscribed microservices' kanban after a position. The buffer may have evicted some of them. In that
     * case, adds the latest kanban of each microservice that has no kanban left in the buffer.
     */
    public synchronized Updates since(long position, Set<String> subscribedServices) {
        RecentItems.Slice<ShownKanban> buffered = recent.since(position);
        long itemPosition = buffered.position() - buffered.items().size();
        List<PositionedKanban> items = new ArrayList<>();
        Set<String> servicesWithGap = new HashSet<>(buffered.gap() ? subscribedServices : Set.of());
        for (ShownKanban kanban : buffered.items()) {
            itemPosition++;
            // Only a microservice's first kanban after a gap gets the gap flag.
            if (subscribedServices.contains(kanban.service())) {
                items.add(new PositionedKanban(
                        itemPosition, servicesWithGap.remove(kanban.service()), kanban.withFreshLinks(links, clock)));
            }
        }
        // The browser's position is ahead of ours if the clock was set back during a restart.
        long browserPosition = position > buffered.position() ? 0 : position;
        for (String service : servicesWithGap) {
            latestKanban(service)
                    .filter(newest -> newest.position() > browserPosition)
                    .ifPresent(newest -> items.add(new PositionedKanban(newest.position(), true, newest.kanban())));
        }
        items.sort(Comparator.comparingLong(PositionedKanban::position));
        servicesWithGap.removeIf(service -> !latestData.mayHaveMissed(service, browserPosition));
        return new Updates(items, buffered.position(), servicesWithGap);
    }

    public synchronized Optional<LatestPageData.LatestKanban> latestKanban(String service) {
        return latestData
                .latestKanban(service)
                .map(found -> new LatestPageData.LatestKanban(
                        found.position(), found.kanban().withFreshLinks(links, clock)));
    }

    /**
     * Returns a microservice's latest kanban, followed by its buffered ones, newest first. The latest may appear twice.
     */
    public synchronized List<ShownKanban> recent(String service) {
        return Stream.concat(
                        latestData.latestKanban(service).map(LatestPageData.LatestKanban::kanban).stream(),
                        recent.since(0).items().reversed().stream()
                                .filter(kanban -> kanban.service().equals(service)))
                .toList();
    }

    /** Returns the start of each recorded outage that has not ended. */
    public synchronized List<SourceOutage> outages() {
        return List.copyOf(latestData.outages.values());
    }

    public synchronized Optional<FieldValue> value(FieldPath field) {
        return latestData.value(field);
    }

    public synchronized void erase(Predicate<ShownKanban> shouldErase) {
        // The buffer can't remove single items, so markGap discards all of them.
        if (recent.since(0).items().stream().anyMatch(shouldErase)) {
            recent.markGap();
        }
        latestData.erase(shouldErase, fields);
        // Always save, because the file may hold a matching kanban that is no longer in memory.
        hasUnsavedChanges = true;
        save();
    }

    /** Saves the charts before the log position, so that a crash in between repeats values rather than losing them. */
    public synchronized void save() {
        // The log position advances without marking the state as changed, so always save if there is a position.
        if (!hasUnsavedChanges && logPosition == null) {
            return;
        }
        try {
            series.save();
            file.write(JsonText.escapeSurrogates(
                    JsonMapper.shared().writeValueAsString(latestData.toStored(logPosition))));
            hasUnsavedChanges = false;
        } catch (IOException e) {
            LOG.warn(
                    "could not save the web pages' latest values and charts to {} or other files in that folder: {}",
                    file,
                    e.toString());
        }
    }

    private Optional<LatestPageData.Stored> load() {
        try {
            return file.readJson(LatestPageData.Stored.class);
        } catch (IOException | JacksonException e) {
            LOG.warn(
                    "web pages start without their last saved values, because {} can't be read: {}",
                    file,
                    e.getClass());
            return Optional.empty();
        }
    }

    private static Set<ThingField> collectRepeated(
            ServicesFile file, Function<ShowItem.Repeat, List<ThingField>> fieldsOfRepeat) {
        return collect(file, UserPage::repeats).stream()
                .flatMap(repeat -> fieldsOfRepeat.apply(repeat).stream())
                .collect(Collectors.toSet());
    }

    private static <T> Set<T> collect(ServicesFile file, Function<UserPage, Collection<T>> itemsOfPage) {
        return file.pages().values().stream()
                .flatMap(page -> itemsOfPage.apply(page).stream())
                .collect(Collectors.toSet());
    }
}
