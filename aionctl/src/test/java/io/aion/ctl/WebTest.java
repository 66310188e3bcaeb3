package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl web}, which prints the address of AION's web page with a one-time sign-in code. {@code aion.on}
 * stubs the status and body of a request to a fake AION server. Exit code 4 means unavailable.
 */
class WebTest extends CommandTest {

    @Test
    void addressUsesLocalhostAndContainsASignInCode() {
        aion.on("POST /api/page/codes", 200, "{\"code\":\"abc234\"}");
        CommandResult run = run("web");
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).isEqualTo(aion.url().replace("127.0.0.1", "localhost") + "/#code=abc234\n");
        assertThat(run.code()).isZero();
        assertThat(run("web", "--url", aion.url() + "/").out()).isEqualTo(run.out());
    }

    @Test
    void webReportsThatAionWasBuiltWithoutItsPage() {
        aion.on("POST /api/page/codes", 503, "{\"detail\":\"this AION was built without its web page\"}");
        assertThat(run("web"))
                .isEqualTo(new CommandResult(4, "", "aionctl: this AION was built without its web page\n"));
    }
}
