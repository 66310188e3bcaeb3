package io.aion.sweeper.rules;

import static io.aion.services.shape.FieldValues.flag;
import static io.aion.services.shape.FieldValues.groups;
import static io.aion.services.shape.FieldValues.has;
import static io.aion.services.shape.FieldValues.integer;
import static io.aion.services.shape.FieldValues.text;

import io.aion.services.Amounts;
import io.aion.services.Fault;
import io.aion.services.Faults;
import io.aion.services.shape.ConfigFileParser;
import io.aion.services.shape.Key;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.Shape;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.text.TextRule;
import io.aion.text.TimeSpans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Parses and validates {@code data-sweeper.yml}, whose rules say which files to delete and when. {@link OriginalKeys}
 * handles the keys inherited from aion-core, the original AION.
 */
public final class RulesFile {

    /** The file name. */
    public static final String NAME = "data-sweeper.yml";

    /** Limits memory, because a rule with a count or size limit needs 400 KiB during a sweep. */
    private static final int MAX_RULES = 50;

    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(10);

    /** Accepts {@code Data} and paths below it, without {@code .} or {@code ..} segments. */
    private static final TextRule FOLDER = TextRule.of(
                    "Data(/(?!\\.\\.?(/|$))[^/\\u0000]+)*/?", 1_024, "a folder in Data", "Data/camera_1/video")
            .withReason(
                    text -> text.startsWith("/") ? "must not start with '/': the folder is relative to AION_HOME" : "");

    private static final TextRule SERVICE_NAME =
            TextRule.of("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?", 59, "the name of a microservice", "camera");
    private static final TextRule FILE_PATTERN = TextRule.of("[^/\\u0000]+", 255, "a file name pattern", "'*.jpg'")
            .withReason(text -> text.contains("/") ? "must not contain '/': put the folder in the key 'folder'" : "");

    /** The keys that define when files are deleted. */
    private static final List<String> LIMIT_KEYS = List.of("olderThan", "unusedFor", "maxFiles", "maxSize", "whenFull");

    /** The keys that conflict with {@code unusedFor}, because they order files by last write instead of last use. */
    private static final List<String> WRITE_TIME_KEYS =
            List.of("olderThan", "maxFiles", "maxSize", "keepLast", "whenFull");

    /**
     * The keys that restrict which files a rule deletes. If one is present without a value, the rule becomes a dry run,
     * because the default could delete more than the user intended.
     */
    private static final List<String> NARROWING_KEYS = List.of("folder", "service", "pattern", "keepLast");

    private static final Text DURATION = new Text(TimeSpans.FORMAT);

    private static final WholeNumber FILE_COUNT = new WholeNumber(0, 1_000_000_000, "it is a number of files");

    /**
     * The keys of a rule. The arguments of {@code Key.of} are the name, format, default and description. Any further
     * arguments are wrong names that users may try; the error message then suggests the right key. The final
     * {@code true} makes an unknown key an error.
     */
    private static final Group RULE = new Group(
            "a rule",
            List.of(
                    Key.of(
                            "folder",
                            new Text(FOLDER),
                            "Data",
                            "folder whose files the rule applies to",
                            "path",
                            "dir",
                            "directory"),
                    Key.of(
                            "service",
                            new Text(SERVICE_NAME),
                            "none",
                            "microservice whose files the rule applies to",
                            "microservice"),
                    Key.of(
                            "pattern",
                            new Text(FILE_PATTERN),
                            "all",
                            "pattern that the file names must match",
                            "files",
                            "name",
                            "glob"),
                    Key.of("olderThan", DURATION, "none", "age at which a file is deleted", "maxAge", "age", "ttl"),
                    Key.of(
                            "unusedFor",
                            DURATION,
                            "none",
                            "deletes a file that has not been used for this long",
                            "notUsedFor",
                            "lastUsed"),
                    Key.of("maxFiles", FILE_COUNT, "none", "maximum number of files", "maxCount", "count"),
                    Key.of(
                            "maxSize",
                            new Text(Amounts.SIZE),
                            "none",
                            "maximum total size of the files",
                            "maxBytes",
                            "size"),
                    Key.of("keepLast", FILE_COUNT, "0", "number of newest files that are always kept", "keep"),
                    Key.of("whenFull", new Bool(), "no", "deletes the oldest files when the disk is full", "onFull"),
                    Key.of("every", DURATION, "10m", "pause between two runs of the rule", "schedule", "interval"),
                    Key.of(
                            "dryRun",
                            new Bool(),
                            "no",
                            "deletes nothing, and only lists the files in 'aionctl sweep plan'",
                            "dry")),
            true);

    private static final Text HOST =
            new Text(TextRule.of("[A-Za-z0-9]([A-Za-z0-9.:-]*[A-Za-z0-9])?", 253, "a host", "192.168.0.20"));
    private static final Text IDENTIFIER = new Text(TextRule.of("[^\\u0000-\\u0020/?&#]+", 64, "a name", "factory"));
    private static final Text SECRET_REFERENCE = new Text(TextRule.of(
                    "\\$\\{secret:[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}}",
                    120,
                    "the name of a secret",
                    "'${secret:factory}'")
            .withReason(
                    text -> "is a secret and must not be in this file. Store the value in AION_HOME/secrets/factory"));

    private static final Group DATABASE = new Group(
            "database",
            List.of(
                    Key.required("host", HOST, "add the database's address, such as 192.168.0.20"),
                    Key.of("port", new WholeNumber(1, 65_535, "it is a port"), "3306", "the database's port"),
                    Key.required("name", IDENTIFIER, "add the name of the database", "database", "schema"),
                    Key.required("user", IDENTIFIER, "add the name of the database user", "username"),
                    Key.required(
                            "password",
                            SECRET_REFERENCE,
                            "set it to '${secret:factory}', and write the password to the file AION_HOME/secrets/factory"),
                    Key.of(
                            "publicKey",
                            SECRET_REFERENCE,
                            "none",
                            "public RSA key of a MySQL server",
                            "serverPublicKey")),
            true);

    private static Group schema(Shape scheduleShape) {
        List<Key> keys = new ArrayList<>(List.of(
                Key.of(
                        "rules",
                        new ListOf(RULE, MAX_RULES, "- {folder: Data/camera_1, olderThan: 7d}"),
                        "none",
                        "the rules for deleting files",
                        "rule"),
                Key.of(
                        "database",
                        DATABASE,
                        "none",
                        "a MySQL or MariaDB database whose tables list files to keep",
                        "mysql")));
        keys.addAll(OriginalKeys.keys(scheduleShape));
        return new Group("the file", keys, true);
    }

    private RulesFile() {}

    /**
     * The result of parsing.
     *
     * @param rules the rules; empty if the file has an error
     * @param database the database whose tables list files to keep
     */
    public record ParseResult(
            Optional<List<SweepRule>> rules, Optional<DatabaseSettings> database, List<Fault> faults) {}

    /**
     * Parses the file's content.
     *
     * @param minAge age below which no file is deleted
     */
    public static ParseResult parse(byte[] content, Duration minAge) {
        ConfigFileParser.Result result = ConfigFileParser.parse(
                content, NAME, schema(OriginalKeys.detectScheduleShape(content)), RulesFile::check);
        return new ParseResult(
                result.fields().map(file -> parseRules(file, minAge)),
                result.fields().flatMap(RulesFile::parseDatabase),
                result.faults());
    }

    private static List<SweepRule> parseRules(Fields file, Duration minAge) {
        List<SweepRule> rules = new ArrayList<>(OriginalKeys.exclusionRules(file));
        groups(file, "rules").forEach(fields -> rules.add(parseRule(fields, minAge)));
        rules.addAll(OriginalKeys.targetRules(file, minAge));
        return List.copyOf(rules);
    }

    private static Optional<DatabaseSettings> parseDatabase(Fields file) {
        return groups(file, "database").stream()
                .findFirst()
                .map(fields -> new DatabaseSettings(
                        text(fields, "host").orElse(""),
                        (int) integer(fields, "port", 3_306),
                        text(fields, "name").orElse(""),
                        text(fields, "user").orElse(""),
                        secretName(fields, "password"),
                        secretName(fields, "publicKey")));
    }

    private static String secretName(Fields fields, String key) {
        return text(fields, key).orElse("").replaceAll("^\\$\\{secret:|}$", "");
    }

    private static void check(Fields file, Faults faults) {
        OriginalKeys.check(file, faults);
        for (Fields rule : groups(file, "rules")) {
            // A key without a value is only a warning. Earlier releases accepted such keys, and an error would disable
            // the whole file, including its entries that protect data.
            rule.emptyKeys()
                    .forEach((key, position) -> faults.warning(
                            position,
                            "'" + key + "' has no value"
                                    + (NARROWING_KEYS.contains(key) ? ", so this rule deletes nothing" : ""),
                            "set a value, or remove the key"));
            if (has(rule, "folder") && has(rule, "service")) {
                faults.error(
                        rule.position(), "the rule has both 'folder' and 'service'", "split the rule into two rules");
            }
            List<String> conflicts =
                    WRITE_TIME_KEYS.stream().filter(key -> has(rule, key)).toList();
            if (has(rule, "unusedFor") && !conflicts.isEmpty()) {
                faults.error(
                        rule.position(),
                        "the rule has both 'unusedFor' and '" + String.join("', '", conflicts) + "'",
                        "move 'unusedFor' to a separate rule. 'unusedFor' is measured from the time a file was last used, but the other limits use the time it was last modified");
            }
            if (!has(rule, "folder") && !has(rule, "service") && !has(rule, "pattern")) {
                faults.error(
                        rule.position(),
                        "the rule does not specify which files it matches",
                        "add folder, service or pattern");
            }
            if (LIMIT_KEYS.stream().noneMatch(key -> has(rule, key))) {
                faults.error(
                        rule.position(),
                        "the rule does not say when to delete its files",
                        "add olderThan, unusedFor, maxFiles, maxSize or whenFull");
            }
        }
    }

    private static SweepRule parseRule(Fields fields, Duration minAge) {
        String folder = text(fields, "folder").orElse(RuleScope.DATA);
        Optional<String> service = text(fields, "service");
        RuleScope scope = service.<RuleScope>map(RuleScope.Service::new)
                .orElseGet(() -> new RuleScope.Folder(folder.replaceFirst("/$", "")));
        NamePattern pattern = text(fields, "pattern").map(NamePattern::of).orElse(NamePattern.ALL);
        String scopeLabel = service.map(name -> "service " + name).orElse(folder);
        // AION does not record uses of a file during a grace period after the file is written. Add that period to the
        // limit, so that no file is deleted too early.
        long unusedForMillis = parseLimit(fields, "unusedFor", text -> parseMillis(text) + SweepRule.USE_GRACE_MILLIS);
        return new SweepRule(
                "line " + fields.position().line() + ": " + scopeLabel
                        + (pattern.matchesAll() ? "" : " " + pattern.text()),
                scope,
                pattern,
                new SweepRule.Limits(
                        has(fields, "unusedFor")
                                ? unusedForMillis
                                : parseLimit(fields, "olderThan", RulesFile::parseMillis),
                        integer(fields, "maxFiles", SweepRule.NO_LIMIT),
                        parseLimit(fields, "maxSize", Amounts::toBytes),
                        integer(fields, "keepLast", 0),
                        has(fields, "unusedFor")),
                minAge,
                flag(fields, "whenFull"),
                new SweepSchedule.FixedDelay(
                        text(fields, "every").map(TimeSpans::parse).orElse(DEFAULT_INTERVAL)),
                flag(fields, "dryRun") || NARROWING_KEYS.stream().anyMatch(fields.emptyKeys()::containsKey));
    }

    private static long parseMillis(String time) {
        return TimeSpans.parse(time).toMillis();
    }

    private static long parseLimit(Fields fields, String key, ToLongFunction<String> parser) {
        return text(fields, key).map(parser::applyAsLong).orElse(SweepRule.NO_LIMIT);
    }
}
