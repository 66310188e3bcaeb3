package io.aion.ctl.command.data;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.command.TimeArguments;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Table;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the entries of the audit log. */
@Command(
        name = "audit",
        description = "Lists who did what in the last year: sign-ins, applied files, set-points, erasures and"
                + " more. Requires the API token.")
public final class GetAuditCommand extends DeviceShowCommand {

    private static final List<String> COLUMN_FIELDS = List.of("at", "action", "person", "source", "result", "subject");

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "Shows only entries since this time or age, such as 30d.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "WHEN", description = "Shows only entries up to this time or age.")
    private @Nullable String until;

    @Option(
            names = "--action",
            paramLabel = "NAME",
            description = "Shows only entries for this action, such as sign-in.")
    private String action = "";

    @Option(names = "--person", paramLabel = "NAME", description = "Only this person.")
    private String person = "";

    @Option(names = "--csv", description = "Prints the table as CSV, for a spreadsheet.")
    private boolean csv;

    @Override
    protected Json fetch(AionApi api) {
        String path = "/api/audit?action=" + AionApi.urlEncode(action) + "&person=" + AionApi.urlEncode(person)
                + timeParameter("since", since) + timeParameter("until", until);
        return JsonReader.read(deviceOption.targetApi(api).getText(path, true));
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        if (csv) {
            // Without a byte order mark, Excel reads UTF-8 in the system's code page.
            return Stream.concat(
                            Stream.of('\uFEFF' + String.join(",", COLUMN_FIELDS)),
                            response.items().stream()
                                    .map(entry -> COLUMN_FIELDS.stream()
                                            .map(field -> quoteCsvCell(entry.text(field)))
                                            .collect(Collectors.joining(","))))
                    .toList();
        }
        // In a header, "!" keeps the column from being truncated.
        return new Table(response.items())
                .column("AT!", "at")
                .column("ACTION", "action")
                .column("PERSON", "person")
                .column("SOURCE", "source")
                .column("RESULT", "result")
                .column("SUBJECT", "subject")
                .linesOr("none", width);
    }

    private String timeParameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + TimeArguments.parse("--" + name, value, env().now());
    }

    /** Quotes a CSV cell. A leading apostrophe keeps spreadsheets from evaluating the cell as a formula. */
    private static String quoteCsvCell(String cell) {
        return '"' + Table.printable(cell).replaceFirst("^[=+@-]", "'$0").replace("\"", "\"\"") + '"';
    }
}
