package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl get services} and {@code get queues}, with and without {@code --watch}. {@code aion.on} stubs a
 * response of a fake AION server; stubs for the same request answer in order, and the last repeats. The test clock is
 * fixed at 2026-11-22T12:00:00Z.
 */
class GetCommandsTest extends CommandTest {

    private static final String SERVICES = """
        [{"name":"sensor","instances":[{"name":"sensor","number":1,"mode":"always","state":"running","reason":"","pid":42,
          "since":"2026-11-22T11:59:18Z","restarts":0,"lastExit":null,"nextTry":null,"waiting":3}],
          "nextService":{"default":["watch"]}},
         {"name":"watch","instances":[{"name":"watch","number":1,"mode":"on-demand","state":"backing-off",
          "reason":"exited 1, 3 times in 20 s, next try in 8 s; last lines:\\n\\u001b[31mboom","pid":null,"since":null,
          "restarts":2,"waiting":null}],"nextService":{}}]\
        """;

    @Test
    void getServicesPrintsATable() {
        aion.on("GET /api/services", 200, SERVICES);
        CommandResult run = run("get", "services");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).isEqualTo("""
            SERVICE  NO  MODE       STATE        SINCE  RESTARTS  WAITING  REASON
            sensor    1  always     running        42s         0        3
            watch     1  on-demand  backing-off                2           exited 1, 3 times in 20 s, next try in 8 s; last lines: | ·[31mboom
            """);
        assertThat(run.code()).isZero();
    }

    @Test
    void jsonAndYamlOutputContainTheUnchangedResponse() {
        aion.on("GET /api/services", 200, SERVICES);
        assertThat(run("get", "services", "-o", "json").out().replaceAll("\\s", ""))
                .isEqualTo(SERVICES.replaceAll("\\s", "").replace("\\u001b", "\\u001B"));
        assertThat(run("get", "services", "-o", "yaml").out()).startsWith("""
            - name: sensor
              instances:
              - name: sensor
                number: 1
                mode: always
                state: running
                reason: ""
                pid: 42
                since: "2026-11-22T11:59:18Z"
            """);
    }

    private static final String QUEUES = """
        [{"virtualHost":"vision","queue":"identify-queue","readers":["identify"],"writers":["camera","door"],"messages":3,
          "consumers":1,"publishRate":12.25,"deliverRate":12.0,"state":"ok","reason":""},
         {"virtualHost":"vision","queue":"log-queue","readers":[],"writers":["identify"],"messages":null,"consumers":null,
          "publishRate":null,"deliverRate":null,"state":"fault","reason":"it is not there yet"}]\
        """;

    @Test
    void getQueuesPrintsTheNamedQueuesAsATable() {
        aion.on("GET /api/queues", 200, QUEUES);
        assertThat(run("get", "queues").out()).isEqualTo("""
            HOST    QUEUE           WRITERS      READERS   WAITING  CONS  IN/S  OUT/S  STATE
            vision  identify-queue  camera,door  identify        3     1  12.3   12.0  ok
            vision  log-queue       identify                                           fault: it is not there yet
            """);
        assertThat(run("get", "queues", "-o", "json").out().replaceAll("\\s", ""))
                .isEqualTo(QUEUES.replaceAll("\\s", ""));
    }

    @Test
    void getQueuesPrintsNoneWithoutNamedQueues() {
        aion.on("GET /api/queues", 200, "[]");
        assertThat(run("get", "queues").out()).startsWith("none");
    }

    @Test
    void watchPrintsOneJsonLinePerPoll() {
        aion.on("GET /api/services", 200, "[{\"name\":\"a\"}]").on("GET /api/services", 200, "[{\"name\":\"b\"}]");
        // Closing the output after two lines ends the watch.
        CommandResult run = head(2, "get", "services", "-o", "json", "--watch", "--every", "10ms", "--for", "60s");
        assertThat(run.out()).startsWith("[{\"name\":\"a\"}]\n[{\"name\":\"b\"}]\n");
        assertThat(run.code()).isZero();
    }

    @Test
    void watchFailsOnlyIfNoPollSucceeded() {
        String[] watch = {"get", "services", "-o", "json", "--watch", "--every", "10ms", "--for", "100ms"};
        aion.on("GET /api/services", 200, "[]").on("GET /api/services", 503, "{\"detail\":\"AION is ending\"}");
        assertThat(run(watch).code()).isZero();
        CommandResult run = run(watch);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).endsWith("aionctl: AION is ending\n");
        // Exit code 4: AION is unreachable.
        assertThat(run.code()).isEqualTo(4);
    }
}
