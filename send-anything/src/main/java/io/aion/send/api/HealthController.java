package io.aion.send.api;

import io.aion.fleet.health.DiskWrites;
import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.fleet.help.HelpCaller;
import io.aion.spring.DeviceTrouble;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** How this device does. */
@RestController
public final class HealthController {

    private final HealthWatch health;
    private final HomeWatch home;
    private final HelpCaller caller;

    public HealthController(HealthWatch health, HomeWatch home, HelpCaller caller) {
        this.health = health;
        this.home = home;
        this.caller = caller;
    }

    /**
     * @param troubles of this device, then of its workers; the worst first
     * @param writes null if Linux names no disk for {@code AION_HOME}
     * @param callFailure why a call for help or the heartbeat does not get out; else empty
     */
    public record DeviceHealth(
            List<DeviceTrouble> troubles, @Nullable DiskWrites writes, String callFailure) {}

    /**
     * All that is wrong now, and what is written to the disk.
     *
     * @param readDead false leaves the queues of dead kanban to other readers. The trouble {@code dead} may then lack its subject
     */
    @GetMapping("/api/health")
    public DeviceHealth health(@RequestParam(defaultValue = "true") boolean readDead) {
        return new DeviceHealth(
                health.current(readDead).troubles(), home.writes().orElse(null), caller.failure());
    }
}
