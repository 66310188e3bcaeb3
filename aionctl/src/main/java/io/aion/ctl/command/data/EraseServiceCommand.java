package io.aion.ctl.command.data;

import io.aion.ctl.command.CommandAliases;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Erases a microservice's output in a time range. */
@Command(
        name = "service",
        description = "Erases a microservice's output in a time range, and the data derived from it. Use it for data"
                + " such as video, where one person's data can't be erased separately.")
public final class EraseServiceCommand extends AbstractEraseCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    private String service = "";

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "Start of the time range: a time (2026-01-31T10:20:30Z) or an age (90s, 15m, 2h, 7d). Default: the oldest data.")
    private String from = "";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "End of the time range, as a time or an age. Default: now.")
    private String to = "";

    @Override
    Json selection() {
        return Json.NULL
                .with("service", CommandAliases.serviceName(service))
                .with("from", from)
                .with("to", to);
    }
}
