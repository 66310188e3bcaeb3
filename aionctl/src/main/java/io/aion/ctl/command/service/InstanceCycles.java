package io.aion.ctl.command.service;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.json.Json;
import java.util.List;

/** Adds the board's cycles to the service broker's answer about a microservice. */
final class InstanceCycles {

    private final List<Json> cycles;

    private InstanceCycles(List<Json> cycles) {
        this.cycles = cycles;
    }

    /** None if status-kanban does not answer: the states of the instances matter most then. */
    static InstanceCycles ask(AionApi api) {
        return new InstanceCycles(api.getOrNull("/api/board/cycles").items());
    }

    /** Those of one device, from all devices' answers to {@code GET /api/board/cycles}. */
    static InstanceCycles of(DeviceAnswers cycles, Json device) {
        return new InstanceCycles(cycles.found()
                .filter(answer -> answer.at("device").equals(device))
                .flatMap(answer -> answer.at("body").items().stream())
                .toList());
    }

    /** The same answer, in which each instance that has a cycle has it as {@code cycle}. */
    Json addTo(Json service) {
        List<Json> own = cycles.stream()
                .filter(cycle -> cycle.at("service").equals(service.at("name")))
                .toList();
        if (own.isEmpty()) {
            return service;
        }
        List<Json> instances = service.at("instances").items().stream()
                .map(instance -> own.stream()
                        .filter(cycle -> cycle.at("number").equals(instance.at("number")))
                        .findFirst()
                        .map(cycle -> instance.with("cycle", cycle))
                        .orElse(instance))
                .toList();
        return service.with("instances", new Json.Arr(instances));
    }
}
