package io.aion.broker.explain;

import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.Launchable;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Explains why the instances of a microservice are not running. Explaining has no side effects.
 *
 * @param instances supplies the instances in services.yml, and removed ones that still run or have kanban
 * @param rabbitFacts returns the state of RabbitMQ and of the given queue
 * @param platform the platform on which instances run
 * @param diskProblem supplies a message while AION's disk is read-only, and an empty string otherwise
 */
public record Explainer(
        Supplier<List<InstanceFacts>> instances,
        Function<String, RabbitFacts> rabbitFacts,
        CauseSource platform,
        Supplier<String> diskProblem,
        Clock clock) {

    /** Explains all instances of a microservice. Returns empty if it has none. */
    public Optional<Explanation> explain(String service) {
        Instant now = clock.instant();
        List<Explanation.Instance> explanations = instances.get().stream()
                .filter(facts -> facts.id().service().equals(service))
                .map(facts -> explain(facts, now))
                .toList();
        return explanations.isEmpty() ? Optional.empty() : Optional.of(new Explanation(service, explanations));
    }

    /**
     * Returns the causes that the platform (Kubernetes or local processes) reports for an instance. On Kubernetes this
     * may take seconds. A rule, which is a microservice that runs inside AION, has no platform causes.
     */
    public List<Cause> platformCauses(InstanceFacts facts) {
        return !facts.isRule() && shouldQueryPlatform(facts) ? platform.causes(facts) : List.of();
    }

    /**
     * Returns the platform's causes if there are any. Otherwise derives the causes from the service broker's own state.
     */
    public List<Cause> causes(InstanceFacts facts, List<Cause> platformCauses, Instant now) {
        return platformCauses.isEmpty()
                ? InstanceCauses.diagnose(facts, rabbitFacts.apply(facts.queue()), now)
                : platformCauses;
    }

    private Explanation.Instance explain(InstanceFacts facts, Instant now) {
        List<Cause> causes = causes(facts, platformCauses(facts), now);
        String diskMessage = diskProblem.get();
        if (!diskMessage.isEmpty()) {
            causes = List.of(new Cause(
                    CauseCode.DISK_READ_ONLY,
                    facts.id() + ": " + diskMessage,
                    "Linux stops writing to a disk that has errors. Read 'dmesg', and check or replace the disk."));
        }
        return new Explanation.Instance(
                facts.id().number(),
                facts.id().copy(),
                facts.status().mode().apiName(),
                facts.status().state().apiName(),
                causes.stream().map(Explanation.CauseView::of).toList());
    }

    /** Returns whether to query the platform, which is useful only for an instance that should be running now. */
    private static boolean shouldQueryPlatform(InstanceFacts facts) {
        return switch (facts.status().state()) {
            case InstanceState.Starting starting -> true;
            case InstanceState.Running running -> true;
            case InstanceState.Crashing crashing -> true;
            case InstanceState.NotHandling notHandling -> true;
            case InstanceState.Stopping stopping -> true;
            case InstanceState.BackingOff backingOff -> true;
            case InstanceState.Failed failed -> true;
            // The instance may be waiting for the platform itself to respond.
            case InstanceState.Waiting waiting -> facts.launch().orElse(null) instanceof Launchable.NotYet;
            case InstanceState.NotConnected _ -> false;
            case InstanceState.Draining draining -> false;
            case InstanceState.Stopped stopped -> false;
            case InstanceState.NoCommand noCommand -> false;
        };
    }
}
