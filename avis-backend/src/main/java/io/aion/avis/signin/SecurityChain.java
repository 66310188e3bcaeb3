package io.aion.avis.signin;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletContext;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/**
 * Creates Spring Security's filter chain in a child context on the first remote request. A device that is only used
 * locally never loads it.
 */
final class SecurityChain implements AutoCloseable {

    private final ApplicationContext parent;
    private final Providers providers;
    private @Nullable AnnotationConfigWebApplicationContext context;
    private volatile @Nullable Filter filter;

    SecurityChain(ApplicationContext parent, Providers providers) {
        this.parent = parent;
        this.providers = providers;
    }

    Filter getOrCreateFilter(ServletContext servletContext) {
        Filter current = filter;
        return current == null ? create(servletContext) : current;
    }

    private synchronized Filter create(ServletContext servletContext) {
        Filter current = filter;
        if (current == null) {
            AnnotationConfigWebApplicationContext child = new AnnotationConfigWebApplicationContext();
            child.setParent(parent);
            child.setServletContext(servletContext);
            child.setId("sign-in");
            child.register(SecurityConfiguration.class);
            if (providers.hasAny()) {
                child.register(OpenIdConfiguration.class);
            }
            child.refresh();
            context = child;
            current = child.getBean("springSecurityFilterChain", Filter.class);
            filter = current;
        }
        return current;
    }

    @Override
    public synchronized void close() {
        if (context != null) {
            context.close();
        }
    }
}
