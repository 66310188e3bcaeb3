package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Admits a cloned device, one that was installed from a disk image, as a worker. */
@Command(
        name = "admit",
        description = "Accepts a new worker that was cloned from a disk image. Without arguments, lists the"
                + " devices that wait for admission.")
public final class DeviceAdmitCommand extends AionCommand {

    /** The endpoint for the devices that wait for admission. */
    private static final String APPLICANTS_PATH = "/api/trust/applicants";

    @Parameters(index = "0", arity = "0..1", paramLabel = "ID", description = "Id of the waiting device.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "The deviceName to give the admitted device.")
    private String name = "";

    @Override
    protected ExitCode run(AionApi api) {
        if (id.isEmpty()) {
            printApplicants(api.get(APPLICANTS_PATH).items());
        } else if (name.isEmpty()) {
            throw CommandFailedException.usage("the device name is missing; use: aionctl device admit " + id + " NAME");
        } else {
            api.send("PUT", APPLICANTS_PATH + "/" + AionApi.urlEncode(id), Json.NULL.with("name", Json.of(name)));
            env().println("admitted " + name + "; it will connect as a worker within 10 s");
        }
        return ExitCode.OK;
    }

    private void printApplicants(List<Json> applicants) {
        if (applicants.isEmpty()) {
            env().printErr("No device waits.");
            return;
        }
        new Table(applicants)
                .column("ID", "id")
                .column("HOST", "host")
                .column("ADDRESS", "address")
                .column("ASKED", "asked")
                .column("ADMITTED AS", "name")
                .lines(Integer.MAX_VALUE)
                .forEach(env()::println);
    }
}
