package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.ParsedItem.Field;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Leaf;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds settings that are valid by their schema but would make a connector fail at startup. */
final class ProtocolChecks {

    /** Matches a Mitsubishi input or output address with a non-octal digit, such as {@code X18}. */
    private static final Pattern NOT_OCTAL = Pattern.compile("[XY][0-7]*[89A-F].*");

    /** Matches the start of a named group in a regular expression. Group 1 is its name. */
    private static final Pattern NAMED_GROUP = Pattern.compile("(?<!\\\\)\\(\\?P?<([^=!>][^>]*)>");
    /** Matches a character class, escape, comment or backreference in a regular expression. */
    private static final Pattern REGEX_ATOM =
            Pattern.compile("\\[\\^?+]?+(?:\\\\.|[^]\\\\])*+]|\\\\.|\\(\\?(?:#|P=)[^)]*\\)", Pattern.DOTALL);

    /** Matches the escaped letters that Python rejects. */
    private static final Pattern UNKNOWN_ESCAPE = Pattern.compile("\\\\[ceghijklmopqyCE-MO-RTVXY]");
    /** Matches conditional groups and the flags a and x. Java can't check a pattern that has them. */
    private static final Pattern PYTHON_ONLY = Pattern.compile("\\(\\?(?:\\(|[imsu]*[ax])");

    private ProtocolChecks() {}

    static void check(String connector, Fields settings, Faults faults) {
        checkMachines(connector, settings, faults);
        switch (connector) {
            case "mitsubishi" -> checkOctalAddresses(settings, faults);
            case "lines" ->
                literalSetting(settings, "pattern").ifPresent(pattern -> checkPattern(pattern, settings, faults));
            case "s7" -> requireTagList("block", settings, faults);
            case "modbus" ->
                Stream.concat(Stream.of(settings), FieldValues.groups(settings, "units").stream())
                        .forEach(unit -> requireTagList("countsFrom", unit, faults));
            default -> {}
        }
    }

    private static void checkMachines(String connector, Fields settings, Faults faults) {
        Field machines = settings.fields().get("machines");
        if (machines == null) {
            return;
        }
        if (machines.value() instanceof Fields inlineMachines
                && inlineMachines.fields().isEmpty()
                && inlineMachines.invalidKeys().isEmpty()) {
            faults.errorIfNew(
                    machines.keyPosition(),
                    "'machines' has no entries",
                    "list the machines, or give the name of a CSV file");
        }
        // For modbus, 'machines' excludes 'host', 'serial' and 'units'. Its JSON Schema can't express that: the schema
        // can have only one 'not', which already forbids 'host' together with 'serial'.
        Stream.of("host", "serial", "units")
                .filter(key -> connector.equals("modbus") && FieldValues.has(settings, key))
                .forEach(key -> faults.errorIfNew(
                        machines.keyPosition(),
                        "'" + key + "' and 'machines' of modbus exclude each other",
                        "remove one"));
    }

    private static void checkOctalAddresses(Fields settings, Faults faults) {
        String series = FieldValues.text(settings, "series").orElse("");
        if (!Set.of("iQ-F", "FX5").contains(series)) {
            return;
        }
        Stream.of("read", "write")
                .flatMap(key -> FieldValues.group(settings, key).stream())
                .flatMap(addresses ->
                        addresses.fields().keySet().stream().flatMap(name -> literalSetting(addresses, name).stream()))
                .filter(address -> NOT_OCTAL.matcher(address.value().toString()).matches())
                .forEach(address -> faults.errorIfNew(
                        address.position(),
                        "the address " + address.value()
                                + " does not exist, because X and Y addresses are octal on the PLC series " + series,
                        "correct the address or 'series'"));
    }

    /**
     * Rejects the given key if {@code read} lists its addresses inline. The key applies only to a tag list, which is a
     * separate file of addresses.
     */
    private static void requireTagList(String key, Fields settings, Faults faults) {
        Field field = settings.fields().get(key);
        if (field != null && FieldValues.group(settings, "read").isPresent()) {
            faults.errorIfNew(
                    field.keyPosition(),
                    "'" + key + "' has no effect unless 'read' is the file name of a tag list",
                    "remove it");
        }
    }

    private static void checkPattern(Leaf pattern, Fields settings, Faults faults) {
        String text = pattern.value().toString();
        findSyntaxError(text)
                .ifPresent(syntaxError -> faults.errorIfNew(
                        pattern.position(),
                        "'pattern' is not a Python regular expression: " + syntaxError,
                        "correct it; escape special characters with a backslash to match them literally"));
        Set<String> groupNames =
                NAMED_GROUP.matcher(text).results().map(group -> group.group(1)).collect(Collectors.toSet());
        // A name with '$' may contain a variable, whose value is known only at startup, so it is not checked.
        FieldValues.list(settings, "numbers").stream()
                .filter(name -> !groupNames.contains(name) && !name.contains("$"))
                .forEach(name -> faults.errorIfNew(
                        Objects.requireNonNull(settings.fields().get("numbers")).keyPosition(),
                        "'numbers' lists '" + name + "', but 'pattern' has no group of that name",
                        "add the group to 'pattern' as (?<" + name + ">...)"));
    }

    /**
     * Returns the syntax error of a Python regular expression, if any. Java's parser checks only the structure, because
     * the dialects differ in group names, escapes and braces.
     */
    private static Optional<String> findSyntaxError(String pattern) {
        if (PYTHON_ONLY.matcher(pattern).find()) {
            return Optional.empty();
        }
        // Replace everything that differs between the dialects by a plain letter or a plain group.
        String structure =
                NAMED_GROUP.matcher(REGEX_ATOM.matcher(pattern).replaceAll("a")).replaceAll("(");
        try {
            Pattern.compile(structure.replaceAll("\\{(?!\\d+(?:,\\d*)?})", "a"));
        } catch (PatternSyntaxException e) {
            return Optional.of(e.getDescription());
        }
        return REGEX_ATOM
                .matcher(pattern)
                .results()
                .filter(atom -> UNKNOWN_ESCAPE.matcher(atom.group()).matches())
                .map(atom -> "unknown escape " + atom.group())
                .findFirst();
    }

    /** Returns a setting unless it contains secrets or variables, which are known only at startup. */
    private static Optional<Leaf> literalSetting(Fields owner, String key) {
        Field field = owner.fields().get(key);
        return field != null
                        && field.value() instanceof Leaf leaf
                        && Stream.of("$(", "${").noneMatch(leaf.value().toString()::contains)
                ? Optional.of(leaf)
                : Optional.empty();
    }
}
