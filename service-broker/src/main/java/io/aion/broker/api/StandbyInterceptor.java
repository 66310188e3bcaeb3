package io.aion.broker.api;

import io.aion.spring.ProblemException;
import io.aion.spring.leadership.Leadership;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Rejects requests to the controllers of this package with 503 and the leader's name while this service broker is on
 * standby, except for {@link AllowedOnStandby} handlers.
 */
public record StandbyInterceptor(Leadership leadership) implements WebMvcConfigurer, HandlerInterceptor {

    private static final String API_PACKAGE = StandbyInterceptor.class.getPackageName();

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method
                && method.getBeanType().getPackageName().equals(API_PACKAGE)
                && !method.hasMethodAnnotation(AllowedOnStandby.class)
                && !method.getBeanType().isAnnotationPresent(AllowedOnStandby.class)
                && !leadership.isLeader()) {
            throw standbyException();
        }
        return true;
    }

    private ProblemException standbyException() {
        String leader = leadership.leaderName();
        return ProblemException.unavailable(
                leader.isEmpty()
                        ? leadership.name()
                                + " is not the active service broker, and the active one is unknown: nobody holds the lease,"
                                + " or Kubernetes is unreachable. Try again in a few seconds"
                        : leadership.name() + " is on standby, and " + leader
                                + " is the active service broker. The Service aion-servicebroker routes to the active one");
    }
}
