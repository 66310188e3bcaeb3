package io.aion.avis.userpages.server;

import io.aion.avis.signin.access.Role;
import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.avis.userpages.followed.JsonText;
import io.aion.avis.userpages.followed.PageMemory;
import io.aion.avis.userpages.pipeline.FlowAnswers;
import io.aion.avis.userpages.pipeline.KanbanFeed;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.TopicWatches;
import io.aion.avis.userpages.sending.PageMetadata;
import io.aion.avis.userpages.show.PageShow;
import io.aion.services.UserPage;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Computes the updates that one browser has not received yet, for a web page that a user defines in services.yml.
 *
 * <p>A browser can subscribe to the kanban of microservices ({@code services}), the latest kanban of each
 * ({@code latest}), the values stored under {@code topics}, the results of the {@code flows} that it has started, and
 * the page's dashboard ({@code show}). A position is a kanban's sequence number in the buffer of recent kanban. The
 * browser resumes from its last position after a reconnect.
 *
 * <p>The browser sends {@code {session, services, latest, topics, flows, show, position, round}}. It changes
 * {@code round} to request its topics, latest kanban and {@code show} again. It receives arrays of these messages:
 *
 * <ul>
 *   <li>{@code {type: "kanban", position, gap, age, kanban}}
 *   <li>{@code {type: "latest", age, kanban}}: a microservice's latest kanban, which may be a repeat
 *   <li>{@code {type: "show", now, operator, mayShelve, show}}
 *   <li>{@code {type: "answer", flow, age, kanban}}, without the last two if the flow had no reply
 *   <li>{@code {type: "static", topic, entries}}
 *   <li>{@code {type: "state", position, state: {user, maxSize, problem, detail, version, missed}}},
 *       after a change and as the heartbeat
 * </ul>
 *
 * <p>A negative position means that the browser may have missed kanban. The sign preserves this across reconnects.
 */
final class PageUpdates implements AutoCloseable {

    /** A frame is sent when it has this many characters. */
    private static final int FRAME_CHARS = 64 << 10;

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final KanbanFeed feed;
    private final PageShow show;
    private final Supplier<String> version;
    private final Clock clock;
    private final Map<String, TopicWatches.Listing> sentTopics = new HashMap<>();
    private final Set<String> answered = new HashSet<>();
    private final StringBuilder frame = new StringBuilder();
    /**
     * The microservices of which the browser may have missed a kanban. Each stays here until its next kanban is sent.
     */
    private final Set<String> missed = new HashSet<>();

    private final Set<String> sentLatest = new HashSet<>();
    /** The position of the last kanban that was considered for this browser, or 0 before the first update. */
    private long position;

    private long round;
    private boolean awaitsReply;
    private String sentShow = "";
    /** The JSON of the last state that was sent, or empty on a new connection. */
    private String state = "";

    private String problem = "";
    private String detail = "";

    PageUpdates(UserPage page, PipelineAccess pipeline, PageShow show, Supplier<String> version, Clock clock) {
        this.show = show;
        this.version = version;
        this.page = page;
        this.pipeline = pipeline;
        this.clock = clock;
        feed = pipeline.feed();
    }

    /** Sends a frame, and blocks while the browser does not read. */
    interface Frames {
        void send(String text) throws IOException;
    }

    /**
     * Sends all pending updates. Returns whether the caller may pause, so that further kanban can gather into one
     * frame. It may if kanban were sent and the browser awaits no reply.
     */
    boolean send(JsonNode request, String user, Optional<Role> role, boolean heartbeat, Frames out)
            throws IOException, InterruptedException {
        problem = "";
        detail = "";
        boolean needsLog = !page.follows().isEmpty()
                || !page.sends().isEmpty()
                || !page.show().isEmpty();
        // On a new connection, wait for the log reader to start instead of showing an error.
        boolean logIsCurrent = !needsLog || (state.isEmpty() ? feed.awaitReading() : feed.use());
        if (!logIsCurrent) {
            report("unavailable", "AION can't read the log of RabbitMQ now, or is catching up with it");
        }
        if (round != request.path("round").asLong(0)) {
            round = request.path("round").asLong(0);
            sentTopics.clear();
            sentLatest.clear();
            sentShow = "";
        }
        sendAnswers(names(request, "flows"), out);
        sendTopics(names(request, "topics"), out);
        boolean sentKanban = logIsCurrent && sendKanban(request, out);
        if (request.path("show").asBoolean(false)) {
            sendShow(role, heartbeat, out);
        }
        String newState = JsonMapper.shared()
                .createObjectNode()
                .put("user", user)
                .put("maxSize", page.maxSize())
                .put("problem", problem)
                .put("detail", detail)
                .put("version", version.get())
                .put("missed", !missed.isEmpty())
                .toString();
        if (heartbeat || !newState.equals(state)) {
            state = newState;
            // Until kanban have been sent on this connection, echo the browser's own position.
            long signed = position == 0 ? request.path("position").asLong(0) : signed(position);
            add("{\"type\":\"state\",\"position\":" + signed + ",\"state\":" + state + "}", out);
        }
        flush(out);
        return sentKanban && !awaitsReply;
    }

    /** Sends the result of each flow that the browser has started and is waiting for, once that flow has ended. */
    private void sendAnswers(Set<String> flows, Frames out) throws IOException {
        answered.retainAll(flows);
        for (String flow : flows) {
            Optional<FlowAnswers.Answer> answer = answered.contains(flow) ? Optional.empty() : feed.answer(page, flow);
            if (answer.isPresent()) {
                answered.add(flow);
                String members = answer.get()
                        .kanban()
                        .map(kanban -> "," + kanban.jsonMembers(clock))
                        .orElse("");
                add("{\"type\":\"answer\",\"flow\":\"" + flow + "\"" + members + "}", out);
            }
        }
        setAwaitsReply(answered.size() < flows.size());
    }

    private void sendTopics(Set<String> topics, Frames out) throws IOException {
        sentTopics.keySet().retainAll(topics);
        for (String topic : topics) {
            if (!page.mayRead(topic)) {
                refuse("reads", topic);
                continue;
            }
            TopicWatches.Listing listing = pipeline.topics().current(topic);
            if (!listing.problem().isEmpty()) {
                report("unavailable", listing.problem());
            } else if (!listing.entries().isEmpty() && !listing.equals(sentTopics.put(topic, listing))) {
                add("{\"type\":\"static\",\"topic\":\"" + topic + "\",\"entries\":" + listing.entries() + "}", out);
            }
        }
    }

    /**
     * Sends the state of the dashboard that the page's {@code show} setting defines, after a change or with a
     * heartbeat.
     */
    private void sendShow(Optional<Role> role, boolean heartbeat, Frames out) throws IOException {
        String json = show.current();
        if (heartbeat || !json.equals(sentShow)) {
            sentShow = json;
            boolean operator = role.equals(Optional.of(Role.OPERATOR));
            boolean mayShelve = role.filter(Role::mayShelve).isPresent();
            add(
                    "{\"type\":\"show\",\"now\":" + clock.millis() + ",\"operator\":" + operator + ",\"mayShelve\":"
                            + mayShelve + ",\"show\":" + sentShow + "}",
                    out);
        }
    }

    /**
     * Sends the new kanban of the subscribed microservices, and returns whether there were any. The first call resumes
     * at the browser's position or, if it has none, at the present.
     */
    private boolean sendKanban(JsonNode request, Frames out) throws IOException {
        Set<String> services = names(request, "services");
        services.stream()
                .filter(service -> !page.follows().contains(service))
                .forEach(service -> refuse("follows", service));
        services.retainAll(page.follows());
        if (position == 0) {
            long given = request.path("position").asLong(0);
            position = given == 0 ? pipeline.followed().position() : Math.abs(given);
            // A negative position means that the browser had a gap. The gap remains for each microservice without a
            // latest kanban to send.
            services.stream()
                    .filter(service ->
                            given < 0 && pipeline.followed().newest(service).isEmpty())
                    .forEach(missed::add);
        }
        FollowedKanban.Updates updates = pipeline.followed().since(position, services);
        missed.addAll(updates.missed());
        missed.retainAll(services);
        for (FollowedKanban.Item item : updates.kanban()) {
            boolean gap = missed.remove(item.kanban().service()) || item.gap();
            add(
                    "{\"type\":\"kanban\",\"position\":" + signed(item.position()) + ",\"gap\":" + gap + ","
                            + item.kanban().jsonMembers(clock) + "}",
                    out);
        }
        position = updates.position();
        services.retainAll(names(request, "latest"));
        sendLatest(services, out);
        return !updates.kanban().isEmpty();
    }

    /**
     * Sends each microservice's latest kanban once per round. Skips a kanban that is newer than {@link #position},
     * because the next update sends it anyway.
     */
    private void sendLatest(Set<String> services, Frames out) throws IOException {
        sentLatest.retainAll(services);
        for (String service : services) {
            Optional<PageMemory.Newest> newest =
                    sentLatest.add(service) ? pipeline.followed().newest(service) : Optional.empty();
            if (newest.isPresent() && newest.get().position() <= position) {
                add("{\"type\":\"latest\"," + newest.get().kanban().jsonMembers(clock) + "}", out);
            }
        }
    }

    /** Negates a position if the browser may have missed kanban. The browser sends it back when it reconnects. */
    private long signed(long at) {
        return missed.isEmpty() ? at : -at;
    }

    private void refuse(String key, String name) {
        report(
                "forbidden",
                String.valueOf(PageMetadata.notListed(page, key, name).getBody().getDetail()));
    }

    private void report(String code, String why) {
        problem = code;
        detail = why;
    }

    private void setAwaitsReply(boolean now) {
        if (now != awaitsReply) {
            awaitsReply = now;
            feed.trackWaiter(now);
        }
    }

    private void add(String message, Frames out) throws IOException {
        frame.append(frame.isEmpty() ? '[' : ',').append(message);
        if (frame.length() >= FRAME_CHARS) {
            flush(out);
        }
    }

    private void flush(Frames out) throws IOException {
        if (!frame.isEmpty()) {
            String text = frame.append(']').toString();
            frame.setLength(0);
            frame.trimToSize();
            out.send(JsonText.escapeSurrogates(text));
        }
    }

    private static Set<String> names(JsonNode request, String member) {
        return request.path(member)
                .valueStream()
                .map(name -> name.asString(""))
                .collect(Collectors.toCollection(HashSet::new));
    }

    @Override
    public void close() {
        setAwaitsReply(false);
    }
}
