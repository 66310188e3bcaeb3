package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.PictureKanban;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.ReplyTracker;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.avis.userpages.sending.SentPageKanban;
import io.aion.kanban.Kanban;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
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

    /** The time within which an {@code mqtt} connector must publish a command, as for a write to a machine. */
    private static final Duration MAX_COMMAND_AGE = Duration.ofSeconds(30);

    private static final Duration INITIAL_POLL_DELAY = Duration.ofSeconds(1);
    /** Bounds the stored outcomes, because tiles and rows with controls come and go. */
    private static final int MAX_STORED_WRITES = 1_000;

    private final UserPage page;
    private final Path dataDir;
    private final PipelineAccess pipeline;
    private final Clock clock;
    private final Map<Control, Write> lastWrites = new ConcurrentHashMap<>();

    /**
     * A "write", which is one use of a control, and its outcome.
     *
     * @param flow the flow id of the kanban that the control sent
     * @param state {@code sent}, and then {@code written}, {@code refused} or {@code unknown}
     * @param at the time of the last state change, in epoch milliseconds
     * @param reason the reason for a refusal
     * @param cause the code of a refusal, if its dead letter has one
     * @param qos the target's quality of service if it is an {@code mqtt} connector, and otherwise empty. With such a
     *     target, {@code unknown} means that the command has expired
     */
    record Write(String flow, String state, long at, String reason, String cause, String qos) {}

    /**
     * Identifies a control.
     *
     * @param thingByField empty for a standalone control. Within a tile or row, it has one entry: the key is the
     *     identifying field, and the value is the displayed item, such as a machine
     */
    record Control(ShowItem item, Map<String, Thing> thingByField) {
        static Control standalone(ShowItem item) {
            return new Control(item, Map.of());
        }

        boolean expires() {
            ShowItem sender =
                    item instanceof ShowItem.Picture picture ? picture.button().orElseThrow() : item;
            return sender instanceof ShowItem.Input input ? input.expires() : ((ShowItem.Button) sender).expires();
        }
    }

    ShowControls(UserPage page, Path dataDir, PipelineAccess pipeline, Clock clock) {
        this.page = page;
        this.dataDir = dataDir;
        this.pipeline = pipeline;
        this.clock = clock;
    }

    Optional<Write> lastWrite(Control control) {
        return Optional.ofNullable(lastWrites.get(control));
    }

    /** Sends a control's kanban, and waits for RabbitMQ's confirm. */
    SentPageKanban send(Control control, String typedValue, String user) throws InterruptedException {
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        String service = switch (control.item()) {
            case ShowItem.Input input -> {
                var target = pipeline.microservice(input.field().service());
                putField(metadata, input.field(), InputRange.of(target, input).parse(typedValue));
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
                throw ProblemException.badRequest("this entry of the page's 'show' list is not an input or a button");
        };
        control.thingByField()
                .forEach((by, thing) -> putField(
                        metadata,
                        new ShowItem.FieldPath(service, by),
                        JsonMapper.shared().readTree(thing.json())));
        String subject = service + " " + SentPageKanban.formatForAudit(metadata);
        return new SentPageKanban(sendAndTrack(control, service, metadata, List.of(), user), subject);
    }

    /**
     * Operates a picture's button. The browser passes the id of the displayed kanban, because a newer one may have
     * arrived.
     */
    SentPageKanban send(ShowItem.Picture picture, String kanbanId, String user) throws InterruptedException {
        ShowItem.Button button =
                picture.button().orElseThrow(() -> ProblemException.badRequest("this picture has no button"));
        PictureKanban displayedKanban = pipeline.followed().recent(picture.service()).stream()
                .map(PictureKanban::new)
                .filter(candidate -> candidate.id().equals(kanbanId))
                .findFirst()
                .orElseThrow(
                        () -> ProblemException.notFound(
                                "the button press was not sent, because the kanban with the displayed picture is no longer available"));
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        button.metadata().forEach(metadata::putPOJO);
        String subject =
                button.service() + " " + SentPageKanban.formatForAudit(metadata) + ", picture of kanban " + kanbanId;
        metadata.set("shown", displayedKanban.metadata());
        List<String> files = displayedKanban.files(dataDir);
        String flowId = sendAndTrack(Control.standalone(picture), button.service(), metadata, files, user);
        return new SentPageKanban(flowId, subject);
    }

    /** Sends a lookup request, and returns its flow id. Only a browser that knows this id receives the reply. */
    String lookUp(ShowItem.Lookup lookup, JsonNode typedFields, boolean asCsv, String user)
            throws InterruptedException {
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        lookup.fields()
                .keySet()
                .forEach(field -> metadata.put(field, typedFields.path(field).asString("")));
        PageMetadata.addSender(metadata, page, user).put("lookup", asCsv ? "csv" : "table");
        String flowId = deliver(lookup.service(), PageMetadata.toKanban(metadata));
        // The request went to instance 1. The empty name accepts a reply from any microservice.
        pipeline.feed().trackReply(page, new ReplyTracker(flowId, lookup.service(), 1, ""));
        return flowId;
    }

    /**
     * Sends a kanban to instance 1 of the microservice, and returns its flow id. Fails if that instance is unavailable,
     * or if the log, which shows the outcome, can't be read.
     */
    private String deliver(String service, Kanban kanban) throws InterruptedException {
        pipeline.plant().outageReason(service, pipeline.feed().servicesFile()).ifPresent(reason -> {
            throw ProblemException.unavailable(service + " is unreachable, so nothing was sent: " + reason);
        });
        if (!pipeline.feed().awaitUpToDate()) {
            throw ProblemException.unavailable("RabbitMQ did not respond; nothing was sent");
        }
        return pipeline.calls().send(service, 1, kanban);
    }

    /** Sends a control's kanban, starts tracking its outcome in the background, and returns its flow id. */
    private String sendAndTrack(Control control, String service, ObjectNode metadata, List<String> files, String user)
            throws InterruptedException {
        String qos = pipeline.microservice(service)
                .flatMap(target -> target.readyMade().filter(kind -> kind.name().equals("mqtt")))
                .map(mqtt -> mqtt.scalarValues().getOrDefault("qos", "1"))
                .orElse("");
        ObjectNode sender = PageMetadata.addSender(metadata, page, user);
        if (!qos.isEmpty() && control.expires()) {
            // The connector removes this limit before it publishes.
            sender.put("maxAge", MAX_COMMAND_AGE.toSeconds());
        }
        String flowId = deliver(service, PageMetadata.toKanban(metadata).withFiles("", files));
        pipeline.feed().trackReply(page, ReplyTracker.forFirstStep(flowId, service));
        if (lastWrites.size() >= MAX_STORED_WRITES) {
            lastWrites.values().remove(Collections.min(lastWrites.values(), Comparator.comparingLong(Write::at)));
        }
        lastWrites.put(control, new Write(flowId, "sent", clock.millis(), "", "", qos));
        Thread.ofVirtual().name("page write " + page.name()).start(() -> awaitOutcome(control, flowId, !qos.isEmpty()));
        return flowId;
    }

    /** Sets a field in the metadata. A dotted path creates nested objects. */
    private void putField(ObjectNode metadata, ShowItem.FieldPath field, Object value) {
        var service = pipeline.microservice(field.service());
        // A machine's tag name is a single key, even if it contains dots.
        String[] keys = InputRange.writeAddress(service, field.path()).isPresent()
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
     * for a failure. Polling is expensive, so the delay between polls doubles each time. Data for an {@code
     * mqtt} connector has no timeout, and does not speed up the log reader, because an outage may last for days.
     */
    private void awaitOutcome(Control control, String flowId, boolean isMqtt) {
        boolean hasTimeout = !isMqtt || control.expires();
        long timeoutNanos = hasTimeout ? OUTCOME_TIMEOUT.toNanos() : Long.MAX_VALUE;
        long startNanos = System.nanoTime();
        long nextPollNanos = INITIAL_POLL_DELAY.toNanos();
        if (hasTimeout) {
            pipeline.feed().trackWaiter(true);
        }
        try {
            // Stop when a newer use of the control has replaced this write. With a signal count of -1, the first wait
            // returns at once.
            for (long signalCount = -1;
                    lastWrite(control)
                            .filter(write -> write.flow().equals(flowId))
                            .isPresent(); ) {
                signalCount = pipeline.changes().await(signalCount, INITIAL_POLL_DELAY);
                long elapsedNanos = System.nanoTime() - startNanos;
                if (pipeline.feed().flowResult(page, flowId).isPresent()) {
                    setOutcome(control, flowId, "written", MissingNode.getInstance());
                    return;
                }
                if (elapsedNanos >= nextPollNanos) {
                    nextPollNanos = Math.min(2 * nextPollNanos, timeoutNanos);
                    JsonNode deadLetter = deadLetterOf(flowId);
                    if (deadLetter.isObject() || elapsedNanos >= timeoutNanos) {
                        boolean isExpired =
                                isMqtt && deadLetter.path("cause").asString("").equals("expired");
                        setOutcome(
                                control,
                                flowId,
                                deadLetter.isObject() && !isExpired ? "refused" : "unknown",
                                deadLetter);
                        return;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (hasTimeout) {
                pipeline.feed().trackWaiter(false);
            }
        }
    }

    /** Returns the flow's first dead letter, or a missing node. */
    private JsonNode deadLetterOf(String flowId) throws InterruptedException {
        try {
            return pipeline.calls().deadLetters(flowId).path(0);
        } catch (ErrorResponseException e) {
            return MissingNode.getInstance();
        }
    }

    private void setOutcome(Control control, String flowId, String state, JsonNode deadLetter) {
        String reason = deadLetter.path("reason").asString("");
        String cause = deadLetter.path("cause").asString("");
        lastWrites.computeIfPresent(
                control,
                (_, last) -> last.flow.equals(flowId)
                        ? new Write(flowId, state, clock.millis(), reason, cause, last.qos)
                        : last);
        pipeline.changes().raise();
    }
}
