package io.aion.spring.erase;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the search for a person's ID in message metadata and in free text, which finds the data to erase. The search
 * knows the ID only as a keyed hash.
 */
class PersonTest {

    /** Returns a search for the ID. {@code fields} are the dotted metadata paths to look in; %2E is a dot in a key. */
    private static Person.Search search(String id, String... fields) {
        return Person.of("key", id, List.of(fields)).new Search();
    }

    @Test
    void findsAnIdWithSpecialCharacters() {
        List.of("4711", "Jane \"JJ\" O'Neil", "$where", "*", "a.b|c\\d", "李小龙", "x\ny")
                .forEach(PersonTest::assertFound);
    }

    private static void assertFound(String id) {
        Person.Search search = search(id, "person.id");
        assertThat(search.isFoundIn(Map.of("person", Map.of("id", id)))).isTrue();
        assertThat(search.isFoundIn(Map.of("person", Map.of("id", id + "x")))).isFalse();
        assertThat(search.isFoundIn(Map.of("id", id))).isFalse();
        assertThat(search.isFoundIn("seen " + id + ", at the door")).isTrue();
        assertThat(search.isFoundIn(id)).isTrue();
        assertThat(search.isFoundIn("seen somebody else")).isFalse();
    }

    /** AION's text fields are "trouble.reason" and "alarm.text". This search lists only the first. */
    @Test
    void matchesAWordInsideTextOnlyInListedAionTextFields() {
        Person.Search search = search("4711", "badge", Person.HEALTH_ALERT_REASON);

        assertThat(search.isFoundIn(Map.of("trouble", Map.of("reason", "400: unknown badge 4711"))))
                .isTrue();
        assertThat(search.isFoundIn(Map.of("trouble", Map.of("reason", "400: unknown badge 47110"))))
                .isFalse();
        assertThat(search.isFoundIn(Map.of("badge", "guest of 4711"))).isFalse();
        assertThat(search.isFoundIn(Map.of("alarm", Map.of("text", "press 4711 is hot"))))
                .isFalse();
    }

    @Test
    void idDoesNotMatchPartOfALongerWord() {
        assertThat(search("4711").isFoundIn("id=4711;")).isTrue();
        assertThat(search("4711").isFoundIn("id=47110 14711 4711a")).isFalse();
    }

    @Test
    void findsAnIdInTextWithoutSpaces() {
        assertThat(List.of("U123さんが入室", "ユーザーU123", "社員U123様", "ｶｰﾄﾞU123", "U123님이"))
                .allMatch(search("U123")::isFoundIn);
        assertThat(List.of("U1234さん", "社員XU123", "éU123", "U123４")).noneMatch(search("U123")::isFoundIn);
        assertThat(search("田中").isFoundIn("本日田中様が入室")).isTrue();
    }

    @Test
    void findsAnIdInListsAndAsANumber() {
        Map<String, Object> metadata = new HashMap<>(Map.of("faces", Arrays.asList(null, Map.of("id", 4711L))));
        metadata.put("a.b", "4711");
        metadata.put("none", null);
        assertThat(search("4711", "faces.id").isFoundIn(metadata)).isTrue();
        assertThat(search("4711", "a%2Eb").isFoundIn(metadata)).isTrue();
        assertThat(search("4711", "none", "faces.id.more").isFoundIn(metadata)).isFalse();
    }

    /** The values are aggregates of a time window. A "count" is a number of messages, and never an ID. */
    @Test
    void findsAnIdNestedInAListedFieldButNotInAWindowCount() {
        for (Object value :
                List.of(Map.of("last", "7"), Map.of("list", List.of(7L)), Map.of("seconds", Map.of("7", 1.5)))) {
            assertThat(search("7", "badge").isFoundIn(Map.of("badge", value)))
                    .as("%s", value)
                    .isTrue();
        }
        assertThat(search("7", "badge").isFoundIn(Map.of("badge", Map.of("count", 7L))))
                .isFalse();
    }

    @Test
    void aNumberMatchesByItsValue() {
        for (String id : List.of("12345678", "12345678.0", "0012345678")) {
            assertThat(List.<Object>of(12345678L, 1.2345678E7))
                    .as(id)
                    .allMatch(number -> search(id, "badge").isFoundIn(Map.of("badge", number)));
        }
        assertThat(List.<Object>of(47.0, 4711L, 470.5, Double.NaN, "0470"))
                .noneMatch(value -> search("470", "badge").isFoundIn(Map.of("badge", value)));
    }

    @Test
    void findsAJsonEscapedId() {
        assertThat(List.of("{\"a\":\"G-M\\u00fc7\"}", "refused:\\nG-Mü7", "\\\\tG-M\\\\u00FC7", "C:\\G-Mü7\\u12"))
                .allMatch(text -> Person.matchesRawOrUnescaped(text, search("G-Mü7")::isFoundIn));
        assertThat(Person.matchesRawOrUnescaped("\\u0041G-Mü7", search("G-Mü7")::isFoundIn))
                .isFalse();
    }

    @Test
    void idIsHiddenAndCannotBeFoundWithAnotherKey() {
        Person person = Person.of("key", "4711", List.of("id"));
        assertThat(person.toString()).doesNotContain(person.hash()).doesNotContain("4711");
        // The same hash and ID length (4), but another hash key.
        assertThat(new Person("other", person.hash(), 4, List.of("id")).new Search().isFoundIn("4711"))
                .isFalse();
    }
}
