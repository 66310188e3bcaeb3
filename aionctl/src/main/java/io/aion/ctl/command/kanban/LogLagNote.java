package io.aion.ctl.command.kanban;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;

/** Warns if the log store lags behind, so that users do not mistake stale results for current ones. */
public final class LogLagNote {

    private LogLagNote() {}

    /** Returns the warning, or an empty string if the log is current or the request fails. */
    public static String fetch(AionApi api) {
        return Table.printable(api.getOrNull("/api/kanban/lag").text("message"));
    }

    /** Queries the log. If that fails while the store lags, reports the lag instead of an unreachable AION. */
    static Json queryLog(AionApi api, String path) {
        try {
            return api.get(path);
        } catch (CommandFailedException e) {
            String lagWarning = e.exitCode() == ExitCode.UNREACHABLE ? fetch(api) : "";
            // Keep the original failure if there is no lag, or if its message already reports the lag.
            throw lagWarning.isEmpty() || String.valueOf(e.getMessage()).contains(" behind: ")
                    ? e
                    : new CommandFailedException(ExitCode.UNREACHABLE, "the log store did not respond; " + lagWarning);
        }
    }
}
