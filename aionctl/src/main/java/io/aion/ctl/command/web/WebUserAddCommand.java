package io.aion.ctl.command.web;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds or updates a user of the web page. */
@Command(
        name = "add",
        description =
                "Adds a user, or changes their role and password. Asks for the password, or reads it from standard input.")
public final class WebUserAddCommand extends AionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the user.")
    private String name = "";

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            required = true,
            description =
                    "Role: screen (may use the custom pages in services.yml and suppress their alarms), viewer (read-only), or operator (may change"
                            + " everything and run any program).")
    private String role = "";

    @Override
    protected ExitCode run(AionApi api) {
        String password = StandardInput.readSecret(env(), "Password", true);
        if (password.isEmpty()) {
            throw CommandFailedException.usage("the password is empty; type it, or send it to standard input");
        }
        Json body = Json.NULL.with("role", role).with("password", password);
        api.send("PUT", "/api/users/" + AionApi.urlEncode(name), body);
        env().println(name + " may sign in as " + role);
        return ExitCode.OK;
    }
}
