package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the fuzzy matching behind "did you mean" hints for unknown keys in services.yml. */
class SpellingTest {

    @Test
    void distanceCountsEditsAndTranspositions() {
        assertThat(Spelling.distance("scale", "scale")).isZero();
        assertThat(Spelling.distance("sclae", "scale")).isEqualTo(1);
        assertThat(Spelling.distance("scal", "scale")).isEqualTo(1);
        assertThat(Spelling.distance("", "abc")).isEqualTo(3);
        assertThat(Spelling.distance("kitten", "sitting")).isEqualTo(3);
    }

    @Test
    void nearestFindsOnlySimilarWords() {
        List<String> keys = List.of("scale", "startup", "nextService", "serviceAccount");
        assertThat(Spelling.nearest("next_service", keys)).contains("nextService");
        assertThat(Spelling.nearest("strtup", keys)).contains("startup");
        assertThat(Spelling.nearest("description", keys)).isEmpty();
        assertThat(Spelling.nearest("x", keys)).isEmpty();
    }

    @Test
    void typoRequiresACloserMatchThanASuggestion() {
        assertThat(Spelling.isTypoOf("nextServise", "nextService")).isTrue();
        assertThat(Spelling.isTypoOf("SCALE", "scale")).isTrue();
        assertThat(Spelling.isTypoOf("volumeMountPaths", "volumeMountPathList")).isFalse();
        assertThat(Spelling.isTypoOf("tags", "tag")).isTrue();
        assertThat(Spelling.isTypoOf("on", "env")).isFalse();
    }
}
