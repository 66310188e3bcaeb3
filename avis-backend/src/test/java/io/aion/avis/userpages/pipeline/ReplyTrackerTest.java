package io.aion.avis.userpages.pipeline;

import static io.aion.avis.userpages.pipeline.ReplyTracker.FlowOutcome.ANSWER;
import static io.aion.avis.userpages.pipeline.ReplyTracker.FlowOutcome.GOES_ON;
import static io.aion.avis.userpages.pipeline.ReplyTracker.FlowOutcome.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.avis.userpages.followed.LoggedKanban;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.routes.InstanceRoutes;
import io.aion.services.parser.ServicesParser;
import io.aion.topology.OutputRoutingKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how the reply to a web page's request is found among the kanban (messages) that result from it. The request has
 * the id "first" and goes to "desk", whose output goes to "record" and "notify". After each logged kanban, the tracker
 * reports that it is the reply (ANSWER), that one may still come (GOES_ON), or that none can (NO_ANSWER).
 */
class ReplyTrackerTest {

    private static final InstanceRoutes ROUTES =
            InstanceRoutes.of(ServicesParser.parse("""
            devices: {far: {}}
            microservices:
              desk:
                nextService:
                  default: [{name: record}, {name: notify}]
                  away: [{name: record}, {name: other, device: far}]
              record: {}
              notify: {}
            """.getBytes(StandardCharsets.UTF_8), "services.yml")
                    .file()
                    .orElseThrow());

    /** The output of "desk" for the request. */
    private static final LoggedKanban DESK = output("d", "first", "desk", "default");

    @Test
    void theAnswerIsTheFirstKanbanWithoutANextMicroservice() {
        assertThat(outcomes("", DESK, receipt("d", "record"), output("n", "d", "notify", "default")))
                .containsExactly(GOES_ON, GOES_ON, ANSWER);
    }

    @Test
    void onlyTheRequestedServiceCanAnswer() {
        assertThat(outcomes(
                        "notify", DESK, output("r", "d", "record", "default"), output("n", "d", "notify", "default")))
                .containsExactly(GOES_ON, GOES_ON, ANSWER);
    }

    @Test
    void thereIsNoAnswerOnlyWhenEveryBranchHasEndedInAnyOrder() {
        assertThat(outcomes("", receipt("d", "record"), DESK, receipt("d", "notify")))
                .containsExactly(GOES_ON, GOES_ON, NO_ANSWER);
    }

    @Test
    void answerMayStillComeFromABranchOnAnotherDevice() {
        assertThat(outcomes(
                        "",
                        output("d", "first", "desk", "away"),
                        receipt("d", "record"),
                        output("n", "x", "notify", "default")))
                .containsExactly(GOES_ON, GOES_ON, ANSWER);
    }

    /** Returns the outcome after each kanban. {@code from} is the service that must reply, or empty for any. */
    private static List<ReplyTracker.FlowOutcome> outcomes(String from, LoggedKanban... all) {
        ReplyTracker flow = new ReplyTracker("first", "desk", 1, from);
        return Stream.of(all).map(kanban -> flow.onKanban(kanban, ROUTES)).toList();
    }

    /** Returns a service's output for the input with the id {@code parent}. {@code key} selects a nextService entry. */
    private static LoggedKanban output(String id, String parent, String service, String key) {
        LogEntry entry = new LogEntry(0, 0, new AMQP.BasicProperties(), "", "", new byte[0]);
        return new LoggedKanban(trail(id, parent), service, new OutputRoutingKey(key, 1, ""), entry);
    }

    /** Returns the record that a service has handled the kanban with the id {@code parent} without output. */
    private static LoggedKanban receipt(String parent, String service) {
        return new LoggedKanban(trail("none", parent), service, new OutputRoutingKey("", 1, ""), null);
    }

    private static Trail trail(String id, String parent) {
        return new Trail(id, "first", List.of(parent), "", 1, 0, 0, 0, "");
    }
}
