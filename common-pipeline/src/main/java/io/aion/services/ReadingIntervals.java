package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import java.util.HashSet;
import java.util.Set;

/** Finds out how often a route carries the readings of a polled machine, or the frames of a camera. */
record ReadingIntervals(SourceGraph graph) {

    private static final long IRREGULAR = Long.MAX_VALUE;

    /** Returns the longest interval in milliseconds, or 0 if the route carries no readings or only irregular ones. */
    long between(Microservice sender, Microservice receiver) {
        long millis = longestInterval(sender, receiver, false, new HashSet<>());
        return millis == IRREGULAR ? 0 : millis;
    }

    /**
     * Returns 0 for a route without readings, such as a connector's {@code offline}.
     *
     * @param isSplit whether a later rule has {@code split}, which sends nothing for a frame without boxes
     */
    private long longestInterval(Microservice sender, Microservice receiver, boolean isSplit, Set<String> visited) {
        boolean isDefaultRoute = sender.keysTo(receiver).contains(Kanban.DEFAULT_KEY);
        if (sender.has(Trait.REACHES_MACHINE)
                && !(isDefaultRoute && (sender.hasSetting("read") || sender.hasSetting("units")))) {
            return 0;
        }
        long own = sender.isKind("camera") && !isSplit && sender.settings().get("every") instanceof Number millis
                ? millis.longValue()
                : sender.isKind("model") ? 0 : SourceGraph.maxIntervalMillis(sender);
        if (own < 0 || graph.isOrigin(sender)) {
            return own < 0 || sender.isRule() ? IRREGULAR : own;
        }
        long upstream = graph.senders(sender).stream()
                .filter(node -> visited.add(node.name() + " " + sender.name()))
                .mapToLong(node -> longestInterval(node, sender, isSplit || sender.hasSetting("split"), visited))
                .reduce(0, Math::max);
        return upstream == 0 ? 0 : Math.max(own, upstream);
    }
}
