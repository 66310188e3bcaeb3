package io.aion.status;

import io.aion.spring.AionHome;
import io.aion.spring.CommonConfiguration;
import io.aion.spring.OpenPath;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditConfiguration;
import io.aion.status.api.ApiFaults;
import io.aion.status.api.LiveVideoController;
import io.aion.status.api.MetricsController;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The root configuration of status-kanban. Applications that include the service import this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(StatusKanbanProperties.class)
@Import({
    CommonConfiguration.class,
    AuditConfiguration.class,
    BoardConfiguration.class,
    RedisConfiguration.class,
    KanbanGatewayConfiguration.class,
    RuleConfiguration.class,
    StatusKanbanLifecycle.class,
    LiveVideoController.class,
    ApiFaults.class
})
public class StatusKanbanConfiguration {

    @Bean
    ServicesView statusFileView(AionHome home) {
        return new ServicesView(home.servicesFile());
    }

    @Bean
    MetricsController metricsController(ObjectProvider<PrometheusMeterRegistry> prometheus) {
        return new MetricsController(() -> prometheus.getObject().scrape(), System::nanoTime);
    }

    /** Programs have no token. */
    @Bean
    OpenPath metricsPath() {
        return new OpenPath("/api/metrics/");
    }
}
