package io.aion.ctl.command.kanban;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;

/** Says that the log is behind, so that nobody takes an old answer for the present. */
public final class LogLagNote {

    private LogLagNote() {}

    /** One sentence; empty while the log is current, or if AION does not say. */
    public static String ask(AionApi api) {
        return Table.printable(api.getOrNull("/api/kanban/lag").at("message").text());
    }

    /** Asks the log. If its store is too slow to answer, the failure says that, and not that AION is away. */
    static Json get(AionApi api, String path) {
        try {
            return api.get(path);
        } catch (Failure e) {
            String lag = e.exit() == ExitCode.UNREACHABLE ? ask(api) : "";
            throw lag.isEmpty() || String.valueOf(e.getMessage()).contains(" behind: ")
                    ? e
                    : new Failure(ExitCode.UNREACHABLE, "no answer from the log's store; " + lag);
        }
    }
}
