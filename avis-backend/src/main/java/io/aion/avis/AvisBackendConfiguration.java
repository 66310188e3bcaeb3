package io.aion.avis;

import io.aion.avis.gateway.OpenApiController;
import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.logs.LogsConfiguration;
import io.aion.avis.logs.forward.ForwardServer;
import io.aion.avis.logs.forward.ForwardSettings;
import io.aion.avis.logs.journal.JournalImporter;
import io.aion.avis.logs.journal.JournalSettings;
import io.aion.avis.logs.lines.LogRetention;
import io.aion.avis.logs.output.OutputFeed;
import io.aion.avis.logs.queue.LogQueueConsumer;
import io.aion.avis.logs.queue.QueueSettings;
import io.aion.avis.logs.store.LogWriter;
import io.aion.avis.page.PageFiles;
import io.aion.avis.page.PageMapping;
import io.aion.avis.picks.Picker;
import io.aion.avis.picks.PicksConfiguration;
import io.aion.avis.picks.state.PickLimits;
import io.aion.avis.signin.SignInConfiguration;
import io.aion.avis.userpages.UserPages;
import io.aion.avis.userpages.UserPagesConfiguration;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.TroubleReader;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.spring.mongo.StoreTimeouts;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Configures avis-backend, the server of AION's web page and logs. The API gateway is configured separately. The
 * single-process build, all-in-one, needs no gateway, because it serves the other services' endpoints itself.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AvisBackendProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    OpenApiController.class,
    PageMapping.class,
    SignInConfiguration.class,
    LogsConfiguration.class,
    PicksConfiguration.class,
    UserPagesConfiguration.class
})
public class AvisBackendConfiguration {

    @Bean
    PageFiles pageFiles() {
        return new PageFiles(PageFiles.FOLDER);
    }

    @Bean
    LogRetention logRetention(AvisBackendProperties properties) {
        return properties.logs().retention();
    }

    @Bean
    StoreTimeouts logStoreTimeouts(AvisBackendProperties properties) {
        return new StoreTimeouts(
                properties.logs().storeTimeout(), properties.logs().storeTimeout());
    }

    @Bean
    ForwardSettings forwardSettings(AvisBackendProperties properties, SslBundles bundles) {
        return properties.forward().settings(bundles);
    }

    @Bean
    QueueSettings queueSettings(AvisBackendProperties properties) {
        return properties.queue().settings();
    }

    @Bean
    JournalSettings journalSettings(AvisBackendProperties properties) {
        return properties.journal().settings();
    }

    /** Provides the limits for picks, which are important log lines. */
    @Bean
    PickLimits pickLimits(AvisBackendProperties properties) {
        return properties.picks().limits();
    }

    /** Fetches the device's health alerts (troubles) from send-anything. */
    @Bean
    TroubleReader troubleReader(ServiceLocations services) {
        return new TroubleReader(() -> services.addressOf("send-anything"));
    }

    /**
     * Locates the other services in all-in-one. They share this process's port, which is known once the web server has
     * started.
     */
    @Bean
    ServiceLocations servicesBeside(Environment environment) {
        return _ -> Optional.ofNullable(environment.getProperty("local.server.port"))
                .map(port -> URI.create("http://127.0.0.1:" + port));
    }

    /**
     * Reports problems as health details, for readiness but not liveness. The status is always UP, because the web page
     * must stay available to explain an outage.
     */
    @Bean
    HealthIndicator avisBackendHealthIndicator(
            LogWriter writer,
            OutputFeed output,
            ForwardServer forward,
            LogQueueConsumer queue,
            JournalImporter journal,
            Picker picker,
            UserPages pages) {
        Map<String, Supplier<String>> problems = Map.of(
                "logs",
                writer::problem,
                "output",
                output::problem,
                "forward",
                forward::problem,
                "queue",
                queue::problem,
                "journal",
                journal::problem,
                "picks",
                picker::problem,
                "pages",
                pages::problem);
        return () -> {
            Health.Builder health = Health.up();
            problems.forEach((name, problemSupplier) -> {
                String message = problemSupplier.get();
                if (!message.isEmpty()) {
                    health.withDetail(name, message);
                }
            });
            return health.build();
        };
    }
}
