package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests masking passwords and tokens before settings or output are shown. {@code mask} takes a key and its value, or
 * free text. A {@code ${secret:name}} is only a reference, and stays visible.
 */
class SecretsTest {

    @Test
    void valuesAreHiddenByTheirKey() {
        for (String key : new String[] {
            "MYSQL_PASSWORD",
            "password",
            "ClientSecret",
            "API_TOKEN",
            "AWS_SECRET_ACCESS_KEY",
            "apiKey",
            "SMTP_PASS",
            "MYSQL_PWD"
        }) {
            assertThat(Secrets.mask(key, "hunter2")).as(key).isEqualTo("***");
        }
        assertThat(Secrets.mask("MYSQL_USER", "root")).isEqualTo("root");
        assertThat(Secrets.mask("LOW_PASS", "1000")).isEqualTo("1000");
        assertThat(Secrets.mask("PWD", "/home")).isEqualTo("/home");
        assertThat(Secrets.mask("MYSQL_PASSWORD", "")).isEmpty();
        assertThat(Secrets.mask("MYSQL_PASSWORD", "${secret:mysql}")).isEqualTo("${secret:mysql}");
    }

    @Test
    void theUserInAUrlIsHidden() {
        assertThat(Secrets.mask("URL", "amqp://u:p@host:5672/v")).isEqualTo("amqp://***@host:5672/v");
        assertThat(Secrets.mask("URL", "mongodb+srv://u:p@ss/w@host/db")).isEqualTo("mongodb+srv://***@host/db");
        assertThat(Secrets.mask("URL", "http://host/path?x=1")).isEqualTo("http://host/path?x=1");
        assertThat(Secrets.mask("URL", "http://host/path?x=1&access_token=abc&y=2"))
                .isEqualTo("http://host/path?x=1&access_token=***&y=2");
        assertThat(Secrets.mask("see amqp://u:p@a and redis://:q@b")).isEqualTo("see amqp://***@a and redis://***@b");
    }

    @Test
    void aPasswordAmongOtherSettingsIsHidden() {
        assertThat(Secrets.mask("DSN", "host=db password=hunter2 user=me")).isEqualTo("host=db password=*** user=me");
        assertThat(Secrets.mask("DSN", "password = 'hunter 2' user=me")).isEqualTo("password = *** user=me");
        assertThat(Secrets.mask("routing key=a, tokens=12")).isEqualTo("routing key=a, tokens=12");
    }

    @Test
    void anEmptyPasswordHidesNothingOfTheNextLine() {
        String text = "db.password=\n2026-01-02 started\npassword='it\nisn't\n";
        assertThat(Secrets.mask(text)).isEqualTo("db.password=\n2026-01-02 started\npassword=***\nisn't\n");
    }

    /** This happens when a ${secret:name} is removed from a URL. */
    @Test
    void anEmptyParameterHidesNothingOfTheNextOne() {
        assertThat(Secrets.mask("/send?access_token=&room=5")).isEqualTo("/send?access_token=&room=5");
    }

    /** The time must not grow with the square of the length. The limit is for slow machines. */
    @Test
    void outputWithoutSpacesIsReadQuickly() {
        String item = "{\"key\":\"dG9rZW4\",\"url\":\"http://host/a?b\",\"user\":\"a@b\"},";
        String text = "[" + item.repeat((256 << 10) / item.length()) + "{\"dsn\":\"password=hunter2\"}]";
        String run = "tokenkey".repeat(32 << 10) + " http://host?" + "key".repeat(80 << 10) + " x=1";
        assertTimeoutPreemptively(Duration.ofSeconds(10), () -> {
            assertThat(Secrets.mask(text)).doesNotContain("hunter2");
            assertThat(Secrets.mask(run)).isEqualTo(run);
        });
    }

    @Test
    void theArgumentBehindASecretOptionIsHidden() {
        assertThat(Secrets.maskArguments(List.of("./a", "--db-password", "x1", "--token=x2", "--api-key", "x3", "-v")))
                .containsExactly("./a", "--db-password", "***", "--token=***", "--api-key", "***", "-v");
    }
}
