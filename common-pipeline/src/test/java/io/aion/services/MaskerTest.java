package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests masking secrets in log text. The masker hides the known secrets that it is given, and also unknown ones that it
 * recognizes by their position, such as a URL's password.
 */
class MaskerTest {

    private static String mask(String text, String... secrets) {
        return new Masker(List.of(secrets)).mask(text);
    }

    @Test
    void masksTheUnionOfAllMatches() {
        assertThat(mask("host=db password=violet tractor moon 81", "violet tractor moon 81"))
                .isEqualTo("host=db password=***");
        assertThat(mask("Uid=plant;Password=Kx7;pQ2-rest9;Db=a", "Kx7;pQ2-rest9"))
                .isEqualTo("Uid=plant;Password=***;Db=a");
        assertThat(mask("a tigerlionbear b", "tigerlion", "lionbear")).isEqualTo("a *** b");
        assertThat(mask("a ababab b", "abab")).isEqualTo("a *** b");
    }

    @Test
    void findsASecretInEscapedAndEncodedForms() {
        for (String spelling : List.of(
                "ü/a&b \"c\\d",
                "\\u00fc/a&b \\\"c\\\\d",
                "\\u00FC\\/a\\u0026b \\\"c\\\\d",
                "\\\\u00fc/a&b \\\\\\\"c\\\\\\\\d",
                "%C3%BC%2Fa%26b+%22c%5Cd",
                "%c3%bc/a%26b%20%22c%5cd",
                "\\xc3\\xbc/a&b \"c\\\\d",
                "ü/a&amp;b &quot;c\\d")) {
            assertThat(mask("<" + spelling + ">", "ü/a&b \"c\\d")).as(spelling).isEqualTo("<***>");
        }
    }

    @Test
    void findsThePasswordOfAUrlAlsoDecoded() {
        Masker masker = new Masker(Secrets.findValues(Map.of("DB", "postgres://me:ti%40ger@db/plant"), List.of()));
        assertThat(masker.mask("tried ti@ger and ti%40ger")).isEqualTo("tried *** and ***");
    }

    @Test
    void masksUnknownSecretsUpToTheEndOfTheirField() {
        // Pairs of a text and its masked form.
        Map.of(
                        "{\"path\":\"/orders?sortkey=due\",\"status\":500}",
                        "{\"path\":\"/orders?sortkey=***\",\"status\":500}",
                        "{\"dsn\":\"password=a\\\"b\",\"n\":1}",
                        "{\"dsn\":\"password=***\",\"n\":1}",
                        "{'url':'amqp://u:p@ss/w@host','to':'a@b'}",
                        "{'url':'amqp://***@host','to':'a@b'}",
                        "{\\\"url\\\":\\\"/a?token=x\\\",\\\"n\\\":1}",
                        "{\\\"url\\\":\\\"/a?token=***\\\",\\\"n\\\":1}",
                        "http://h/p?token=abc&y=2 and redis://:q@b",
                        "http://h/p?token=***&y=2 and redis://***@b",
                        "password = 'hunter 2' user=me\ndb.password=\nnext",
                        "password = *** user=me\ndb.password=\nnext")
                .forEach((text, masked) -> assertThat(mask(text)).isEqualTo(masked));
    }

    @Test
    void leavesTextWithoutSecretsUnchanged() {
        for (String text : List.of(
                "{\"url\":\"http://mes.example/orders\",\"status\":500,\"notify\":\"shift@example.com\"}",
                "{\"url\":\"http://mes.example:80\",\"notify\":\"shift@example.com\"}",
                "GET http://mes.example:8080/users/shift@example.com",
                "http://mes.example,500,shift@example.com",
                "{\"ok\":true} use_token=True routing key=a, tokens=12",
                "/send?access_token=&room=5")) {
            assertThat(mask(text, "true", "abc")).isEqualTo(text);
        }
    }

    @Test
    void masksTheStartOfASecretWhereAMessageWasShortened() {
        Masker masker = new Masker(List.of("tiger/lion"));
        assertThat(masker.maskMessage("400 for /in/tiger%2")).isEqualTo("400 for /in/***");
        assertThat(masker.maskMessage("400 for tiger/l ...; a note")).isEqualTo("400 for *** ...; a note");
        assertThat(masker.maskMessage("a tiger is out")).isEqualTo("a tiger is out");
    }

    /** The time must not grow with the square of the length. The limit is for slow machines. */
    @Test
    void longTextsAndLongSecretsAreMaskedQuickly() {
        String secret = "鍵\\\\/".repeat(5)
                + "0123456789".repeat(3).chars().mapToObj(Integer::toString).toList();
        assertTimeoutPreemptively(Duration.ofMinutes(2), () -> {
            for (String part : List.of("http://a/", "tokenkey", "a=", "\\", "?key='", "\"")) {
                assertThat(mask(part.repeat((256 << 10) / part.length()) + "\n" + secret, secret))
                        .endsWith("\n***");
            }
            String key = "+/=".repeat(5_000);
            assertThat(mask("a " + key + " b", key.substring(0, 300))).isEqualTo("a *** b");
        });
    }
}
