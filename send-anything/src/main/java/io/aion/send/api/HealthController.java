package io.aion.send.api;

import io.aion.fleet.health.DiskWrites;
import io.aion.fleet.health.HealthWatch;
import io.aion.fleet.health.HomeWatch;
import io.aion.fleet.help.AlertNotifier;
import io.aion.spring.DeviceTrouble;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API for this device's health. */
@RestController
public record HealthController(HealthWatch healthWatch, HomeWatch homeWatch, AlertNotifier notifier) {

    /**
     * The health of this device.
     *
     * @param troubles the health alerts of this device, followed by those of its workers; the most severe first
     * @param writes disk write statistics; null if Linux reports no disk for {@code AION_HOME}
     * @param callFailure the reason why an alert notification or the heartbeat cannot be sent; empty if they can
     */
    public record DeviceHealth(
            List<DeviceTrouble> troubles, @Nullable DiskWrites writes, String callFailure) {}

    /**
     * Returns the current health alerts and disk write statistics.
     *
     * @param readDead whether to read the dead-letter queues, which briefly hides their kanban from other readers. If
     *     false, the alert {@code dead} may not name the affected microservice
     */
    @GetMapping("/api/health")
    public DeviceHealth health(@RequestParam(defaultValue = "true") boolean readDead) {
        return new DeviceHealth(
                healthWatch.current(readDead).troubles(), homeWatch.diskWrites().orElse(null), notifier.failure());
    }
}
