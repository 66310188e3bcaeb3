package io.aion.sweeper;

import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.AionMeter;
import io.aion.spring.AionProperties;
import io.aion.spring.ApiToken;
import io.aion.spring.AtomicFile;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.sweeper.api.ErasureController;
import io.aion.sweeper.api.OriginalController;
import io.aion.sweeper.api.SweepController;
import io.aion.sweeper.erase.Eraser;
import io.aion.sweeper.erase.ErasureClient;
import io.aion.sweeper.erase.ErasureNotices;
import io.aion.sweeper.erase.LogStreamCleaner;
import io.aion.sweeper.erase.PersonalDataService;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.RulesSource;
import io.aion.sweeper.rules.FileVerdict;
import io.aion.sweeper.rules.RuleSet;
import io.aion.sweeper.rules.RulesFile;
import io.aion.sweeper.sweep.DiskWatch;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.SweepSettings;
import io.aion.sweeper.sweep.Sweeper;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.tables.IgnoreTableReader;
import io.aion.sweeper.watch.DataPaths;
import io.aion.sweeper.watch.KanbanWatch;
import io.aion.sweeper.watch.WatchSettings;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Declares the beans of the data-sweeper. Both the standalone process and all-in-one import this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DataSweeperProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    OriginalPort.class,
    ErasureController.class,
    SweepController.class,
    OriginalController.class
})
public class DataSweeperConfiguration {

    @Bean
    KeptFiles keptFiles(AionHome home) throws IOException {
        return new KeptFiles(home.root(), new AtomicFile(stateDir(home).resolve("kept")));
    }

    @Bean(initMethod = "start")
    KanbanWatch kanbanWatch(
            AionHome home, AionProperties aion, BrokerAddress address, LogReaderFactory readers, Clock clock) {
        return new KanbanWatch(
                home.root(),
                stateDir(home).resolve("waiting"),
                home.servicesFile(),
                address,
                readers,
                aion.rabbitmq().managementUrl(),
                WatchSettings.DEFAULT,
                clock);
    }

    @Bean
    RulesSource rulesSource(AionHome home, DataSweeperProperties properties) {
        return new RulesSource(
                home.config().resolve(RulesFile.NAME),
                new AtomicFile(stateDir(home).resolve("rules.yml")),
                properties.grace());
    }

    @Bean(initMethod = "start")
    Eraser eraser(
            AionHome home,
            DataSweeperProperties properties,
            RulesSource source,
            KeptFiles keptFiles,
            KanbanWatch kanbanWatch,
            PersonalDataService.Addresses addresses,
            ApiToken token,
            BrokerAddress address,
            Clock clock) {
        IgnoreTableReader tableReader =
                new IgnoreTableReader(home.root().resolve(Sweeper.SECRETS_DIR), new DataPaths(home.root()));
        FileEraser fileEraser = new FileEraser(
                home.root(),
                keptFiles,
                kanbanWatch,
                () -> source.database().map(tableReader::read).orElse(DatabasePaths.EMPTY),
                properties.grace(),
                clock);
        return new Eraser(
                home.root(),
                stateDir(home),
                new ServicesView(home.servicesFile()),
                fileEraser,
                new ErasureClient(addresses, token),
                new LogStreamCleaner(address, clock),
                new ErasureNotices(address, clock),
                properties.erase().every(),
                clock);
    }

    /**
     * Provides the addresses of the services that store personal data, for all-in-one mode. There, all services share
     * one port, which is known once the web server has started.
     */
    @Bean
    PersonalDataService.Addresses keepersBeside(Environment environment) {
        return service -> Optional.ofNullable(environment.getProperty("local.server.port"))
                .map(port -> URI.create("http://127.0.0.1:" + port));
    }

    @Bean(initMethod = "start")
    Sweeper fileSweeper(
            AionHome home,
            AionProperties aion,
            DataSweeperProperties properties,
            RulesSource source,
            KeptFiles keptFiles,
            KanbanWatch kanbanWatch,
            PersonalDataService.Addresses addresses,
            Clock clock,
            MeterRegistry registry) {
        Sweeper sweeper =
                new Sweeper(home.root(), stateDir(home), settings(properties), source, keptFiles, kanbanWatch, clock);
        sweeper.startDeletingOrphans(
                aion.redis().cacheSettings(),
                () -> addresses.of(PersonalDataService.STATUS_KANBAN).orElseThrow());
        AionMeter.SWEPT_FILES.counter(registry, sweeper, Sweeper::deletedFiles);
        AionMeter.SWEPT_BYTES.counter(registry, sweeper, Sweeper::deletedBytes);
        AionMeter.SWEEP_LEFT.gauge(registry, () -> sweeper.keptCount(FileVerdict.USED), "used");
        AionMeter.SWEEP_LEFT.gauge(registry, () -> sweeper.keptCount(FileVerdict.KEPT), "kept");
        return sweeper;
    }

    @Bean(initMethod = "start")
    DiskWatch diskWatch(
            AionHome home, DataSweeperProperties properties, Sweeper sweeper, Clock clock, MeterRegistry registry) {
        DiskWatch watch = new DiskWatch(home.root(), settings(properties), clock);
        AionMeter.DISK_FULL.gauge(registry, () -> watch.secondsUntilFull(sweeper.history()));
        return watch;
    }

    /**
     * Reports the data-sweeper as up as soon as it has started. This counts for the readiness probe, but not for the
     * liveness probe.
     */
    @Bean
    HealthIndicator dataSweeperHealthIndicator() {
        return () -> Health.up().build();
    }

    private static SweepSettings settings(DataSweeperProperties properties) {
        return new SweepSettings(
                properties.full(),
                properties.enough(),
                properties.every(),
                properties.pause(),
                properties.grace(),
                properties.payloadKeep());
    }

    private static Path stateDir(AionHome home) {
        return home.root().resolve(RuleSet.STATE_DIR);
    }
}
