package io.aion.spring.erase;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PersonTest {

    private static Person.Search search(String id, String... fields) {
        return Person.of("key", id, List.of(fields)).new Search();
    }

    @Test
    void findsAnIdWhateverIsInIt() {
        List.of("4711", "Jane \"JJ\" O'Neil", "$where", "*", "a.b|c\\d", "李小龙", "x\ny")
                .forEach(PersonTest::finds);
    }

    private static void finds(String id) {
        Person.Search search = search(id, "person.id");
        assertThat(search.isFoundIn(Map.of("person", Map.of("id", id)))).isTrue();
        assertThat(search.isFoundIn(Map.of("person", Map.of("id", id + "x")))).isFalse();
        assertThat(search.isFoundIn(Map.of("id", id))).isFalse();
        assertThat(search.isFoundIn("seen " + id + ", at the door")).isTrue();
        assertThat(search.isFoundIn(id)).isTrue();
        assertThat(search.isFoundIn("seen somebody else")).isFalse();
    }

    @Test
    void aLongerWordIsAnotherOne() {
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
    void findsItInListsAndAsANumber() {
        Map<String, Object> metadata = new HashMap<>(Map.of("faces", Arrays.asList(null, Map.of("id", 4711L))));
        metadata.put("a.b", "4711");
        metadata.put("none", null);
        assertThat(search("4711", "faces.id").isFoundIn(metadata)).isTrue();
        assertThat(search("4711", "a%2Eb").isFoundIn(metadata)).isTrue();
        assertThat(search("4711", "faces", "none", "faces.id.more").isFoundIn(metadata))
                .isFalse();
    }

    @Test
    void nobodyFindsItWithAnotherKey() {
        Person person = Person.of("key", "4711", List.of("id"));
        assertThat(person.toString()).doesNotContain(person.hash()).doesNotContain("4711");
        assertThat(new Person("other", person.hash(), 4, List.of("id")).new Search().isFoundIn("4711"))
                .isFalse();
    }
}
