package io.aion.sweeper.rules;

import static io.aion.services.shape.FieldValues.integer;
import static io.aion.services.shape.FieldValues.list;
import static io.aion.services.shape.FieldValues.text;

import io.aion.services.Faults;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.Key;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.Shape;
import io.aion.services.shape.Shape.Choice;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.yaml.TextEncoding;
import io.aion.text.TextRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the keys of {@code data-sweeper.yml} that come from aion-core, the original AION, and converts them to
 * rules.
 *
 * <p>A sweep deletes old files. A target (an entry of {@code sweepTargets}) says which files to delete at which age. An
 * exclusion (an entry of {@code ignoreMicroservices}) protects files. {@code sweepSettings} schedules the sweeps at an
 * interval, or at a time of day ("alarm").
 */
final class OriginalKeys {

    private static final String TARGETS_KEY = "sweepTargets";
    private static final String EXCLUSIONS_KEY = "ignoreMicroservices";
    private static final String SCHEDULE_KEY = "sweepSettings";
    /** Accepts both aion-core's misspelling and the correct spelling. */
    private static final List<String> SUFFIX_KEYS = List.of("fileExtention", "fileExtension");

    private static final int MAX_ITEMS = 100;
    private static final long MAX_MILLIS = Duration.ofDays(36_500).toMillis();
    private static final long DEFAULT_INTERVAL_MILLIS = 600_000;
    private static final LocalTime MIDNIGHT = LocalTime.MIDNIGHT;

    // The formats of the values. The arguments of a TextRule are a regular expression, a maximum length, a description
    // and an example.
    private static final Text NAME = new Text(TextRule.of("[^\\u0000]+", 255, "a name", "image"));
    private static final Text SUFFIX = new Text(TextRule.of("[^/*?\\u0000]+", 255, "the end of a file's name", "jpg")
            .withReason(text -> text.matches(".*[*?].*")
                    ? "must be a plain file name suffix, without the wildcards '*' and '?'"
                    : ""));
    private static final Text MICROSERVICE = new Text(TextRule.of(
                    "[^/\\u0000][^\\u0000]*", 255, "the name of a microservice", "camera")
            .withReason(text ->
                    text.startsWith("/") ? "must be a microservice name, not a path that starts with '/'" : ""));
    private static final Text TIME_OF_DAY = new Text(TextRule.of(
            "([01]?[0-9]|2[0-3]):[0-5]?[0-9]:[0-5]?[0-9]",
            8,
            "a time of day in hours, minutes and seconds",
            "'02:30:00'"));

    // The groups of keys. The final argument, true, makes an unknown key an error.
    private static final Group TARGET = new Group(
            "an entry of " + TARGETS_KEY,
            List.of(
                    Key.required("name", NAME, "add a name for these files, such as image"),
                    suffixes(SUFFIX_KEYS.getFirst()),
                    suffixes(SUFFIX_KEYS.getLast()),
                    Key.required(
                            "interval",
                            milliseconds(0),
                            "add the age in milliseconds at which these files are deleted")),
            true);

    private static final Group EXCLUSION = new Group(
            "an entry of " + EXCLUSIONS_KEY,
            List.of(
                    Key.of("microservice", MICROSERVICE, "all", "microservice to protect", "name", "service"),
                    suffixes(SUFFIX_KEYS.getFirst()),
                    suffixes(SUFFIX_KEYS.getLast()),
                    Key.of(
                            "fileName",
                            new ListOf(SUFFIX, MAX_ITEMS, "['a.jpg']"),
                            "all",
                            "files to keep",
                            "fileNames")),
            true);

    private static final Group SCHEDULE = new Group(
            SCHEDULE_KEY,
            List.of(
                    Key.of(
                            "sweepStartType",
                            new Choice(List.of("alarm", "interval")),
                            "alarm",
                            "trigger for file cleanups"),
                    Key.of("sweepCheckInterval", milliseconds(1), "600000", "pause between two file cleanups"),
                    Key.of("sweepCheckAlarm", TIME_OF_DAY, "00:00:00", "time of the daily file cleanup")),
            true);

    private static final ListOf SCHEDULE_LIST =
            new ListOf(SCHEDULE, 1, "- {sweepStartType: alarm, sweepCheckAlarm: '02:30:00'}");
    private static final Pattern SCHEDULE_KEY_LINE = Pattern.compile("(?m)^[^#\\n]*\\b" + SCHEDULE_KEY + "[\"']?\\s*:");

    private OriginalKeys() {}

    private static WholeNumber milliseconds(long min) {
        return new WholeNumber(min, MAX_MILLIS, "it is in milliseconds", 1);
    }

    private static Key suffixes(String keyName) {
        return Key.of(
                keyName,
                new ListOf(SUFFIX, MAX_ITEMS, "[jpg, png]"),
                "none",
                "file name suffixes to match",
                "extension");
    }

    /**
     * Returns the shape that {@code sweepSettings} has in this file: a list or a mapping. aion-core reads a list with
     * one entry, but its manual shows a mapping.
     */
    static Shape detectScheduleShape(byte[] content) {
        String text = new String(TextEncoding.toUtf8(content), StandardCharsets.UTF_8);
        Matcher key = SCHEDULE_KEY_LINE.matcher(text);
        // The value is a list if its first line, without comments, starts with '-' or '['.
        boolean isList = key.find()
                && text.substring(key.end())
                        .lines()
                        .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .findFirst()
                        .filter(line -> line.startsWith("-") || line.startsWith("["))
                        .isPresent();
        return isList ? SCHEDULE_LIST : SCHEDULE;
    }

    /**
     * Returns the definitions of the top-level keys.
     *
     * @param scheduleShape the shape of {@code sweepSettings} in this file
     */
    static List<Key> keys(Shape scheduleShape) {
        return List.of(
                Key.of(
                        TARGETS_KEY,
                        new ListOf(TARGET, MAX_ITEMS, "- {name: image, fileExtention: [jpg], interval: 600000}"),
                        "none",
                        "the files to delete, and their maximum age"),
                Key.of(
                        EXCLUSIONS_KEY,
                        new ListOf(EXCLUSION, MAX_ITEMS, "- {microservice: camera, fileExtention: [jpg]}"),
                        "none",
                        "the files that are never deleted"),
                Key.of(SCHEDULE_KEY, scheduleShape, "each day at midnight", "schedule of file cleanups"));
    }

    static void check(Fields file, Faults faults) {
        List<Fields> targets = FieldValues.groups(file, TARGETS_KEY);
        if (!targets.isEmpty()
                && !FieldValues.has(file, "database")
                && !file.invalidKeys().contains("database")) {
            faults.warning(
                    targets.getFirst().position(),
                    "this file uses '" + TARGETS_KEY
                            + "' from aion-core (AION's predecessor), but has no 'database' key. aion-core never deletes files that are listed in its MySQL database. Without 'database', AION can't read that list and may delete those files",
                    "add 'database' with the values of aion-core's MYSQL_* environment variables. If you have no such database, replace '"
                            + TARGETS_KEY + "' with 'rules'");
        }
        for (Fields target : targets) {
            if (suffixes(target).isEmpty() && SUFFIX_KEYS.stream().noneMatch(target.invalidKeys()::contains)) {
                faults.error(
                        target.position(),
                        "this entry of '" + TARGETS_KEY + "' does not specify which files to delete",
                        "add the file extensions, such as fileExtention: [jpg]");
            }
        }
    }

    /** Converts {@code ignoreMicroservices} to rules that protect files from all other rules. */
    static List<SweepRule> exclusionRules(Fields file) {
        return FieldValues.groups(file, EXCLUSIONS_KEY).stream()
                .flatMap(OriginalKeys::toExclusionRules)
                .toList();
    }

    private static Stream<SweepRule> toExclusionRules(Fields exclusion) {
        List<String> fileSuffixes = new ArrayList<>(suffixes(exclusion));
        fileSuffixes.addAll(list(exclusion, "fileName"));
        String service = text(exclusion, "microservice").orElse("");
        String ruleName = "line " + exclusion.position().line() + ": " + EXCLUSIONS_KEY
                + (service.isEmpty() ? "" : " " + service);
        NamePattern pattern = NamePattern.ofSuffixes("", fileSuffixes);
        if (service.isEmpty()) {
            return Stream.of(SweepRule.protecting(ruleName, new RuleScope.Folder(RuleScope.DATA), pattern));
        }
        // aion-core matches the value of 'microservice' anywhere in a file's path. The first rule covers a match within
        // the folder's path, and the second a match that ends in the file name.
        int fileNameStart = service.lastIndexOf('/') + 1;
        return Stream.of(
                SweepRule.protecting(ruleName, new RuleScope.PathContains(service), pattern),
                SweepRule.protecting(
                        ruleName,
                        new RuleScope.PathContains(service.substring(0, fileNameStart)),
                        NamePattern.ofSuffixes(service.substring(fileNameStart), fileSuffixes)));
    }

    /** Converts {@code sweepTargets} to deletion rules. */
    static List<SweepRule> targetRules(Fields file, Duration minAge) {
        SweepSchedule schedule = schedule(file);
        return FieldValues.groups(file, TARGETS_KEY).stream()
                .map(target -> new SweepRule(
                        "line " + target.position().line() + ": "
                                + text(target, "name").orElse(""),
                        new RuleScope.Folder(RuleScope.DATA),
                        NamePattern.ofSuffixes("", suffixes(target)),
                        // A target has only an age limit. It is never a dry run, and deletes nothing extra on a full
                        // disk.
                        new SweepRule.Limits(
                                integer(target, "interval", 0), SweepRule.NO_LIMIT, SweepRule.NO_LIMIT, 0, false),
                        minAge,
                        false,
                        schedule,
                        false))
                .toList();
    }

    private static List<String> suffixes(Fields fields) {
        return SUFFIX_KEYS.stream().flatMap(key -> list(fields, key).stream()).toList();
    }

    private static SweepSchedule schedule(Fields file) {
        List<Fields> settings = FieldValues.groups(file, SCHEDULE_KEY);
        if (settings.isEmpty()) {
            return new SweepSchedule.Daily(MIDNIGHT);
        }
        Fields fields = settings.getFirst();
        boolean hasInterval =
                FieldValues.has(fields, "sweepCheckInterval") && !FieldValues.has(fields, "sweepCheckAlarm");
        if (text(fields, "sweepStartType")
                .orElse(hasInterval ? "interval" : "alarm")
                .equals("interval")) {
            return new SweepSchedule.FixedDelay(
                    Duration.ofMillis(integer(fields, "sweepCheckInterval", DEFAULT_INTERVAL_MILLIS)));
        }
        return new SweepSchedule.Daily(
                text(fields, "sweepCheckAlarm").map(OriginalKeys::parseTime).orElse(MIDNIGHT));
    }

    private static LocalTime parseTime(String text) {
        String[] parts = text.split(":");
        return LocalTime.of(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }
}
