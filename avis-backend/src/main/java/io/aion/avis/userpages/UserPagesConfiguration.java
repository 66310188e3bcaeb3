package io.aion.avis.userpages;

import io.aion.avis.gateway.ServiceLocations;
import io.aion.avis.page.PageFiles;
import io.aion.avis.series.SeriesStore;
import io.aion.avis.signin.PageSignIn;
import io.aion.avis.userpages.pipeline.PageDependencies;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.AionProperties;
import io.aion.spring.ApiToken;
import io.aion.spring.TroubleReader;
import io.aion.spring.audit.AuditLog;
import java.nio.file.Path;
import java.time.Clock;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Configures the serving of the pages that {@code services.yml} defines. */
@Configuration(proxyBeanMethods = false)
@Import({UserPages.class, PagesController.class})
public class UserPagesConfiguration {

    @Bean
    PageDependencies pageSurroundings(
            AionProperties properties,
            Environment environment,
            ApiToken token,
            BrokerAddress rabbitMq,
            ServiceLocations services,
            TroubleReader troubles,
            PageSignIn signIn,
            PageFiles frontendFiles,
            AuditLog audit,
            Clock clock) {
        AionHome home = new AionHome(properties.home());
        // The pages' folders are next to services.yml, like the microservices' programs.
        String servicesDir = environment.getProperty("aion.service-broker.services-dir", "");
        return new PageDependencies(
                home,
                servicesDir.isEmpty() ? home.config() : Path.of(servicesDir),
                properties.api().allowedHosts(),
                token,
                rabbitMq,
                services,
                troubles,
                signIn,
                frontendFiles,
                audit,
                clock);
    }

    @Bean
    SeriesStore pageSeries(PageDependencies dependencies) {
        return new SeriesStore(dependencies.stateFolder().resolve("curves"), dependencies.clock());
    }

    @Bean
    PageOriginFilter pageOriginFilter(UserPages pages) {
        return new PageOriginFilter(pages::ports);
    }
}
