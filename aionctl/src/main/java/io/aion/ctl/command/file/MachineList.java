package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.recording.CsvRows;
import io.aion.services.NamedFiles;
import io.aion.services.ServicesFile;
import io.aion.services.keys.ReadyMadeKeys;
import io.aion.services.keys.SettingsSchema;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Checks the CSV file that {@code machines} names, by the rules of {@code readymade/machine_list.py}. Both take the columns from the schema. */
final class MachineList {

    private static final int MAX_MACHINES = 500;

    private final String name;
    private final Map<String, SettingsSchema> columns = new LinkedHashMap<>();
    /** The column that says where a machine is. */
    private final String place;

    private final Map<Object, Integer> firstLines = new HashMap<>();
    private final List<String> faults = new ArrayList<>();
    private boolean wrong;

    private MachineList(String name, SettingsSchema schema) {
        this.name = name;
        columns.put("name", schema.at("propertyNames"));
        columns.putAll(schema.at("additionalProperties").at("properties").children());
        place = schema.at("additionalProperties").texts("required").getFirst();
    }

    /**
     * Says the faults of each list in this folder. A missing one is a warning, because the device may have it.
     *
     * @throws Failure if a list has errors
     */
    static void check(Env env, Path folder, ServicesFile file) {
        Map<String, MachineList> lists = new LinkedHashMap<>();
        file.microservices().values().stream()
                .flatMap(service -> service.readyMade().stream())
                .forEach(chosen -> {
                    if (chosen.settings().get("machines") instanceof String path) {
                        SettingsSchema schema = ReadyMadeKeys.schema(chosen.name());
                        NamedFiles.inside(path.replace("$(" + NamedFiles.VARIABLE + ")", "."))
                                .forEach(name -> lists.put(
                                        name,
                                        new MachineList(
                                                name, schema.at("properties").at("machines"))));
                    }
                });
        for (MachineList list : lists.values()) {
            try {
                list.read(Files.readAllBytes(folder.resolve(list.name)));
            } catch (IOException e) {
                list.faults.add(list.name + ": warning: it can't be read here, so it is not checked");
            }
            list.faults.forEach(fault -> env.say(Table.printable(fault)));
        }
        lists.values().stream().filter(list -> list.wrong).findFirst().ifPresent(list -> {
            throw new Failure(ExitCode.WRONG_FILE, list.name + " has errors");
        });
    }

    /** The encoding and the delimiter are those with which a line is a header. */
    private void read(byte[] content) {
        for (String text : texts(content)) {
            List<String> lines =
                    text.replaceAll("[\\x00\\x1A\\uFEFF]", "").lines().toList();
            for (int header = 0; header < lines.size(); header++) {
                for (char delimiter : ",;\t|".toCharArray()) {
                    Map<String, Integer> places = places(new CsvRows(delimiter).take(lines.get(header)));
                    if (!places.isEmpty()) {
                        rows(lines, header + 1, new CsvRows(delimiter), places);
                        return;
                    }
                }
            }
        }
        error(1, "no line has the headers 'name' and '" + place + "' (give these to its columns, and save it as CSV)");
    }

    private static List<String> texts(byte[] content) {
        try {
            return List.of(TextEncoding.text(content));
        } catch (CharacterCodingException e) {
            return Stream.of(StandardCharsets.ISO_8859_1, Charset.forName("Shift_JIS"))
                    .map(charset -> new String(content, charset))
                    .toList();
        }
    }

    /** Of the columns; empty if this is no header. */
    private Map<String, Integer> places(List<String> cells) {
        List<String> words = cells.stream()
                .map(cell -> cell.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""))
                .toList();
        Map<String, Integer> places = new LinkedHashMap<>();
        columns.forEach((key, column) -> Stream.of(column.text("headers", "").split(" "))
                .filter(words::contains)
                .findFirst()
                .ifPresent(header -> places.put(key, words.indexOf(header))));
        return places.containsKey("name") && places.containsKey(place) ? places : Map.of();
    }

    private void rows(List<String> lines, int headerLine, CsvRows csv, Map<String, Integer> places) {
        int machines = 0;
        int line = headerLine;
        for (int at = headerLine; at < lines.size(); at++) {
            line = csv.isWithinCell() ? line : at + 1;
            List<String> cells = csv.take(lines.get(at) + "\n").stream()
                    .map(cell -> cell.replaceAll("(?U)^\\s+|\\s+$", "").replaceFirst("^=\"(.*)\"$", "$1"))
                    .toList();
            Map<String, String> row = new LinkedHashMap<>();
            places.forEach((key, index) -> row.put(key, index < cells.size() ? cells.get(index) : ""));
            row.values().removeIf(String::isEmpty);
            if (row.containsKey(place) && !places(cells).equals(places)) {
                machines++;
                machine(line, row);
            } else if (!row.isEmpty()
                    && !row.containsKey(place)
                    && !cells.getFirst().startsWith("#")) {
                faults.add(name + ":" + line + ": warning: this row has no " + place + ", so it is left out");
            }
        }
        if (csv.isWithinCell()) {
            error(line, "a quote is not closed");
        } else if (machines == 0 || machines > MAX_MACHINES) {
            error(headerLine, "it has " + machines + " machines (give a microservice 1 to " + MAX_MACHINES + ")");
        }
    }

    private void machine(int line, Map<String, String> row) {
        row.putIfAbsent("name", "");
        columns.forEach((key, column) -> {
            String cell = row.get(key);
            String fault = cell == null ? "" : fault(cell, column);
            if (!fault.isEmpty()) {
                error(line, "the " + key + " '" + cell + "' " + fault);
            }
        });
        for (Object identity : new Object[] {row.remove("name"), row}) {
            Integer first = firstLines.putIfAbsent(identity, line);
            if (first != null) {
                error(
                        line,
                        "line " + first + " has that " + (identity instanceof Map ? "address" : "name") + " already");
            }
        }
    }

    private static String fault(String cell, SettingsSchema column) {
        if (column.text("type", "").equals("string")) {
            return column.rule("").wrong(cell);
        }
        int least = column.number("minimum", 0);
        int most = column.number("maximum", 0);
        String whole = cell.replaceFirst("[.,]00?$", "");
        return whole.matches("\\p{Nd}{1,9}") && least <= Integer.parseInt(whole) && Integer.parseInt(whole) <= most
                ? ""
                : "is not a whole number from " + least + " to " + most;
    }

    private void error(int line, String message) {
        faults.add(name + ":" + line + ": error: " + message);
        wrong = true;
    }
}
