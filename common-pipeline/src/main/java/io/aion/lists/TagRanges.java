package io.aion.lists;

import io.aion.catalog.Trait;
import io.aion.rules.Limit;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.TagPath;
import io.aion.rules.TagTypes;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Derives the value ranges of tags (PLC variables) from their data types. The ranges reveal alarm limits that can never
 * be violated, such as a high limit of 300 for a BYTE. Only unscaled tags that a connector sends directly to the alarm
 * are covered.
 */
public final class TagRanges extends ListFile implements TagTypes {

    /** Matches a PLC data type, alone or after an address and a space. */
    private static final Pattern DATA_TYPE = Pattern.compile(
            "(?i)(?:.* )?(?:BOOL|BOOLEAN|BYTE|D?WORD|U?[SD]?INT|U?INT(?:16|32)|L?REAL|FLOAT(?:_?32|_?64)?|DOUBLE)");

    private static final Set<String> SCALING_COLUMNS = Set.of("factor", "divisor", "scale", "valueOffset", "offset");

    /** The data type of each field; empty if unknown. */
    private final Map<String, String> typeByField = new HashMap<>();

    private TagRanges() {
        super("");
    }

    /**
     * Reads the types from the settings and tag lists of the alarm's senders. The result has no ranges if any sender is
     * not a machine connector, or if any sender has Modbus {@code units} that list their own tags.
     */
    public static TagRanges of(Path folder, ServicesFile file, Microservice alarm) {
        TagRanges ranges = new TagRanges();
        for (Microservice sender : new SourceGraph(file).senders(alarm)) {
            ReadyMade connector = sender.readyMade()
                    .filter(readyMade -> readyMade.has(Trait.REACHES_MACHINE))
                    .orElse(null);
            // The setting is compared in its text form, in which a unit's own tag list appears as "read=".
            if (connector == null || sender.setting("units").contains("read=")) {
                return new TagRanges();
            }
            if (connector.settings().get("read") instanceof Map<?, ?> inlineTags) {
                inlineTags.forEach((tag, address) -> ranges.recordType(tag.toString(), address.toString()));
            } else if (connector.settings().get("read") instanceof String tagListFile) {
                ranges.read(
                        LimitsReader.readBytes(folder, tagListFile),
                        TagList.headersOf(connector),
                        ColumnMapping.of(connector.settings()),
                        columns -> columns.contains("name") && columns.size() > 1);
            }
        }
        return ranges;
    }

    @Override
    public List<String> unreachableSides(Limit limit) {
        String type = typeByField.getOrDefault(limit.field(), "");
        // A tag such as "faults bit 3" selects one bit of an integer, which PLCs call a word. Such a tag ranges from
        // false to true. A bit beyond the width of the word is never set.
        if (type.isEmpty() && limit.path().word() instanceof TagPath word && isNumber(word.field())) {
            return limit.path().bit() < bitWidth(typeByField.getOrDefault(word.field(), ""))
                    ? limit.unreachableSides(false, true)
                    : List.of("high");
        }
        if (type.startsWith("BOOL")) {
            return limit.unreachableSides(false, true);
        }
        // The number of values of an integer type. It is 1 for any other type, whose range is not checked.
        long valueCount = 1L << bitWidth(type);
        long min = type.contains("INT") && !type.startsWith("U") ? -valueCount / 2 : 0;
        return valueCount == 1 ? List.of() : limit.unreachableSides(min, min + valueCount - 1);
    }

    @Override
    public boolean contradicts(Limit limit) {
        Comparison comparison = limit.terms().comparison();
        return comparison == Comparison.ASSUMED_BIT
                ? isNumber(limit.field())
                : comparison == Comparison.ASSUMED_CODE && isFloatingPoint(limit.field());
    }

    boolean isFloatingPoint(String field) {
        return isNumber(field) && bitWidth(typeByField.getOrDefault(field, "")) == 0;
    }

    boolean isNumber(String field) {
        return typeByField.get(field) instanceof String type && !type.isEmpty() && !type.startsWith("BOOL");
    }

    @Override
    protected void onRow(Row row) {
        Map<String, String> cells = row.cells();
        // An address with * or a space may carry its own factor or type.
        boolean isUnscaled = Collections.disjoint(cells.keySet(), SCALING_COLUMNS)
                && !cells.getOrDefault("address", "").matches(".*[* ].*");
        recordType(
                cells.getOrDefault("name", ""),
                isUnscaled ? cells.getOrDefault("type", "").replace(' ', '_') : "");
    }

    /** Records the type at the end of an address. A tag with conflicting types counts as unknown. */
    private void recordType(String tag, String address) {
        String type = DATA_TYPE.matcher(address).matches()
                ? address.substring(address.lastIndexOf(' ') + 1).toUpperCase(Locale.ROOT)
                : "";
        typeByField.merge(Limit.fieldOf(tag), type, (existing, added) -> existing.equals(added) ? existing : "");
    }

    /** Returns the width of an integer type in bits, or 0 for any other type. */
    private static int bitWidth(String type) {
        return switch (type) {
            case "BYTE", "SINT", "USINT" -> 8;
            case "WORD", "INT", "UINT", "INT16", "UINT16" -> 16;
            case "DWORD", "DINT", "UDINT", "INT32", "UINT32" -> 32;
            default -> 0;
        };
    }
}
