package io.aion.ctl.command.file;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.CycleText;
import io.aion.ctl.output.Table;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Cycle;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Warns if a services.yml sets a timing goal that this device has never met.
 *
 * <p>The setting {@code cycle} is the period within which a microservice must send or handle each kanban. The cycle's
 * goal is the percentage of kanban that must be on time.
 */
final class CycleGoalWarnings {

    /**
     * Below this cycle length, the warning for a receiver suggests {@code inMemory}, because a small device spends too
     * much of each cycle writing to the queue and the log.
     */
    private static final long IN_MEMORY_THRESHOLD_MICROS = 5_000;

    private static final String IN_MEMORY_HINT =
            ". To reduce delays, set 'inMemory: yes', but queued kanban are then lost when RabbitMQ restarts";

    private CycleGoalWarnings() {}

    /** Returns one warning per affected microservice, or none if the device's measurements can't be fetched. */
    static List<String> warnings(AionApi api, String fileName, String yamlText) {
        // Parse only if necessary: loading the parser takes longer than the rest of the command.
        if (!yamlText.contains("cycle")) {
            return List.of();
        }
        ServicesFile file = ServicesParser.parse(yamlText.getBytes(StandardCharsets.UTF_8), fileName)
                .file()
                .orElse(ServicesFile.empty());
        // For each cycle length, the best on-time percentage that this device has reached.
        Json bestResults = api.getOrNull("/api/board/cycles/kept");
        if (bestResults.isNull()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        for (Microservice service : file.microservices().values()) {
            boolean isReceiver = InstanceRoutes.of(file).hasLocalSender(service);
            service.cycle()
                    .flatMap(cycle -> warning(cycle, !isReceiver, bestResults.items())
                            .map(warning ->
                                    isReceiver && !service.inMemory() && cycle.micros() < IN_MEMORY_THRESHOLD_MICROS
                                            ? warning + IN_MEMORY_HINT
                                            : warning))
                    .ifPresent(warning -> lines.add(Table.printable(
                            fileName + ":" + service.line() + ": warning: '" + service.name() + "' " + warning)));
        }
        return lines;
    }

    /**
     * Returns a warning unless the device has met the goal with an equal or shorter cycle, in the same role. The role
     * is receiver if a microservice on this device sends to the microservice, and source otherwise.
     */
    private static Optional<String> warning(Cycle cycle, boolean isSource, List<Json> bestResults) {
        Optional<Json> best = bestResults.stream()
                .filter(result -> result.isTrue("source") == isSource)
                .filter(result -> result.number("cycleMs") <= cycle.micros() / 1_000.0)
                .max(Comparator.comparingDouble(result -> result.number("onTime")));
        if (best.isPresent() && best.get().number("onTime") >= cycle.goal()) {
            return Optional.empty();
        }
        String role = isSource ? "source microservice" : "receiving microservice";
        return Optional.of("requires " + cycle.goalText() + " of its cycles to be on time with a cycle of "
                + cycle.lengthText()
                + ", which this device has not achieved before ("
                + best.map(result -> "the best result of a " + role + " was " + CycleText.onTimePercent(result)
                                + " with a cycle of "
                                + CycleText.formatLength(result.number("cycleMs")))
                        .orElse("AION has not yet measured a " + role + " with a cycle this short")
                + ")");
    }
}
