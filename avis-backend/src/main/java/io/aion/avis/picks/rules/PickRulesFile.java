package io.aion.avis.picks.rules;

import static io.aion.services.shape.FieldValues.groups;
import static io.aion.services.shape.FieldValues.has;
import static io.aion.services.shape.FieldValues.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.picks.groups.PickSeverity;
import io.aion.services.Fault;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Secrets;
import io.aion.services.shape.ConfigFileParser;
import io.aion.services.shape.Key;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Text;
import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses and validates {@code avis-rules.yml}, whose rules select important log lines (picks). */
public final class PickRulesFile {

    public static final String FILE_NAME = "avis-rules.yml";

    /** More rules than this would be hard to maintain. */
    private static final int MAX_RULES = 50;

    private static final int MAX_FIELDS = 20;
    private static final int MAX_PATTERN_LENGTH = 300;
    /**
     * The maximum compiled size of a pattern. It is normally about the pattern's length, but {@code (a{100}){10}}
     * multiplies it.
     */
    private static final int MAX_COMPILED_SIZE = 2_000;

    /** A part of a URL that has at least this length may be a generated access token. */
    private static final int MIN_TOKEN_LENGTH = 20;

    private static final String SUPPRESSING_SEVERITY = "none";

    /**
     * The format of a name. Each {@code TextRule} takes a pattern, a maximum length, and a description and an example
     * for error messages.
     */
    private static final Text NAME_FORMAT =
            new Text(TextRule.of("[^\\u0000-\\u001F]*[^\\u0000-\\u0020]", 60, "a name", "no label"));

    private static final Text REASON_FORMAT =
            new Text(TextRule.of("[^\\u0000]+", 200, "a text", "the reader needs a restart"));
    private static final Text PATTERN_FORMAT = new Text(
            TextRule.of("[^\\u0000]+", MAX_PATTERN_LENGTH, "a regular expression", "'no label (for|in) [0-9]+ s'"));
    private static final Text TIMES_FORMAT = new Text(TextRule.of(
            "([2-9]|[1-9][0-9]{1,2}) in " + TimeSpans.FORMAT.pattern(),
            40,
            "a line count and a time window",
            "10 in 5m"));
    private static final Text SERVICE_FORMAT = new Text(
            TextRule.of("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?", 59, "the name of a microservice", "alarm"));

    private static final String SECRET_REF_REGEX = "\\$\\{secret:[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}}";
    private static final Text WEBHOOK_FORMAT = new Text(TextRule.of(
                    "https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/([A-Za-z0-9._~!$&'()*+,;=:@%/?-]|" + SECRET_REF_REGEX
                            + ")*)?",
                    1_000,
                    "the address of a webhook",
                    "https://example.com/hooks/${secret:hook}")
            .withReason(PickRulesFile::credentialsError));
    private static final Text TOKEN_FORMAT = new Text(
            TextRule.of(SECRET_REF_REGEX, 120, "the name of a secret", "'${secret:hook}'")
                    .withReason(
                            text ->
                                    "is a secret and must not be in this file. Store the value in the file AION_HOME/secrets/hook, and write '${secret:hook}' here"));

    /**
     * The keys of a rule. {@code Key.of} takes the name, the format, the default and a description. Any further
     * arguments are names that users may type by mistake. For those, the error message suggests this key. The final
     * {@code true} makes an unknown key an error.
     */
    private static final Group RULE_SCHEMA = new Group(
            "a rule",
            List.of(
                    Key.of(
                            "name",
                            NAME_FORMAT,
                            "required",
                            "rule name, shown with each matching log line",
                            "id",
                            "title"),
                    Key.of("from", NAME_FORMAT, "all", "microservice whose lines the rule checks"),
                    Key.of(
                            "level",
                            new Choice(List.of("debug", "info", "warning", "error")),
                            "any",
                            "minimum log level that a line must have"),
                    Key.of(
                            "pattern",
                            PATTERN_FORMAT,
                            "any",
                            "regular expression that must match part of the log line",
                            "regex",
                            "match",
                            "text"),
                    Key.of(
                            "field",
                            new MapOf(
                                    TextRule.of("[^\\u0000-\\u0020\"=]+", 100, "the name of a field", "status"),
                                    PATTERN_FORMAT,
                                    MAX_FIELDS,
                                    "status: 5.."),
                            "any",
                            "values that fields of the line must have",
                            "fields"),
                    Key.of(
                            "times",
                            TIMES_FORMAT,
                            "each line",
                            "triggers the rule when this many lines match within a time window",
                            "count"),
                    Key.of(
                            "silence",
                            new Text(TimeSpans.FORMAT),
                            "none",
                            "triggers the rule if no log line matches for this long",
                            "quiet",
                            "missing"),
                    Key.of(
                            "severity",
                            new Choice(List.of("error", "warning", "notice", SUPPRESSING_SEVERITY)),
                            "warning",
                            "severity reported when the rule triggers"),
                    Key.of(
                            "reason",
                            REASON_FORMAT,
                            "the name",
                            "your explanation of why a matching log line is important",
                            "message",
                            "description"),
                    Key.of("webhook", WEBHOOK_FORMAT, "none", "URL to notify when the rule triggers", "url"),
                    Key.of("token", TOKEN_FORMAT, "none", "secret for the webhook"),
                    Key.of(
                            "service",
                            SERVICE_FORMAT,
                            "none",
                            "microservice that receives a kanban when the rule triggers",
                            "microservice")),
            true);

    private static final Group FILE_SCHEMA = new Group(
            "the file",
            List.of(Key.of(
                    "rules",
                    new ListOf(RULE_SCHEMA, MAX_RULES, "- {name: no label, pattern: no label}"),
                    "none",
                    "rules that mark log lines as important",
                    "rule")),
            true);

    private PickRulesFile() {}

    /**
     * The result of parsing.
     *
     * @param rules the rules, or empty if there is an error
     */
    public record ParseResult(Optional<List<PickRule>> rules, List<Fault> faults) {}

    /** Parses the file's content. */
    public static ParseResult parse(byte[] content) {
        ConfigFileParser.Result result =
                ConfigFileParser.parse(content, FILE_NAME, FILE_SCHEMA, PickRulesFile::validate);
        return new ParseResult(
                result.fields()
                        .map(file -> groups(file, "rules").stream()
                                .map(PickRulesFile::toRule)
                                .toList()),
                result.faults());
    }

    /** Returns an error for a URL with credentials before its host, and otherwise an empty string. */
    private static String credentialsError(String text) {
        return text.contains("@") && text.indexOf('@') < (text + "/").indexOf('/', "https://".length())
                ? "contains a password. Store the password in AION_HOME/secrets, and refer to it with the key 'token'"
                : "";
    }

    private static void validate(Fields file, Faults faults) {
        Set<String> names = new HashSet<>();
        for (Fields rule : groups(file, "rules")) {
            if (!has(rule, "name")) {
                faults.error(
                        rule.position(), "the rule has no 'name'", "add a name; AION shows it with each matching line");
            }
            text(rule, "name")
                    .filter(name -> !names.add(name))
                    .ifPresent(name -> faults.error(
                            positionOf(rule, "name"),
                            "another rule is already named '" + name + "'",
                            "give each rule a unique name"));
            text(rule, "pattern").ifPresent(pattern -> checkPattern(pattern, positionOf(rule, "pattern"), faults));
            fieldPatterns(rule).forEach((name, pattern) -> checkPattern(pattern, positionOf(rule, "field"), faults));
            checkKeyCombinations(rule, faults);
        }
    }

    /** Returns whether a webhook address seems to contain a secret. Many providers put an access token into the URL. */
    private static boolean hasSecret(String address) {
        String pathAndQuery = address.replaceAll(SECRET_REF_REGEX, "").replaceFirst("https?://[^/]*", "");
        return Secrets.containsSecret("webhook", pathAndQuery)
                || Arrays.stream(pathAndQuery.split("[/?&=]"))
                        .anyMatch(part -> part.length() >= MIN_TOKEN_LENGTH
                                && part.matches(".*[0-9].*")
                                && part.matches(".*[A-Za-z].*"));
    }

    private static void checkKeyCombinations(Fields rule, Faults faults) {
        if (List.of("from", "level", "pattern", "field").stream().noneMatch(key -> has(rule, key))) {
            faults.error(
                    rule.position(),
                    "the rule does not specify which lines it matches",
                    "add one of the keys 'pattern', 'field', 'level' or 'from'");
        }
        if (has(rule, "silence") && !has(rule, "from")) {
            faults.error(
                    positionOf(rule, "silence"),
                    "'silence' needs 'from'",
                    "set 'from' to the microservice that is expected to log the lines");
        }
        if (has(rule, "silence") && has(rule, "times")) {
            faults.error(
                    positionOf(rule, "silence"),
                    "the rule has both 'times' and 'silence'",
                    "split the rule into two rules");
        }
        text(rule, "webhook")
                .filter(PickRulesFile::hasSecret)
                .ifPresent(address -> faults.error(
                        positionOf(rule, "webhook"),
                        "the webhook URL seems to contain a secret",
                        "store the secret in AION_HOME/secrets/hook, and replace it with ${secret:hook} in the URL"));
        if (text(rule, "token").isPresent() && !has(rule, "webhook")) {
            faults.error(positionOf(rule, "token"), "the rule has a 'token' but no 'webhook'", "add webhook");
        }
        if (text(rule, "severity").filter(SUPPRESSING_SEVERITY::equals).isPresent()) {
            for (String key : List.of("times", "silence", "webhook", "service")) {
                if (has(rule, key)) {
                    faults.error(
                            positionOf(rule, key),
                            "a rule with 'severity: none' reports no lines, so '" + key + "' has no effect",
                            "remove one of the two keys");
                }
            }
        }
    }

    private static void checkPattern(String pattern, FilePosition position, Faults faults) {
        try {
            if (Pattern.compile(pattern).programSize() > MAX_COMPILED_SIZE) {
                faults.error(
                        position,
                        "the regular expression has too many repetitions",
                        "use smaller repeat counts in {n,m}");
            }
        } catch (PatternSyntaxException e) {
            faults.error(
                    position,
                    "the regular expression is invalid: " + e.getDescription() + " '" + e.getPattern() + "'",
                    "AION uses the syntax of RE2, which has no backreferences and no lookahead");
        }
    }

    private static FilePosition positionOf(Fields rule, String key) {
        Field field = rule.fields().get(key);
        return field == null ? rule.position() : field.keyPosition();
    }

    private static Map<String, String> fieldPatterns(Fields rule) {
        Map<String, String> patterns = new LinkedHashMap<>();
        if (rule.fields().get("field") instanceof Field field && field.value() instanceof Fields mapping) {
            mapping.fields()
                    .keySet()
                    .forEach(name -> text(mapping, name).ifPresent(value -> patterns.put(name, value)));
        }
        return patterns;
    }

    private static PickRule toRule(Fields fields) {
        Map<String, Pattern> patterns = new LinkedHashMap<>();
        fieldPatterns(fields).forEach((name, pattern) -> patterns.put(name, Pattern.compile(pattern)));
        String name = text(fields, "name").orElse("");
        // Splits "10 in 5m" into the count and the window. By default, a single line causes a pick.
        String[] countAndWindow = text(fields, "times").orElse("1 in 1s").split(" in ", 2);
        String severity = text(fields, "severity").orElse(PickSeverity.WARNING.apiName());
        return new PickRule(
                name,
                fields.position().line(),
                text(fields, "from").orElse(""),
                text(fields, "level").flatMap(LineLevel::fromApiName).orElse(LineLevel.NONE),
                text(fields, "pattern").map(Pattern::compile),
                patterns,
                Integer.parseInt(countAndWindow[0]),
                TimeSpans.parse(countAndWindow[1]).toMillis(),
                text(fields, "silence")
                        .map(TimeSpans::parse)
                        .map(Duration::toMillis)
                        .orElse(0L),
                severity.equals(SUPPRESSING_SEVERITY)
                        ? Optional.empty()
                        : Optional.of(PickSeverity.valueOf(severity.toUpperCase(Locale.ROOT))),
                text(fields, "reason").orElse(name),
                new PickRule.Target(
                        text(fields, "webhook").orElse(""),
                        text(fields, "token").orElse(""),
                        text(fields, "service").orElse("")));
    }
}
