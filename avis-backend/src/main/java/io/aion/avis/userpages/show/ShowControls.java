package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.PictureKanban;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.pipeline.AskedFlow;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.avis.userpages.sending.SentKanban;
import io.aion.kanban.Kanban;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends a kanban when a user operates a control (an input or a button) on a page's dashboard, and tracks whether the
 * target microservice has handled it. The browser supplies only the typed value; everything else comes from
 * services.yml.
 */
final class ShowControls {

    /**
     * The time after which an outcome counts as unknown. A machine connector abandons a write after 30 s by default.
     */
    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration FIRST_POLL = Duration.ofSeconds(1);
    /** Bounds the stored outcomes, because tiles and rows with controls come and go. */
    private static final int MAX_WRITES = 1_000;

    private final UserPage page;
    private final Path data;
    private final PipelineAccess pipeline;
    private final Clock clock;
    private final Map<Control, Write> writes = new ConcurrentHashMap<>();

    /**
     * The last use of a control.
     *
     * @param state {@code sent}, and then {@code written}, {@code refused} or {@code unknown}
     * @param at the time of the last state change, in epoch milliseconds
     * @param reason the reason for a refusal
     */
    record Write(String flow, String state, long at, String reason) {}

    /**
     * Identifies a control. Within a tile or row, {@code thing} maps the identifying field to its value; otherwise it
     * is empty.
     */
    record Control(ShowItem item, Map<String, Thing> thing) {
        static Control single(ShowItem item) {
            return new Control(item, Map.of());
        }
    }

    ShowControls(UserPage page, Path data, PipelineAccess pipeline, Clock clock) {
        this.page = page;
        this.data = data;
        this.pipeline = pipeline;
        this.clock = clock;
    }

    Optional<Write> lastWrite(Control control) {
        return Optional.ofNullable(writes.get(control));
    }

    /** Sends a control's kanban, and waits for RabbitMQ's confirm. */
    SentKanban send(Control control, String typed, String user) throws InterruptedException {
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        String service = switch (control.item()) {
            case ShowItem.Input input -> {
                var target = pipeline.feed().file().microservice(input.field().service());
                put(metadata, input.field(), InputRange.of(target, input).value(typed));
                yield input.field().service();
            }
            case ShowItem.Button button -> {
                button.metadata().forEach(metadata::putPOJO);
                yield button.service();
            }
            case ShowItem.Reading _,
                    ShowItem.Alarms _,
                    ShowItem.Tags _,
                    ShowItem.Repeat _,
                    ShowItem.Lookup _,
                    ShowItem.Picture _ ->
                throw ProblemException.badRequest("this entry of 'show' is not an input or a button");
        };
        control.thing()
                .forEach((by, thing) -> put(
                        metadata,
                        new ShowItem.FieldPath(service, by),
                        JsonMapper.shared().readTree(thing.json())));
        String subject = service + " " + SentKanban.values(metadata);
        PageMetadata.addSender(metadata, page, user);
        return new SentKanban(write(control, service, PageMetadata.kanban(metadata)), subject);
    }

    /**
     * Operates a picture's button. The browser passes the id of the displayed kanban, because a newer one may have
     * arrived.
     */
    SentKanban send(ShowItem.Picture picture, String id, String user) throws InterruptedException {
        ShowItem.Button button =
                picture.button().orElseThrow(() -> ProblemException.badRequest("this picture has no button"));
        PictureKanban shown = pipeline.followed().recent(picture.service()).stream()
                .map(PictureKanban::new)
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.notFound("AION no longer has the kanban of this picture; nothing was sent"));
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        button.metadata().forEach(metadata::putPOJO);
        String subject = button.service() + " " + SentKanban.values(metadata) + ", picture of kanban " + id;
        PageMetadata.addSender(metadata.set("shown", shown.metadata()), page, user);
        Kanban kanban = PageMetadata.kanban(metadata).withFiles("", shown.files(data));
        return new SentKanban(write(Control.single(picture), button.service(), kanban), subject);
    }

    /** Sends a lookup request, and returns its flow id. Only a browser that knows this id receives the reply. */
    String lookUp(ShowItem.Lookup lookup, JsonNode typed, boolean csv, String user) throws InterruptedException {
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        lookup.fields()
                .keySet()
                .forEach(field -> metadata.put(field, typed.path(field).asString("")));
        PageMetadata.addSender(metadata, page, user).put("lookup", csv ? "csv" : "table");
        String flow = deliver(lookup.service(), PageMetadata.kanban(metadata));
        // The request went to instance 1. The empty name accepts a reply from any microservice.
        pipeline.feed().expect(page, new AskedFlow(flow, lookup.service(), 1, ""));
        return flow;
    }

    /**
     * Sends a kanban to instance 1 of the microservice, and returns its flow id. Fails if that instance is unavailable,
     * or if the log, which shows the outcome, can't be read.
     */
    private String deliver(String service, Kanban kanban) throws InterruptedException {
        pipeline.plant().outageReason(service, pipeline.feed().file()).ifPresent(reason -> {
            throw ProblemException.unavailable(service + " is away, so nothing was sent: " + reason);
        });
        if (!pipeline.feed().awaitReading()) {
            throw ProblemException.unavailable("RabbitMQ does not answer; nothing was sent");
        }
        return pipeline.calls().send(service, 1, kanban);
    }

    /** Sends a control's kanban, starts tracking its outcome in the background, and returns its flow id. */
    private String write(Control control, String service, Kanban kanban) throws InterruptedException {
        String flow = deliver(service, kanban);
        pipeline.feed().expect(page, AskedFlow.firstStep(flow, service));
        if (writes.size() >= MAX_WRITES) {
            writes.values().remove(Collections.min(writes.values(), Comparator.comparingLong(Write::at)));
        }
        writes.put(control, new Write(flow, "sent", clock.millis(), ""));
        Thread.ofVirtual().name("page write " + page.name()).start(() -> awaitOutcome(control, flow));
        return flow;
    }

    /** Sets a field in the metadata. A dotted path creates nested objects. */
    private void put(ObjectNode metadata, ShowItem.FieldPath field, Object value) {
        var service = pipeline.feed().file().microservice(field.service());
        // A machine's tag name is a single key, even if it contains dots.
        String[] keys = InputRange.address(service, field.path()).isPresent()
                ? new String[] {field.path()}
                : field.path().split("\\.", -1);
        ObjectNode parent = metadata;
        for (int i = 0; i < keys.length - 1; i++) {
            parent = parent.get(keys[i]) instanceof ObjectNode inner ? inner : parent.putObject(keys[i]);
        }
        parent.putPOJO(keys[keys.length - 1], value);
    }

    /**
     * Waits for a write's outcome. The kanban log shows only success, so this method also polls the dead-letter queue
     * for a failure. Polling is expensive, so the delay between polls doubles each time.
     */
    private void awaitOutcome(Control control, String flow) {
        long start = System.nanoTime();
        long nextPoll = FIRST_POLL.toNanos();
        pipeline.feed().trackWaiter(true);
        try {
            // Stop when a newer use of the control has replaced this write. With a signal count of -1, the first wait
            // returns at once.
            for (long seen = -1;
                    lastWrite(control)
                            .filter(write -> write.flow().equals(flow))
                            .isPresent(); ) {
                seen = pipeline.changes().await(seen, FIRST_POLL);
                long waited = System.nanoTime() - start;
                if (pipeline.feed().answer(page, flow).isPresent()) {
                    setOutcome(control, flow, "written", "");
                    return;
                }
                if (waited >= nextPoll) {
                    nextPoll = Math.min(2 * nextPoll, OUTCOME_TIMEOUT.toNanos());
                    Optional<String> reason = rejection(flow);
                    if (reason.isPresent() || waited >= OUTCOME_TIMEOUT.toNanos()) {
                        setOutcome(control, flow, reason.isPresent() ? "refused" : "unknown", reason.orElse(""));
                        return;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pipeline.feed().trackWaiter(false);
        }
    }

    private Optional<String> rejection(String flow) throws InterruptedException {
        try {
            return pipeline.calls()
                    .deadLetters(flow)
                    .valueStream()
                    .findFirst()
                    .map(one -> one.path("reason").asString(""));
        } catch (ErrorResponseException e) {
            return Optional.empty();
        }
    }

    private void setOutcome(Control control, String flow, String state, String reason) {
        writes.computeIfPresent(
                control, (_, last) -> last.flow().equals(flow) ? new Write(flow, state, clock.millis(), reason) : last);
        pipeline.changes().raise();
    }
}
