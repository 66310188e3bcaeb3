package io.aion.ctl.command.fleet;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates an invitation code with which another device can join. */
@Command(
        name = "invite",
        description =
                "Prints a one-time code for pairing another device, valid for an hour. Pass it to 'aionctl device join' on the other device.")
public final class DeviceInviteCommand extends AionCommand {

    @Mixin
    private final AllowOption allowOption = new AllowOption();

    @Option(
            names = "--address",
            paramLabel = "HOST[:PORT]",
            description =
                    "Address at which the other device can reach this device. Default: an address of this machine.")
    private @Nullable String address;

    @Option(
            names = "--devices",
            paramLabel = "N",
            description =
                    "Creates a pairing code for a disk image. Up to N devices cloned from the image may become workers once you admit them. Replaces"
                            + " any earlier code for an image. N=0 only revokes the earlier code.")
    private @Nullable Integer maxDevices;

    @Option(names = "--days", paramLabel = "N", description = "With --devices: the code is valid for N days.")
    private @Nullable Integer validDays;

    @Override
    protected ExitCode run(AionApi api) {
        Json body = allowOption.requestBody();
        if (address != null) {
            body = body.with("address", Json.of(address));
        }
        if (maxDevices != null && validDays != null && allowOption.isEmpty()) {
            body = body.with("devices", Json.of(maxDevices)).with("days", Json.of(validDays));
        } else if (maxDevices != null || validDays != null) {
            throw CommandFailedException.usage(
                    "a pairing code for a disk image needs both --devices and --days, and can't be combined with --allow");
        }
        String code = api.send("POST", "/api/trust/invitations", body).text("code");
        env().println(code);
        if (maxDevices != null) {
            env().printErr("Put this line into /etc/aion/environment of the image: AION_SEND_ANYTHING_INVITATION="
                    + code);
            env().printErr("'aionctl device admit' lists the cloned devices that are waiting for admission.");
            return ExitCode.OK;
        }
        env().printErr("Within an hour, run on the other device: aionctl device join " + code);
        env().printErr("To make that device a worker of this one, add --manage there.");
        if (allowOption.isEmpty()) {
            env().printErr("The other device may not send to any microservice on this device yet. To allow one: aionctl"
                    + " device allow NAME SERVICE");
        }
        return ExitCode.OK;
    }
}
