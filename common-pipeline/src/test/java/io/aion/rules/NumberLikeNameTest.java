package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warning about a number that JSONata reads as the name of a field, because its digits are not ASCII. */
class NumberLikeNameTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "１８０",
                "１８０．５",
                "１８０.５",
                "１80",
                "－５",
                "−5",
                "-５",
                "ー５",
                "١٨٠",
                "१८०",
                "`１` + １",
                "parts[mm > ５].mm"
            })
    void aNameOfDigitsIsReported(String number) {
        assertThat(new Expression("when", "bar > " + number).warnings())
                .isNotEmpty()
                .allSatisfy(warning -> assertThat(warning.message()).endsWith("not as a number"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1８0", "180．5", "180.５"})
    void aNumberThatOnlyStartsWithAsciiDigitsIsReportedToo(String number) {
        assertThat(RuleBench.parse("alarm: {when: bar > " + number + "}").faults())
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"180", "`１８０`", "`180`", "`１１`", "limits.\"１\"", "$number('１')", "温度１", "１号機", "ー"})
    void aQuotedOrOrdinaryNameIsNotReported(String operand) {
        assertThat(new Expression("when", "bar > " + operand).warnings()).isEmpty();
    }
}
