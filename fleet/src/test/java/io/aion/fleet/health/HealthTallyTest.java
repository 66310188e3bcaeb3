package io.aion.fleet.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.Notices;
import io.aion.spring.WorkerHealth;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class HealthTallyTest {

    private static final String RUNNING = "'state':'running','failures':0";

    private final HealthTally tally = new HealthTally();

    @Test
    void countersGrowOnWhenTheBoardBeginsAnew() {
        round(0, RUNNING, 100, 0);
        round(2_000, RUNNING, 130, 0);
        WorkerHealth health = round(4_000, RUNNING, 5, 0);

        assertThat(health.services().getFirst().handled()).isEqualTo(135);
        assertThat(health.headline()).isEqualTo("well");
    }

    @Test
    void onlyNewlyParkedKanbanAreATroubleAndOnlyForAWhile() {
        assertThat(round(0, RUNNING, 0, 40).severity()).isEqualTo("ok");
        round(2_000, RUNNING, 0, 43);

        WorkerHealth health = round(6_000, RUNNING, 0, 41);

        assertThat(health.headline()).isEqualTo("press gives up kanban");
        assertThat(health.reason()).isEqualTo("too small");
        assertThat(health.troubleMs()).isEqualTo(4_000);
        assertThat(health.givenUp()).isEqualTo(3);
        assertThat(health.services().getFirst().givenUp()).isEqualTo(3);
        assertThat(round(302_000, RUNNING, 0, 41).severity()).isEqualTo("ok");
    }

    @Test
    void theWorstTroubleIsTheHeadline() {
        tally.missed("status-kanban does not answer");
        WorkerHealth crashing = round(0, "'state':'backing-off','failures':2,'reason':'exit 1'", 0, 0);
        WorkerHealth down = round(2_000, "'state':'backing-off','failures':3,'reason':'" + "x".repeat(999) + "'", 0, 0);
        tally.found("topology", DeviceFindings.topology(json("{'alarm':'the disk is full'}")));
        WorkerHealth blocked = round(4_000, "'state':'failed','failures':0", 0, 0);

        assertThat(crashing.headline()).isEqualTo("press keeps ending");
        assertThat(crashing.complete()).isFalse();
        assertThat(down.headline()).isEqualTo("press is down");
        assertThat(down.reason()).hasSize(300);
        assertThat(down.complete()).isTrue();
        assertThat(blocked.reason()).isEqualTo("the disk is full");
    }

    @Test
    void listsEveryTroubleAndANoteLeavesThePipelineWell() {
        tally.found(
                "notices",
                Stream.of(DeviceFindings.notice(new Notices.Notice("backup-failed", "no room", Instant.EPOCH))));
        tally.found(
                "workers",
                Stream.of(
                                "{'name':'a','state':'away'}",
                                "{'name':'old','state':'current','ageMs':0,'why':'','health':{'trouble':'down','service':'plc','reason':''}}",
                                "{'name':'new','state':'pending','ageMs':null,'why':'','health':null}",
                                "{'name':'well','state':'current','ageMs':0,'why':'','health':{'trouble':'','service':'','reason':'','troubles':[]}}")
                        .map(HealthTallyTest::json)
                        .flatMap(DeviceFindings::worker));

        WorkerHealth health = round(0, RUNNING, 0, 2);

        assertThat(health.severity()).isEqualTo("ok");
        assertThat(health.troubles())
                .extracting(one -> one.worker() + ":" + one.text())
                .containsExactly(
                        ":press has dead or unrouted kanban", ":the backup has failed", "old:plc is down", "a:is away");
    }

    @Test
    void aRenamedFieldIsNoGoodNews() {
        WorkerHealth health =
                new HealthWatch((_, _) -> json("[{'name':'press','copies':[]}]"), _ -> Stream.empty()).current();

        assertThat(health.trouble()).isEqualTo("unknown");
        assertThat(health.troubles())
                .anySatisfy(one -> assertThat(one.reason()).contains("/api/services", "instances"))
                .anySatisfy(one -> assertThat(one.reason()).contains("/api/pages", "problem"));
    }

    /** @param second the fields of the second of two instances */
    private WorkerHealth round(long now, String second, long handled, long dead) {
        tally.services(json("[{'name':'press','instances':[{'number':1,'restarts':0," + RUNNING
                + "},{'number':2,'restarts':0," + second + "}]}]"));
        tally.board(
                json("{'services':[{'service':'press','number':1,'out':0,'workMicros':0,'waiting':0,'in':" + handled
                        + "}],'cycles':[],'totals':{'waiting':0,'unrouted':0,'lost':0,'dead':" + dead + "}}"),
                now);
        if (tally.needsParked()) {
            tally.parked(json("{'press':{'count':" + dead + ",'reason':'too small'}}"));
        }
        return tally.health(now);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
