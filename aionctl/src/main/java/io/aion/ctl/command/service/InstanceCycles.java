package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.FleetResponses;
import io.aion.ctl.json.Json;
import java.util.List;

/**
 * Adds cycle statistics to a microservice's description. Two of AION's own services supply the data: status-kanban the
 * statistics, and the service broker the description.
 *
 * <p>A cycle is the period within which an instance must send or handle each kanban. The statistics say how often the
 * instance was on time.
 */
record InstanceCycles(List<Json> statistics) {

    /** Fetches the statistics. Ignores a failure, so that the instances' states are still shown. */
    static InstanceCycles fetch(AionApi api) {
        return new InstanceCycles(api.getOrNull("/api/board/cycles").items());
    }

    /** Selects one device's statistics from the responses of all devices to {@code GET /api/board/cycles}. */
    static InstanceCycles of(FleetResponses responses, Json device) {
        return new InstanceCycles(responses
                .successful()
                .filter(response -> response.at("device").equals(device))
                .flatMap(response -> response.items("body").stream())
                .toList());
    }

    /** Returns a copy of the description in which each instance with statistics has the field {@code cycle}. */
    Json addTo(Json service) {
        List<Json> serviceStatistics = statistics.stream()
                .filter(cycle -> cycle.at("service").equals(service.at("name")))
                .toList();
        if (serviceStatistics.isEmpty()) {
            return service;
        }
        List<Json> instances = service.items("instances").stream()
                .map(instance -> serviceStatistics.stream()
                        .filter(cycle -> cycle.at("number").equals(instance.at("number")))
                        .findFirst()
                        .map(cycle -> instance.with("cycle", cycle))
                        .orElse(instance))
                .toList();
        return service.with("instances", new Json.Arr(instances));
    }
}
