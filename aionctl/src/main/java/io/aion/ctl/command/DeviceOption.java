package io.aion.ctl.command;

import io.aion.ctl.api.AionApi;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets a command on a master work on one of its devices. */
public final class DeviceOption {

    @Option(
            names = "--device",
            paramLabel = "NAME",
            order = 70,
            description = "On a master: only this worker, or the master itself.")
    private @Nullable String device;

    public Optional<String> name() {
        return Optional.ofNullable(device);
    }

    /** That device; without the option, the one that the command talks to. */
    public AionApi of(AionApi api) {
        return device == null ? api : api.on(device);
    }

    /** The answers of the master and all workers; none with the option. */
    public DeviceAnswers askAll(AionApi api, String path) {
        return device == null ? DeviceAnswers.ask(api, path) : DeviceAnswers.NONE;
    }
}
