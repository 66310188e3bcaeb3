package io.aion.broker.rabbit;

import io.aion.broker.topology.CutOver;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.change.CoupledChanges;
import io.aion.spring.RoutesFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Tracks which outgoing routes RabbitMQ has for each microservice, so that none runs on a new services.yml before its
 * outputs reach the receivers of that file. Programs ask this class before they start. Rules run in another service,
 * and learn the same from the {@link RoutesFile}. Thread-safe.
 */
public final class RoutesInPlace {

    /** A longer wait raises a health alert. New routes normally take 2 s. */
    private static final Duration REPORT_AFTER = Duration.ofSeconds(30);
    /** After this wait, an instance that does not run starts with its previous definition. */
    private static final Duration FALL_BACK_AFTER = Duration.ofSeconds(10);

    private final RoutesFile store;
    private final InstantSource clock;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(RoutesInPlace.class, "routes");
    private final Map<String, Instant> waitingSince = new HashMap<>();
    /** The moves of kanban that the routes of a microservice wait for. */
    private Map<String, String> waitReasons = Map.of();
    /** The fingerprints of the routes in services.yml, by microservice. */
    private Map<String, String> wanted = Map.of();
    /** The fingerprints of the routes in RabbitMQ. Empty until this service broker has observed them. */
    private volatile Optional<Map<String, String>> observed = Optional.empty();

    /** The detours of the last plan. Empty until this service broker has made one. */
    private Optional<Map<String, String>> detours = Optional.empty();

    private boolean awaitsPlan = true;
    private ServicesFile desired = ServicesFile.empty();
    private CutOver cutOver = CutOver.NONE;
    private volatile BooleanSupplier areRulesPaused = () -> true;

    RoutesInPlace(RoutesFile store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Returns whether RabbitMQ has the routes that the file gives the outputs of a microservice. */
    public boolean has(ServicesFile file, Microservice service) {
        return !InstanceRoutes.publishes(service)
                || InstanceRoutes.of(file)
                        .fingerprint(service)
                        .equals(observed.orElse(Map.of()).get(service.name()));
    }

    /** Returns the fingerprint of a microservice's routes in RabbitMQ, if it has waited unusually long for new ones. */
    public synchronized Optional<String> outdatedRoutes(String service) {
        return Optional.ofNullable(waitingSince.get(service))
                .filter(since -> since.plus(FALL_BACK_AFTER).isBefore(clock.instant()))
                .flatMap(_ -> observed)
                .map(fingerprints -> fingerprints.get(service));
    }

    synchronized void setWaitReasons(Map<String, String> reasonsBySender) {
        waitReasons = reasonsBySender;
    }

    synchronized void setDesired(ServicesFile file) {
        Map<String, String> fingerprints = fingerprintsOf(file);
        CoupledChanges coupled = CoupledChanges.between(desired, file);
        if (!fingerprints.equals(wanted) || !coupled.equals(CoupledChanges.NONE)) {
            cutOver = cutOver.afterEdit(coupled, clock.instant());
        }
        awaitsPlan = true;
        desired = file;
        wanted = fingerprints;
    }

    /** Returns whether a program must keep its previous definition until the rules that send to it have paused. */
    public synchronized boolean waitsForSenders(String service) {
        return cutOver.waitingPrograms(clock.instant()).contains(service);
    }

    /** Sets the test of whether the held rules have paused. It may block. */
    public void watchRules(BooleanSupplier arePaused) {
        areRulesPaused = arePaused;
    }

    /** Advances the cut-over after {@link #record}, and returns its state. */
    CutOver advanceCutOver(ServicesFile file, boolean hasNewQueues) {
        boolean hasUnroutedRules = file.microservices().values().stream()
                .filter(service -> service.isRule() && observed.orElse(Map.of()).containsKey(service.name()))
                .anyMatch(rule -> !has(file, rule));
        boolean arePaused = cutOver().phase() == CutOver.Phase.PAUSING && areRulesPaused.getAsBoolean();
        synchronized (this) {
            cutOver = cutOver.next(new CutOver.Facts(clock.instant(), hasUnroutedRules, hasNewQueues, arePaused));
            return cutOver;
        }
    }

    synchronized CutOver cutOver() {
        return cutOver;
    }

    /**
     * Records the result of an observation, and returns whether anything has changed.
     *
     * @param unroutedSenders the microservices whose routes still differ from those in the file
     * @param newDetours see {@link RoutesFile.State#detours}
     */
    synchronized boolean record(ServicesFile file, Set<String> unroutedSenders, Map<String, String> newDetours) {
        Map<String, String> earlier = lastKnown().orElse(Map.of());
        Map<String, String> fingerprints = fingerprintsOf(file);
        unroutedSenders.forEach(name -> fingerprints.computeIfPresent(name, (_, _) -> earlier.get(name)));
        boolean hasChanged =
                awaitsPlan || !observed.equals(Optional.of(fingerprints)) || !detours.equals(Optional.of(newDetours));
        awaitsPlan = !file.equals(desired);
        detours = Optional.of(newDetours);
        observed = Optional.of(fingerprints);
        return hasChanged;
    }

    /**
     * Brings the file up to date. Only the leader may call this.
     *
     * @param status explains a long wait
     */
    synchronized void publish(TopologyStatus status) {
        if (!(lastKnown().orElse(null) instanceof Map<String, String> inPlace)) {
            return;
        }
        List<String> waiting = wanted.keySet().stream()
                .filter(name -> !Objects.equals(wanted.get(name), inPlace.get(name)))
                .toList();
        waitingSince.keySet().retainAll(waiting);
        Map<String, String> overdue = new HashMap<>();
        for (String name : waiting) {
            Instant since = waitingSince.computeIfAbsent(name, _ -> clock.instant());
            if (since.plus(REPORT_AFTER).isBefore(clock.instant())) {
                overdue.put(name, describeWait(status, waitReasons.getOrDefault(name, "")));
            }
        }
        // A rule stays on the previous file for as long as the record lacks its routes.
        Map<String, String> released = new HashMap<>(inPlace);
        released.keySet().removeAll(cutOver.waitingRules(clock.instant()));
        Map<String, String> moves =
                detours.or(() -> store.read().map(RoutesFile.State::detours)).orElse(Map.of());
        try {
            store.write(released, overdue, cutOver.pauseId(), moves, awaitsPlan);
            warnings.warn(List.of());
        } catch (IOException e) {
            warnings.warn(List.of(
                    "could not record that the new routes exist in RabbitMQ, so changes to the rules in services.yml do not take effect yet: "
                            + e));
        }
    }

    /** Forgets the observation, because another service broker may change the routes. */
    synchronized void standBy() {
        observed = Optional.empty();
        detours = Optional.empty();
        waitingSince.clear();
        cutOver = CutOver.NONE;
    }

    private Optional<Map<String, String>> lastKnown() {
        return observed.or(() -> store.read().map(RoutesFile.State::fingerprints));
    }

    private static String describeWait(TopologyStatus status, String ownWait) {
        return "the new services.yml takes effect for this microservice only when its routes exist in RabbitMQ"
                + Stream.of(List.of(status.trouble(), status.alarm(), ownWait), status.refused())
                        .flatMap(List::stream)
                        .filter(cause -> !cause.isEmpty())
                        .findFirst()
                        .map(cause -> ": " + cause)
                        .orElse("");
    }

    private static Map<String, String> fingerprintsOf(ServicesFile file) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<String, String> fingerprints = new HashMap<>();
        file.microservices().forEach((name, service) -> fingerprints.put(name, routes.fingerprint(service)));
        return fingerprints;
    }
}
