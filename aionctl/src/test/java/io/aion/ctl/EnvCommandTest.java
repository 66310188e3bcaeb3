package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl env}, which prints an instance's environment variables for a shell. {@code aion.on} stubs the
 * status and body of a request to a fake AION server.
 */
class EnvCommandTest extends CommandTest {

    @Test
    void envQuotesValuesForTheShell() {
        // Instance 2 of the microservice "a". AION withholds secrets, and "a.b" is not a valid name in a shell.
        aion.on("POST /api/services/a/2/environment", 200, """
                {"variables":{"MS_NUMBER":"2","TEXT":"it's $(two)","a.b":"1"},"withheld":["DB_PASSWORD"]}""").on("GET /api/services/a", 200, """
                {"instances":[{"number":2,"state":"running"}]}""");

        CommandResult run = run("env", "a", "-n", "2");

        assertThat(run.out()).isEqualTo("MS_NUMBER=2\nTEXT='it'\\''s $(two)'\n");
        assertThat(run.err())
                .contains("set DB_PASSWORD manually", "set a.b manually", "remove the microservice's 'command'");
        assertThat(run.code()).isZero();
    }
}
