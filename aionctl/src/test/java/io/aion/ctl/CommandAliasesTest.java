package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.command.CommandAliases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the alternative command forms that users try because they know kubectl or have read {@code --help}. The fake
 * server {@code aion} has two microservices, "sensor" and "watch". Exit code 2 means an invalid command line, and 5
 * refused or not found.
 */
class CommandAliasesTest extends CommandTest {

    private static final String WATCH =
            "{\"name\":\"watch\",\"instances\":[{\"number\":1,\"state\":\"running\"}],\"nextService\":{}}";

    @BeforeEach
    void stubResponses() {
        aion.on("GET /api/services", 200, "[{\"name\":\"sensor\",\"instances\":[{\"number\":1}]}," + WATCH + "]")
                .on("GET /api/services/watch", 200, WATCH)
                .on("GET /api/services/watch/explain", 200, "{\"name\":\"watch\",\"instances\":[]}")
                .on("GET /api/devices", 200, "[{\"name\":\"edge-1\"},{\"name\":\"edge-2\"}]")
                .on("GET /api/board", 200, "{}")
                .on("GET /api/queues", 200, "[]");
    }

    @Test
    void aliasesDoNotShadowDocumentedCommands() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/reference/aionctl.md")))
                .filteredOn(line -> line.startsWith("### aionctl "))
                .map(line -> line.substring("### aionctl ".length()).split(" "))
                .isNotEmpty()
                .allSatisfy(
                        words -> assertThat(CommandAliases.canonicalize(words)).isEqualTo(words));
    }

    @Test
    void getShowsASingleMicroserviceByName() {
        for (String[] args : new String[][] {
            {"get", "services", "watch"},
            {"get", "service", "watch"},
            {"get", "svc", "watch"},
            {"get", "service/watch"},
        }) {
            assertThat(run(args).out())
                    .as(String.join(" ", args))
                    .contains("watch")
                    .doesNotContain("sensor");
        }
        assertThat(run("get", "service").out()).contains("watch", "sensor");
        assertThat(run("get", "device", "edge-2").out()).contains("edge-2").doesNotContain("edge-1");
        assertThat(run("get", "services", "wtach"))
                .isEqualTo(new CommandResult(
                        5, "", "aionctl: 'wtach' was not found; 'aionctl get services' lists all names\n"));
    }

    @Test
    void describeAcceptsANameWithOrWithoutItsKind() {
        for (String[] args : new String[][] {
            {"describe", "watch"},
            {"describe", "service", "watch"},
            {"describe", "services", "watch"},
            {"describe", "service/watch"},
        }) {
            assertThat(run(args).out()).as(String.join(" ", args)).startsWith("Service  watch\n");
        }
        assertThat(run("describe", "service").err()).contains("the name is missing");
        assertThat(run("describe").code()).isEqualTo(2);
        // "explain" accepts the same forms.
        assertThat(run("explain", "service/watch").code()).isZero();
        assertThat(run("explain", "service", "watch").code()).isZero();
    }

    @Test
    void commandsAcceptAKindPrefixBeforeAMicroserviceName() {
        aion.on("GET /api/kanban?service=watch&limit=50", 200, "{\"kanban\":[]}")
                .on("POST /api/services/old/drain?to=watch", 200, "{\"queues\":[]}")
                .on("PUT /api/trust/edge-1", 200, "{\"name\":\"edge-1\",\"allowed\":[\"watch\"]}");
        assertThat(run("get", "kanban", "--service", "service/watch").code()).isZero();
        assertThat(run("drain", "service/old", "--to", "service/watch").code()).isZero();
        assertThat(run("device", "allow", "edge-1", "service/watch").code()).isZero();
        assertThat(aion.calls()).anySatisfy(call -> assertThat(call).contains("[\"watch\"]"));
    }

    @Test
    void commandsAndOptionsOfOtherToolsWorkOrGetAdvice() throws IOException {
        for (String typed : new String[] {"ps", "status", "get all", "get po", "get pods"}) {
            assertThat(run(typed.split(" ")).out()).as(typed).contains("watch", "sensor");
        }
        aion.on("GET /api/file/revisions", 200, "[{\"id\":\"r1\"}]")
                .on("PUT /api/file?dryRun=true", 200, "{\"faults\":[],\"changes\":[]}");
        assertThat(run("rollout", "history").out()).contains("r1");
        aion.on("POST /api/services/watch/restart", 200, "{}");
        assertThat(run("rollout", "restart", "watch").code()).isZero();
        assertThat(run("rollout", "undo").err()).contains("there is no earlier revision");
        String file =
                Files.writeString(home.resolve("a.yml"), "microservices: {}\n").toString();
        assertThat(run("apply", file, "--dry-run").code()).isZero();
        assertThat(run("apply", "--dry-run", file).code()).isZero();
        assertThat(run("apply", file, "--dry-run", "-o", "json").code()).isZero();
        assertThat(run("apply", "-f=" + file, "--dry-run").code()).isZero();
        assertThat(run("apply", "-f" + file, "--dry-run").code()).isZero();
        assertThat(run("apply", "-h")).isEqualTo(run("apply", "--help"));
        // These have no equivalent. The error has advice after a semicolon.
        for (String typed : new String[] {"delete watch", "scale watch", "edit"}) {
            assertThat(run(typed.split(" ")))
                    .as(typed)
                    .satisfies(run -> assertThat(run.err()).contains("there is no command", "; "))
                    .extracting(CommandResult::code)
                    .isEqualTo(2);
        }
    }

    @Test
    void helpAndVersionAlsoWorkAsSubcommands() {
        assertThat(run("help")).isEqualTo(run("--help"));
        assertThat(run("help", "get", "services")).isEqualTo(run("get", "services", "--help"));
        assertThat(run("help", "send").out()).contains("--metadata");
        assertThat(run("version")).isEqualTo(run("--version"));
    }

    @Test
    void logsAcceptsTheTailOption() {
        // --tail=-1 means all lines, for which aionctl requests 10,000.
        aion.text("GET /api/services/watch/1/log?lines=5&follow=false", "one\n")
                .text("GET /api/services/watch/1/log?lines=10000&follow=false", "all\n");
        assertThat(run("logs", "watch", "--tail", "5").out()).isEqualTo("one\n");
        assertThat(run("logs", "watch", "--tail=-1").out()).isEqualTo("all\n");
        assertThat(run("logs", "service/watch", "--tail", "-1").out()).isEqualTo("all\n");
        assertThat(run("logs", "pod", "watch", "--tail", "-1").out()).isEqualTo("all\n");
    }

    @Test
    void sendReadsMetadataFromAFile() throws IOException {
        String file = "@" + Files.writeString(home.resolve("card.json"), "\uFEFF{\"load\": 0.93}\n");
        aion.on("POST /api/services/watch/1/kanban", 202, "{\"id\":\"i\",\"flow\":\"i\"}");
        for (String[] args : new String[][] {
            {"send", "watch", "--metadata", file},
            {"send", "watch", "-m", file},
            {"send", "watch", "--metadata=" + file},
        }) {
            assertThat(run(args))
                    .as(String.join(" ", args))
                    .extracting(CommandResult::code, CommandResult::err)
                    .containsExactly(0, "");
        }
        assertThat(aion.calls())
                .hasSize(3)
                .containsOnly("POST /api/services/watch/1/kanban {\"metadata\":{\"load\":0.93}}");
        assertThat(run("send", "watch", "-m", "@/nowhere.json").err())
                .isEqualTo("aionctl: '/nowhere.json' can't be read: there is no such file\n");
    }

    @Test
    void sendConvertsUtf16AndRejectsOtherEncodings() throws IOException {
        aion.on("POST /api/services/watch/1/kanban", 202, "{\"id\":\"i\",\"flow\":\"i\"}");
        Path card = home.resolve("card.json");
        Files.write(card, "\uFEFF{\"label\":\"温度\"}".getBytes(StandardCharsets.UTF_16LE));
        assertThat(run("send", "watch", "-m", "@" + card).err()).isEmpty();
        assertThat(aion.calls()).containsExactly("POST /api/services/watch/1/kanban {\"metadata\":{\"label\":\"温度\"}}");

        Files.write(card, "{\"label\":\n\"für\"}".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(run("send", "watch", "-m", "@" + card))
                .isEqualTo(new CommandResult(
                        2, "", "aionctl: " + card + ":2: error: not UTF-8 (save the file as UTF-8)\n"));
        // Java puts U+FFFD into an argument that it could not decode.
        assertThat(run("send", "watch", "-m", "{\"label\":\"f\uFFFDr\"}").err()).contains("is not UTF-8", "LC_ALL");
        assertThat(aion.calls()).hasSize(1);
    }

    /**
     * An argument {@code @FILE} is replaced with the words in that file, although {@code send -m} gives {@code @}
     * another meaning.
     */
    @Test
    void argumentFilesAreStillExpanded() throws IOException {
        String words = "@" + Files.write(home.resolve("words"), "services\nwatch\n".getBytes(StandardCharsets.UTF_8));
        assertThat(run("get", words).out()).contains("watch").doesNotContain("sensor");
    }

    @Test
    void errorWithoutDetailShowsTheHttpStatus() {
        aion.on("GET /api/trace/x", 400, "{\"status\":400,\"error\":\"Bad Request\",\"path\":\"/api/trace/x\"}");
        assertThat(run("trace", "x").err()).isEqualTo("aionctl: status 400, Bad Request\n");
    }
}
