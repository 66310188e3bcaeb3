package io.aion.replicator.trend;

import io.aion.messaging.message.ManualAction;
import io.aion.replicator.store.LogScan;
import io.aion.replicator.store.LogSection;
import io.aion.replicator.store.StoredKanban;
import io.aion.rules.Limit;
import io.aion.rules.SourceOutage;
import io.aion.rules.TagValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the readings of one tag (a machine's measured field) and the state changes of its alarms, scanning the log
 * backwards. If time or memory runs out, the result covers only the newest part of the range. Times are in epoch
 * milliseconds.
 *
 * <p>Each reading becomes a sample, and {@link #result} turns the samples into the points of a chart. Some sources send
 * only changes ("by exception"). If such a reading omits the tag, its sample is marked as unchanged. The scan may then
 * continue past the start of the range to find the value.
 *
 * <p>A caller may fetch a long range in pages, newest first. Each page is one scan, which ends after a short run time,
 * its time slice.
 */
final class TrendScan implements LogScan {

    /** The number of points above which a trend is downsampled. It exceeds the width of a display in pixels. */
    static final int MAX_POINTS = 2_000;

    /** Limits heap use to about 5 MB while the samples are converted to points. */
    private static final int MAX_SAMPLES = 50_000;

    /** The sample limit of an {@code exact} query. */
    private static final int MAX_EXACT_SAMPLES = 5_000;

    private static final int MAX_EVENTS = 200;

    /**
     * The number of extra samples to read from before {@link #coveredFrom}. They show the usual interval between readings,
     * which is needed to detect a gap at the start of a page.
     */
    private static final int LOOKBACK_SAMPLES = Pauses.STEADY_COUNT + 1;

    /**
     * The query parameters; see {@link TrendController#trend}.
     *
     * @param maxSilence how long a source that sends only changes may be silent
     * @param rules the alarm rules whose events to include
     * @param exact whether downsampling is off
     * @param step the milliseconds per point; positive only if the caller fetches the trend in pages
     */
    record TrendQuery(String field, long from, long to, long maxSilence, Set<String> rules, boolean exact, long step) {}

    private final MachineReadings readings;
    private final TrendQuery query;
    private final ScanBudget budget;
    private final TagReader tag;

    private final List<TrendLine.Sample> samples = new ArrayList<>();
    private final List<Trend.Event> events = new ArrayList<>();
    /** The starts and ends of the source's outages, in any order. */
    final List<SourceOutage> outages = new ArrayList<>();
    /** Whether the source sends only changes, so that a value stays valid until the next one. */
    private boolean sendsOnlyChanges;
    /** The time of the newest value so far that is not after {@link #coveredFrom}. */
    private long firstValueAt = Long.MIN_VALUE;
    /**
     * The start of the range that the result covers. It begins at the query's start, and moves later when a limit is
     * hit.
     */
    private long coveredFrom;

    /** The time of the oldest sample. An outage that began earlier was over by then. */
    long firstSampleAt = Long.MAX_VALUE;

    private int lookbackCount;
    private int addedSinceTrim;
    private boolean isPageEnded;

    TrendScan(MachineReadings readings, TrendQuery query, ScanBudget budget) {
        this.readings = readings;
        this.query = query;
        this.budget = budget;
        tag = new TagReader(query.field(), query.step() > 0);
        sendsOnlyChanges = query.maxSilence() > 0;
        coveredFrom = query.from();
    }

    @Override
    public Scope scope() {
        List<String> sections = new ArrayList<>(readings.sectionKeys());
        List<String> texts = new ArrayList<>(readings.searchTexts());
        List<String> services = new ArrayList<>(readings.services);
        if (!query.rules().isEmpty()) {
            // An empty list of sections already stands for all of them.
            sections.addAll(sections.isEmpty() ? List.of() : List.of(LogSection.ALARMS_KEY));
            texts.add(AlarmScan.SEARCH_TEXT);
            services.add(ManualAction.SERVICE);
            services.addAll(query.rules());
        }
        return new Scope(sections, texts, services);
    }

    @Override
    public boolean shouldContinue(long timeMillis) {
        if (endsAt(timeMillis, budget)) {
            return false;
        }
        int limit = query.exact() ? MAX_EXACT_SAMPLES : MAX_SAMPLES;
        if (hasProgressed(timeMillis) && !isPageEnded && query.step() > 0 && budget.isSliceOver()) {
            isPageEnded = true;
            trimBefore(timeMillis + 1, limit);
        } else if (samples.size() > limit && addedSinceTrim > MAX_EXACT_SAMPLES / 10) {
            // Trimming sorts all samples, so it waits until enough new ones have arrived.
            trimBefore(coveredFrom, limit);
        }
        // A value that was sent before the range begins may still be valid within it.
        boolean needsEarlierValue = coveredFrom - timeMillis < query.maxSilence()
                || (!samples.isEmpty() && samples.getLast().unchanged());
        // Read a few earlier samples to learn the usual interval between readings.
        boolean needsInterval = query.maxSilence() == 0
                && lookbackCount < LOOKBACK_SAMPLES
                && !samples.isEmpty()
                && coveredFrom - timeMillis < query.step() * MAX_POINTS;
        // A value from a backlog may be older than those that the scan has not reached yet.
        return timeMillis >= coveredFrom || (needsEarlierValue && timeMillis >= firstValueAt) || needsInterval;
    }

    /**
     * A scan starts a minute after its range ends, to catch delayed readings, so the next page reads this page's oldest
     * minute again. However slow the device is, a page must therefore cover a minute to make progress.
     */
    private boolean hasProgressed(long timeMillis) {
        return timeMillis < Math.max(coveredFrom, query.to() - LogSection.LATE_THRESHOLD_MILLIS);
    }

    /** Returns whether a scan's time is up. If so, limits the result to the range that the scan has covered. */
    boolean endsAt(long timeMillis, ScanBudget scanBudget) {
        boolean isOver = hasProgressed(timeMillis) && !scanBudget.hasTimeLeft();
        startPageAt(isOver ? timeMillis + 1 : coveredFrom);
        return isOver;
    }

    /**
     * Moves {@link #coveredFrom} forward to {@code timeMillis}, or further if more than {@code limit} samples would remain.
     * Earlier samples are dropped, except for those that determine the first point. The method sorts the samples first,
     * because delayed readings arrive in any order.
     */
    private void trimBefore(long timeMillis, int limit) {
        samples.sort(Comparator.comparingLong(TrendLine.Sample::at).reversed());
        startPageAt(Math.max(
                timeMillis, samples.size() > limit ? samples.get(limit - 1).at() : timeMillis));
        List<TrendLine.Sample> earlierSamples = samples.subList(
                (int) samples.stream()
                        .filter(sample -> sample.at() >= coveredFrom)
                        .count(),
                samples.size());
        int unchangedCount = (int)
                earlierSamples.stream().takeWhile(TrendLine.Sample::unchanged).count();
        firstValueAt = unchangedCount < earlierSamples.size()
                ? earlierSamples.get(unchangedCount).at()
                : Long.MIN_VALUE;
        earlierSamples
                .subList(Math.min(earlierSamples.size(), unchangedCount + LOOKBACK_SAMPLES), earlierSamples.size())
                .clear();
        lookbackCount = earlierSamples.size();
        addedSinceTrim = 0;
    }

    /** Moves {@link #coveredFrom} forward. With summaries, it moves to a whole minute, which splits no merged sample. */
    private void startPageAt(long timeMillis) {
        long minute = Math.ceilDiv(timeMillis, TagSummary.MINUTE_MILLIS) * TagSummary.MINUTE_MILLIS;
        if (timeMillis > coveredFrom) {
            coveredFrom = summaryKeys().isEmpty() || minute >= query.to() ? timeMillis : minute;
        }
    }

    @Override
    public void add(StoredKanban kanban) {
        if (!readings.services.contains(kanban.service())) {
            addEvent(kanban);
            return;
        }
        var reading = TagReader.Reading.of(MachineReadings.eventTimeMillis(kanban), kanban.metadata());
        if (tag.read(reading) instanceof TrendLine.Sample sample && readings.accept(kanban)) {
            addSample(sample, reading.partial() != null);
        }
    }

    private void addSample(TrendLine.Sample sample, boolean isChangeOnlySource) {
        if (sample.at() < query.to()) {
            samples.add(sample);
            firstSampleAt = Math.min(firstSampleAt, sample.at());
            addedSinceTrim++;
            lookbackCount += sample.at() < coveredFrom ? 1 : 0;
            sendsOnlyChanges |= isChangeOnlySource;
            if (!sample.unchanged() && sample.at() <= coveredFrom) {
                firstValueAt = Math.max(firstValueAt, sample.at());
            }
        }
    }

    /** Summaries give the same points as the readings if each step consists of whole minutes. */
    @Override
    public List<String> summaryKeys() {
        boolean hasWholeMinutes = query.step() > 0 && query.step() % TagSummary.MINUTE_MILLIS == 0;
        return hasWholeMinutes && !query.exact() && query.rules().isEmpty() ? readings.summaryKeys() : List.of();
    }

    @Override
    public Optional<Runnable> readSummary(byte[] summary) {
        try {
            return Optional.ofNullable(MachineSummary.read(summary, tag))
                    .filter(content ->
                            !splitsRun(content.samples(), query.from()) && !splitsRun(content.samples(), query.to()))
                    .map(content -> () -> content.samples()
                            .reversed()
                            .forEach(sample -> addSample(sample, content.sendsOnlyChanges())));
        } catch (IOException e) {
            return Optional.empty(); // The summary is damaged, and the readings can replace it.
        }
    }

    /** Returns whether a time falls between the neighbours of a sample that stands for several readings. */
    private static boolean splitsRun(List<TrendLine.Sample> summary, long time) {
        return IntStream.range(1, summary.size() - 1)
                .anyMatch(i -> summary.get(i).count() > 1
                        && summary.get(i - 1).at() < time
                        && time <= summary.get(i + 1).at());
    }

    /**
     * Adds an event if the kanban raises, clears or acknowledges ("seen") an alarm of this tag. Acknowledgements are
     * read from the kanban that the operator sent to the rule, because rules of earlier releases did not always log
     * them.
     */
    private void addEvent(StoredKanban kanban) {
        Map<String, @Nullable Object> metadata = kanban.metadata();
        boolean isAcknowledgement = query.rules().contains(kanban.toService())
                && "seen".equals(TagValues.valueAt(metadata, "aion-operator.action"));
        // A reason means that the alarm was removed, not that the value recovered.
        boolean isStateChange = List.of("raised", "cleared").contains(kanban.key())
                && TagValues.valueAt(metadata, "alarm.reason") == null;
        String alarmTag = Objects.toString(metadata.get("tag"), query.field());
        long eventTime = MachineReadings.eventTimeMillis(kanban);
        if ((isAcknowledgement || isStateChange)
                && Limit.fieldOf(alarmTag).equals(Limit.fieldOf(query.field()))
                && readings.isSubjectOf(kanban)
                && eventTime >= query.from()
                && eventTime < query.to()
                && events.size() < MAX_EVENTS) {
            events.add(new Trend.Event(eventTime, isAcknowledgement ? "seen" : kanban.key()));
        }
    }

    Trend result(long oldestLogMillis, long nowMillis) {
        // Reverse first, so that the stable sort keeps readings of the same millisecond in order.
        Collections.reverse(samples);
        samples.sort(Comparator.comparingLong(TrendLine.Sample::at));
        outages.removeIf(entry -> entry.at() >= query.to());
        outages.sort(Comparator.comparingLong(SourceOutage::at));
        events.sort(Comparator.comparingLong(Trend.Event::at));
        List<Trend.Point> rawPoints = TrendLine.toPoints(
                TrendLine.withOutages(samples, outages, query), coveredFrom, query, sendsOnlyChanges);
        // With too many points, choose a step that yields about half the maximum.
        long autoStep = rawPoints.size() <= MAX_POINTS ? 0 : Math.ceilDiv(query.to() - coveredFrom, MAX_POINTS / 2);
        // An exact query is not downsampled. Otherwise a requested step takes precedence over the automatic one.
        long step = query.exact() ? 0 : query.step() > 0 ? query.step() : autoStep;
        List<Trend.Point> points = step == 0 ? rawPoints : Downsampler.downsample(rawPoints, step, sendsOnlyChanges);
        // A step with gaps has more than two points.
        while (step > 0 && query.step() == 0 && points.size() > MAX_POINTS) {
            step *= 2;
            points = Downsampler.downsample(rawPoints, step, sendsOnlyChanges);
        }
        return new Trend(
                query.from(),
                query.to(),
                step,
                points,
                sendsOnlyChanges,
                coveredFrom,
                oldestLogMillis,
                nowMillis,
                events);
    }
}
