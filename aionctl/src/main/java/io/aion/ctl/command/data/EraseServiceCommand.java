package io.aion.ctl.command.data;

import io.aion.ctl.Env;
import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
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
    Map<String, Json> what() {
        Map<String, Json> what = new LinkedHashMap<>();
        what.put("service", Json.of(CommandAliases.service(service)));
        what.put("from", Json.of(from));
        what.put("to", Json.of(to));
        return what;
    }
}
