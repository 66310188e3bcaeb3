package io.aion.avis.userpages.show;

import io.aion.avis.series.Curve;
import io.aion.avis.userpages.followed.JsonText;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.followed.ThingField;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.sending.SentPageKanban;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import tools.jackson.databind.JsonNode;

/**
 * Provides the current values and the actions of one page's dashboard. The page's {@code show} list in services.yml
 * defines the dashboard's entries. An entry for tiles or rows is repeated for each "thing", such as a machine.
 */
public final class PageShow {

    /**
     * How long the JSON of a page with tiles or rows is cached, so that hundreds of rows are serialized once for all
     * browsers. The time is shorter than the 500 ms interval at which {@code PlantWatch} wakes the browsers' threads,
     * so each wake-up gets fresh data.
     */
    private static final Duration CACHE_TIME = Duration.ofMillis(250);

    /**
     * Limits how many pages with tiles or rows render at once. In a flood of alarms, they would otherwise occupy all
     * carriers of the virtual threads, on which the rules receive and send.
     */
    private static final Semaphore RENDER_PERMITS = new Semaphore(2);

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final Clock clock;
    private final ShowControls controls;
    private final ShowAlarms alarms;
    /**
     * A hash of {@code show}. Browsers identify a control by its index, and the same index may denote another control
     * after {@code show} has changed.
     */
    private final String revision;

    private String shortJson = "";
    /** The JSON with all alarms, or empty until a browser asks for it. */
    private String fullJson = "";

    private long cachedAtNanos = System.nanoTime() - CACHE_TIME.toNanos();

    public PageShow(UserPage page, Path dataDir, PipelineAccess pipeline, Clock clock) {
        this.page = page;
        this.pipeline = pipeline;
        this.clock = clock;
        controls = new ShowControls(page, dataDir, pipeline, clock);
        alarms = new ShowAlarms(page, pipeline);
        revision = Integer.toHexString(page.show().toString().hashCode());
    }

    /**
     * Returns the dashboard's state as JSON that is safe to encode as UTF-8. Times refer to AION's clock. All browsers
     * share the returned string, which may have megabytes, so do not copy it.
     *
     * @param hasAllAlarms whether tiles and rows list all their alarms, also in an {@link AlarmFlood}
     */
    public synchronized String currentJson(boolean hasAllAlarms) {
        // Start the background polling of alarms, or keep it running.
        pipeline.plant().keepAlive();
        if (page.repeats().isEmpty()
                || System.nanoTime() - cachedAtNanos >= CACHE_TIME.toNanos()
                || (hasAllAlarms && fullJson.isEmpty())) {
            int permits = page.repeats().isEmpty() ? 0 : 1;
            RENDER_PERMITS.acquireUninterruptibly(permits);
            try {
                JsonNode dashboard = new ShowJson(pipeline, controls, alarms, clock.millis())
                        .render(page)
                        .put("revision", revision);
                fullJson = hasAllAlarms ? encode(dashboard) : "";
                shortJson = AlarmFlood.shorten(dashboard) || !hasAllAlarms ? encode(dashboard) : fullJson;
                cachedAtNanos = System.nanoTime();
            } finally {
                RENDER_PERMITS.release(permits);
            }
        }
        return hasAllAlarms ? fullJson : shortJson;
    }

    private static String encode(JsonNode dashboard) {
        return JsonText.escapeSurrogates(dashboard.toString());
    }

    public ShowAlarms alarms() {
        return alarms;
    }

    /** Returns access to the logged histories of the fields that this page may read. */
    public ShowTrends trends() {
        return alarms.trends;
    }

    /**
     * Operates a control (an input or a button). The body is {@code {revision, value}}. For a control within a tile or
     * row, the body also has {@code thing}, the tile's or row's name, and {@code item}, the control's index within the
     * tile or row.
     */
    public SentPageKanban operateControl(String index, JsonNode body, String user) throws InterruptedException {
        ShowItem item = requireEntry(index, body);
        if (item instanceof ShowItem.Picture picture) {
            return controls.send(picture, body.path("value").asString(""), user);
        }
        ShowControls.Control control = item instanceof ShowItem.Repeat repeat
                ? new ShowControls.Control(
                        itemAt(
                                ShowJson.withoutTags(repeat.show()),
                                body.path("item").asString("")),
                        Map.of(repeat.by(), requireThing(things(repeat), body)))
                : ShowControls.Control.standalone(item);
        return controls.send(control, body.path("value").asString(""), user);
    }

    /**
     * Starts a lookup, which is a query to a microservice. Returns the ID of its flow, the chain of messages that the
     * query starts. The body is {@code {revision, fields, csv}}.
     */
    public String lookUp(String index, JsonNode body, String user) throws InterruptedException {
        if (!(requireEntry(index, body) instanceof ShowItem.Lookup lookup)) {
            throw ProblemException.badRequest("entry " + index + " of the page's 'show' list is not a 'lookup' entry");
        }
        return controls.lookUp(lookup, body.path("fields"), body.path("csv").asBoolean(false), user);
    }

    /** Removes a tile or row. The body is {@code {revision, thing}}. */
    public void forget(String index, JsonNode body, String user) throws InterruptedException {
        if (!(requireEntry(index, body) instanceof ShowItem.Repeat repeat)) {
            throw ProblemException.badRequest(
                    "entry " + index + " of the page's 'show' list is not a 'tiles' or 'rows' entry");
        }
        ShownThings things = things(repeat);
        things.forget(requireThing(things, body), user);
    }

    /**
     * Returns the data of a curve (a time-series chart) that the page shows.
     *
     * @param by the field that identifies each enclosing tile or row; empty for a standalone curve
     * @param thing the name of the tile or row; empty for a standalone curve
     * @param span the length of the history, in milliseconds
     */
    public Curve history(ShowItem.FieldPath path, String by, String thing, String span) {
        ThingField thingField = new ThingField(path, by);
        if (page.repeats().stream()
                .anyMatch(repeat -> ThingField.curvesOf(repeat).contains(thingField))) {
            return pipeline.series().curve(thingField.curveKey(thing), span);
        }
        if (!by.isEmpty() || !page.curveFields().contains(path)) {
            throw ProblemException.forbidden("this chart is not available, because the 'show' list of the page "
                    + page.name() + " in services.yml has no entry {curve: " + path + "}");
        }
        return pipeline.series().curve(path, span);
    }

    /** Returns the entry at an index. Rejects the request if the browser has another revision of {@code show}. */
    private ShowItem requireEntry(String index, JsonNode body) {
        if (!body.path("revision").asString("").equals(revision)) {
            throw ProblemException.badRequest(
                    "the page's 'show' list in services.yml has changed since this browser loaded the page, so nothing was sent. Reload the page.");
        }
        return itemAt(ShowJson.inIndexOrder(page), index);
    }

    private ShownThings things(ShowItem.Repeat repeat) {
        return new ShownThings(repeat, pipeline, alarms.current().orElse(List.of()));
    }

    /** Accepts only a tile or row that the dashboard shows, so that a browser can't inject an arbitrary value. */
    private static Thing requireThing(ShownThings things, JsonNode body) {
        return things.find(body.path("thing").asString(""))
                .orElseThrow(() ->
                        ProblemException.notFound("the selected tile or row is not on this page, so nothing was sent"));
    }

    private static ShowItem itemAt(List<ShowItem> show, String index) {
        if (!index.matches("[0-9]{1,3}") || Integer.parseInt(index) >= show.size()) {
            throw ProblemException.badRequest(
                    "invalid index: the page's 'show' list has " + show.size() + " entries, numbered from 0");
        }
        return show.get(Integer.parseInt(index));
    }
}
