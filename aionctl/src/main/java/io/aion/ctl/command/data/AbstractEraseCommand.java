package io.aion.ctl.command.data;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.OutputOption;
import io.aion.ctl.command.StandardInput;
import io.aion.ctl.json.Json;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for the erase commands. Shows what would be erased, asks for confirmation, and erases it. */
@Command
abstract class AbstractEraseCommand extends AionCommand {

    @Option(names = "--dry-run", description = "Shows what would be erased, and erases nothing.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Skips the confirmation.")
    private boolean skipConfirmation;

    @Mixin
    private final OutputOption output = new OutputOption();

    /** Returns the request body that selects the data to erase. */
    abstract Json selection();

    @Override
    protected final ExitCode run(AionApi api) {
        Json selection = selection();
        if (dryRun || !skipConfirmation) {
            Json plan = requestErasure(api, selection, true);
            if (dryRun) {
                output.show(env(), plan, width -> formatErasure("would be erased: ", plan));
                return ExitCode.OK;
            }
            formatErasure("will be erased permanently: ", plan).forEach(env()::printErr);
            if (!StandardInput.confirm(env(), "Erase it?")) {
                throw CommandFailedException.refused("Nothing was erased. Add --yes to erase without a prompt.");
            }
        }
        Json result = requestErasure(api, selection, false);
        output.show(env(), result, width -> formatErasure("erased: ", result));
        // "waits" lists the reasons why some data could not be erased yet.
        if (!result.items("waits").isEmpty()) {
            env().printErr("AION retries until everything is erased; 'aionctl get erasures' shows the progress");
        }
        return ExitCode.OK;
    }

    private static Json requestErasure(AionApi api, Json selection, boolean dryRun) {
        return api.send("POST", "/api/erasures", selection.with("dryRun", new Json.Bool(dryRun)));
    }

    /**
     * Formats the amounts of data that are or would be erased ({@code gone}), and the reasons why some data remains
     * ({@code waits}).
     */
    private static List<String> formatErasure(String prefix, Json erasure) {
        return Stream.concat(
                        Stream.of(prefix + ErasureSummary.format(erasure.at("gone"))),
                        erasure.items("waits").stream().map(reason -> "not yet: " + reason.text()))
                .toList();
    }
}
