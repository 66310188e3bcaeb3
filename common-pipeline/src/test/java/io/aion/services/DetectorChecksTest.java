package io.aion.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the warnings for a services.yml in which a camera ("gate") feeds an object detector ("eyes"), whose boxes go to
 * a rule. The model ssd.tflite has capitalized labels, such as Person and Car, and {@code track} needs 2 frames a
 * second and {@code minScore: 20}.
 */
class DetectorChecksTest {

    private static final String FILE = """
            microservices:
              gate:
                readyMade: {camera: {url: a.avi, every: 500ms}}
                nextService: {default: [{name: eyes}]}
              eyes:
                inMemory: yes
                readyMade: {model: {file: ssd.tflite, minScore: 20}}
                nextService: {default: [{name: rule}]}
              rule:
                readyMade: {%s}
            """;
    private static final String PERSON = FILE.formatted("alarm: {when: \"$exists(boxes[label = 'person'])\"}");

    @Test
    void aSlowCameraAndTheDefaultScoreAreReported() {
        String file =
                FILE.formatted("track: {label: person}").replace("500ms", "1s").replace(", minScore: 20", "");

        assertThat(warnings(file))
                .satisfiesExactly(
                        slow -> assertThat(slow).startsWith("3 ").contains("'gate'", "'rule'"),
                        score -> assertThat(score).startsWith("7 ").contains("minScore: 20"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alarm: {when: "$exists(boxes[label = 'person'])"}                   | Person?
            alarm: {when: "'car' in boxes.label"}                               | Car?
            compute: {set: {n: "$count(boxes[$lowercase(label) = 'persn'])"}}   | Person?
            track: {label: [car, forklift]}                                     | Bicycle, Boot
            """)
    void aLabelThatTheModelLacksIsReported(String rule, String hint) {
        assertThat(warnings(FILE.formatted(rule)))
                .singleElement()
                .asString()
                .startsWith("10 ")
                .contains(hint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alarm: {when: "$exists(boxes[label = 'Person'])"}
            alarm: {when: "$exists(boxes[$lowercase(label) = 'person'])"}
            alarm: {when: "$exists(boxes[label = 'person' or label = 'Person'])"}
            alarm: {when: "$exists(boxes) and order.label = 'rush'"}
            track: {label: PERSON}
            """)
    void aCorrectLabelIsNotReported(String rule) {
        assertThat(warnings(FILE.formatted(rule))).isEmpty();
    }

    @Test
    void aLabelThatAnotherSenderMayGiveIsNotReported() {
        String other = "  other:\n    always: yes\n    nextService: {default: [{name: rule}]}\n";
        String renamed = """
                  names:
                    readyMade: {compute: {set: {boxes: "boxes.{'label': $lowercase(label)}"}}}
                    nextService: {default: [{name: rule}]}
                """;

        assertThat(warnings(PERSON + other)).isEmpty();
        assertThat(warnings(PERSON.replace("name: rule", "name: names") + renamed))
                .isEmpty();
    }

    @Test
    void aModelLearnsTheLabelsAndShapesOfItsRules() {
        String track = "track: {label: car, lines: {a: '0,0 1,1'}, zones: {b: '0,0 1,0 1,1'}}";

        assertThat(forModel(FILE.formatted(track))).isEqualTo("""
                {"labels":[{"rule":"rule","setting":"label","label":"car","anyCase":true}],\
                "tracks":[{"b":"0,0 1,0 1,1","a":"0,0 1,1"}]}""");
        assertThat(forModel(FILE.formatted("alarm: {when: $count(boxes) > 0}"))).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            $exists(boxes[label = 'car'])                                  | "car","anyCase":false
            $exists(boxes['car' = label])                                  | "car","anyCase":false
            $exists(boxes[label in ['bus', 'car']])                        | "car","anyCase":false
            $exists(boxes[$uppercase(label) in ['CAR']])                   | "CAR","anyCase":true
            $exists(boxes[$contains(label, 'car')])                        | "car","anyCase":false
            'car' in boxes[score > 0.5].label                              | "car","anyCase":false
            boxes[0].label = 'car'                                         | "car","anyCase":false
            $exists($filter(boxes, function($box) { $box.label = 'car' })) | "car","anyCase":false
            """)
    void aModelLearnsEveryLabelThatARuleAccepts(String test, String label) {
        assertThat(forModel(besideVehicle(test))).contains("\"vehicle\"", label);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$exists(boxes[label != 'car'])", "order.label = 'car'", "lane = 'car'"})
    void anotherTextIsNotAnAcceptedLabel(String test) {
        assertThat(forModel(besideVehicle(test))).contains("vehicle").doesNotContain("car");
    }

    private static String besideVehicle(String test) {
        return FILE.formatted("alarm: {when: \"$exists(boxes[label = 'vehicle']) or " + test + "\"}");
    }

    /** Returns, as JSON, what the running detector is told about the rules behind it. */
    private static String forModel(String text) {
        ServicesFile file = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        return JsonMapper.shared()
                .writeValueAsString(
                        new DetectorUse(file).forModel(file.microservice("eyes").orElseThrow()));
    }

    /** Returns each error and warning, preceded by its line number. */
    private static List<String> warnings(String file) {
        return ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml").faults().stream()
                .map(fault -> fault.line() + " " + fault)
                .toList();
    }
}
