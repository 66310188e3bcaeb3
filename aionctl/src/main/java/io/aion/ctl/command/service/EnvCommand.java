package io.aion.ctl.command.service;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the environment of an instance in the form of a {@code .env} file, which a shell can also read. */
@Command(
        name = "env",
        description =
                "Prints an instance's environment variables as a .env file, to run its program in an IDE. The only password included is RabbitMQ's.")
public final class EnvCommand extends AionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Name of the microservice.")
    private String name = "";

    @Option(
            names = {"-n", "--number"},
            paramLabel = "N",
            description = "Which instance. Default: 1.")
    private int instanceNumber = 1;

    @Override
    protected ExitCode run(AionApi api) {
        String path = "/api/services/" + AionApi.urlEncode(name);
        Json response = api.send("POST", path + "/" + instanceNumber + "/environment");
        response.at("variables").fields().forEach((key, value) -> {
            // Print only valid variable names, because a shell would run any other line as a command.
            if (key.matches("[A-Za-z_]\\w*")) {
                env().println(key + "=" + shellQuote(value.text()));
            } else {
                env().printErr("aionctl: set " + key + " manually: a .env file does not allow that name");
            }
        });
        env().out().flush();
        response.items("withheld")
                .forEach(key -> env().printErr(
                                "aionctl: set " + key.text() + " manually: its value is secret and is not printed"));
        // Warn if AION also runs this instance, because AION's process would compete for the kanban with the one that
        // the user starts.
        if (api.get(path).items("instances").stream()
                .anyMatch(instance -> instance.number("number") == instanceNumber
                        && !instance.text("state").equals("no-command")
                        && !RestartCommand.runsOutsideAion(instance))) {
            env().printErr(
                            "aionctl: AION also runs this instance, and its process takes the kanban meant for the program that you start. To stop"
                                    + " AION's process, remove the microservice's 'command' from services.yml");
        }
        return ExitCode.OK;
    }

    private static String shellQuote(String value) {
        return value.matches("[\\w@%+=:,./-]*") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
