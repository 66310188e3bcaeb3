package io.aion.services.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which microservices must adopt an edit of services.yml together: a changed rule (a built-in computing step),
 * and a changed program that gets its outputs directly or through other rules.
 */
class CoupledChangesTest {

    /** Two rules in a row feed two programs in a row. The rule {@code apart} has no receiver. */
    private static final String FILE = """
            microservices:
              first: {readyMade: {compute: {where: n > %d}}, nextService: {default: [{name: second}]}}
              second: {readyMade: {compute: {where: n > %d}}, nextService: {default: [{name: near}]}}
              near: {env: {N: "%d"}, nextService: {default: [{name: far}]}}
              far: {env: {N: "%d"}}
              apart: {readyMade: {compute: {where: n > %d}}}
            """;

    @ParameterizedTest(name = "an edit of {0} couples {1} with {2}")
    @CsvSource(delimiter = '|', textBlock = """
            second near             | [second]        | [near]
            first near              | [first]         | [near]
            first second near apart | [first, second] | [near]
            first second            | []              | []
            near far                | []              | []
            second far              | []              | []
            apart near              | []              | []
            """)
    void couplesOnlyAChangedRuleAndAChangedProgramThatGetsItsOutputs(String edited, String rules, String programs) {
        CoupledChanges coupled = CoupledChanges.between(file(""), file(edited));

        assertThat(coupled.rules()).hasToString(rules);
        assertThat(coupled.programs()).hasToString(programs);
    }

    /** Returns the file with a changed setting in each microservice that {@code edited} names. */
    private static ServicesFile file(String edited) {
        Object[] settings = Stream.of("first", "second", "near", "far", "apart")
                .map(name -> edited.contains(name) ? 1 : 0)
                .toArray();
        return ServicesParser.parse(FILE.formatted(settings).getBytes(UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }
}
