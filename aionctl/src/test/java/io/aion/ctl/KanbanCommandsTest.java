package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the aionctl commands that find, trace, send, drain and resend kanban (messages); a flow is an initial kanban
 * and all that result from it. {@code aion.on} stubs a response of a fake AION server; stubs for the same request
 * answer in order, and the last repeats. Exit code 4 means unreachable, and 5 refused or not found.
 */
class KanbanCommandsTest extends CommandTest {

    @Test
    void getKanbanPassesAllFiltersToTheQuery() {
        aion.on("GET /api/kanban?flow=f+1&service=a&meta.result.class=b%26c&limit=2".replace("+", "%20"), 200, """
            {"kanban":[{"id":"i1","flow":"f 1","service":"a","number":1,"key":"default","sent":"2026-11-22T11:00:00.000001Z",
              "entered":"2026-11-22T11:00:00.000500Z","left":"2026-11-22T11:00:00.013000Z","metadata":{"load":1.0},"bad":""}],"complete":false}\
            """);
        CommandResult run =
                run("get", "kanban", "--flow", "f 1", "--service", "a", "--meta", "result.class=b&c", "--limit", "2");
        assertThat(run.err())
                .isEqualTo(
                        "older matching kanban are not shown. To see them, use a higher --limit or an earlier --to. To export all matches, use --save FILE\n");
        // WORK MS is the time from "entered" to "left".
        assertThat(run.out()).isEqualTo("""
            SENT                         SERVICE  NO  KEY      WORK MS  FLOW  ID  METADATA
            2026-11-22T11:00:00.000001Z  a         1  default     12.5  f 1   i1  {"load":1.0}
            """);
    }

    @Test
    void getKanbanReportsHowFarBackTheLogReaches() {
        aion.on(
                "GET /api/kanban?limit=50",
                200,
                "{\"kanban\":[],\"complete\":true,\"oldest\":\"2026-11-16T11:00:00Z\"}");
        // The test clock is fixed at 2026-11-22T12:00:00Z.
        assertThat(run("get", "kanban").err()).matches("the log reaches back 6d.*, to 2026-11-16T11:00:00Z\n");
    }

    @Test
    void traceIndentsEachHopBelowItsParent() {
        aion.on("GET /api/trace/f1", 200, """
            {"flow":"f1","hops":[{"id":"a","parents":[],"service":"sensor","number":1,"key":"default","sent":"t1","hopMs":null,"workMs":1,"metadata":{}},
            {"id":"b","parents":["a"],"service":"watch","number":2,"key":"alert","sent":"t2","hopMs":0.5,"workMs":100.4,"metadata":{}},
            {"id":"c","parents":["b"],"service":"report","number":1,"key":"","sent":"t3","hopMs":30,"workMs":2,"metadata":{}}]}\
            """);
        assertThat(run("trace", "f1").out().lines().map(line -> line.substring(0, 10)))
                .containsExactly("SERVICE   ", "sensor    ", "  watch   ", "    report");
        // An unknown flow is not found.
        assertThat(run("trace", "other").code()).isEqualTo(5);
        // A hop to another device names that device.
        aion.on("GET /api/trace/f2", 200, """
            {"flow":"f2","hops":[{"id":"a","parents":[],"service":"watch","number":1,"key":"alert","toDevice":"edge-2","sent":"t1","metadata":{}}]}\
            """);
        assertThat(run("trace", "f2").out()).contains("  alert to edge-2  t1");
    }

    @Test
    void sendStartsAFlow() {
        aion.on("POST /api/services/watch/2/kanban", 202, "{\"id\":\"i9\",\"flow\":\"i9\"}");
        CommandResult run =
                run("send", "watch", "-n", "2", "--metadata", "{\"load\": 1}", "--file", "/a", "--file", "/b");
        assertThat(run.out()).isEqualTo("ID  FLOW\ni9  i9\n");
        assertThat(aion.calls())
                .containsExactly(
                        "POST /api/services/watch/2/kanban {\"fileList\":[\"/a\",\"/b\"],\"metadata\":{\"load\":1}}");
    }

    /** {@code drain} empties the input queues of a microservice, which are named {@code before.SERVICE.INSTANCE}. */
    @Test
    void drainRepeatsWhileKanbanAreStillMoving() {
        // A "trouble" says why a queue is not empty yet. aionctl asks again while the responses show progress.
        aion.on("POST /api/services/old/drain", 200, """
            {"queues":[{"queue":"before.old.001","to":"dead","moved":500,"trouble":"is being moved"},
              {"queue":"before.old.002","to":"dead","moved":0,"trouble":""}]}\
            """)
                .on("POST /api/services/old/drain", 200, """
                    {"queues":[{"queue":"before.old.001","to":"dead","moved":7,"trouble":""},
                      {"queue":"before.old.002","to":"dead","moved":0,"trouble":""}]}\
                    """)
                .on("POST /api/services/old/drain?to=new", 200, """
                    {"queues":[{"queue":"before.old.001","to":"before.new 1","moved":0,"trouble":"it has a reader"}]}\
                    """);
        CommandResult run = run("drain", "old");
        assertThat(run.out()).isEqualTo("507 moved from before.old.001 to dead\n0 moved from before.old.002 to dead\n");
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isZero();
        // A trouble without progress ends the command.
        assertThat(run("drain", "old", "--to", "new"))
                .isEqualTo(new CommandResult(5, "0 moved from before.old.001 to before.new 1\n", "it has a reader\n"));
        assertThat(run("drain", "nobody").code()).isEqualTo(5);
    }

    @Test
    void aDeadLetterIsShownWithItsStackTrace() {
        // Three runs search the logs. They find a JSON line, then a plain line with its context, and then an error.
        String search = "GET /api/logs?service=stock&number=1&from=2026-03-01T06%3A00%3A00Z"
                + "&text=the%20handler%20failed%20on%20kanban%20k1%20&limit=1";
        aion.on("GET /api/dead/k1", 200, """
                {"id":"k1","service":"stock","number":1,"at":"2026-03-01T06:00:10Z","trail":{"id":"k1"}}""")
                .on(search, 200, """
                {"lines":[{"text":"{\\"message\\":\\"failed\\",\\"stack_trace\\":\\"Locked\\\\n\\\\tat Stock\\"}"}]}""")
                .on(search, 200, """
                {"lines":[{"id":"b","number":1,"text":"failed on kanban k1 of flow f"}]}""")
                .on(search, 503, "{\"detail\":\"MongoDB does not answer\"}")
                .on("GET /api/logs/b?lines=500", 200, """
                {"lines":[{"id":"a","number":1,"text":"earlier"},{"id":"b","number":1,"text":"failed on kanban k1 of flow f"},
                  {"id":"c","number":2,"text":"another instance"},{"id":"d","number":1,"text":"Locked"},
                  {"id":"e","number":1,"text":"kanban k1 of flow f moves"}]}""");

        // A plain-text trace has only the lines of instance 1, and ends before the next line that names the kanban.
        assertThat(run("dead", "show", "k1").out()).endsWith("\n\nfailed\nLocked\n\tat Stock\n");
        assertThat(run("dead", "show", "k1").out()).endsWith("\n\nfailed on kanban k1 of flow f\nLocked\n");
        CommandResult withoutLogs = run("dead", "show", "k1");
        assertThat(withoutLogs.out()).contains("service: stock");
        assertThat(withoutLogs.err()).contains("MongoDB");
    }

    @Test
    void deadLettersCanBeListedShownResentAndDropped() {
        aion.on(
                        "GET /api/dead?queue=dead,unrouted",
                        200,
                        "[{\"id\":\"d/1\",\"queue\":\"dead\",\"virtualHost\":\"vision\",\"service\":\"watch\",\"number\":1,\"reason\":\"failed 5"
                                + " times\",\"at\":\"t\",\"trail\":{\"flow\":\"f\"}},{\"id\":\"u1\",\"queue\":\"unrouted\"}]")
                .on("GET /api/dead/d%2F1", 200, "{\"id\":\"d/1\",\"reason\":\"failed 5 times\"}")
                .on("POST /api/dead/d%2F1/resend", 200, "{\"id\":\"d/1\",\"to\":\"before.watch.001\"}")
                .on("POST /api/dead/u1/resend", 204, "")
                .on("DELETE /api/dead/u1", 204, "");
        assertThat(run("dead", "list").out()).isEqualTo("""
            ID   HOST    QUEUE     SERVICE  NO  AT  FLOW  REASON
            d/1  vision  dead      watch     1  t   f     failed 5 times
            u1           unrouted
            """);
        assertThat(run("dead", "show", "d/1").out()).isEqualTo("id: d/1\nreason: failed 5 times\n");
        assertThat(run("dead", "resend", "--all").out()).isEqualTo("d/1 resent to before.watch.001\nu1 resent\n");
        assertThat(run("dead", "drop", "u1").out()).isEqualTo("u1 dropped\n");
        assertThat(run("dead", "drop", "gone"))
                .extracting(CommandResult::code, CommandResult::out)
                .containsExactly(5, "");
    }

    @Test
    void onlyTheAllOptionContinuesAfterARefusalAndAnOutageStopsIt() {
        // AION lists only the oldest dead letters, so aionctl asks again and finds d3. It tries each id once.
        aion.on("GET /api/dead?queue=dead", 200, "[{\"id\":\"d1\"},{\"id\":\"d2\"}]")
                .on("GET /api/dead?queue=dead", 200, "[{\"id\":\"d1\"},{\"id\":\"d3\"},{\"id\":\"d2\"}]")
                .on("POST /api/dead/d1/resend", 409, "{\"detail\":\"before.a.001 no longer exists\"}")
                .on("POST /api/dead/d2/resend", 204, "")
                .on("POST /api/dead/d3/resend", 204, "")
                .on("DELETE /api/dead/d2", 204, "")
                .on("DELETE /api/dead/d3", 503, "{\"detail\":\"RabbitMQ is away\"}");
        CommandResult resent = run("dead", "resend", "--all", "--queue", "dead");
        assertThat(resent.out()).isEqualTo("d2 resent\nd3 resent\n");
        assertThat(resent.err()).contains("d1 refused: before.a.001 no longer exists\n", "1 of 3 kanban were refused");
        assertThat(resent.code()).isEqualTo(5);
        // d1 is refused, and the outage at d3 stops the command before it reaches d2.
        CommandResult dropped = run("dead", "drop", "--all", "--queue", "dead");
        assertThat(dropped.out()).as("nothing was dropped").isEqualTo("");
        assertThat(dropped.code()).isEqualTo(4);
        assertThat(run("dead", "resend", "d1", "d2"))
                .as("with explicit ids, the first refusal stops the command")
                .extracting(CommandResult::code, CommandResult::out)
                .containsExactly(5, "");
    }

    @Test
    void aServicesDeadLettersAreListedAndDroppedBehindThoseOfOthers() {
        aion.on("GET /api/dead/by/service?queue=dead", 200, "{\"checker\":{\"count\":1},\"high\":{\"count\":5000}}")
                .on("GET /api/dead?queue=dead", 200, "[{\"id\":\"h1\",\"service\":\"high\"}]")
                // A device with release 0.2.0 ignores the filter.
                .on(
                        "GET /api/dead?queue=dead&service=checker",
                        200,
                        "[{\"id\":\"h1\",\"service\":\"high\"},{\"id\":\"c1\",\"service\":\"checker\"}]")
                .on("DELETE /api/dead/c1", 204, "");
        assertThat(run("dead", "list", "--queue", "dead").err())
                .contains("only the oldest", "1 of 'checker', 5000 of 'high'");
        assertThat(run("dead", "list", "--queue", "dead", "--service", "checker")
                        .out())
                .contains("c1")
                .doesNotContain("h1");
        CommandResult dropped = run("dead", "drop", "--all", "--queue", "dead", "--service", "checker");
        assertThat(dropped.err()).isEqualTo("selected 1 of 'checker'\n");
        assertThat(dropped.out()).isEqualTo("c1 dropped\n");
    }

    @Test
    void refusedDeadLettersDoNotHideThoseOfAnotherService() {
        aion.on("GET /api/dead/by/service?queue=dead", 200, "{\"checker\":{\"count\":1}}")
                .on("GET /api/dead?queue=dead", 200, "[{\"id\":\"g1\"}]")
                .on("GET /api/dead?queue=dead&service=checker", 200, "[{\"id\":\"c1\",\"service\":\"checker\"}]")
                .on("POST /api/dead/g1/resend", 409, "{\"detail\":\"before.gone.001 no longer exists\"}")
                .on("POST /api/dead/c1/resend", 204, "");
        assertThat(run("dead", "resend", "--all", "--queue", "dead").out()).isEqualTo("c1 resent\n");
    }

    @Test
    void dropAllStopsAtTheFirstPermissionError() {
        aion.on("GET /api/dead?queue=dead", 200, "[{\"id\":\"d1\"},{\"id\":\"d2\"}]")
                .on("DELETE /api/dead/d1", 403, "{\"detail\":\"this token may not\"}");
        CommandResult denied = run("dead", "drop", "--all", "--queue", "dead");
        assertThat(denied.err()).contains("this token may not").doesNotContain("d2", "refused");
        assertThat(denied.code()).isEqualTo(5);
    }
}
