package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests aionctl on a master ("office"), a device that distributes {@code services.yml} to its workers ("press-1" and
 * "press-2"). {@code aion.on} stubs a response of a fake AION server; stubs for the same request answer in order, and
 * the last repeats. Exit code 5 means refused or not found.
 */
class WorkerCommandsTest extends CommandTest {

    /** The list of workers after press-2 has refused its configuration. */
    private static final String REFUSED = """
            [{"name":"press-1","state":"current","why":""},{"name":"press-2","state":"refused","why":"disk full"}]\
            """;

    /** The last health report of an unreachable worker. */
    private static final String HEALTH = """
            {"severity":"ok","headline":"well","waiting":3,"dead":2,"services":[{"name":"press","state":"running","waiting":3}]}\
            """;

    private static final String SERVICES = "[{\"name\":\"press\",\"instances\":[{\"number\":1,\"state\":\"failed\"}]}]";

    @Test
    void applyPrintsIdenticalChangesOnceAndWaitsForEachWorkersResult(@TempDir Path folder) throws IOException {
        String changes = "[{\"kind\":\"ADDED\",\"subject\":\"microservice\",\"name\":\"press\"}]";
        aion.on("PUT /api/file?dryRun=false", 200, """
                {"changed":true,"changes":[{"kind":"ADDED","subject":"device","name":"press-1","key":"part"}],
                 "workers":[{"name":"press-1","changes":%s},{"name":"press-2","changes":%1$s}]}\
                """.formatted(changes))
                .on("GET /api/workers", 200, "[{\"name\":\"press-2\",\"state\":\"pending\"}]")
                .on("GET /api/workers", 200, REFUSED);

        CommandResult run = run(
                "apply", "-f", Files.writeString(folder.resolve("all.yml"), "a").toString());

        assertThat(run.out()).isEqualTo("on press-1, press-2:\n  + microservice press\n");
        assertThat(run.err()).contains("press-1: has its configuration", "press-2: refused (disk full)");
        assertThat(run.code()).isEqualTo(5);
    }

    @Test
    void getDevicesShowsEachWorkersConfigurationStateAndReason() {
        aion.on("GET /api/devices", 200, "[]").on("GET /api/workers", 200, REFUSED);

        assertThat(run("get", "devices").out())
                .containsPattern("press-1 +current +connects by itself")
                .endsWith("\npress-2: refused (disk full)\n");
    }

    @Test
    void pinnedWorkerShowsItsRevisionAndAionVersion() {
        String held = """
                {"name":"press-1","state":"held","why":"pinned by an operator","revision":"20260131T134300123Z-0a.yml","aionVersion":"1.2.0"}""";
        aion.on("POST /api/workers/press-1/hold", 200, held)
                .on("GET /api/devices", 200, "[]")
                .on("GET /api/workers", 200, "[" + held + "]");

        assertThat(run("device", "hold", "press-1").out()).isEqualTo("press-1: held (pinned by an operator)\n");
        assertThat(run("get", "devices").out()).containsPattern("press-1 +held +20260131T134300 +1.2.0");
    }

    @Test
    void aNewDeviceGetsItsNameBeforeItJoins() {
        aion.on("GET /api/services", 200, "[]")
                .on("PUT /api/file", 200, "{\"changed\":true}")
                .on("POST /api/trust", 200, "{\"name\":\"office\",\"manages\":true}");

        assertThat(run("device", "join", "CODE", "--manage", "--name", "press-1")
                        .code())
                .isZero();

        assertThat(aion.calls().get(1)).isEqualTo("PUT /api/file deviceName: \"press-1\"\nmicroservices: {}\n");
        assertThat(aion.calls().get(2)).startsWith("POST /api/trust ");
    }

    @Test
    void joinWithANameDoesNotOverwriteAFileThatHasMicroservices() {
        aion.on("GET /api/services", 200, "[{\"name\":\"press\"}]");

        CommandResult run = run("device", "join", "CODE", "--name", "press-1");

        assertThat(run.err()).contains("Set deviceName in its services.yml");
        assertThat(aion.calls()).containsExactly("GET /api/services");
    }

    @Test
    void getDevicesListsTheUnhealthiestFirstWithTheAgeOfEachStatus() {
        aion.on("GET /api/devices", 200, "[]").on("GET /api/workers", 200, """
                [{"name":"a","state":"current","ageMs":1200,"health":{"severity":"ok","headline":"well"}},
                 {"name":"b","state":"away","ageMs":240000,"health":%s},
                 {"name":"c","state":"current","ageMs":0,"health":{"severity":"bad","trouble":"gives-up","dead":7,
                  "waiting":0,"headline":"press moves kanban to the dead-letter queue","reason":"too small","troubleMs":180000}}]\
                """.formatted(HEALTH));

        // Columns: device, health, age of the status, waiting and dead messages, and state ("away" is unreachable).
        assertThat(collapseSpaces(run("get", "devices")))
                .containsSubsequence(
                        "c press moves kanban to the dead-letter queue 0s 0 7 current",
                        "b unreachable; was: healthy 4m 3 2 away",
                        "a healthy 1s current",
                        "c: press moves kanban to the dead-letter queue (for 3m): too small");
    }

    @Test
    void unreachableWorkerIsShownWithItsLastKnownStatus() {
        aion.on("GET /api/workers/*/api/services", 200, answers("[]", SERVICES))
                .on("GET /api/workers/*/api/dead?queue=dead,unrouted", 200, answers("[]", "[{\"id\":\"k1\"}]"))
                .on(
                        "GET /api/workers/*/api/services/press/explain",
                        200,
                        answers("{}", """
                        {"name":"press","instances":[{"number":1,"state":"failed","causes":[{"todo":"mend it"}]}]}""").replaceFirst("200", "404"));

        CommandResult services = run("get", "services");
        CommandResult dead = run("dead", "list");
        CommandResult explain = run("explain", "press");

        assertThat(collapseSpaces(services))
                .contains("press-1 0s press 1 failed", "press-2 4m press unknown 3 was running");
        assertThat(collapseSpaces(dead)).contains("press-1 k1");
        assertThat(explain.out()).contains("press-001 on press-1  failed", "To do on press-1: mend it");
        assertThat(List.of(services, dead, explain))
                .allSatisfy(result -> assertThat(result.err())
                        .isEqualTo("aionctl: press-2 is not connected; 4m ago: healthy, 3 waiting, 2 dead\n"));
    }

    @Test
    void onlyAMasterReportsThatWorkersCannotBeQueried() {
        aion.on("GET /api/services", 200, SERVICES)
                .on("GET /api/workers/*/api/services", 503, "{\"detail\":\"send-anything does not answer\"}")
                .on("GET /api/workers", 200, "[]")
                .on("GET /api/workers", 200, REFUSED);

        // The list of workers is empty for the first call, so only the second runs on a master.
        CommandResult alone = run("get", "services");
        CommandResult master = run("get", "services");

        assertThat(alone.err()).isEmpty();
        assertThat(master.out()).isEqualTo(alone.out()).startsWith("SERVICE");
        assertThat(master.err()).contains("could not query the workers: send-anything does not answer");
    }

    @Test
    void logsOfAllDevicesAreMergedByTime() {
        // A line's id, time and text are the same number.
        String line = "{\"id\":\"%s\",\"at\":\"%1$s\",\"service\":\"press\",\"number\":1,\"text\":\"%1$s\"}";
        aion.on("GET /api/workers/*/api/services", 200, answers("[]", SERVICES))
                .on(
                        "GET /api/workers/*/api/logs?service=press&number=1&limit=100",
                        200,
                        answers(
                                "{\"lines\":[" + line.formatted("2") + "]}",
                                "{\"lines\":[" + line.formatted("3") + "," + line.formatted("1") + "]}"));

        CommandResult logs = run("logs", "press-001");

        // Each line has the device, the instance and the text. Instance 1 of "press" is also displayed as "press-1".
        assertThat(logs.out()).isEqualTo("press-1 press-1 | 1\noffice press-1 | 2\npress-1 press-1 | 3\n");
        assertThat(logs.err()).contains("press-2 is not connected");
    }

    @Test
    void deadLetterIsResentOnTheWorkerThatHoldsIt() {
        aion.on("GET /api/workers/*/api/dead/k1", 200, answers("{}", "{}").replaceFirst("200", "404"))
                .on("POST /api/workers/press-1/api/dead/k1/resend", 200, "{\"to\":\"there\"}");

        assertThat(run("dead", "resend", "k1").out()).contains("there");
        // There is no worker press-3.
        assertThat(run("dead", "resend", "k1", "--device", "press-3").code()).isEqualTo(5);
    }

    /**
     * Returns the responses of the master, of press-1, and of the unreachable press-2. Replacing the first "200" with
     * "404" makes the master answer "not found".
     */
    private static String answers(String own, String ofWorker) {
        return """
                [{"device":"office","status":200,"body":%s,"ageMs":0},{"device":"press-1","status":200,"body":%s,"ageMs":0},
                 {"device":"press-2","status":503,"problem":"press-2 is not connected","ageMs":240000,"health":%s}]\
                """.formatted(own, ofWorker, HEALTH);
    }

    private static String collapseSpaces(CommandResult result) {
        return result.out().replaceAll(" +", " ");
    }

    @Test
    void anOlderAionCanNotBeAWorker() {
        // The response of an older AION lacks the field "manages".
        aion.on("PUT /api/trust/office", 200, "{\"name\":\"office\",\"allowed\":[]}");

        CommandResult run = run("device", "allow", "office", "--manage");

        assertThat(run.code()).isEqualTo(5);
        assertThat(run.err()).contains("too old to be a worker");
    }
}
