package io.aion.ctl.command.logs;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the lines that avis-backend has stored. Unlike the output files of an instance, they have a time. */
final class StoredLogs {

    /** AION's limit for one answer. */
    static final int PAGE = 1_000;

    /** AION checks it exactly, but its answer speaks of the parameters of a URL. */
    private static final Pattern TIME = Pattern.compile("[0-9]+[smhd]|[0-9-]+T[0-9:.]+(Z|[+-][0-9:]+)");

    private StoredLogs() {}

    /**
     * The last lines from that time on, oldest first.
     *
     * @param number of the instance; 0 for all
     * @param from as {@code GET /api/logs} takes it
     */
    static List<Json> since(AionApi api, String service, int number, String from, int most) {
        String query = query(service, number) + "&from=" + AionApi.escaped(checked(from));
        List<Json> lines = new ArrayList<>();
        String page = "";
        while (lines.size() < most) {
            Json answer = api.get(query + "&limit=" + Math.min(PAGE, most - lines.size()) + page);
            lines.addAll(answer.at("lines").items());
            if (answer.at("next").isNull()) {
                break;
            }
            page = "&page=" + AionApi.escaped(answer.at("next").text());
        }
        return lines.reversed();
    }

    /** @param number of the instance; 0 for all */
    static String query(String service, int number) {
        return "/api/logs?service=" + AionApi.escaped(service) + (number == 0 ? "" : "&number=" + number);
    }

    /** The value of {@code --since}, if it is a time. */
    static String checked(String from) {
        if (!TIME.matcher(from).matches()) {
            throw new Failure(
                    ExitCode.USAGE,
                    "--since must be 90s, 15m, 2h, 7d or a time such as 2026-01-31T10:20:30Z, not '" + from + "'");
        }
        return from;
    }
}
