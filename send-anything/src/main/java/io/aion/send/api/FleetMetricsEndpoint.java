package io.aion.send.api;

import io.aion.fleet.workers.DeviceCalls;
import io.aion.fleet.workers.LinkAnswer;
import io.aion.fleet.workers.LinkCall;
import io.aion.messaging.connection.UriText;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/**
 * Lets Prometheus scrape a master's whole fleet at {@code /actuator/fleet}. It is on the management port, so that
 * Prometheus needs no token.
 */
@WebEndpoint(id = "fleet")
public record FleetMetricsEndpoint(DeviceCalls calls) {

    /** Targets with common labels, in the format of Prometheus's HTTP service discovery. */
    public record TargetGroup(List<String> targets, Map<String, String> labels) {}

    /**
     * Lists a target for AION on each device, and one for each instance that has metrics. An unreachable worker keeps
     * its first target, so that Prometheus shows the worker as down.
     */
    @ReadOperation(produces = "application/json")
    public List<TargetGroup> targets() throws InterruptedException {
        List<TargetGroup> groups = new ArrayList<>();
        for (DeviceCalls.DeviceAnswer answer : calls.callAll("/api/metrics")) {
            groups.add(target(answer.device(), "aion"));
            Stream<String> instances = answer.body().valueStream().limit(32).map(name -> name.asString());
            instances.forEach(instance -> groups.add(target(answer.device(), instance)));
        }
        return groups;
    }

    /** Returns the metrics of one target, over the connection that the worker holds open. */
    @ReadOperation(produces = "text/plain;version=0.0.4;charset=utf-8")
    public WebEndpointResponse<byte[]> scrape(@Selector String device, @Selector String source)
            throws InterruptedException {
        LinkAnswer answer = calls.callOne(device, LinkCall.get("/api/metrics/" + UriText.encode(source)));
        return new WebEndpointResponse<>(answer.body(), answer.status());
    }

    private static TargetGroup target(String device, String source) {
        URI own = URI.create(ServletUriComponentsBuilder.fromCurrentRequestUri().toUriString());
        String instance = device + "/" + source;
        var labels = Map.of("device", device, "instance", instance, "__metrics_path__", own.getPath() + "/" + instance);
        return new TargetGroup(List.of(own.getAuthority()), labels);
    }
}
