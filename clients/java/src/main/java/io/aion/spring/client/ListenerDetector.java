package io.aion.spring.client;

import io.aion.messaging.Handler;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;
import org.springframework.util.function.SingletonSupplier;

/** Finds the {@link KanbanListener} methods as beans are created. */
final class ListenerDetector implements BeanPostProcessor {

    private record ListenerCandidate(String beanName, Object bean, Method method) {}

    private final List<ListenerCandidate> candidates = new CopyOnWriteArrayList<>();
    private final ConfigurableListableBeanFactory beans;
    private final Supplier<Optional<Handler>> listener = SingletonSupplier.of(this::findListener);

    ListenerDetector(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Executor) {
            // Keep the client open until the executor is destroyed, because its remaining tasks may still send kanban.
            beans.registerDependentBean(KanbanAutoConfiguration.CLIENT_BEAN_NAME, name);
        }
        // A scope replaces its target beans, so use the scoped proxy as the listener.
        if (!ScopedProxyUtils.isScopedTarget(name)) {
            listenerMethods(AopUtils.getTargetClass(bean))
                    .forEach(method -> candidates.add(new ListenerCandidate(name, bean, method)));
        }
        return bean;
    }

    /**
     * Returns the listeners as one handler, or an empty optional for a microservice that only sends.
     *
     * @throws IllegalStateException if a listener is invalid, or two listeners conflict
     */
    Optional<Handler> listener() {
        return listener.get();
    }

    private Optional<Handler> findListener() {
        // Instantiate a lazy or scoped listener bean, which nothing else would request.
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = beans.containsSingleton(name) ? null : beans.getType(name, false);
            String exposedName =
                    ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
            if (type != null && !listenerMethods(type).isEmpty() && isUnrecorded(exposedName)) {
                Object bean = beans.getBean(exposedName);
                // Spring Cloud marks its proxies as synthetic, so no post-processor sees them. Record such a bean here.
                if (isUnrecorded(exposedName)) {
                    listenerMethods(type)
                            .forEach(method -> candidates.add(new ListenerCandidate(exposedName, bean, method)));
                }
            }
        }
        List<ListenerMethod> methods = candidates.stream()
                .map(candidate -> new ListenerMethod(candidate.bean(), candidate.method(), beans))
                .toList();
        return methods.isEmpty()
                ? Optional.empty()
                : Optional.of(new ListenerRouter(
                        methods, beans.getBean(MicroserviceProperties.class).outageExceptions()));
    }

    /** Returns whether no listener method has been recorded for the bean yet. */
    private boolean isUnrecorded(String name) {
        return candidates.stream().noneMatch(candidate -> candidate.beanName().equals(name));
    }

    private static Set<Method> listenerMethods(Class<?> type) {
        MethodFilter isListener = method -> AnnotatedElementUtils.hasAnnotation(method, KanbanListener.class);
        return MethodIntrospector.selectMethods(type, isListener);
    }
}
