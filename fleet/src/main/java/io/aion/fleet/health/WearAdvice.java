package io.aion.fleet.health;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.HealthFacts;
import io.aion.spring.HealthFacts.Traffic;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Builds the advice for the alert that disk writes are wearing out the flash storage. It names the busiest edge (a
 * route from one microservice to the next) whose kanban are written to disk. An edge's rate is estimated as the lower
 * of its sender's output rate and its receiver's input rate.
 */
final class WearAdvice {

    /** A slower edge cannot explain the writes. */
    private static final double MIN_KANBAN_PER_SECOND = 0.1;

    private record EdgeRate(String from, String to, double rate) {}

    private WearAdvice() {}

    static String of(ServicesFile file, HealthFacts.Board board) {
        return file.microservices().values().stream()
                .flatMap(from -> durableTargets(file, from)
                        .map(to -> new EdgeRate(
                                from.name(),
                                to,
                                Math.min(
                                        totalRate(board, from.name(), Traffic::outRate),
                                        totalRate(board, to, Traffic::inRate)))))
                .filter(edge -> edge.rate() >= MIN_KANBAN_PER_SECOND)
                .max(Comparator.comparingDouble(EdgeRate::rate))
                .map(edge -> String.format(
                        Locale.ROOT,
                        "The busiest route is %s -> %s, with %.1f kanban a second. Set 'inMemory: yes' on %2$s if you can accept losing"
                                + " its queued kanban in a power cut. Otherwise send less often, or use an SSD",
                        edge.from(),
                        edge.to(),
                        edge.rate()))
                .orElse(
                        "No disk-backed queue is busy now, so the disk writes probably have another source. Look for a program that writes many files or log lines, or use an SSD");
    }

    /**
     * Returns the local targets with durable queues. An edge between two rules (processing steps that run inside AION)
     * has no queue.
     */
    private static Stream<String> durableTargets(ServicesFile file, Microservice from) {
        return from.nextService().values().stream()
                .flatMap(List::stream)
                .filter(next -> next.device().isEmpty())
                .flatMap(next -> file.microservice(next.name()).stream())
                .filter(to -> !to.inMemory() && !(from.isRule() && to.isRule()))
                .map(Microservice::name);
    }

    private static double totalRate(HealthFacts.Board board, String service, ToDoubleFunction<Traffic> rate) {
        return board.traffic().stream()
                .filter(traffic -> traffic.service().equals(service))
                .mapToDouble(rate)
                .sum();
    }
}
