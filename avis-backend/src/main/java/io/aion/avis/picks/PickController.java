package io.aion.avis.picks;

import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.state.PickChanges;
import io.aion.avis.picks.state.PickChanges.InvalidPickChangeException;
import io.aion.avis.picks.state.PickView;
import io.aion.spring.EventSubscribers;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import io.aion.spring.TimeParameter;
import io.aion.text.TimeSpans;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * The HTTP endpoints for listing, acknowledging, muting and regrouping picks (important log lines). Similar lines form
 * a group, and users can merge or split these groups.
 */
@RestController
@RequestMapping("/api/picks")
public final class PickController {

    private static final Duration DEFAULT_PERIOD = Duration.ofDays(1);
    private static final int MAX_MERGED_GROUPS = 100;

    /** The event has no content. The page reacts by fetching the list. */
    private static final byte[] CHANGE_EVENT_BODY = "{}".getBytes(StandardCharsets.UTF_8);

    private final Picker picker;
    private final Clock clock;
    private final EventSubscribers eventStreams;

    /** Creates the controller. Its event streams end when the application context closes. */
    public PickController(Picker picker, Clock clock, ConfigurableApplicationContext context) {
        this.picker = picker;
        this.clock = clock;
        this.eventStreams = new EventSubscribers("picks", context);
    }

    /**
     * Lists the unacknowledged picks in a time range, most severe and newest first.
     *
     * @param muted whether to include muted picks
     */
    @GetMapping
    PickView.Page picks(
            @RequestParam(defaultValue = "") String from,
            @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "false") boolean muted) {
        requireLoaded();
        Instant now = clock.instant();
        PickView.Period period = new PickView.Period(
                parseTime("from", from, now, now.minus(DEFAULT_PERIOD)),
                parseTime("to", to, now, now.plusMillis(1)),
                now.toEpochMilli());
        if (period.from() >= period.to()) {
            throw ProblemException.badRequest("'from' must be earlier than 'to'");
        }
        return picker.query(picks -> picks.page(period, muted));
    }

    private static long parseTime(String name, String value, Instant now, Instant fallback) {
        return (value.isEmpty() ? fallback : TimeParameter.parseOrReject(name, value, now)).toEpochMilli();
    }

    private void requireLoaded() {
        if (!picker.isLoaded()) {
            throw ProblemException.unavailable(
                    "could not read the important log lines, because MongoDB did not respond. Try again later.");
        }
    }

    /** Acknowledges a pick, which hides it until it recurs. */
    @PostMapping("/{id}/acknowledge")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void acknowledge(@PathVariable String id) {
        updatePick(id, changes -> changes.acknowledge(id, true));
    }

    /** Withdraws the acknowledgement of a pick. */
    @DeleteMapping("/{id}/acknowledge")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void forget(@PathVariable String id) {
        updatePick(id, changes -> changes.acknowledge(id, false));
    }

    /** Mutes a pick, which hides it even if it recurs. The optional field {@code for} sets a duration. */
    @PostMapping("/{id}/mute")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void mute(@PathVariable String id, @RequestBody(required = false) @Nullable Map<String, String> body) {
        String duration = body == null ? "" : Objects.requireNonNullElse(body.get("for"), "");
        if (!duration.isEmpty() && !TimeSpans.FORMAT.pattern().matcher(duration).matches()) {
            throw ProblemException.badRequest(
                    "'for' must be a duration such as 90s, 30m, 12h or 7d, not \"" + duration + "\"");
        }
        long until = duration.isEmpty()
                ? MessageGroup.MUTED_FOREVER
                : clock.millis() + TimeSpans.parse(duration).toMillis();
        updatePick(id, changes -> changes.mute(id, until));
    }

    /** Unmutes a pick. */
    @DeleteMapping("/{id}/mute")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void unmute(@PathVariable String id) {
        // A mute that ends at time 0 has already expired.
        updatePick(id, changes -> changes.mute(id, 0));
    }

    /** Applies a change, which returns whether the pick exists. */
    private void updatePick(String id, Predicate<PickChanges> change) {
        requireLoaded();
        if (!picker.change(picks -> change.test(picks.changes()))) {
            throw ProblemException.notFound(
                    "there is no pick (important log line) with the ID " + id + "; it may have expired");
        }
    }

    /** The groups to merge, which must belong to one service. */
    record Merge(@Nullable List<String> groups) {}

    /** The position of the word by which to split a group, or {@code null} to undo a merge. */
    record Split(@Nullable Integer position) {}

    /** Merges groups of log lines into one. */
    @PostMapping("/groups/merge")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void merge(@RequestBody Merge body) {
        List<String> groups = Objects.requireNonNullElse(body.groups(), List.of());
        if (groups.size() > MAX_MERGED_GROUPS) {
            throw ProblemException.badRequest(
                    "at most " + MAX_MERGED_GROUPS + " groups of log lines can be merged at once");
        }
        regroup(changes -> changes.merge(groups));
    }

    /** Splits a group of log lines. */
    @PostMapping("/groups/{group}/split")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void split(@PathVariable String group, @RequestBody(required = false) @Nullable Split body) {
        // The position -1 undoes a merge.
        int position = body == null ? -1 : Objects.requireNonNullElse(body.position(), -1);
        regroup(changes -> changes.split(group, position));
    }

    /** Undoes the split of a group by a word. */
    @DeleteMapping("/groups/{group}/split")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void join(@PathVariable String group) {
        regroup(changes -> changes.unsplit(group));
    }

    private interface Regrouping {
        void apply(PickChanges changes) throws InvalidPickChangeException;
    }

    private void regroup(Regrouping change) {
        requireLoaded();
        try {
            picker.change(picks -> {
                change.apply(picks.changes());
                return true;
            });
        } catch (InvalidPickChangeException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Sends an empty server-sent event when the list changes, at most once per second. */
    @GetMapping("/events")
    @ResponseType(mediaType = "text/event-stream")
    void events(HttpServletResponse response) throws InterruptedException {
        eventStreams.serveChanges(
                response,
                picker.version(),
                picker::version,
                (events, version) -> events.sendNamed("picks", CHANGE_EVENT_BODY));
    }
}
