package io.aion.broker;

import io.aion.broker.api.AuditController;
import io.aion.broker.api.BrokerFactsController;
import io.aion.broker.api.BrokerProblems;
import io.aion.broker.api.DeadController;
import io.aion.broker.api.DeviceController;
import io.aion.broker.api.DrainController;
import io.aion.broker.api.EnvironmentController;
import io.aion.broker.api.FileController;
import io.aion.broker.api.LeadershipController;
import io.aion.broker.api.OutputController;
import io.aion.broker.api.ParkedErasureController;
import io.aion.broker.api.PodController;
import io.aion.broker.api.ProgramController;
import io.aion.broker.api.QueueController;
import io.aion.broker.api.RolloutController;
import io.aion.broker.api.ServiceController;
import io.aion.broker.api.ShownInstances;
import io.aion.broker.api.StandbyInterceptor;
import io.aion.broker.api.StateController;
import io.aion.broker.api.TrialController;
import io.aion.broker.api.WaitingController;
import io.aion.broker.api.WorkerController;
import io.aion.broker.api.data.DataController;
import io.aion.broker.dead.DeadLetterSettings;
import io.aion.broker.dead.DeadLetters;
import io.aion.broker.dead.Drain;
import io.aion.broker.dead.QueueEmptier;
import io.aion.broker.rabbit.NamedQueuesReconciler;
import io.aion.broker.rabbit.QueueState;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.rabbit.TopologySettings;
import io.aion.broker.reconciler.AwaitedRestart;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.StateHandover;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.topology.DiskCapacityCheck;
import io.aion.broker.topology.StrandedKanbanCheck;
import io.aion.broker.topology.TopologyCompiler;
import io.aion.fleet.desired.DeliveringSource;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.master.FleetStore;
import io.aion.fleet.master.NonApiChangeAuditor;
import io.aion.fleet.master.ProgramApplier;
import io.aion.fleet.master.ProgramSweeper;
import io.aion.fleet.master.TrialRunner;
import io.aion.fleet.master.TrialStarter;
import io.aion.fleet.master.Workers;
import io.aion.fleet.programs.DeliveredFiles;
import io.aion.fleet.programs.ProgramSnapshots;
import io.aion.messaging.BrokerAddress;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.split.SplitFile;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.AionVersion;
import io.aion.spring.ApiToken;
import io.aion.spring.ClusterMarker;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.KnownSecrets;
import io.aion.spring.MeterSource;
import io.aion.spring.OpenPath;
import io.aion.spring.RulesRevision;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.spring.audit.AuditLog;
import io.aion.spring.leadership.Leadership;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** The Spring configuration of the service broker. Applications that include the service broker import this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ServiceBrokerProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    InstanceConfiguration.class,
    FolderConfiguration.class,
    OriginalToolsConfiguration.class,
    ShownInstances.class,
    ServiceController.class,
    OutputController.class,
    EnvironmentController.class,
    StateController.class,
    FileController.class,
    AuditController.class,
    DeadController.class,
    ParkedErasureController.class,
    DrainController.class,
    WaitingController.class,
    DeviceController.class,
    WorkerController.class,
    ProgramController.class,
    ProgramApplier.class,
    RolloutController.class,
    TrialController.class,
    LeadershipController.class,
    QueueController.class,
    BrokerFactsController.class,
    ClusterReporter.class,
    LeaderLifecycle.class,
    StandbyInterceptor.class,
    BrokerProblems.class
})
public class ServiceBrokerConfiguration {

    /** Created lazily, because it is unavailable outside Kubernetes. */
    @Bean
    @Lazy
    KubernetesSupport kubernetes(ServiceBrokerProperties properties, Clock clock) throws IOException {
        return KubernetesSupport.open(properties, clock);
    }

    /**
     * Allows reading the output of microservices without the API token. A POST normally needs the token, but this
     * request is a POST only to carry the reader's position.
     */
    @Bean
    OpenPath outputPath() {
        return new OpenPath("/api/output/");
    }

    @Bean
    Leadership leadership(ServiceBrokerProperties properties, ObjectProvider<KubernetesSupport> kubernetes) {
        return properties.leaderElection().enabled()
                ? kubernetes.getObject().createLeadership()
                : Leadership.alwaysLeader();
    }

    @Bean
    PodController podController(
            ServiceBrokerProperties properties, ObjectProvider<KubernetesSupport> kubernetes, Leadership leadership) {
        boolean inCluster = properties.runtime() == ServiceBrokerProperties.Runtime.KUBERNETES;
        return new PodController(inCluster ? kubernetes.getObject().createPodFinder() : null, leadership);
    }

    /**
     * Creates the reconciler of RabbitMQ's queues and exchanges. The unused parameter {@code runtime} makes Spring create
     * the runtime beforehand, because the local runtime locks AION's home against a second service broker.
     */
    @Bean
    TopologyReconciler topologyOwner(
            ServiceBrokerProperties properties,
            AionProperties aion,
            AionHome home,
            BrokerAddress address,
            InstanceRuntime runtime,
            Leadership leadership,
            Clock clock) {
        return TopologyReconciler.open(
                address,
                new TopologySettings(
                        aion.rabbitmq().managementUrl(),
                        home,
                        properties.amqpAddr(),
                        properties.limits(),
                        properties.spillLimit().toBytes(),
                        properties.resync(),
                        properties.drainQuiet(),
                        properties.newQueuePause(),
                        properties.requestTimeout()),
                leadership::term,
                clock);
    }

    @Bean
    ServicesDir servicesDir(ServiceBrokerProperties properties, AionHome home) {
        return new ServicesDir(
                properties.servicesDir().isEmpty() ? home.config() : Path.of(properties.servicesDir()),
                home.root(),
                properties.runtime() == ServiceBrokerProperties.Runtime.LOCAL);
    }

    @Bean
    DesiredSettings desiredSettings(ServiceBrokerProperties properties, AionHome home) {
        return new DesiredSettings(
                home.config(), properties.fileLimit().toBytes(), properties.revisions(), properties.resync());
    }

    @Bean
    FleetStore fleetStore(AionHome home, ServicesDir servicesDir) {
        return new FleetStore(home.config(), new ProgramSnapshots(home.root(), servicesDir.folder()));
    }

    @Bean(initMethod = "start")
    ProgramSweeper programSweeper(DesiredFile file, FleetStore store, Leadership leadership, Clock clock) {
        return new ProgramSweeper(file, store, leadership::isLeader, clock);
    }

    @Bean
    DesiredFile desiredFile(
            ServiceBrokerProperties properties,
            DesiredSettings settings,
            FleetStore fleet,
            LaunchResolver launchResolver,
            TopologyReconciler topology,
            Leadership leadership,
            ObjectProvider<KubernetesSupport> kubernetes,
            ServicesDir servicesDir,
            DeliveredFiles deliveredFiles,
            AionHome home,
            Clock clock)
            throws IOException {
        String configMap = properties.servicesConfigMap();
        DesiredFile file = DesiredFile.open(
                configMap.isEmpty()
                        ? settings.createFolderSource()
                        : new DeliveringSource(
                                kubernetes.getObject().createConfigMapSource(configMap),
                                servicesDir,
                                deliveredFiles,
                                fleet),
                settings,
                fleet,
                split -> collectWarnings(split, properties, topology, launchResolver, home),
                leadership::isLeader,
                clock);
        // A new services.yml that reroutes messages takes effect only once the queues of the old route are empty.
        topology.watchPendingFile(file, () -> RulesRevision.isInEffect(properties.kanbanUrl(), home));
        topology.routes().watchRules(() -> RulesRevision.areHeldRulesPaused(properties.kanbanUrl(), home));
        file.onChange(topology::setDesired);
        if (file.isLoaded()) {
            topology.setDesired(file.current());
        } else {
            // Until there is a valid services.yml, declare only the objects that AION always needs.
            topology.setBaselineDesired();
        }
        return file;
    }

    @Bean
    NonApiChangeAuditor outsideChanges(AuditLog log, AionHome home, DesiredFile file) {
        NonApiChangeAuditor changes = new NonApiChangeAuditor(log, home);
        changes.recordVersion(AionVersion.current());
        changes.watch(file);
        return changes;
    }

    @Bean
    TrialRunner trialRunner(
            ServiceBrokerProperties properties, AionHome home, ServicesDir servicesDir, Environment environment) {
        return new TrialRunner(
                Path.of(properties.aionctl()),
                home.root(),
                servicesDir.folder(),
                () -> "http://127.0.0.1:" + environment.getProperty("local.server.port"));
    }

    @Bean
    Workers workers(
            DesiredFile file, FleetStore store, TrialRunner trials, ServiceBrokerProperties properties, Clock clock) {
        return new Workers(file, store, TrialStarter.using(trials), properties.rolloutStep(), clock, System::nanoTime);
    }

    @Bean
    MeterSource brokerMeters(
            TopologyReconciler topology, InstanceReconciler reconciler, AionProperties aion, MeterRegistry registry) {
        return new BrokerMeters(topology, reconciler, registry, aion.meters().maxInstances());
    }

    @Bean
    MeterSource queueMeters(NamedQueuesReconciler namedQueues, AionProperties aion, MeterRegistry registry) {
        return new QueueMeters(namedQueues, registry, aion.meters().maxInstances());
    }

    @Bean
    DeadLetters deadLetters(
            ServiceBrokerProperties properties,
            BrokerAddress address,
            NamedQueuesReconciler namedQueues,
            KnownSecrets secrets,
            AionHome home,
            Clock clock) {
        ServicesView services = new ServicesView(home.servicesFile());
        return new DeadLetters(
                address,
                new DeadLetterSettings(
                        properties.deadHeld(),
                        properties.deadHeldBytes().toBytes(),
                        // Release 0.2.0 let a queue exceed its limit by what it listed.
                        properties.parkedLimit().toBytes()
                                + properties.deadHeldBytes().toBytes(),
                        home.root(),
                        properties.requestTimeout()),
                namedQueues::deadLetterHosts,
                secrets::mask,
                () -> services.current(Duration.ofSeconds(1)),
                clock);
    }

    @Bean
    Drain drain(TopologyReconciler topology, Clock clock) {
        return new Drain(topology, topology.mover(), clock);
    }

    @Bean
    DataController dataController(AionHome home, ApiToken token, ServiceBrokerProperties properties, Clock clock) {
        return new DataController(
                home, token, properties.runtime() == ServiceBrokerProperties.Runtime.KUBERNETES, clock);
    }

    @Bean
    QueueEmptier queueEmptier(TopologyReconciler topology, InstanceReconciler instances, Clock clock) {
        QueueEmptier emptier = new QueueEmptier(
                topology, topology.mover(), service -> AwaitedRestart.restart(instances, service, clock), clock);
        topology.bypassedBacklogs().setBacklogMover(emptier::bypass);
        return emptier;
    }

    /**
     * Contributes to readiness but not to liveness. A restart would not help: the service broker reconnects to RabbitMQ
     * by itself, and messages keep flowing in the meantime.
     */
    @Bean
    HealthIndicator serviceBrokerHealthIndicator(TopologyReconciler topology, Leadership leadership) {
        return new BrokerHealth(topology, leadership);
    }

    /**
     * Returns the warnings that a valid services.yml causes in the current state. They concern the free disk space,
     * messages that would be left without a consumer, files that would not follow a rename, a RabbitMQ cluster, and the runtime.
     */
    private static List<Fault> collectWarnings(
            SplitFile split,
            ServiceBrokerProperties properties,
            TopologyReconciler topology,
            LaunchResolver launchResolver,
            AionHome home) {
        ServicesFile services = split.masterFile().orElseThrow();
        ServicesView current = new ServicesView(home.servicesFile());
        current.reload();
        Map<String, Long> unconsumedCounts = topology.queues().stream()
                .filter(queue -> queue.consumers() == 0)
                .collect(Collectors.toMap(QueueState::name, QueueState::messages));
        try {
            return Stream.of(
                            DiskCapacityCheck.warnings(services, properties.limits(), topology.freeDiskBytes()),
                            StrandedKanbanCheck.warnings(services, unconsumedCounts),
                            new ClusterMarker(home).isSet()
                                    ? TopologyCompiler.clusterWarnings(services)
                                    : List.<Fault>of(),
                            StateHandover.warnings(home.data(), current.current(), services),
                            launchResolver.warnings(split))
                    .flatMap(List::stream)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
