package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests aionctl's help, invalid command lines, and calls that the fake server {@code aion} refuses or does not answer.
 * Exit code 2 means an invalid command line, 4 unreachable, 5 refused or not found, and 6 a server error.
 */
class UsageAndFailuresTest extends CommandTest {

    @Test
    void commandGroupWithoutASubcommandListsItsSubcommands() {
        assertThat(run("dead").code()).isEqualTo(2);
        assertThat(run("new").err()).startsWith("aionctl: a command is missing: service\n");
        assertThat(run("web", "user").err())
                .isEqualTo("aionctl: a command is missing: add, list or remove\nsee: aionctl web user --help\n");
        assertThat(run("rollout").err()).contains("promote, first, undo, history or restart\n");
    }

    @Test
    void aWrongTokenIsRefusedAndNotShown() throws IOException {
        Path other = Files.writeString(home.resolve("other"), "very-secret");
        CommandResult run = run("dead", "drop", "x", "--token-file", other.toString());
        assertThat(run.err()).isEqualTo("aionctl: a call that changes something needs the token\n");
        assertThat(run.code()).isEqualTo(5);
    }

    @Test
    void notFoundServerErrorAndUnreachableHaveDifferentExitCodes() {
        assertThat(run("describe", "service", "nobody").code()).isEqualTo(5);
        aion.on("GET /api/devices", 500, "oops").on("GET /api/file", 503, "{\"detail\":\"RabbitMQ does not answer\"}");
        assertThat(run("get", "devices")).isEqualTo(new CommandResult(6, "", "aionctl: AION answered 500: oops\n"));
        assertThat(run("get", "file")).isEqualTo(new CommandResult(4, "", "aionctl: RabbitMQ does not answer\n"));
        String url = aion.url();
        aion.close();
        CommandResult run = run("get", "services", "--url", url + "/");
        assertThat(run.err())
                .startsWith("aionctl: no answer from " + url + ": ")
                .contains("is AION running there?");
        assertThat(run.code()).isEqualTo(4);
    }

    @Test
    void responseThatIsNotJsonIsAFailure() {
        aion.text("GET /api/devices", "<html>");
        assertThat(run("get", "devices").code()).isEqualTo(6);
    }

    @Test
    void invalidCommandLineExitsWith2() {
        assertThat(run("get", "servces").err()).contains("services");
        for (String[] args : new String[][] {
            {},
            {"gte"},
            {"get"},
            {"get", "servces"},
            {"apply"},
            {"top", "--for", "soon"},
            {"get", "services", "-o", "xml"},
            {"dead", "resend"},
            {"dead", "drop", "x", "--all"},
            {"send", "a", "--metadata", "[1]"},
            {"send", "a", "--metadata", "{"},
            {"apply", "-f", "/nowhere"},
            {"get", "services", "--url", "nonsense"},
            {"describe", "device", "x"}
        }) {
            CommandResult run = run(args);
            assertThat(run.code()).as(String.join(" ", args)).isEqualTo(2);
            assertThat(run.err()).as(String.join(" ", args)).isNotEmpty();
            assertThat(run.out()).as(String.join(" ", args)).isEmpty();
        }
    }

    @Test
    void helpVersionAndCompletionGoToStandardOutput() {
        assertThat(run("--help").out()).contains("apply", "describe", "completion");
        assertThat(run("get", "kanban", "--help").out()).contains("--meta=PATH=VALUE");
        assertThat(run("--version").out()).startsWith("aionctl ");
        assertThat(run("completion").out())
                .contains("complete -F _complete_aionctl")
                .contains("dry-run");
    }
}
