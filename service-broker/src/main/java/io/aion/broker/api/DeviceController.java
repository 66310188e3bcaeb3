package io.aion.broker.api;

import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.rabbit.TopologyStatus;
import io.aion.fleet.desired.DesiredFile;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the devices of services.yml and the state of the RabbitMQ topology. */
@RestController
public record DeviceController(DesiredFile file, TopologyReconciler reconciler) {

    /** Returns the devices that {@code services.yml} names. */
    @AllowedOnStandby
    @GetMapping("/api/devices")
    public List<DeviceView> devices() {
        return file.current().devices().values().stream()
                .map(device -> new DeviceView(
                        device.name(), device.addr(), device.sshPort(), device.username(), device.aionHome()))
                .toList();
    }

    /** Returns whether the RabbitMQ topology matches {@code services.yml}. */
    @GetMapping("/api/topology")
    public TopologyStatus topology() {
        return reconciler.status();
    }

    /** A device without its password. */
    public record DeviceView(String name, String addr, int sshPort, String username, String aionHome) {}
}
