package io.aion.avis.picks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StandardStream;
import io.aion.services.Fault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests the parser of {@code avis-rules.yml}, whose rules select important log lines (picks). A fault is an error or
 * warning in that file.
 */
class PickRulesFileTest {

    private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

    private static PickRulesFile.ParseResult parse(String text) {
        return PickRulesFile.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether a rule with the given YAML fields matches a log line with this level and text. */
    private static boolean ruleMatches(String rule, LineLevel level, String text) {
        PickRulesFile.ParseResult parsed = parse("rules:\n  - {name: a, " + rule + "}");
        assertThat(parsed.faults()).isEmpty();
        return parsed.rules()
                .orElseThrow()
                .getFirst()
                .matches(new LogLine("reader", 1, StandardStream.ANY, level, 0, text));
    }

    @Test
    void warnsOfARuleKeyIndentedUnderField() {
        String field = "rules:\n  - name: a\n    field:\n";
        assertThat(parse(field + "      status: 5..\n      severity: error\n").faults())
                .singleElement()
                .asString()
                .contains(":5:7: warning: check the indentation: 'severity' may belong in an entry of 'rules'");
        // As the first key, "severity" is taken as the name of a field in the log line.
        assertThat(parse(field + "      severity: error\n").faults()).isEmpty();
    }

    @Test
    void allConditionsOfARuleMustMatch() {
        assertThat(ruleMatches("pattern: 'no label (for|in) [0-9]+ s'", LineLevel.NONE, "no label for 5 s"))
                .isTrue();
        // The pattern matches, but the level is too low.
        assertThat(ruleMatches("pattern: '(?i)NO LABEL', level: warning", LineLevel.INFO, "no label"))
                .isFalse();
        assertThat(ruleMatches(
                        "field: {status: 5.., path: /api.*}",
                        LineLevel.NONE,
                        "{\"status\": 503, \"path\": \"/api/x\"}"))
                .isTrue();
        // "5.." is a regular expression, which must match the field's whole value.
        assertThat(ruleMatches("field: {status: 5..}", LineLevel.NONE, "path=/a status=5030"))
                .isFalse();
        assertThat(ruleMatches("field: {status: 5..}", LineLevel.NONE, "path=/a status=503"))
                .isTrue();
    }

    @Test
    void reportsEveryErrorWithItsLineAndAHint() {
        // The errors by line: 2 no name, 4 unclosed group, 5 no filter, 6 misspelt key, 9 no time unit, 11 silence
        // without "from", 14 pattern too large, 15 duplicate name, 18 webhook for suppressed lines, 20 misspelt level,
        // 21 token without webhook, 23 lookahead, 24 and 27 credentials in the URL.
        PickRulesFile.ParseResult parsed = parse("""
            rules:
              - pattern: a
              - name: b
                pattern: '(a'
              - name: c
                patern: a
              - name: d
                pattern: a
                times: 1 in 5
              - name: e
                silence: 5m
                level: error
              - name: f
                pattern: '(a{100}){1000}'
              - name: f
                from: g
                severity: none
                webhook: https://example.com/x
              - name: h
                level: eror
                token: abc
              - name: i
                pattern: '(?=a)'
                webhook: https://me:secret@example.com/x
              - name: j
                from: k
                webhook: https://example.com/services/T01/B02/a8Xk29sLq0PzR71mVb4c
            """);
        assertThat(parsed.rules()).isEmpty();
        assertThat(parsed.faults())
                .extracting(Fault::line)
                .containsExactly(2, 4, 5, 6, 9, 11, 14, 15, 18, 20, 21, 23, 24, 27);
        assertThat(parsed.faults()).extracting(Fault::hint).doesNotContain("");
        // Error messages must not reveal the credentials in a webhook URL.
        assertThat(parsed.faults().toString()).doesNotContain("me:secret", "a8Xk29sLq0PzR71mVb4c");
    }

    @Test
    void anEmptyFileHasNoRules() {
        assertThat(parse("").rules().orElseThrow()).isEmpty();
        assertThat(parse("rules:\n").rules().orElseThrow()).isEmpty();
    }

    /** With java.util.regex, backtracking would make this match run almost forever. */
    @Test
    void pathologicalPatternMatchesQuickly() {
        long startNanos = System.nanoTime();
        assertThat(ruleMatches("pattern: '(a*)*b'", LineLevel.NONE, "a".repeat(30_000)))
                .isFalse();
        assertThat(System.nanoTime() - startNanos).isLessThan(5_000_000_000L);
    }

    @Test
    void examplesInTheManualAreValid() throws IOException {
        List<String> examples = YAML.matcher(Files.readString(Path.of("..", "docs", "operating", "picks.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(examples).isNotEmpty();
        examples.forEach(
                example -> assertThat(parse(example).faults()).as(example).isEmpty());
    }
}
