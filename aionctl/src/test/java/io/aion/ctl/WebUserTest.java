package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl web user}, which manages the users of the web page. {@code aion.on} stubs a response of a fake
 * AION server; stubs for the same request answer in order, and the last repeats. Exit code 2 means an invalid command
 * line, and 5 refused or not found.
 */
class WebUserTest extends CommandTest {

    @Test
    void thePasswordComesFromStandardInput() {
        aion.on("PUT /api/users/anna%20b", 200, "{}");
        // Runs outside a terminal, with two lines on standard input. Only the first is the password.
        CommandResult run = CommandResult.of(
                aion,
                variables,
                "correct \"horse\"\nmore\n",
                false,
                "web",
                "user",
                "add",
                "anna b",
                "--role",
                "viewer");
        assertThat(run).isEqualTo(new CommandResult(0, "anna b may sign in as viewer\n", ""));
        assertThat(aion.calls().getFirst())
                .startsWith("PUT /api/users/anna%20b {")
                .contains("\"role\":\"viewer\"", "\"password\":\"correct \\\"horse\\\"\"");
        assertThat(run("web", "user", "add", "anna", "--role", "viewer").err()).contains("password is empty");
        assertThat(run("web", "user", "add", "anna").code()).isEqualTo(2);
    }

    @Test
    void usersAreListedAndRemoved() {
        aion.on("GET /api/users", 200, "[{\"name\":\"anna\",\"role\":\"viewer\"}]")
                .on("DELETE /api/users/anna", 204, "");
        assertThat(run("web", "user", "list").out()).isEqualTo("NAME  ROLE\nanna  viewer\n");
        assertThat(run("web", "user", "remove", "anna").out()).isEqualTo("removed anna\n");
    }

    /** AION may also require the token for reads from another machine. */
    @Test
    void readIsRetriedWithTheTokenAfterStatus401() {
        aion.on("GET /api/users", 401, "{\"detail\":\"the token\"}").on("GET /api/users", 200, "[]");
        assertThat(run("web", "user", "list").out()).isEqualTo("none\n");
        aion.on("GET /api/queues", 401, "{\"detail\":\"wrong token\"}");
        assertThat(run("get", "queues")).isEqualTo(new CommandResult(5, "", "aionctl: wrong token\n"));
    }
}
