package io.aion.broker.kubernetes;

import io.aion.broker.kubernetes.objects.Containers;
import io.aion.broker.kubernetes.objects.Labels;
import io.aion.broker.kubernetes.objects.PodCompiler;
import io.aion.broker.runtime.NodePreload;
import io.aion.services.Microservice;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which microservices' pods get the script of {@link NodePreload}. Its variable would replace the
 * {@code NODE_OPTIONS} of the image, which AION cannot read. A microservice therefore gets the script only after its
 * log has shown a refused connection at its start. It keeps the script as long as one of its pods has it.
 */
final class RefusedNodeClients {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedNodeClients.class);
    /** The errors of amqplib when RabbitMQ closes the connection without giving a reason. */
    private static final Pattern REFUSAL =
            Pattern.compile("Socket closed abruptly during opening handshake|read ECONNRESET");
    /** A container that has run for longer may log these errors for any other reason. */
    private static final Duration STARTING_TIME = Duration.ofMinutes(2);
    /** A running container's log is read at this interval, because a program may survive the refusal. */
    private static final Duration READ_INTERVAL = Duration.ofSeconds(20);

    private final Supplier<? extends Collection<Pod>> pods;
    private final Function<Pod, String> logs;
    private final Clock clock;
    private final Set<String> refusedServices = ConcurrentHashMap.newKeySet();
    /** The state of the container at the last reading of its log, by pod UID. */
    private final Map<String, String> readStates = new ConcurrentHashMap<>();

    /** Takes a function that reads the last lines of a pod's log, and may block. */
    RefusedNodeClients(Supplier<? extends Collection<Pod>> pods, Function<Pod, String> logs, Clock clock) {
        this.pods = pods;
        this.logs = logs;
        this.clock = clock;
    }

    /** Returns whether the microservice needs the script. Reads new logs in the background, for a later call. */
    boolean needsPreload(Microservice service) {
        if (!NodePreload.isNeeded(service)) {
            return false;
        }
        if (service.env().containsKey(NodePreload.NODE_OPTIONS_VARIABLE)) {
            return true; // the image's value is replaced anyway
        }
        Collection<Pod> allPods = pods.get();
        readStates
                .keySet()
                .retainAll(
                        allPods.stream().map(pod -> pod.getMetadata().getUid()).toList());
        for (Pod pod : allPods) {
            if (Labels.instanceIdOf(pod)
                    .filter(id -> id.service().equals(service.name()))
                    .isEmpty()) {
                continue;
            }
            if (PodCompiler.hasPreload(pod)) {
                refusedServices.add(service.name());
            } else if (Containers.statusOf(pod).flatMap(this::startingState).orElse(null) instanceof String state
                    && !state.equals(readStates.put(pod.getMetadata().getUid(), state))) {
                Thread.ofVirtual().name("node-client-check").start(() -> readLog(service.name(), pod));
            }
        }
        return refusedServices.contains(service.name());
    }

    /** Returns a text that changes when the log is worth reading again, or empty unless the log is that of a start. */
    private Optional<String> startingState(ContainerStatus container) {
        if (container.getState().getRunning() != null) {
            return shortRunTime(container.getState().getRunning().getStartedAt(), clock.instant())
                    .map(time -> container.getRestartCount() + "/" + time.dividedBy(READ_INTERVAL));
        }
        // While a container waits for its restart, Kubernetes serves the log of its last run.
        Optional<ContainerStateTerminated> end = Optional.ofNullable(
                        container.getState().getTerminated())
                .or(() -> Containers.lastTermination(container));
        return end.flatMap(ended -> Containers.parseTime(ended.getFinishedAt())
                .flatMap(endedAt -> shortRunTime(ended.getStartedAt(), endedAt))
                .map(_ -> ended.getFinishedAt()));
    }

    private static Optional<Duration> shortRunTime(String startedAt, Instant until) {
        return Containers.parseTime(startedAt)
                .map(start -> Duration.between(start, until))
                .filter(time -> time.compareTo(STARTING_TIME) < 0);
    }

    private void readLog(String service, Pod pod) {
        try {
            if (REFUSAL.matcher(logs.apply(pod)).find() && refusedServices.add(service)) {
                LOG.warn(
                        "RabbitMQ seems to have refused a connection from {}, which uses an old Node.js client library. AION restarts the microservice with a compatibility script"
                                + " in NODE_OPTIONS. This overrides any NODE_OPTIONS set in the image. To keep the image's value, copy it to 'env' in services.yml.",
                        service);
            }
        } catch (UncheckedIOException e) {
            LOG.debug("could not read the log of a pod of {}; will retry", service, e);
            readStates.remove(pod.getMetadata().getUid());
        }
    }
}
