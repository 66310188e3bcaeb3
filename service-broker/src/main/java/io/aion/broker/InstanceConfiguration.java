package io.aion.broker;

import io.aion.broker.api.ShownInstances;
import io.aion.broker.explain.CauseSource;
import io.aion.broker.explain.Explainer;
import io.aion.broker.explain.FullQueueEffects;
import io.aion.broker.explain.RabbitFacts;
import io.aion.broker.instances.InstanceLimits;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.Intervention;
import io.aion.broker.named.Bridges;
import io.aion.broker.named.InstanceEnv;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.OwnRabbit;
import io.aion.broker.rabbit.NamedHostHistory;
import io.aion.broker.rabbit.NamedQueueMonitor;
import io.aion.broker.rabbit.NamedQueueSettings;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import io.aion.broker.rabbit.QueueState;
import io.aion.broker.rabbit.SpillReport;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.rabbit.TopologyStatus;
import io.aion.broker.reconciler.BatchedBacklogs;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.LostStreams;
import io.aion.broker.reconciler.RabbitInstanceQueues;
import io.aion.broker.reconciler.ReconcilerSettings;
import io.aion.broker.reconciler.StateHandover;
import io.aion.broker.reconciler.StuckQueuePoller;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.LocalRuntime;
import io.aion.broker.runtime.LocalRuntimeSettings;
import io.aion.broker.runtime.ProcessLaunchResolver;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.programs.DeliveredFiles;
import io.aion.messaging.BrokerAddress;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.KnownSecrets;
import io.aion.spring.ReadOnlyDisk;
import io.aion.spring.leadership.Leadership;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the runtime, the reconciler and the diagnostics of microservice instances.
 *
 * <p>The <em>runtime</em> runs instances as local processes or as Kubernetes pods. A <em>reconciler</em> keeps
 * something in line with services.yml: either the instances, or the <em>topology</em>, which is RabbitMQ's exchanges,
 * queues and bindings. A <em>spill</em> is a disk buffer for the messages of a stalled receiver.
 */
@Configuration(proxyBeanMethods = false)
class InstanceConfiguration {

    /**
     * Creates the runtime. This bean must be created first, because the local runtime locks AION's home folder against
     * a second service broker.
     */
    @Bean
    InstanceRuntime instanceRuntime(
            ServiceBrokerProperties properties,
            AionHome home,
            Leadership leadership,
            ObjectProvider<KubernetesSupport> kubernetes,
            Clock clock)
            throws IOException {
        Optional<Path> javaHome = Optional.of(Path.of(System.getProperty("java.home")));
        return switch (properties.runtime()) {
            case LOCAL -> LocalRuntime.open(LocalRuntimeSettings.defaults(home.root(), javaHome), clock);
            case KUBERNETES -> kubernetes.getObject().createRuntime(leadership);
        };
    }

    @Bean
    KnownSecrets knownSecrets(AionHome home, DesiredFile file, InstanceRuntime runtime) {
        return new KnownSecrets(home, file::current, runtime::secrets);
    }

    @Bean
    LaunchResolver launchResolver(
            ServiceBrokerProperties properties,
            AionProperties aion,
            AionHome home,
            BrokerAddress address,
            InstanceRuntime runtime,
            TopologyReconciler topology,
            ServicesDir servicesDir,
            DeliveredFiles deliveredFiles,
            ObjectProvider<KubernetesSupport> kubernetes)
            throws IOException {
        OwnRabbit rabbit = NamedQueuesReconciler.ownRabbitAt(address);
        LaunchSettings settings = new LaunchSettings(
                home.root(),
                servicesDir.folder(),
                aion.deviceName(),
                topology::microserviceUrl,
                AddressVariables.of(aion, properties.kanbanAddr(), properties.kanbanUrl(), System.getenv()),
                (service, number, variables) -> {
                    // For a microservice with `traced: yes`, replace the names of its output queues with those of
                    // bridges. A bridge is an intermediate queue from which AION logs and forwards each message.
                    Map<String, String> overrides = new HashMap<>(
                            Bridges.of(rabbit, service, number, variables).envOverrides());
                    // When the instance's files change, so does this variable. That restarts the instance, which then
                    // reads the new files.
                    deliveredFiles
                            .versionOf(NamedFiles.of(service))
                            .ifPresent(id -> overrides.put("AION_FILES_VERSION", id));
                    if (address.isCluster().getAsBoolean()) {
                        overrides.put("AION_AMQP_CLUSTER", "true");
                    }
                    return overrides;
                });
        return switch (properties.runtime()) {
            case LOCAL -> new ProcessLaunchResolver(settings, Path.of(properties.readyMadeDir()));
            case KUBERNETES -> kubernetes.getObject().createResolver(settings, runtime);
        };
    }

    /** Creates the reconciler of the named queues, which services.yml names in a microservice's {@code env}. */
    @Bean
    NamedQueuesReconciler namedQueuesOwner(
            ServiceBrokerProperties properties,
            AionProperties aion,
            AionHome home,
            BrokerAddress address,
            LaunchResolver launchResolver,
            DesiredFile file,
            Leadership leadership) {
        NamedQueuesReconciler reconciler = NamedQueuesReconciler.open(
                address,
                new NamedQueueSettings(
                        aion.rabbitmq().managementUrl(),
                        new NamedHostHistory(home, () -> virtualHostsOfRevisions(file, address)),
                        properties.limits(),
                        properties.namedQueuesResync(),
                        properties.resync(),
                        properties.requestTimeout()),
                services -> (service, number) -> environmentOf(launchResolver, services, service, number),
                leadership::term);
        file.onChange(reconciler::setDesired);
        reconciler.setDesired(file.current());
        return reconciler;
    }

    @Bean(initMethod = "start")
    NamedQueueMonitor namedQueueWatch(
            NamedQueuesReconciler namedQueues,
            BrokerAddress address,
            AionHome home,
            TopologyReconciler topology,
            InstanceReconciler reconciler,
            Clock clock) {
        // An instance without a command counts as running, because a developer starts it manually, for example in an
        // IDE.
        Predicate<Instance> isRunning = instance -> reconciler.facts().stream()
                .filter(facts -> instance.equals(
                        new Instance(facts.id().service(), facts.id().number())))
                .map(facts -> facts.status().state())
                .anyMatch(state -> state.runs() || state instanceof InstanceState.NoCommand);
        return new NamedQueueMonitor(namedQueues, address, home, topology.spills()::shareBudget, isRunning, clock);
    }

    private static Set<String> virtualHostsOfRevisions(DesiredFile file, BrokerAddress address) throws IOException {
        OwnRabbit rabbit = NamedQueuesReconciler.ownRabbitAt(address);
        Set<String> hosts = new HashSet<>();
        for (Revision revision : file.revisions()) {
            file.revisionText(revision.id())
                    .flatMap(text -> file.parseAccepted(text).masterFile())
                    .ifPresent(services -> hosts.addAll(NamedTopology.virtualHostsNamedIn(services, rabbit)));
        }
        return hosts;
    }

    private static InstanceEnv environmentOf(
            LaunchResolver launchResolver, ServicesFile file, Microservice service, int number) {
        try {
            return new InstanceEnv.Resolved(
                    launchResolver.variables(file, service, number).values());
        } catch (IOException e) {
            return new InstanceEnv.Unknown(String.valueOf(e.getMessage()));
        }
    }

    @Bean
    InstanceReconciler instanceReconciler(
            AionHome home,
            ServiceBrokerProperties properties,
            BrokerAddress address,
            InstanceRuntime runtime,
            LaunchResolver launchResolver,
            TopologyReconciler topology,
            NamedQueuesReconciler namedQueues,
            DesiredFile file,
            Leadership leadership,
            Clock clock) {
        // RabbitInstanceQueues must wake the reconciler, but is created before the reconciler. The callback is
        // therefore set afterwards.
        AtomicReference<Runnable> wakeReconciler = new AtomicReference<>(() -> {});
        InstanceReconciler reconciler = new InstanceReconciler(
                () -> file.isLoaded() ? Optional.of(file.current()) : Optional.empty(),
                new DelayingLaunchResolver(
                        launchResolver,
                        NamedQueuesReconciler.ownRabbitAt(address),
                        namedQueues::bridgeWaitReason,
                        topology.batchGates(),
                        topology.routes(),
                        new PreviousFiles(home.config().resolve("revisions"))),
                runtime,
                new RabbitInstanceQueues(
                        address,
                        clock,
                        isQueueNotReady(properties, topology),
                        // -1 stands for an unknown queue length.
                        queue -> topology.queue(queue).map(QueueState::messages).orElse(-1L),
                        () -> Objects.requireNonNull(wakeReconciler.get()).run()),
                new StateHandover(home.data()),
                new ReconcilerSettings(
                        properties.resync(),
                        ReconcilerSettings.DEFAULT.hintHoldTime(),
                        properties.hintFor(),
                        InstanceLimits.DEFAULT),
                leadership::term,
                clock);
        wakeReconciler.set(reconciler::wake);
        topology.setChangeListener(reconciler::wake);
        namedQueues.setChangeListener(reconciler::wake);
        reconciler.setLongRunningListener(topology::setRunning);
        file.onChange(newFile -> reconciler.wake());
        return reconciler;
    }

    /**
     * Returns a predicate that is true for a queue whose instance must not start yet, because the queue is not
     * declared. A local process also waits while its queue is new, because a crash of RabbitMQ can empty a queue that
     * was just declared. A pod needs no such delay, because it starts slowly anyway.
     */
    private static Predicate<String> isQueueNotReady(ServiceBrokerProperties properties, TopologyReconciler topology) {
        return switch (properties.runtime()) {
            case LOCAL -> queue -> topology.isUndeclared(queue) || topology.isNew(queue);
            case KUBERNETES -> topology::isUndeclared;
        };
    }

    @Bean
    CauseSource causeSource(
            ServiceBrokerProperties properties, InstanceRuntime runtime, ObjectProvider<KubernetesSupport> kubernetes) {
        return switch (properties.runtime()) {
            case LOCAL -> CauseSource.LOCAL_PROCESSES;
            case KUBERNETES -> kubernetes.getObject().createCauseSource(runtime);
        };
    }

    /**
     * Polls the status-kanban service for stuck queues, whose consumer makes no progress. The result goes to the
     * instance reconciler, the spills and {@code topology.bypassedBacklogs()}. That last recipient empties a stuck
     * queue that would otherwise delay a route change.
     */
    @Bean(initMethod = "start")
    StuckQueuePoller stuckQueuePoller(
            ServiceBrokerProperties properties,
            InstanceReconciler reconciler,
            TopologyReconciler topology,
            BatchedBacklogs batchedBacklogs,
            KnownSecrets secrets,
            AionHome home) {
        LostStreams lostStreams = new LostStreams(home);
        return new StuckQueuePoller(properties.kanbanUrl(), secrets::mask, stuckQueues -> {
            reconciler.setStuckQueues(stuckQueues);
            var deaf = lostStreams.report(reconciler.facts());
            if (!deaf.isEmpty()) {
                var _ = reconciler.intervene(deaf, Intervention.RESTART);
            }
            topology.spills().setStuckQueues(stuckQueues);
            topology.bypassedBacklogs().setStuckQueues(stuckQueues);
            batchedBacklogs.refresh(topology.batchGates().queuesWithBatches().orElse(Set.of()));
        });
    }

    @Bean
    BatchedBacklogs batchedBacklogs(ServiceBrokerProperties properties) {
        return new BatchedBacklogs(properties.kanbanUrl());
    }

    @Bean
    Explainer explainer(
            AionHome home,
            ShownInstances instances,
            TopologyReconciler topology,
            DesiredFile file,
            CauseSource causeSource,
            Clock clock) {
        return new Explainer(
                instances::facts,
                queue -> {
                    TopologyStatus status = topology.status();
                    List<String> fullQueues = topology.spills().report().fullQueues().stream()
                            .map(SpillReport.FullQueue::queue)
                            .toList();
                    return new RabbitFacts(
                            status.reachable(),
                            status.trouble(),
                            topology.isNew(queue),
                            status.refused(),
                            status.alarm(),
                            FullQueueEffects.fullDownstreamQueues(file.current(), queue, fullQueues));
                },
                causeSource,
                () -> ReadOnlyDisk.findProblem(home.root()),
                clock);
    }
}
