package io.aion.services.keys;

import io.aion.services.ShowItem;
import io.aion.services.ShowItem.FieldPath;
import io.aion.services.shape.FieldValues;
import io.aion.services.shape.Key;
import io.aion.services.shape.ParsedItem.Fields;
import io.aion.services.shape.ParsedItem.Leaf;
import io.aion.services.shape.Shape.Bool;
import io.aion.services.shape.Shape.Group;
import io.aion.services.shape.Shape.ListOf;
import io.aion.services.shape.Shape.MapOf;
import io.aion.services.shape.Shape.Scalar;
import io.aion.services.shape.Shape.Text;
import io.aion.services.shape.Shape.WholeNumber;
import io.aion.services.shape.TextRules;
import io.aion.text.TextRule;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Defines the keys of an entry in a page's {@code show}, which is one widget of a dashboard, and builds its
 * {@link ShowItem}. The arguments of {@link Key#of} are the name, the type, the default, and the description. Any
 * further arguments are synonyms, for which AION suggests this key.
 */
public final class ShowKeys {

    private static final int MAX_ITEMS = 50;
    private static final int MAX_REPEATED_ITEMS = 20;
    private static final int MAX_FIELDS = 5;

    private static final Text SERVICE_FIELD = new Text(TextRule.of(
            "[^.\\u0000]+(\\.[^.\\u0000]+)+", 300, "a field in the form microservice.field", "press.speed"));
    private static final Text NUMBER =
            new Text(TextRule.of("-?[0-9]+(\\.[0-9]+)?", 30, "a number with '.' as its decimal separator", "180.5"));
    static final Text LABEL = new Text(TextRule.of("[^\\u0000]+", 100, "a text", ""));
    /**
     * The name of a field that a widget sends. Excludes {@code aion-*} and {@code aionPage}, which AION itself adds to
     * a kanban.
     */
    private static final TextRule SENT_FIELD_NAME =
            TextRule.of("(?!aion-|aionPage$)[^\\u0000]+", 300, "a field name that AION does not reserve", "lamp");

    private static final Text FIELD_PATH = new Text(TextRule.of(
            "(?!aion-|aionPage(\\.|$)|\\$)[^.\\u0000]+(\\.[^.\\u0000]+)*", 300, "a field of the kanban", "machine"));

    /**
     * The keys that are allowed both on a page and inside {@code tiles} and {@code rows}, which repeat their entries.
     * The group is strict (the last argument): every unknown key is an error.
     */
    private static final Group REPEATED_ITEM = new Group(
            "a repeated item",
            List.of(
                    Key.of("value", SERVICE_FIELD, "none", "shows the newest value of this field", "number"),
                    Key.of(
                            "curve",
                            SERVICE_FIELD,
                            "none",
                            "shows the field's latest value, and a chart of up to 7 days",
                            "chart",
                            "trend"),
                    Key.of(
                            "alarms",
                            new ListOf(new Text(TextRules.SERVICE_NAME), MAX_ITEMS, "- too-high"),
                            "none",
                            "shows the active alarms of these `alarm` rules, above the other entries"),
                    Key.of(
                            "tags",
                            new Text(TextRules.SERVICE_NAME),
                            "none",
                            "lists all fields of this microservice, each with its trend"),
                    Key.of(
                            "input",
                            SERVICE_FIELD,
                            "none",
                            "shows an input box whose value is sent as this field",
                            "setpoint"),
                    Key.of(
                            "text",
                            new Bool(),
                            "no",
                            "makes the `input` send a text, such as `001002`, instead of a number"),
                    Key.of(
                            "button",
                            LABEL,
                            "none",
                            "shows a button with this text. A click sends the metadata in `send`"),
                    Key.of(
                            "send",
                            new MapOf(
                                    TextRules.SERVICE_NAME,
                                    new MapOf(SENT_FIELD_NAME, new Scalar(false), MAX_ITEMS, "lamp: true"),
                                    1,
                                    "press: {lamp: true}"),
                            "none",
                            "for a `button`: the receiving microservice, and the metadata to send"),
                    Key.of("expires", new Bool(), "yes", "a control that sends to `mqtt` expires after 30 s"),
                    Key.of(
                            "label",
                            LABEL,
                            "the field",
                            "the entry's label. For `rows`, the heading of the first column",
                            "name",
                            "title"),
                    Key.of("unit", LABEL, "none", "the unit, shown after the number"),
                    Key.of(
                            "limit",
                            NUMBER,
                            "none",
                            "upper limit of a `value` or `curve`; display only, no alarm",
                            "max"),
                    Key.of(
                            "decimals",
                            new WholeNumber(0, 15, "a number has about 15 digits"),
                            "as needed",
                            "number of decimal places of a `value` or `curve`",
                            "digits",
                            "precision")),
            true);

    private static final List<Key> TOP_LEVEL_ONLY_KEYS = List.of(
            Key.of(
                    "lookup",
                    new Text(TextRules.SERVICE_NAME),
                    "none",
                    "runs the `query` of this `sql` microservice, and shows the rows as a downloadable table",
                    "query",
                    "search"),
            Key.of(
                    "fields",
                    new MapOf(SENT_FIELD_NAME, LABEL, MAX_FIELDS, "serial: Serial number"),
                    "none",
                    "for a `lookup`: the input fields, each with its label"),
            Key.of(
                    "picture",
                    new Text(TextRules.SERVICE_NAME),
                    "none",
                    "shows the picture in this microservice's newest kanban, optionally with a `button`",
                    "image"),
            Key.of(
                    "caption",
                    new ListOf(FIELD_PATH, MAX_FIELDS, "- serial"),
                    "none",
                    "for a `picture`: fields of its kanban that are shown beside it"),
            Key.of("tiles", FIELD_PATH, "none", "shows a tile for each value of this field, sorted by name", "cards"),
            Key.of(
                    "rows",
                    FIELD_PATH,
                    "none",
                    "shows a row for each value of this field. Rows with an alarm come first",
                    "table"),
            Key.of(
                    "show",
                    new ListOf(REPEATED_ITEM, MAX_REPEATED_ITEMS, "- {value: line.state}"),
                    "none",
                    "the content of each tile or row: any `show` items except `lookup`, `picture`, `tiles` and `rows`"));

    /** The keys of an entry directly in a page's {@code show}. This group is strict too. */
    public static final Group ITEM = new Group(
            "a show item",
            Stream.concat(REPEATED_ITEM.keys().stream(), TOP_LEVEL_ONLY_KEYS.stream())
                    .toList(),
            true);

    static final ListOf SHOW = new ListOf(ITEM, MAX_ITEMS, "- {value: press.strokes}");

    private ShowKeys() {}

    /**
     * Builds an item, or returns empty if a required key is missing, which {@code ShowChecks} reports.
     *
     * @param serviceNames the names of all microservices
     */
    public static Optional<ShowItem> buildItem(Fields entry, Collection<String> serviceNames) {
        if (FieldValues.has(entry, "tiles") || FieldValues.has(entry, "rows")) {
            String kind = FieldValues.has(entry, "tiles") ? "tiles" : "rows";
            return FieldValues.text(entry, kind)
                    .map(groupingField -> new ShowItem.Repeat(
                            kind,
                            groupingField,
                            FieldValues.text(entry, "label").orElse(""),
                            buildItems(entry, serviceNames)));
        }
        if (FieldValues.has(entry, "tags")) {
            return FieldValues.text(entry, "tags").map(ShowItem.Tags::new);
        }
        if (FieldValues.has(entry, "lookup")) {
            return FieldValues.text(entry, "lookup").map(service -> buildLookup(entry, service));
        }
        if (FieldValues.has(entry, "picture")) {
            return FieldValues.text(entry, "picture")
                    .map(service -> new ShowItem.Picture(
                            service,
                            FieldValues.text(entry, "label").orElse(service),
                            FieldValues.list(entry, "caption"),
                            FieldValues.text(entry, "button").flatMap(_ -> buildButton(entry))));
        }
        if (entry.fields().containsKey("alarms")) {
            return Optional.of(new ShowItem.Alarms(FieldValues.list(entry, "alarms")));
        }
        if (entry.fields().containsKey("button")) {
            return buildButton(entry).map(ShowItem.class::cast);
        }
        return FieldValues.text(entry, "value")
                .or(() -> FieldValues.text(entry, "curve"))
                .or(() -> FieldValues.text(entry, "input"))
                .map(text -> buildFieldItem(entry, FieldPath.of(text, serviceNames)));
    }

    /** Builds the items in the {@code show} of a page, tile or row. */
    static List<ShowItem> buildItems(Fields owner, Collection<String> serviceNames) {
        return FieldValues.groups(owner, "show").stream()
                .flatMap(entry -> buildItem(entry, serviceNames).stream())
                .toList();
    }

    /** Builds a {@code value}, {@code curve} or {@code input}, the items that refer to one field. */
    private static ShowItem buildFieldItem(Fields entry, FieldPath field) {
        String label = FieldValues.text(entry, "label").orElse(field.path());
        String unit = FieldValues.text(entry, "unit").orElse("");
        if (FieldValues.has(entry, "input")) {
            return new ShowItem.Input(field, label, unit, FieldValues.flag(entry, "text"), expires(entry));
        }
        int decimals = (int) FieldValues.integer(entry, "decimals", -1);
        return new ShowItem.Reading(
                field,
                FieldValues.has(entry, "curve"),
                label,
                unit,
                FieldValues.text(entry, "limit").map(BigDecimal::new),
                decimals < 0 ? OptionalInt.empty() : OptionalInt.of(decimals));
    }

    private static ShowItem buildLookup(Fields entry, String service) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (Fields fields : FieldValues.groups(entry, "fields")) {
            fields.fields()
                    .keySet()
                    .forEach(name ->
                            labels.put(name, FieldValues.text(fields, name).orElseThrow()));
        }
        return new ShowItem.Lookup(service, FieldValues.text(entry, "label").orElse(service), labels);
    }

    private static Optional<ShowItem.Button> buildButton(Fields entry) {
        return FieldValues.groups(entry, "send").stream()
                .flatMap(send -> send.fields().entrySet().stream())
                .findFirst()
                .map(receiver -> {
                    Map<String, Object> metadata = new LinkedHashMap<>();
                    ((Fields) receiver.getValue().value())
                            .fields()
                            .forEach((name, field) -> metadata.put(name, ((Leaf) field.value()).value()));
                    return new ShowItem.Button(
                            FieldValues.text(entry, "button").orElseThrow(),
                            receiver.getKey(),
                            metadata,
                            expires(entry));
                });
    }

    private static boolean expires(Fields entry) {
        return FieldValues.flag(entry, "expires", true);
    }
}
