package io.aion.spring;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Applies the {@link ApiGuard} to modifying requests on Actuator's port, which does not inherit the API's filters.
 * Reading stays open under any host name, because probes and Prometheus call a pod by its address.
 */
@Configuration(proxyBeanMethods = false)
class ActuatorGuardConfiguration {

    @Bean
    Filter actuatorGuard(ObjectProvider<ApiGuard> guard) {
        return (request, response, chain) -> {
            if (ApiGuard.isReadOnly((HttpServletRequest) request)) {
                chain.doFilter(request, response);
            } else {
                guard.getObject().doFilter(request, response, chain);
            }
        };
    }
}
