package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.ShowItem;
import io.aion.services.Spelling;
import io.aion.services.UserPage;
import io.aion.services.keys.ShowKeys;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ScalarReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates a page's {@code show}, the list of widgets on a generated dashboard. Finds entries that mix incompatible
 * keys, or refer to something that can't be read or written.
 */
record ShowChecks(ServicesDraft draft, Faults faults) {

    /**
     * The maximum number of curves (time-series charts) on all pages. The history of each curve takes 114 KB of memory.
     */
    private static final int MAX_CURVES = 100;

    /** The kinds of widget. An entry selects its kind by having exactly one of these keys. */
    private static final List<String> KINDS =
            List.of("value", "curve", "alarms", "input", "button", "lookup", "picture", "tiles", "rows", "tags");
    /** The additional keys that each kind of entry allows. */
    private static final Map<String, List<String>> OPTIONS_BY_KIND = Map.ofEntries(
            Map.entry("value", List.of("label", "unit", "limit", "decimals")),
            Map.entry("curve", List.of("label", "unit", "limit", "decimals")),
            Map.entry("input", List.of("label", "unit", "text", "expires")),
            Map.entry("lookup", List.of("label", "fields")),
            Map.entry("picture", List.of("label", "caption", "button", "send", "expires")),
            Map.entry("button", List.of("send", "expires")),
            Map.entry("tiles", List.of("show")),
            Map.entry("rows", List.of("show", "label")));

    /** Matches the start of an SQL statement that modifies data. */
    private static final Pattern MODIFYING_STATEMENT =
            Pattern.compile("(?i)\\s*(insert|update|delete|replace|merge)\\b");
    /**
     * Matches a placeholder such as <code>{serial}</code> in an SQL statement. Only simple names match, because braces
     * there may also be JSON or an array.
     */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?U)(?<!\\$)\\{([^\\W\\d]\\w*)}");

    void check() {
        for (UserPage page : draft.file().pages().values()) {
            FieldValues.group(draft.root(), "pages")
                    .flatMap(pages -> FieldValues.group(pages, page.name()))
                    .ifPresent(fields -> FieldValues.groups(fields, "show").forEach(this::checkEntry));
        }
        long curveCount = draft.file().pages().values().stream()
                .flatMap(page -> page.curveFields().stream())
                .distinct()
                .count();
        if (curveCount > MAX_CURVES) {
            faults.error(
                    draft.keyPositionAt("pages"),
                    "the pages have " + curveCount + " different curves (charts); at most " + MAX_CURVES
                            + " are allowed",
                    "change some of them from 'curve' to 'value'");
        }
    }

    private void checkEntry(Fields entry) {
        // In an entry with 'picture', the key 'button' is an option and not a second kind.
        List<String> kinds = KINDS.stream()
                .filter(kind -> FieldValues.has(entry, kind))
                .filter(kind -> !(kind.equals("button") && FieldValues.has(entry, "picture")))
                .toList();
        if (kinds.size() != 1) {
            faults.error(
                    entry.position(),
                    "an entry of 'show' needs exactly one of " + String.join(", ", KINDS),
                    kinds.isEmpty()
                            ? "as in: - {value: press.strokes}"
                            : "put each of these keys in its own entry, starting with '-'");
            return;
        }
        String kind = kinds.getFirst();
        entry.fields().forEach((key, field) -> {
            if (!key.equals(kind)
                    && !OPTIONS_BY_KIND.getOrDefault(kind, List.of()).contains(key)) {
                faults.error(field.keyPosition(), "'" + key + "' can't be used with '" + kind + "'", "remove it");
            }
        });
        if (kind.equals("picture") && FieldValues.has(entry, "button") != FieldValues.has(entry, "send")) {
            faults.error(
                    entry.position(),
                    "a picture needs both 'button' and 'send', or neither",
                    "as in: button: Good, send: {judge: {good: true}}");
        }
        FieldValues.groups(entry, "show").forEach(this::checkEntry);
        // buildItem returns empty for invalid values, which are already reported, and for a button without a usable
        // 'send'.
        Optional<ShowItem> item = ShowKeys.buildItem(entry, draft.namesIn("microservices"));
        if (item.isPresent()) {
            checkItem(item.get(), entry.position());
        } else if (entry.invalidKeys().isEmpty()) {
            faults.error(
                    entry.position(),
                    "the button has nothing to send",
                    "add, for example, send: {press: {lamp: true}}");
        }
    }

    private void checkItem(ShowItem item, FilePosition position) {
        switch (item) {
            case ShowItem.Reading reading ->
                requireService(reading.field().service(), position)
                        .ifPresent(service -> checkRead(service, reading.field().path(), position));
            case ShowItem.Tags tags -> requireService(tags.service(), position);
            case ShowItem.Repeat repeat -> checkRepeat(repeat, position);
            case ShowItem.Lookup lookup ->
                requireService(lookup.service(), position).ifPresent(service -> checkLookup(lookup, service, position));
            case ShowItem.Picture picture -> {
                requireService(picture.service(), position);
                picture.button().ifPresent(button -> checkItem(button, position));
            }
            case ShowItem.Alarms alarms ->
                alarms.services()
                        .forEach(name ->
                                requireService(name, position).ifPresent(service -> checkAlarm(service, position)));
            case ShowItem.Input input ->
                requireService(input.field().service(), position)
                        .ifPresent(service ->
                                checkWrite(service, Set.of(input.field().path()), input.expires(), position));
            case ShowItem.Button button ->
                requireService(button.service(), position)
                        .ifPresent(
                                service -> checkWrite(service, button.metadata().keySet(), button.expires(), position));
        }
    }

    /**
     * Checks a lookup, a widget that runs an SQL query. The query must have no side effects, because AION does not
     * audit it, and runs it again when the user downloads the result.
     */
    private void checkLookup(ShowItem.Lookup lookup, Microservice service, FilePosition position) {
        String prefix = "'" + service.name() + "' is used as a 'lookup', but ";
        String query = service.has(Trait.WRITES_ROWS) ? service.scalarSettings().getOrDefault("query", "") : "";
        if (draft.isValid(service, "readyMade")
                && (query.isEmpty() || MODIFYING_STATEMENT.matcher(query).lookingAt())) {
            faults.error(
                    position,
                    prefix + "has no SQL query that reads rows",
                    "choose a microservice with readyMade: {sql: {query: select ...}}");
        } else if (service.nextService().values().stream().anyMatch(targets -> !targets.isEmpty())) {
            faults.error(position, prefix + "has a 'nextService'", "use a separate sql microservice for the lookup");
        }
        PLACEHOLDER
                .matcher(query)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .filter(name -> !lookup.fields().containsKey(name))
                .forEach(name -> faults.error(
                        position,
                        prefix + "the lookup has no input field for the query's placeholder {" + name + "}",
                        "add it to 'fields', as in: fields: {" + name + ": Label text}"));
    }

    /** Checks a {@code tiles} or {@code rows} entry, which repeats its widgets for each value of one field. */
    private void checkRepeat(ShowItem.Repeat repeat, FilePosition position) {
        List<ShowItem.Reading> readings = ShowItem.ofType(ShowItem.Reading.class, repeat.show());
        if (readings.isEmpty()
                && ShowItem.ofType(ShowItem.Tags.class, repeat.show()).isEmpty()
                && ShowItem.ofType(ShowItem.Alarms.class, repeat.show()).isEmpty()) {
            faults.error(
                    position,
                    "'" + repeat.kind() + "' needs a 'show' with a value, a curve or alarms",
                    "as in: show: [{value: line.state}]");
        }
        for (String name : readings.stream()
                .map(reading -> reading.field().service())
                .distinct()
                .toList()) {
            draft.file().microservice(name).ifPresent(service -> checkRead(service, repeat.by(), position));
            if (repeat.by().startsWith(name + ".")) {
                faults.warning(
                        position,
                        "'" + repeat.kind() + "' needs a field name without the microservice prefix",
                        ScalarReader.didYouMean(repeat.by().substring(name.length() + 1)));
            }
        }
    }

    /** Looks up a microservice, and reports an error if the file has none with this name. */
    private Optional<Microservice> requireService(String name, FilePosition position) {
        Set<String> serviceNames = draft.namesIn("microservices");
        if (!serviceNames.contains(name)) {
            faults.error(
                    position,
                    "'" + name + "' is in 'show' but not in 'microservices'",
                    Spelling.hint(name, serviceNames, ""));
        }
        return draft.file().microservice(name);
    }

    private void checkAlarm(Microservice service, FilePosition position) {
        if (draft.isValid(service, "readyMade") && !service.has(Trait.RAISES_ALARMS)) {
            faults.error(
                    position,
                    "'" + service.name() + "' is in 'alarms', but is not an alarm rule",
                    "choose a microservice with readyMade: {alarm: ...}");
        }
    }

    /**
     * Reports a field that a machine connector does not read. The connector adds {@code machine} to its readings
     * itself.
     */
    private void checkRead(Microservice service, String path, FilePosition position) {
        tagNames(service, "read")
                .filter(names -> Stream.concat(names.stream(), Stream.of("machine"))
                        .noneMatch(name -> path.equals(name) || path.startsWith(name + ".")))
                .ifPresent(names -> reportUnlisted(service, "read", path, names, position));
    }

    private void checkWrite(Microservice service, Set<String> fields, boolean expires, FilePosition position) {
        if (!expires && service.has(Trait.REACHES_MACHINE)) {
            faults.error(
                    position,
                    "a write to a machine always expires",
                    "remove 'expires', and set the connector's 'maxAge'");
        }
        if (!service.hasQueue()) {
            faults.error(
                    position,
                    "'show' sends to '" + service.name() + "', which does not accept kanban",
                    "choose a microservice that has a queue");
            return;
        }
        tagNames(service, "write")
                .ifPresent(names -> fields.stream()
                        .filter(field -> !names.contains(field))
                        .forEach(field -> reportUnlisted(service, "write", field, names, position)));
    }

    private void reportUnlisted(
            Microservice service, String key, String field, Set<String> names, FilePosition position) {
        String message = "'" + field + "' is in 'show' but not in the '" + key + "' tags of '" + service.name() + "'";
        String hint = Spelling.hint(field, names, "add it there, with its address");
        if (tagListsOfUnits(service, key).findAny().isPresent()) {
            // Earlier releases accepted such a file, so it must keep running.
            faults.warning(position, message + " or of its units", hint);
        } else {
            faults.error(position, message, hint);
        }
    }

    /**
     * Returns the tag names in {@code read} or {@code write} of a machine connector and of its Modbus units. Returns
     * empty if the names are unknown, because the microservice is not a machine connector or a setting names a file on
     * the device.
     */
    private Optional<Set<String>> tagNames(Microservice service, String key) {
        return service.readyMade()
                .filter(readyMade -> readyMade.has(Trait.REACHES_MACHINE) && draft.isValid(service, "readyMade"))
                .map(readyMade -> Stream.concat(
                                Stream.ofNullable(readyMade.settings().get(key)), tagListsOfUnits(service, key))
                        .toList())
                .filter(lists -> lists.stream().noneMatch(String.class::isInstance))
                .map(lists -> lists.stream()
                        .flatMap(tags -> tags instanceof Map<?, ?> names ? names.keySet().stream() : Stream.empty())
                        .map(Object::toString)
                        .collect(Collectors.toSet()));
    }

    private static Stream<Object> tagListsOfUnits(Microservice service, String key) {
        return service.settings().get("units") instanceof List<?> units
                ? units.stream()
                        .flatMap(unit ->
                                unit instanceof Map<?, ?> keys ? Stream.ofNullable(keys.get(key)) : Stream.empty())
                : Stream.empty();
    }
}
