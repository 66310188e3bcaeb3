package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how aionctl handles the commands and input that users bring from kubectl, docker, systemctl or Windows. The
 * fake server {@code aion} has two microservices, "sensor" and "reader". Exit code 2 means an invalid command line.
 */
class OtherToolsTest extends CommandTest {

    private static final String READER = "{\"name\":\"reader\",\"instances\":[{\"number\":1},{\"number\":2}]}";

    @BeforeEach
    void stubResponses() {
        aion.on("GET /api/services", 200, "[{\"name\":\"sensor\",\"instances\":[{\"number\":1}]}," + READER + "]")
                .on("GET /api/services/reader", 200, READER);
    }

    @Test
    void familiarListAndStatusCommandsWork() {
        for (String line : List.of("ls", "ls services", "list", "ps -a", "get deployments", "get pods -A")) {
            assertThat(runLine(line).out()).as(line).contains("reader", "sensor");
        }
        for (String line : List.of(
                "status reader",
                "rollout status deployment/reader",
                "rollout status deployment reader",
                "get deploy/reader")) {
            assertThat(runLine(line).out()).as(line).contains("reader").doesNotContain("sensor");
        }
        for (String line : List.of("describe deployment/reader", "describe deployment reader", "inspect reader")) {
            assertThat(runLine(line).out()).as(line).startsWith("Service  reader\n");
        }
        aion.on("GET /api/picks", 200, "{\"picks\":[{\"text\":\"no frame\"}]}");
        assertThat(runLine("get events").out()).contains("no frame");
    }

    @Test
    void microserviceMayHaveTheNameOfAKubernetesKind() {
        aion.on("GET /api/services/job", 200, "{\"name\":\"job\"}");
        assertThat(runLine("describe job").out()).startsWith("Service  job\n");
    }

    @Test
    void describeRejectsAnotherKindWithoutCallingAion() {
        assertThat(runLine("describe node/a"))
                .isEqualTo(new CommandResult(
                        2,
                        "",
                        "aionctl: 'node/a' is not a microservice name; 'aionctl get services' lists the names\n"));
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void checkAndValidateDoNotApplyTheFile() {
        aion.on("PUT /api/file?dryRun=true", 200, "{\"faults\":[],\"changes\":[]}");
        // With --url, "check" asks the server instead of working offline.
        assertThat(run("check", file(), "--url", aion.url()).code()).isZero();
        assertThat(run("validate", "-f", file()).code()).isZero();
        assertThat(run("apply", "--dry-run=server", file()).code()).isZero();
        assertThat(aion.calls()).hasSize(3).allMatch(call -> call.startsWith("PUT /api/file?dryRun=true "));
    }

    @Test
    void destructiveCommandsAreNeverSuggestedOrRunForATypo() {
        // Each line resembles a risky command or option. For example, "train" is close to drain, and "ease" to erase.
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
            CommandResult run = runLine(line);
            assertThat(run.code()).as(line).isEqualTo(2);
            assertThat(run.err()).as(line).doesNotContainIgnoringCase("did you mean");
        }
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void typoGetsASuggestion() {
        assertThat(runLine("descirbe reader").err()).contains("did you mean: aionctl describe?");
        assertThat(runLine("get queus").err()).contains("did you mean: aionctl get queues?");
        assertThat(runLine("rollback --dry").err()).contains("did you mean --dry-run?");
        assertThat(runLine("frobnicate").err()).contains("the commands are: check, test, try, apply");
    }

    @Test
    void unsupportedCommandsAndOptionsGetAdvice() {
        assertThat(runLine("kill reader").err()).contains("aionctl restart NAME");
        assertThat(runLine("rm reader").err()).contains("remove it in services.yml");
        assertThat(runLine("get pods --context edge").err()).contains("current context");
        // Docker's -n is a number of lines, but aionctl's is an instance number.
        assertThat(runLine("logs -n 20 reader").err()).contains("--tail is the number of lines");
        aion.on("GET /api/file/revisions", 200, "[{\"id\":\"new\"},{\"id\":\"old\"}]");
        assertThat(runLine("rollout undo deployment/reader").err()).contains("the whole services.yml");
    }

    @Test
    void logsOfThePreviousRunAreShown() {
        aion.text("GET /api/services/reader/2/log/previous?lines=100", "it crashed\n");
        assertThat(runLine("logs -p -n 2 reader").out()).isEqualTo("it crashed\n");
        // A finished run cannot be followed.
        assertThat(runLine("logs reader --previous -f").code()).isEqualTo(2);
    }

    @Test
    void logsOfAnInstanceAreFoundByItsName() {
        aion.text("GET /api/services/reader/2/log?lines=100&follow=false", "second\n")
                .on("GET /api/services/reader-1", 200, "{\"instances\":[{\"number\":1}]}")
                .text("GET /api/services/reader-1/1/log?lines=100&follow=false", "another service\n");
        assertThat(runLine("logs reader-002").out()).isEqualTo("second\n");
        assertThat(runLine("logs pod/reader-2").out()).isEqualTo("second\n");
        // A microservice that is itself named "reader-1" takes precedence over instance 1 of "reader".
        assertThat(runLine("logs reader-1").out()).isEqualTo("another service\n");
        assertThat(runLine("logs raeder-001").err()).contains("raeder-001");
    }

    @Test
    void logsSincePrintsAllPagesOldestFirst() {
        // The API returns the newest lines first, and "next" is the cursor of the following page.
        String query = "GET /api/logs?service=reader&from=15m&limit=1000";
        aion.on(query, 200, "{\"lines\":[{\"number\":2,\"text\":\"c\"},{\"number\":1,\"text\":\"b\"}],\"next\":\"7\"}")
                .on(query + "&page=7", 200, "{\"lines\":[{\"number\":1,\"text\":\"a\"}],\"next\":null}")
                .on(
                        "GET /api/logs?service=reader&number=2&from=1h&limit=1",
                        200,
                        "{\"lines\":[{\"text\":\"c\"}],\"next\":\"7\"}")
                .on("GET /api/logs?service=gone&from=1h&limit=1000", 200, "{\"lines\":[{\"text\":\"last words\"}]}");
        assertThat(runLine("logs reader --since=15m").out()).isEqualTo("reader-1 | a\nreader-1 | b\nreader-2 | c\n");
        assertThat(runLine("logs reader-002 --since 1h --tail 1").out()).isEqualTo("c\n");
        // The stored lines of a removed microservice are still found.
        assertThat(runLine("logs gone --since 1h").out()).isEqualTo("last words\n");
        assertThat(runLine("logs reader --since yesterday").err()).contains("--since must be an age (90s");
    }

    @Test
    void byteOrderMarkIsStrippedFromTokenAndInput() throws IOException {
        Files.writeString(home.resolve("token"), "\uFEFF" + FakeAion.TOKEN + "\r\n", StandardCharsets.UTF_16LE);
        aion.on("POST /api/erasures", 200, "{}");
        assertThat(CommandResult.of(aion, variables, "\uFEFFp-17\r\n", false, "erase", "person", "-", "--yes")
                        .code())
                .isZero();
        assertThat(aion.calls()).singleElement().asString().contains("\"person\":\"p-17\"");
    }

    @Test
    void invalidJsonErrorDoesNotMentionParserSettings() {
        // Jackson's own message suggests enabling a parser "Feature", which a user cannot do.
        assertThat(run("send", "reader", "-m", "{\"load\": NaN}").err())
                .contains("'NaN'", "column")
                .doesNotContain("Feature");
    }

    private CommandResult runLine(String line) {
        return run(line.split(" "));
    }
}
