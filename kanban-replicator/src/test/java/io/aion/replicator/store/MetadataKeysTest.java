package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import org.junit.jupiter.api.Test;

/** Tests the percent-encoding of metadata keys for use as MongoDB field names. */
class MetadataKeysTest {

    @Test
    void everyKeySurvivesEscapingAndContainsNoMongoDbSyntax() {
        Seeds.forEach(20_000, random -> {
            StringBuilder key = new StringBuilder();
            for (int length = random.nextInt(6); length > 0; length--) {
                key.append(".$%\0a2E4\u00e9".charAt(random.nextInt(9)));
            }
            String name = MetadataKeys.escape(key.toString());
            assertThat(MetadataKeys.unescape(name)).isEqualTo(key.toString());
            assertThat(name).doesNotContain(".", "\0").doesNotStartWith("$").isNotEmpty();
        });
    }

    @Test
    void fieldPathKeepsSeparatorsAndEscapedDotsButEscapesDollarAndPercent() {
        assertThat(MetadataKeys.toFieldPath("a.b")).isEqualTo("a.b");
        assertThat(MetadataKeys.toFieldPath("a%2Eb.c")).isEqualTo("a%2Eb.c");
        assertThat(MetadataKeys.toFieldPath("$set.100%")).isEqualTo("%24set.100%25");
    }
}
