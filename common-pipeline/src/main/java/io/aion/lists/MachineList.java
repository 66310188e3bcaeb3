package io.aion.lists;

import io.aion.services.ReadyMade;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.keys.SettingsSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Validates a CSV file with the name and address of each machine that a connector reads. The connector's setting
 * {@code machines} names the file.
 *
 * <p>The connector applies the same checks in {@code readymade/machine_list.py}. That code and this class both take the
 * columns from the JSON Schema of the connector's settings.
 */
public final class MachineList extends ListFile {

    private static final int MAX_MACHINES = 500;

    private final Map<String, SettingsSchema> schemaByColumn = new LinkedHashMap<>();
    /** The key of the column with the machine's address. */
    private final String addressKey;

    /**
     * The line on which each machine name and each full address first occurred. A full address is the map of all cells
     * of a row except the name.
     */
    private final Map<Object, Integer> firstLines = new HashMap<>();

    private final List<String> names = new ArrayList<>();

    private MachineList(String name, SettingsSchema schema) {
        super(name);
        schemaByColumn.put("name", schema.child("propertyNames"));
        schemaByColumn.putAll(
                schema.child("additionalProperties").child("properties").children());
        addressKey = schema.child("additionalProperties").texts("required").getFirst();
    }

    /** Parses a machine list with the columns of the given connector. */
    public static MachineList of(String name, byte[] content, ReadyMade connector) {
        MachineList list = new MachineList(
                name, ReadyMadeKeys.schema(connector.name()).child("properties").child("machines"));
        list.read(content, ColumnMapping.of(connector.settings()));
        return list;
    }

    @Override
    public List<String> names() {
        return names.stream().filter(machine -> !machine.isEmpty()).distinct().toList();
    }

    private void read(byte[] content, ColumnMapping columns) {
        Map<String, String> headers = new LinkedHashMap<>();
        schemaByColumn.forEach((key, column) -> headers.put(key, column.text("headers", "")));
        int headerLine = read(
                content,
                headers,
                columns,
                columnKeys -> columnKeys.contains("name") && columnKeys.contains(addressKey));
        if (headerLine == 0) {
            error(1, describeMissingHeader("'name' and '" + addressKey + "'", List.of("name", addressKey)));
        } else if (names.isEmpty() || names.size() > MAX_MACHINES) {
            error(
                    headerLine,
                    "the list has " + names.size() + " machines, but one microservice supports 1 to " + MAX_MACHINES);
        }
    }

    /** The keys {@code tag} and {@code unit} belong to the connector's tag list. */
    @Override
    protected String settingKey(String columnKey) {
        return Map.of("name", "machine", "unit", "unitId").getOrDefault(columnKey, columnKey);
    }

    @Override
    protected void onRow(Row row) {
        if (row.cells().containsKey(addressKey)) {
            names.add(row.cells().getOrDefault("name", ""));
            checkMachine(row.line(), row.cells());
        } else if (!row.isComment()) {
            warning(row.line(), "this row has no " + addressKey + ", so AION ignores it");
        }
    }

    private void checkMachine(int line, Map<String, String> row) {
        row.replaceAll((key, cell) -> key.equals("name") ? cell : Numerals.plain(cell));
        row.putIfAbsent("name", "");
        boolean isValid = true;
        for (Map.Entry<String, SettingsSchema> column : schemaByColumn.entrySet()) {
            String cell = row.get(column.getKey());
            String problem = cell == null ? "" : problemWith(cell, column.getValue());
            if (!problem.isEmpty()) {
                error(line, "the " + column.getKey() + " '" + cell + "' " + problem);
                isValid = false;
            }
        }
        String machine = row.get("name");
        describe(
                line,
                () -> machine + ": "
                        + schemaByColumn.keySet().stream()
                                .filter(row::containsKey)
                                .map(key -> key + " " + row.get(key))
                                .collect(Collectors.joining(", ")));
        // The name must be unique. So must the rest of the row, which is the machine's full address.
        // The connector skips a row with an error, so such a row claims neither.
        List<Object> identities = List.of(Objects.requireNonNull(row.remove("name")), row);
        for (Object identity : identities) {
            if (firstLines.get(identity) instanceof Integer firstLine) {
                error(line, "line " + firstLine + " has the same " + (identity instanceof Map ? "address" : "name"));
                isValid = false;
            }
        }
        if (isValid) {
            identities.forEach(identity -> firstLines.put(identity, line));
        }
    }

    /** Returns the reason why a cell is invalid, or an empty string if it is valid. */
    private static String problemWith(String cell, SettingsSchema column) {
        if (column.text("type", "").equals("string")) {
            return column.textRule("").problem(cell);
        }
        int min = column.number("minimum", 0);
        int max = column.number("maximum", 0);
        // A spreadsheet may write 502 as "502.0" or "502,00".
        String digits = cell.replaceFirst("[.,]00?$", "");
        return digits.matches("\\p{Nd}{1,9}") && min <= Integer.parseInt(digits) && Integer.parseInt(digits) <= max
                ? ""
                : "is not a whole number from " + min + " to " + max;
    }
}
