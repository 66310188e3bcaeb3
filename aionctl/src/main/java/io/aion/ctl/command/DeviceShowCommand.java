package io.aion.ctl.command;

import io.aion.ctl.api.AionApi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Base class for commands that show data and accept {@code --device}. */
@Command
public abstract class DeviceShowCommand extends ShowCommand {

    @Mixin
    protected final DeviceOption deviceOption = new DeviceOption();

    /** The responses to the last {@link #fetch}, if it queried a master and all its workers. */
    protected FleetResponses fleetResponses = FleetResponses.NONE;

    /** Names the devices that did not respond. */
    @Override
    public String warning(AionApi api) {
        return fleetResponses.warning();
    }
}
