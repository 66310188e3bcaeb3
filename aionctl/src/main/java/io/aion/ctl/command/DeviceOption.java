package io.aion.ctl.command;

import io.aion.ctl.api.AionApi;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --device}, which directs a command on a master to one device of its fleet. */
public final class DeviceOption {

    @Option(
            names = "--device",
            paramLabel = "NAME",
            description = "On a master: limits the command to this device (a worker or the master).")
    private @Nullable String deviceName;

    public Optional<String> name() {
        return Optional.ofNullable(deviceName);
    }

    /** Returns a client for the selected device, or {@code api} itself if the option is absent. */
    public AionApi targetApi(AionApi api) {
        return deviceName == null ? api : api.forDevice(deviceName);
    }

    /** Queries the master and all workers. Returns no responses if the option selects a single device. */
    public FleetResponses queryFleet(AionApi api, String path) {
        return deviceName == null ? FleetResponses.query(api, path) : FleetResponses.NONE;
    }
}
