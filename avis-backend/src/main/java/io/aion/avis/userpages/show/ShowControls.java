package io.aion.avis.userpages.show;

import io.aion.avis.userpages.pipeline.AskedFlow;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.Problem;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sends the kanban of one page's inputs and buttons, and finds out what became of each. A browser chooses only an input's value. */
final class ShowControls {

    /** A machine gives up a write after 30 s by default. */
    private static final Duration KNOWN_WITHIN = Duration.ofSeconds(45);

    private static final Duration FIRST_LOOK = Duration.ofSeconds(1);

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final Clock clock;
    private final Map<Integer, Write> writes = new ConcurrentHashMap<>();

    /**
     * The last use of a control.
     *
     * @param state {@code sent}, then {@code written}, {@code refused} or {@code unknown}
     * @param at when it got this state, in milliseconds since the epoch
     * @param reason why it was refused
     */
    record Write(String flow, String state, long at, String reason) {}

    ShowControls(UserPage page, PipelineAccess pipeline, Clock clock) {
        this.page = page;
        this.pipeline = pipeline;
        this.clock = clock;
    }

    Optional<Write> last(int index) {
        return Optional.ofNullable(writes.get(index));
    }

    /** Returns the flow when RabbitMQ has the kanban. */
    String send(int index, String typed, String user) throws InterruptedException {
        ObjectNode metadata = JsonMapper.shared().createObjectNode();
        String service = switch (page.show().get(index)) {
            case ShowItem.Input input -> {
                put(metadata, input.field(), typed);
                yield input.field().service();
            }
            case ShowItem.Button button -> {
                button.metadata().forEach(metadata::putPOJO);
                yield button.service();
            }
            case ShowItem.Reading _, ShowItem.Alarms _ ->
                throw Problem.badRequest("entry " + index + " of 'show' is no input and no button");
        };
        pipeline.plant().away(service).ifPresent(reason -> {
            throw Problem.unavailable(service + " is away, so nothing was sent: " + reason);
        });
        if (!pipeline.feed().awaitReading()) {
            throw Problem.unavailable("RabbitMQ does not answer; nothing was sent");
        }
        PageMetadata.sign(metadata, page, user);
        String flow = pipeline.calls().send(service, 1, PageMetadata.kanban(metadata));
        pipeline.feed().expect(page, AskedFlow.firstStep(flow, service));
        writes.put(index, new Write(flow, "sent", clock.millis(), ""));
        Thread.ofVirtual().name("page write " + page.name()).start(() -> follow(index, flow));
        return flow;
    }

    private void put(ObjectNode metadata, ShowItem.FieldPath field, String typed) {
        var service = pipeline.feed().file().microservice(field.service());
        Object value = InputRange.of(service, field.path()).value(typed);
        // The name of a machine's value is one key, even with dots.
        String[] keys = InputRange.address(service, field.path()).isPresent()
                ? new String[] {field.path()}
                : field.path().split("\\.", -1);
        ObjectNode within = metadata;
        for (int i = 0; i < keys.length - 1; i++) {
            within = within.putObject(keys[i]);
        }
        within.putPOJO(keys[keys.length - 1], value);
    }

    /** The log shows a handled kanban, but not one that was given up. To read {@code dead} is costly, so the pauses double. */
    private void follow(int index, String flow) {
        long began = System.nanoTime();
        long nextLook = FIRST_LOOK.toNanos();
        pipeline.feed().hurry(true);
        try {
            for (long seen = -1;
                    last(index).filter(write -> write.flow().equals(flow)).isPresent(); ) {
                seen = pipeline.changes().await(seen, FIRST_LOOK);
                long waited = System.nanoTime() - began;
                if (pipeline.feed().answer(page, flow).isPresent()) {
                    end(index, flow, "written", "");
                    return;
                }
                if (waited >= nextLook) {
                    nextLook = Math.min(2 * nextLook, KNOWN_WITHIN.toNanos());
                    Optional<String> reason = givenUp(flow);
                    if (reason.isPresent() || waited >= KNOWN_WITHIN.toNanos()) {
                        end(index, flow, reason.isPresent() ? "refused" : "unknown", reason.orElse(""));
                        return;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            pipeline.feed().hurry(false);
        }
    }

    private Optional<String> givenUp(String flow) throws InterruptedException {
        try {
            return pipeline.calls()
                    .dead(flow)
                    .valueStream()
                    .findFirst()
                    .map(one -> one.path("reason").asString(""));
        } catch (ErrorResponseException e) {
            return Optional.empty();
        }
    }

    private void end(int index, String flow, String state, String reason) {
        writes.computeIfPresent(
                index, (_, last) -> last.flow().equals(flow) ? new Write(flow, state, clock.millis(), reason) : last);
        pipeline.changes().raise();
    }
}
