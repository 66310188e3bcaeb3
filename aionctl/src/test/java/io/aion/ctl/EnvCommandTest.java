package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EnvCommandTest extends CommandTest {

    @Test
    void envQuotesValuesForTheShell() {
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
