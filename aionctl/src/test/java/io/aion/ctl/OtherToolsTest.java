package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What people type who come from kubectl, docker, systemctl or Windows. */
class OtherToolsTest extends CommandTest {

    private static final String READER = "{\"name\":\"reader\",\"instances\":[{\"number\":1},{\"number\":2}]}";

    @BeforeEach
    void answer() {
        aion.on("GET /api/services", 200, "[{\"name\":\"sensor\",\"instances\":[{\"number\":1}]}," + READER + "]")
                .on("GET /api/services/reader", 200, READER);
    }

    @Test
    void listsAndStatesAreShown() {
        for (String line : List.of("ls", "ls services", "list", "ps -a", "get deployments", "get pods -A")) {
            assertThat(typed(line).out()).as(line).contains("reader", "sensor");
        }
        for (String line : List.of(
                "status reader",
                "rollout status deployment/reader",
                "rollout status deployment reader",
                "get deploy/reader")) {
            assertThat(typed(line).out()).as(line).contains("reader").doesNotContain("sensor");
        }
        for (String line : List.of("describe deployment/reader", "describe deployment reader", "inspect reader")) {
            assertThat(typed(line).out()).as(line).startsWith("Service  reader\n");
        }
        aion.on("GET /api/picks", 200, "{\"picks\":[{\"text\":\"no frame\"}]}");
        assertThat(typed("get events").out()).contains("no frame");
    }

    @Test
    void aMicroserviceMayBeCalledLikeAKind() {
        aion.on("GET /api/services/job", 200, "{\"name\":\"job\"}");
        assertThat(typed("describe job").out()).startsWith("Service  job\n");
    }

    @Test
    void anotherKindIsNotSentAsAName() {
        assertThat(typed("describe node/a"))
                .isEqualTo(new CommandResult(
                        2,
                        "",
                        "aionctl: 'node/a' is not a microservice name; 'aionctl get services' lists the names\n"));
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void aFileIsCheckedAndNotApplied() {
        aion.on("PUT /api/file?dryRun=true", 200, "{\"faults\":[],\"changes\":[]}");
        assertThat(run("check", file(), "--url", aion.url()).code()).isZero();
        assertThat(run("validate", "-f", file()).code()).isZero();
        assertThat(run("apply", "--dry-run=server", file()).code()).isZero();
        assertThat(aion.calls()).hasSize(3).allMatch(call -> call.startsWith("PUT /api/file?dryRun=true "));
    }

    @Test
    void nothingThatEndsOrDeletesIsSuggestedOrDone() {
        for (String line : List.of(
                "kill reader",
                "roll",
                "rollbak",
                "restor",
                "repla",
                "rollout promot",
                "pull",
                "train",
                "ease",
                "dead stop",
                "dead dro",
                "sweep how",
                "transfer cancle",
                "device remov",
                "erase servic",
                "dead drop --al",
                "erase service a --yse")) {
            CommandResult run = typed(line);
            assertThat(run.code()).as(line).isEqualTo(2);
            assertThat(run.err()).as(line).doesNotContainIgnoringCase("did you mean");
        }
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void aSlipGetsItsCorrection() {
        assertThat(typed("descirbe reader").err()).contains("did you mean: aionctl describe?");
        assertThat(typed("get queus").err()).contains("did you mean: aionctl get queues?");
        assertThat(typed("rollback --dry").err()).contains("did you mean --dry-run?");
        assertThat(typed("frobnicate").err()).contains("the commands are: check, test, try, apply");
    }

    @Test
    void whatAionLacksGetsAdvice() {
        assertThat(typed("kill reader").err()).contains("aionctl restart NAME");
        assertThat(typed("rm reader").err()).contains("remove it in services.yml");
        assertThat(typed("get pods --context edge").err()).contains("current context");
        assertThat(typed("logs -n 20 reader").err()).contains("--tail is the number of lines");
        aion.on("GET /api/file/revisions", 200, "[{\"id\":\"new\"},{\"id\":\"old\"}]");
        assertThat(typed("rollout undo deployment/reader").err()).contains("the whole services.yml");
    }

    @Test
    void logsOfThePreviousRunAreShown() {
        aion.text("GET /api/services/reader/2/log/previous?lines=100", "it crashed\n");
        assertThat(typed("logs -p -n 2 reader").out()).isEqualTo("it crashed\n");
        assertThat(typed("logs reader --previous -f").code()).isEqualTo(2);
    }

    @Test
    void logsOfAnInstanceAreFoundByItsName() {
        aion.text("GET /api/services/reader/2/log?lines=100&follow=false", "second\n")
                .on("GET /api/services/reader-1", 200, "{\"instances\":[{\"number\":1}]}")
                .text("GET /api/services/reader-1/1/log?lines=100&follow=false", "another service\n");
        assertThat(typed("logs reader-002").out()).isEqualTo("second\n");
        assertThat(typed("logs pod/reader-2").out()).isEqualTo("second\n");
        assertThat(typed("logs reader-1").out()).isEqualTo("another service\n");
        assertThat(typed("logs raeder-001").err()).contains("raeder-001");
    }

    @Test
    void logsSinceATimeComeOldestFirstOverAllPages() {
        String query = "GET /api/logs?service=reader&from=15m&limit=1000";
        aion.on(query, 200, "{\"lines\":[{\"number\":2,\"text\":\"c\"},{\"number\":1,\"text\":\"b\"}],\"next\":\"7\"}")
                .on(query + "&page=7", 200, "{\"lines\":[{\"number\":1,\"text\":\"a\"}],\"next\":null}")
                .on(
                        "GET /api/logs?service=reader&number=2&from=1h&limit=1",
                        200,
                        "{\"lines\":[{\"text\":\"c\"}],\"next\":\"7\"}")
                .on("GET /api/logs?service=gone&from=1h&limit=1000", 200, "{\"lines\":[{\"text\":\"last words\"}]}");
        assertThat(typed("logs reader --since=15m").out()).isEqualTo("reader-1 | a\nreader-1 | b\nreader-2 | c\n");
        assertThat(typed("logs reader-002 --since 1h --tail 1").out()).isEqualTo("c\n");
        assertThat(typed("logs gone --since 1h").out()).isEqualTo("last words\n");
        assertThat(typed("logs reader --since yesterday").err()).contains("--since must be an age (90s");
    }

    @Test
    void aTokenAndAnIdFromWindowsLoseTheirByteOrderMark() throws IOException {
        Files.writeString(home.resolve("token"), "\uFEFF" + FakeAion.TOKEN + "\r\n", StandardCharsets.UTF_16LE);
        aion.on("POST /api/erasures", 200, "{}");
        assertThat(CommandResult.of(aion, variables, "\uFEFFp-17\r\n", false, "erase", "person", "-", "--yes")
                        .code())
                .isZero();
        assertThat(aion.calls()).singleElement().asString().contains("\"person\":\"p-17\"");
    }

    @Test
    void wrongJsonAdvisesNoSettingOfALibrary() {
        assertThat(run("send", "reader", "-m", "{\"load\": NaN}").err())
                .contains("'NaN'", "column")
                .doesNotContain("Feature");
    }

    private CommandResult typed(String line) {
        return run(line.split(" "));
    }
}
