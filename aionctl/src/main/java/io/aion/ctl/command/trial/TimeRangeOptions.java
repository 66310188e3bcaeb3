package io.aion.ctl.command.trial;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.TimeArguments;
import io.aion.ctl.json.Json;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the time range of {@code try} and {@code replay}. */
final class TimeRangeOptions {

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start of the time range: an age (90s, 15m, 24h, 7d) or a time (2026-01-31T10:20:30Z).")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "End of the time range, as an age or a time. Default: now.")
    private @Nullable String until;

    /** Returns the start of the range, which defaults to the epoch. */
    Instant from(Env env) {
        return since == null ? Instant.EPOCH : TimeArguments.parse("--since", since, env.now());
    }

    /** Returns the end of the range, which defaults to {@link Instant#MAX}. */
    Instant to(Env env) {
        return until == null ? Instant.MAX : TimeArguments.parse("--until", until, env.now());
    }

    /**
     * Returns the end of the range, but no later than the time up to which the kanban log is stored. Warns if the log
     * lags behind. Requires {@code --since}.
     */
    Instant endInLog(Env env, AionApi api) {
        if (since == null) {
            throw CommandFailedException.usage("--since is required, for example: --since 1h");
        }
        Json lag = api.get("/api/kanban/lag");
        if (lag.isTrue("behind")) {
            env.printErr(lag.text("message"));
        }
        Instant storedUntil = Instant.parse(lag.text("storedUntil"));
        return to(env).isBefore(storedUntil) ? to(env) : storedUntil;
    }

    /** Prints a note if the first kanban is more than a minute after the start of the range. */
    void warnOfLateStart(Env env, Instant firstKanbanTime) {
        if (since != null && firstKanbanTime.isAfter(from(env).plusSeconds(60))) {
            env.printErr("the first logged kanban in this time range is from " + firstKanbanTime
                    + ". Any older kanban are no longer in the log");
        }
    }

    /** Creates the failure for a range that contains no kanban. */
    static CommandFailedException noKanbanFailure() {
        return CommandFailedException.refused(
                "there is no kanban in this time range; 'aionctl get kanban' shows how far back the log reaches");
    }
}
