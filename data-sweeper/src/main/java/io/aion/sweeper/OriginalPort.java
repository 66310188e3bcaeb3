package io.aion.sweeper;

import io.aion.sweeper.api.OriginalController;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.apache.catalina.connector.Connector;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.tomcat.TomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Opens the additional HTTP port on which programs written for aion-core, the original AION, call the data-sweeper.
 * This port serves only {@code /sweeper}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("aion.data-sweeper.sweeper.enabled")
class OriginalPort {

    /** A few threads suffice, because sweep requests are rare. */
    private static final String MAX_THREADS = "4";

    @Bean
    WebServerFactoryCustomizer<TomcatWebServerFactory> originalConnector(DataSweeperProperties properties) {
        return server -> {
            Connector connector = new Connector();
            connector.setPort(properties.sweeper().port());
            connector.setProperty("address", properties.sweeper().address());
            connector.setProperty("minSpareThreads", "1");
            connector.setProperty("maxThreads", MAX_THREADS);
            server.addAdditionalConnectors(connector);
        };
    }

    @Bean
    OncePerRequestFilter originalFilter(DataSweeperProperties properties) {
        int port = properties.sweeper().port();
        return new OncePerRequestFilter() {
            @Override
            protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                    throws ServletException, IOException {
                if (request.getLocalPort() == port && !request.getRequestURI().equals(OriginalController.PATH)) {
                    response.sendError(HttpServletResponse.SC_NOT_FOUND);
                } else {
                    chain.doFilter(request, response);
                }
            }
        };
    }
}
