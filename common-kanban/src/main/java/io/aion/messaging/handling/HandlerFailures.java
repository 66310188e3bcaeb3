package io.aion.messaging.handling;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inspects a handler's exception, and formats it for logs and dead letters. */
public final class HandlerFailures {

    /** Precedes the kanban's ID in the log record with a stack trace. All clients write it, and readers search for it. */
    public static final String STACK_TRACE_PREFIX = "the handler failed on kanban ";

    private static final int MAX_FRAMES = 3;
    /** The maximum message length, which leaves space for stack frames and a cause in a dead letter's reason. */
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    private static final int MAX_CAUSE_LENGTH = 600;
    /** Ends a chain of causes that forms a cycle. */
    private static final int MAX_CAUSES = 50;
    /** The class of the Spring Boot starter that invokes a listener. */
    private static final String LISTENER_CALLER = "io.aion.spring.client.ListenerMethod";
    /** Matches the classes between the receiver and the user's handler: the JDK, this client, Spring and its aspects. */
    private static final Pattern FRAMEWORK_CLASS_PATTERN = Pattern.compile(
            "(java|jdk|sun|org\\.springframework|org\\.aspectj|io\\.micrometer)\\..*"
                    + "|io\\.aion\\.(client\\.MicroserviceClient|spring\\.client\\.Listener(Method|Router|Work))(\\$.*)?");
    /** The exceptions that usually mean an outage. They only add a hint to a dead letter's reason. */
    private static final Set<String> CONNECTION_FAILURES = Set.of(
            "java.net.SocketException",
            "java.net.SocketTimeoutException",
            "java.net.UnknownHostException",
            "java.net.http.HttpTimeoutException",
            "java.sql.SQLNonTransientConnectionException",
            "java.sql.SQLRecoverableException",
            "java.sql.SQLTransientConnectionException",
            "org.springframework.web.client.HttpServerErrorException$BadGateway",
            "org.springframework.web.client.HttpServerErrorException$GatewayTimeout",
            "org.springframework.web.client.HttpServerErrorException$ServiceUnavailable");

    private HandlerFailures() {}

    /** Returns the outermost exception among the failure and its causes whose class or a superclass is named. */
    public static Optional<Throwable> findCause(Throwable failure, Collection<String> classNames) {
        return causes(failure).stream()
                .filter(cause -> Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass)
                        .anyMatch(type -> classNames.contains(type.getName())))
                .findFirst();
    }

    /**
     * Returns the exception's class and message with the innermost stack frames of the user's code, and then its root
     * cause. Without such frames, it appends the top frame.
     *
     * @param caller the class that called the handler
     */
    static String describe(Throwable failure, Class<?> caller) {
        List<Throwable> causes = causes(failure);
        List<StackTraceElement> frames = handlerFrames(failure, caller);
        // The outermost frame is the handler or its generated proxy. Frames with its package prefix are the user's
        // code.
        String prefix = frames.isEmpty() ? "" : packagePrefix(frames.get(frames.size() - 1));
        List<StackTraceElement> own = userFrames(frames, prefix);
        if (own.isEmpty()) {
            // A commit fails outside the user's method, but the proxy's frame still names that method.
            own = frames.isEmpty()
                    ? Arrays.stream(failure.getStackTrace()).limit(1).toList()
                    : List.of(frames.get(frames.size() - 1));
        }
        String description = truncate(failure.toString(), MAX_MESSAGE_LENGTH) + location(own);
        if (causes.size() == 1) {
            return description;
        }
        Throwable root = causes.get(causes.size() - 1);
        List<StackTraceElement> rootFrames = userFrames(handlerFrames(root, caller), prefix);
        return description + "; caused by " + truncate(root.toString(), MAX_CAUSE_LENGTH)
                + (rootFrames.isEmpty() || rootFrames.equals(own) ? "" : location(rootFrames.subList(0, 1)));
    }

    /** Returns a sentence on the setting that may prevent this failure, or an empty string. */
    static String hint(Throwable failure) {
        if (findCause(failure, Set.of(OutOfMemoryError.class.getName())).isPresent()) {
            return ". The JVM's heap holds at most " + (Runtime.getRuntime().maxMemory() >> 20)
                    + " MB. Raise -Xmx; a microservice from 'aionctl new service' takes it from JAVA_HEAP in its script 'run'";
        }
        return findCause(failure, CONNECTION_FAILURES)
                .map(cause -> ". To wait for the remote system instead, throw OutageException, or in Spring add "
                        + cause.getClass().getName() + " to aion.microservice.outage-exceptions")
                .orElse("");
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .distinct()
                .toList();
    }

    /** Returns the frames inside the call of the handler, innermost first, without those of frameworks. */
    private static List<StackTraceElement> handlerFrames(Throwable failure, Class<?> caller) {
        return Arrays.stream(failure.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(caller.getName())
                        && !(frame.getClassName().equals(LISTENER_CALLER)
                                && frame.getMethodName().equals("invoke")))
                .filter(frame ->
                        !FRAMEWORK_CLASS_PATTERN.matcher(frame.getClassName()).matches())
                .toList();
    }

    private static List<StackTraceElement> userFrames(List<StackTraceElement> frames, String prefix) {
        return frames.stream()
                .filter(frame -> packagePrefix(frame).equals(prefix)
                        && !frame.getClassName().contains("$$"))
                .limit(MAX_FRAMES)
                .toList();
    }

    private static String location(List<StackTraceElement> frames) {
        return frames.isEmpty()
                ? ""
                : frames.stream().map(StackTraceElement::toString).collect(Collectors.joining(", from ", " at ", ""));
    }

    private static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + " ...";
    }

    /**
     * Returns the package prefix: {@code com.example} for {@code com.example.watch.Parser}, and {@code watch} for
     * {@code watch.rows.Parser}.
     */
    private static String packagePrefix(StackTraceElement frame) {
        String[] parts = frame.getClassName().split("\\.", -1);
        if (parts.length == 1) {
            return "";
        }
        // A first segment of up to three letters is taken for a top-level domain, such as com or io.
        return parts.length > 2 && parts[0].length() <= 3 ? parts[0] + "." + parts[1] : parts[0];
    }
}
