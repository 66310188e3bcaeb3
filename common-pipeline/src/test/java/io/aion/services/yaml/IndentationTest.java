package io.aion.services.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import io.aion.services.ParsedServices;
import io.aion.services.SampleFiles;
import io.aion.services.SampleFiles.Sample;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that the parser of services.yml reports a line that is indented wrongly, even if the YAML is still valid. A
 * fault starts with file, line and column, and the file is named "f".
 */
class IndentationTest {

    /** The number of spaces per level of indentation. */
    private static final int LEVEL = 2;

    /** Samples with unknown or empty keys, from which the parser cannot infer the intended indentation. */
    private static final Set<String> WITHOUT_EVIDENCE =
            Set.of("16-unknown-keys-of-other-tools.yml", "33-values-left-empty.yml");

    /** This line follows a block scalar. Indented further, it becomes the scalar's last line. */
    private static final String UNDECIDABLE = "      HASH: a#b";

    /** Shifts each line of each valid sample by one level: alone, and together with its nested lines. */
    @Test
    void shiftByOneLevelChangesNothingOrIsReported() {
        List<String> unreported = new ArrayList<>();
        int shifts = 0;
        // The folder "right" holds the valid samples.
        for (Sample sample : SampleFiles.in("right")) {
            if (WITHOUT_EVIDENCE.contains(sample.name())) {
                continue;
            }
            ParsedServices original = ServicesParser.parse(sample.content(), "f");
            List<String> lines = new String(sample.content(), StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .lines()
                    .toList();
            for (int first = 0; first < lines.size() && lines.size() < 100; first++) {
                for (List<String> shifted : shifts(lines, first)) {
                    shifts++;
                    ParsedServices parsed = parse(String.join("\n", shifted) + "\n");
                    boolean reported = parsed.faults().toString().contains("indentation");
                    if (!reported && !parsed.file().equals(original.file()) && !UNDECIDABLE.equals(lines.get(first))) {
                        unreported.add(sample.name() + ":" + (first + 1) + " '" + shifted.get(first) + "'");
                    }
                }
            }
        }
        // Guards against a loop that has tested almost nothing.
        assertThat(shifts).isGreaterThan(700);
        assertThat(unreported).isEmpty();
    }

    @Test
    void aKeyOfAMicroserviceAmongTheMicroservicesIsAnError() {
        assertThat(faults("""
                        microservices:
                          reader:
                            always: yes
                          nextService:
                            default: [{name: store}]
                          store:
                          env:
                            FOLDER: in
                            scale: 2
                        """))
                .containsExactly(
                        "f:4:3: error: wrong indentation: 'nextService' belongs in 'reader', but is in 'microservices' (indent it further)",
                        "f:7:3: error: wrong indentation: 'env' belongs in 'store', but is in 'microservices' (indent it further)");
    }

    /** The routing key is "alert", and the other error is "scale: 0". */
    @Test
    void overIndentedRoutingKeyIsReportedBesideOtherErrors() {
        assertThat(faults("""
                        microservices:
                          convert:
                            scale: 0
                            nextService:
                              default:
                              - name: store
                                alert:
                                - name: store
                          store:
                        """))
                .hasSize(2)
                .last()
                .isEqualTo(
                        "f:7:9: error: wrong indentation: 'alert' belongs in 'nextService', but is in an entry of 'default' (indent it less)");
    }

    @Test
    void aMicroserviceInAnotherOneIsOneError() {
        assertThat(faults("""
                        microservices:
                          reader:
                            nextService: {default: [{name: output}]}
                            output:
                              always: yes
                        """))
                .containsExactly(
                        "f:4:5: error: wrong indentation: 'output' belongs in 'microservices', but is in 'reader' (indent it less)");
    }

    @Test
    void aMicroserviceAfterAnEmptyMappingIsAnError() {
        assertThat(faults("microservices: {}\nreader:\n  always: yes\n"))
                .singleElement()
                .asString()
                .startsWith("f:2:1: error: wrong indentation: 'reader' belongs in 'microservices'");
    }

    @Test
    void aSyntaxErrorNamesTheLineThatHasMovedAndNotTheNextOne() {
        assertThat(faults("""
                        microservices:
                          reader:
                            startup: yes
                          always: yes
                            scale: 2
                        """))
                .containsExactly(
                        "f:4:3: error: wrong indentation: this line begins with 2 spaces (the expected indentation is 4)");
    }

    @Test
    void anArgumentThatJoinsTheOneBeforeIsAnError() {
        assertThat(faults("microservices:\n  a:\n    command:\n      - python3\n        - main.py\n"))
                .singleElement()
                .asString()
                .startsWith("f:5:9: error: wrong indentation");
    }

    @Test
    void variableNamedLikeAMicroserviceKeyIsReportedOnlyIfItLooksMisplaced() {
        String env = "microservices:\n  a:\n    env:\n";
        // "interval" is also a key of a microservice. It is an error after upper-case names, and otherwise a warning.
        assertThat(faults(env + "      LEVEL: debug\n      interval: 100\n"))
                .singleElement()
                .asString()
                .contains("error: wrong indentation", "put quotes around the key");
        assertThat(faults(env + "      level: debug\n      interval: 100\n"))
                .singleElement()
                .asString()
                .contains("warning: check the indentation");
        // Not reported: a quoted name, a value that does not fit the key "order", and the first variable.
        assertThat(faults(env + "      LEVEL: debug\n      'interval': 100\n")).isEmpty();
        assertThat(faults(env + "      LEVEL: debug\n      order: newest first\n"))
                .isEmpty();
        assertThat(faults(env + "      interval: 100\n      LEVEL: debug\n")).isEmpty();
    }

    /** Every name after "reader" is also a key of services.yml. */
    @Test
    void aMicroserviceMayHaveTheNameOfAKey() {
        assertThat(faults("""
                        microservices:
                          reader:
                            always: yes
                          order:
                            always: yes
                          network:
                          resources:
                            command: [./run]
                          env:
                            scale: 2
                          devices:
                            env:
                              LEVEL: debug
                        """)).isEmpty();
    }

    /** Seven keys are unknown at their level: five in "reader", and the last two at the top. */
    @Test
    void keysOfOtherToolsStayWarnings() {
        assertThat(faults("""
                        microservices:
                          reader:
                            debug: yes
                            env:
                              LEVEL: debug
                            container_name: reader
                            securityContext:
                              privileged: true
                            ports:
                              - {name: web, port: 80}
                            name: reader
                            description:
                        x-defaults:
                          always: yes
                        volumes:
                          data:
                        """)).hasSize(7).allMatch(fault -> fault.contains("unknown key"));
    }

    private static List<String> faults(String text) {
        return parse(text).faults().stream().map(Fault::toString).toList();
    }

    /**
     * Returns copies of the file in which line {@code first} has moved right or left by one level, with and without its
     * nested lines. Only a line that starts with a key or a list item is moved.
     */
    private static List<List<String>> shifts(List<String> lines, int first) {
        List<List<String>> shifts = new ArrayList<>();
        int end = first + 1;
        while (end < lines.size() && indent(lines.get(end)) > indent(lines.get(first))) {
            end++;
        }
        if (lines.get(first).matches(" *(- |[\\w.\"'<-]+:).*")) {
            for (int to : end == first + 1 ? List.of(end) : List.of(first + 1, end)) {
                for (int by : indent(lines.get(first)) < LEVEL ? List.of(LEVEL) : List.of(LEVEL, -LEVEL)) {
                    List<String> shifted = new ArrayList<>(lines);
                    for (int i = first; i < to; i++) {
                        shifted.set(
                                i,
                                " ".repeat(indent(lines.get(i)) + by)
                                        + lines.get(i).stripLeading());
                    }
                    shifts.add(shifted);
                }
            }
        }
        return shifts;
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static ParsedServices parse(String text) {
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "f");
    }
}
