package io.aion.ctl.command.data;

import io.aion.ctl.Env;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Erases what a microservice made in a span of time. */
@Command(
        name = "service",
        description =
                "Erases all that a microservice made in a span of time, with what was made from it: for videos, out of"
                        + " which nobody can pick one person.")
public final class EraseServiceCommand extends EraseWhatCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    @SuppressWarnings("NullAway.Init") // required
    private String service;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            defaultValue = "",
            description = "Beginning: a time such as 2026-01-31T10:20:30Z, or so long ago as 90s, 15m, 2h or 7d."
                    + " Default: the first one.")
    private String from = "";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            defaultValue = "",
            description = "End, in the same form. Default: now.")
    private String to = "";

    public EraseServiceCommand(Env env) {
        super(env);
    }

    @Override
    Json what() {
        return Json.NULL
                .with("service", Json.of(CommandAliases.service(service)))
                .with("from", Json.of(from))
                .with("to", Json.of(to));
    }
}
