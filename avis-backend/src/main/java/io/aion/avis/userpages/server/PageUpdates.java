package io.aion.avis.userpages.server;

import io.aion.avis.signin.access.Role;
import io.aion.avis.userpages.followed.FollowedKanban;
import io.aion.avis.userpages.followed.JsonText;
import io.aion.avis.userpages.followed.LatestPageData;
import io.aion.avis.userpages.pipeline.FlowReplies;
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
 * <p>The browser sends {@code {session, services, latest, topics, flows, show, allAlarms, position, round}}. To request its
 * topics, latest kanban and {@code show} again, the browser changes the number {@code round}. The browser receives
 * arrays of these messages:
 *
 * <ul>
 *   <li>{@code {type: "kanban", position, gap, age, kanban}}
 *   <li>{@code {type: "latest", age, kanban}}: a microservice's latest kanban, which may be a repeat
 *   <li>{@code {type: "show", now, operator, mayShelve, show}}
 *   <li>{@code {type: "answer", flow, age, kanban}}, without the last two if the flow had no reply
 *   <li>{@code {type: "static", topic, entries}}
 *   <li>{@code {type: "state", position, state: {user, maxSize, problem, detail, version, missed}}}, after a change and
 *     as the heartbeat
 * </ul>
 *
 * <p>A negative position means that the browser may have missed kanban. The sign preserves this across reconnects.
 */
final class PageUpdates implements AutoCloseable {

    /** A frame is sent as soon as it reaches this many characters, so its last message may exceed the limit. */
    private static final int MAX_FRAME_CHARS = 64 << 10;

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final KanbanFeed feed;
    private final PageShow show;
    private final Supplier<String> versionSupplier;
    private final Clock clock;
    private final Map<String, TopicWatches.TopicListing> sentTopics = new HashMap<>();
    private final Set<String> answeredFlows = new HashSet<>();
    private final StringBuilder frame = new StringBuilder();
    /**
     * The microservices for which the browser may have missed a kanban. Each stays in this set until its next kanban is
     * sent.
     */
    private final Set<String> servicesWithGap = new HashSet<>();

    private final Set<String> servicesWithLatestSent = new HashSet<>();
    /** The position of the last kanban that was considered for this browser, or 0 before the first update. */
    private long position;

    /** The last {@code round} that the browser sent. The browser changes this number to get its data again. */
    private long round;

    private boolean awaitsReply;
    private String sentShowJson = "";
    /** The JSON of the last state that was sent, or empty on a new connection. */
    private String sentStateJson = "";

    private String problemCode = "";
    private String problemDetail = "";

    PageUpdates(UserPage page, PipelineAccess pipeline, PageShow show, Supplier<String> versionSupplier, Clock clock) {
        this.show = show;
        this.versionSupplier = versionSupplier;
        this.page = page;
        this.pipeline = pipeline;
        this.clock = clock;
        feed = pipeline.feed();
    }

    /** Sends a part of a frame, and blocks while the browser does not read. */
    interface FrameSender {
        void send(String text, boolean isLast) throws IOException;
    }

    /**
     * Sends all pending updates. Returns true if kanban were sent and the browser awaits no reply. The caller may then
     * pause, so that further kanban can gather into one frame.
     */
    boolean send(JsonNode request, String user, Optional<Role> role, boolean isHeartbeat, FrameSender out)
            throws IOException, InterruptedException {
        problemCode = "";
        problemDetail = "";
        boolean needsLog = !page.follows().isEmpty()
                || !page.sends().isEmpty()
                || !page.show().isEmpty();
        // The feed reads the kanban log in RabbitMQ. On a new connection, wait for the feed to catch up instead of
        // showing an error.
        boolean isFeedUpToDate = !needsLog || (sentStateJson.isEmpty() ? feed.awaitUpToDate() : feed.keepAlive());
        if (!isFeedUpToDate) {
            reportProblem(
                    "unavailable",
                    "The values on this page may be out of date. AION can't read the latest kanban from RabbitMQ right now, or is still catching up.");
        }
        if (round != request.path("round").asLong(0)) {
            round = request.path("round").asLong(0);
            sentTopics.clear();
            servicesWithLatestSent.clear();
            sentShowJson = "";
        }
        sendFlowResults(stringSet(request, "flows"), out);
        sendTopics(stringSet(request, "topics"), out);
        boolean hasSentKanban = isFeedUpToDate && sendKanban(request, out);
        if (request.path("show").asBoolean(false)) {
            // A user's own page may bundle the client of release 0.2.0, which sends no such field.
            boolean hasAllAlarms =
                    request.path("allAlarms").asBoolean(!page.folder().isEmpty());
            sendShow(show.currentJson(hasAllAlarms), role, isHeartbeat, out);
        }
        String newState = JsonMapper.shared()
                .createObjectNode()
                .put("user", user)
                .put("maxSize", page.maxSize())
                .put("problem", problemCode)
                .put("detail", problemDetail)
                .put("version", versionSupplier.get())
                .put("missed", !servicesWithGap.isEmpty())
                .toString();
        if (isHeartbeat || !newState.equals(sentStateJson)) {
            sentStateJson = newState;
            // Until this connection has a position, echo the position that the browser sent.
            long reportedPosition = position == 0 ? request.path("position").asLong(0) : withGapSign(position);
            addToFrame(
                    "{\"type\":\"state\",\"position\":" + reportedPosition + ",\"state\":" + sentStateJson + "}", out);
        }
        flush(out);
        return hasSentKanban && !awaitsReply;
    }

    /** Sends the result of each flow that the browser has started and is waiting for, once that flow has ended. */
    private void sendFlowResults(Set<String> flows, FrameSender out) throws IOException {
        answeredFlows.retainAll(flows);
        for (String flow : flows) {
            Optional<FlowReplies.FlowResult> result =
                    answeredFlows.contains(flow) ? Optional.empty() : feed.flowResult(page, flow);
            if (result.isPresent()) {
                answeredFlows.add(flow);
                String members = result.get()
                        .kanban()
                        .map(kanban -> "," + kanban.jsonMembers(clock))
                        .orElse("");
                addToFrame("{\"type\":\"answer\",\"flow\":\"" + flow + "\"" + members + "}", out);
            }
        }
        setAwaitsReply(answeredFlows.size() < flows.size());
    }

    private void sendTopics(Set<String> topics, FrameSender out) throws IOException {
        sentTopics.keySet().retainAll(topics);
        for (String topic : topics) {
            if (!page.mayRead(topic)) {
                reportNotListed("reads", topic);
                continue;
            }
            TopicWatches.TopicListing listing = pipeline.topics().current(topic);
            if (!listing.problem().isEmpty()) {
                reportProblem("unavailable", listing.problem());
            } else if (!listing.entriesJson().isEmpty() && !listing.equals(sentTopics.put(topic, listing))) {
                addToFrame(
                        "{\"type\":\"static\",\"topic\":\"" + topic + "\",\"entries\":" + listing.entriesJson() + "}",
                        out);
            }
        }
    }

    /**
     * Sends the state of the dashboard that the page's {@code show} setting defines, after a change or with a
     * heartbeat.
     */
    private void sendShow(String json, Optional<Role> role, boolean isHeartbeat, FrameSender out) throws IOException {
        if (isHeartbeat || !json.equals(sentShowJson)) {
            sentShowJson = json;
            boolean isOperator = role.equals(Optional.of(Role.OPERATOR));
            boolean mayShelve = role.filter(Role::mayShelve).isPresent();
            flush(out);
            // Send the shared JSON as a part of its own, so that it is not copied for each browser.
            out.send(
                    "[{\"type\":\"show\",\"now\":" + clock.millis() + ",\"operator\":" + isOperator + ",\"mayShelve\":"
                            + mayShelve + ",\"show\":",
                    false);
            out.send(json, false);
            out.send("}]", true);
        }
    }

    /**
     * Sends the new kanban of the subscribed microservices, and returns whether there were any. The first call resumes
     * at the browser's position or, if it has none, at the present.
     */
    private boolean sendKanban(JsonNode request, FrameSender out) throws IOException {
        Set<String> services = stringSet(request, "services");
        services.stream()
                .filter(service -> !page.follows().contains(service))
                .forEach(service -> reportNotListed("follows", service));
        services.retainAll(page.follows());
        if (position == 0) {
            long resumePosition = request.path("position").asLong(0);
            position = resumePosition == 0 ? pipeline.followed().position() : Math.abs(resumePosition);
            // A negative position means that the browser may have missed kanban. Keep reporting that gap for each
            // microservice that has no latest kanban to send.
            services.stream()
                    .filter(service -> resumePosition < 0
                            && pipeline.followed().latestKanban(service).isEmpty())
                    .forEach(servicesWithGap::add);
        }
        FollowedKanban.Updates updates = pipeline.followed().since(position, services);
        servicesWithGap.addAll(updates.servicesWithGap());
        servicesWithGap.retainAll(services);
        for (FollowedKanban.PositionedKanban item : updates.kanban()) {
            boolean gap = servicesWithGap.remove(item.kanban().service()) || item.gap();
            addToFrame(
                    "{\"type\":\"kanban\",\"position\":" + withGapSign(item.position()) + ",\"gap\":" + gap + ","
                            + item.kanban().jsonMembers(clock) + "}",
                    out);
        }
        position = updates.position();
        services.retainAll(stringSet(request, "latest"));
        sendLatest(services, out);
        return !updates.kanban().isEmpty();
    }

    /**
     * Sends each microservice's latest kanban once per round. Skips a kanban that is newer than {@link #position},
     * because the next update sends it anyway.
     */
    private void sendLatest(Set<String> services, FrameSender out) throws IOException {
        servicesWithLatestSent.retainAll(services);
        for (String service : services) {
            Optional<LatestPageData.LatestKanban> latest =
                    servicesWithLatestSent.add(service) ? pipeline.followed().latestKanban(service) : Optional.empty();
            if (latest.isPresent() && latest.get().position() <= position) {
                addToFrame("{\"type\":\"latest\"," + latest.get().kanban().jsonMembers(clock) + "}", out);
            }
        }
    }

    /** Negates a position if the browser may have missed kanban. The browser sends it back when it reconnects. */
    private long withGapSign(long value) {
        return servicesWithGap.isEmpty() ? value : -value;
    }

    private void reportNotListed(String settingName, String name) {
        reportProblem(
                "forbidden",
                String.valueOf(PageMetadata.notListedError(page, settingName, name)
                        .getBody()
                        .getDetail()));
    }

    private void reportProblem(String code, String message) {
        problemCode = code;
        problemDetail = message;
    }

    private void setAwaitsReply(boolean value) {
        if (value != awaitsReply) {
            awaitsReply = value;
            feed.trackWaiter(value);
        }
    }

    private void addToFrame(String message, FrameSender out) throws IOException {
        frame.append(frame.isEmpty() ? '[' : ',').append(message);
        if (frame.length() >= MAX_FRAME_CHARS) {
            flush(out);
        }
    }

    private void flush(FrameSender out) throws IOException {
        if (!frame.isEmpty()) {
            String text = frame.append(']').toString();
            frame.setLength(0);
            frame.trimToSize();
            out.send(JsonText.escapeSurrogates(text), true);
        }
    }

    private static Set<String> stringSet(JsonNode request, String member) {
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
