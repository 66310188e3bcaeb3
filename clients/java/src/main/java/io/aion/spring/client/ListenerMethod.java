package io.aion.spring.client;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import io.aion.messaging.GiveUp;
import io.aion.messaging.Handler;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.Work;
import io.aion.messaging.handling.KanbanOutputs;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.validation.BeanPropertyBindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.FieldError;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.annotation.ValidationAnnotationUtils;

/**
 * Adapts a {@link KanbanListener} method to a {@link Handler}. It converts the incoming kanban to the method's
 * arguments, and the return value to output kanban. If the bean is proxied, an advice converts the return value before
 * the method's transaction commits.
 */
final class ListenerMethod implements Handler {

    /** The method's return value, and the output kanban converted from it. */
    private record ConvertedResult(@Nullable Object result, List<Kanban> outputs) {}

    private final Object bean;
    private final Method method;
    private final ListenerRouter.Selector selector;
    private final MetadataMapper mapper;
    private final KanbanObservations observations;
    private final ReceiverSettings settings;
    private final List<Function<Work, @Nullable Object>> argumentResolvers = new ArrayList<>();
    private final MethodInterceptor outputAdvice = this::convertBeforeCommit;
    /** Set while this handler invokes the method, to tell that apart from direct calls by the application. */
    private final ThreadLocal<ConvertedResult> currentCall = new ThreadLocal<>();

    /**
     * Validates the method and prepares its argument converters.
     *
     * @throws IllegalStateException if the method is not a valid listener; the message says how to fix it
     */
    ListenerMethod(Object bean, Method declaredMethod, BeanFactory beans) {
        this.bean = bean;
        // If the bean is an interface-based proxy, the target class's method can't be invoked on it.
        method = AopUtils.selectInvocableMethod(declaredMethod, bean.getClass());
        method.setAccessible(true);
        KanbanListener annotation = Objects.requireNonNull(
                AnnotatedElementUtils.findMergedAnnotation(declaredMethod, KanbanListener.class));
        selector = new ListenerRouter.Selector(
                resolve(annotation.connectionKey(), beans), resolve(annotation.sender(), beans));
        mapper = beans.getBean(SpringSendHook.class).mapper();
        observations = beans.getBean(SpringSendHook.class).observations();
        settings = beans.getBean(MicroserviceClient.class).settings();
        for (MethodParameter parameter : new AnnotatedMethod(declaredMethod).getMethodParameters()) {
            argumentResolvers.add(argumentResolver(parameter, beans));
        }
        Class<?> returnType = declaredMethod.getReturnType();
        if (returnType != void.class && !Iterable.class.isAssignableFrom(returnType) && !canHoldMetadata(returnType)) {
            throw new IllegalStateException(
                    "@KanbanListener " + qualifiedName(method) + " returns " + returnType.getName()
                            + "; the return type must be void, your own record, Kanban, or an Iterable of these");
        }
        if (AopUtils.isAopProxy(bean)
                && (AnnotatedElementUtils.hasAnnotation(declaredMethod, Async.class)
                        || AnnotatedElementUtils.hasAnnotation(AopUtils.getTargetClass(bean), Async.class))) {
            throw new IllegalStateException(
                    "@KanbanListener " + qualifiedName(method) + " is @Async, so its kanban would be"
                            + " acknowledged before the work is done; remove @Async. For parallel work, use 'multiple' in services.yml");
        }
        addOutputAdvice();
    }

    /**
     * Adds {@link #outputAdvice} to the bean's proxy, unless the proxy already has it. Runs before each call of the
     * listener, because a scope such as {@code @RefreshScope} may have replaced the bean.
     */
    private void addOutputAdvice() {
        Object target = bean instanceof ScopedObject scoped ? scoped.getTargetObject() : bean;
        if (target instanceof Advised proxy && !proxy.isFrozen() && proxy.indexOf(outputAdvice) < 0) {
            proxy.addAdvice(outputAdvice);
        }
    }

    private static String resolve(String attribute, BeanFactory beans) {
        return beans.getBean(Environment.class).resolveRequiredPlaceholders(attribute);
    }

    ListenerRouter.Selector selector() {
        return selector;
    }

    String name() {
        return qualifiedName(method);
    }

    private static String qualifiedName(Method method) {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }

    @Override
    public void handle(Work work) throws Exception {
        observations.observeReceive(name(), work, this::invoke);
    }

    private void invoke(Work work) throws Exception {
        Object[] arguments =
                argumentResolvers.stream().map(resolver -> resolver.apply(work)).toArray();
        addOutputAdvice();
        // A placeholder. If the bean is proxied, the output advice replaces it with the converted result.
        currentCall.set(new ConvertedResult(null, List.of()));
        try {
            Object result = method.invoke(bean, arguments);
            ConvertedResult converted = Objects.requireNonNull(currentCall.get());
            // Reuse the outputs that the advice converted, unless an aspect, such as a fallback, has replaced the
            // result.
            (converted.result() == result ? converted.outputs() : toOutputs(result)).forEach(work::finish);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error failure) {
                throw failure;
            }
            throw e.getCause() instanceof Exception failure ? failure : e;
        } finally {
            currentCall.remove();
        }
    }

    /**
     * Converts and checks the outputs. As the proxy's innermost advice, this method runs inside the listener's
     * transaction, so an invalid output causes a rollback.
     */
    private @Nullable Object convertBeforeCommit(MethodInvocation invocation) throws Throwable {
        Object result = invocation.proceed();
        if (currentCall.get() != null && invocation.getMethod().equals(method)) {
            if (SpringSendHook.SPRING_TX_PRESENT && result != null) {
                SendAfterCommit.flushTransaction();
            }
            List<Kanban> outputs = toOutputs(result);
            // Throws if an output is invalid.
            outputs.forEach(new KanbanOutputs(settings)::validate);
            currentCall.set(new ConvertedResult(result, outputs));
        }
        return result;
    }

    private List<Kanban> toOutputs(@Nullable Object result) {
        List<Kanban> outputs = new ArrayList<>(1);
        if (result != null) {
            for (Object output : splitIntoOutputs(result)) {
                if (output == null || outputs.size() == settings.maxOutputs()) {
                    throw new KanbanRefused("@KanbanListener " + qualifiedName(method) + " returned "
                            + (output == null ? "a null among its" : "more than " + outputs.size()) + " outputs");
                }
                outputs.add(mapper.toKanban(output));
            }
        }
        return outputs;
    }

    /**
     * Splits a return value into outputs. Every Jackson node is an {@link Iterable}, but only an array node counts as
     * several outputs.
     */
    private static Iterable<?> splitIntoOutputs(Object result) {
        String className = result.getClass().getName();
        boolean isSingleJsonNode = className.contains(".jackson.databind.node.") && !className.endsWith(".ArrayNode");
        return result instanceof Iterable<?> iterable && !isSingleJsonNode ? iterable : Collections.singleton(result);
    }

    /**
     * Returns the function that supplies a parameter's value. The function also validates the value if the parameter
     * has an annotation such as {@code @Valid}.
     */
    private Function<Work, @Nullable Object> argumentResolver(MethodParameter parameter, BeanFactory beans) {
        if (parameter.getParameterType() == Kanban.class) {
            return Work::kanban;
        } else if (parameter.getParameterType() == Work.class) {
            List<String> timerOwner =
                    selector.equals(ListenerRouter.Selector.ANY) ? List.of() : List.of(name(), selector.text());
            return work -> ListenerWork.wrap(work, mapper, timerOwner);
        } else if (!canHoldMetadata(parameter.getParameterType())
                || parameter.getParameterType().getName().startsWith("io.aion.kanban.")) {
            throw new IllegalStateException("@KanbanListener " + qualifiedName(method) + " has a parameter of type "
                    + parameter.getParameterType().getName()
                    + "; the allowed parameter types are your own record, Kanban and Work");
        }
        Type type = GenericTypeResolver.resolveType(parameter.getGenericParameterType(), AopUtils.getTargetClass(bean));
        // A timer call has no metadata.
        Function<Work, @Nullable Object> readMetadata =
                work -> work.timer().isEmpty() ? mapper.read(work.exactMetadata(), type) : null;
        for (Annotation annotation : parameter.getParameterAnnotations()) {
            Object[] groups = ValidationAnnotationUtils.determineValidationHints(annotation);
            if (groups != null) {
                // If there are several validators, take the first suitable one. Spring MVC registers its own after the
                // application's.
                ObjectProvider<SmartValidator> validators = beans.getBeanProvider(SmartValidator.class);
                SmartValidator validator = validators.getIfUnique(
                        () -> validators.stream()
                                .filter(candidate -> candidate.supports(parameter.getParameterType()))
                                .findFirst()
                                .orElseThrow(
                                        () -> new IllegalStateException(
                                                "@KanbanListener " + qualifiedName(method)
                                                        + " validates its parameter, but there is no validator; add spring-boot-starter-validation")));
                return readMetadata.andThen(value -> value == null ? null : validate(value, validator, groups));
            }
        }
        return readMetadata;
    }

    private static Object validate(Object value, SmartValidator validator, Object[] groups) {
        Errors errors = new BeanPropertyBindingResult(value, "metadata");
        validator.validate(value, errors, groups);
        if (errors.hasErrors()) {
            throw new GiveUp(errors.getAllErrors().stream()
                    .map(error -> (error instanceof FieldError field ? field.getField() + " " : "")
                            + error.getDefaultMessage())
                    .sorted()
                    .collect(Collectors.joining("; ", "the kanban's metadata are not valid: ", "")));
        }
        return value;
    }

    /**
     * Returns whether a type can represent metadata. Strings, lists, futures and Spring messages are excluded, because
     * Jackson would convert them in unintended ways.
     */
    private static boolean canHoldMetadata(Class<?> type) {
        return type == Object.class
                || type == Record.class
                || Map.class.isAssignableFrom(type)
                || !(type.isPrimitive()
                        || type.isArray()
                        || type.isEnum()
                        || type.getName().matches("(java|reactor|org\\.springframework)\\..*"));
    }
}
