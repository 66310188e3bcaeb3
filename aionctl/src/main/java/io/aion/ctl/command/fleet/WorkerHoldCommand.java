package io.aion.ctl.command.fleet;

import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.rollout.WorkerPartDelivery;
import io.aion.ctl.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Base class for the commands {@code hold} and {@code release}. A held worker is pinned to its current revision. The
 * subcommand's name is the last segment of the request path.
 */
@Command
public abstract class WorkerHoldCommand extends AionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the worker.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        String path = "/api/workers/" + AionApi.urlEncode(name) + "/" + spec.name();
        env().println(Table.printable(
                name + ": " + WorkerPartDelivery.describeState(api.send("POST", path, "application/json", ""))));
        return ExitCode.OK;
    }

    /** Pins a worker to its current revision. */
    @Command(
            name = "hold",
            description =
                    "Pins a worker to its current revision of services.yml. The worker gets no changes or rollbacks until you release it.")
    public static final class Hold extends WorkerHoldCommand {}

    /** Lets a pinned worker receive changes again. */
    @Command(
            name = "release",
            description =
                    "Unpins a worker from its revision. The worker then gets its current configuration from this master.")
    public static final class Release extends WorkerHoldCommand {}
}
