package io.aion.messaging.handling;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a handler's exception for logs and dead letters. */
final class HandlerFailures {

    private static final int MAX_FRAMES = 3;
    /** The maximum message length, which leaves space for stack frames in a dead letter's reason. */
    private static final int MAX_MESSAGE_LENGTH = 3_000;
    /** Matches the classes between the receiver and the user's handler: the JDK, this client, and Spring's proxies. */
    private static final Pattern FRAMEWORK_CLASS_PATTERN =
            Pattern.compile("(java|jdk|sun|org\\.springframework)\\..*|.*\\$\\$.*"
                    + "|io\\.aion\\.(client\\.MicroserviceClient|spring\\.client\\.ListenerMethod)(\\$.*)?");

    private HandlerFailures() {}

    /**
     * Returns the exception's class and message, followed by the innermost stack frames of the user's code. Without
     * such frames, it appends the top frame.
     *
     * @param caller the class that called the handler
     */
    static String describe(Throwable failure, Class<?> caller) {
        String message = failure.toString();
        List<StackTraceElement> userFrames = userFrames(failure, caller);
        String location = (userFrames.isEmpty()
                        ? Arrays.stream(failure.getStackTrace()).limit(1)
                        : userFrames.stream())
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(", from "));
        return (message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH) + " ...")
                + (location.isEmpty() ? "" : " at " + location);
    }

    /**
     * Returns the innermost frames of the user's code. The outermost frame outside the frameworks is taken to be the
     * handler, and frames with the same package prefix count as the user's code.
     */
    private static List<StackTraceElement> userFrames(Throwable failure, Class<?> caller) {
        List<StackTraceElement> frames = Arrays.stream(failure.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().equals(caller.getName()))
                .filter(frame ->
                        !FRAMEWORK_CLASS_PATTERN.matcher(frame.getClassName()).matches())
                .toList();
        return frames.stream()
                .filter(frame -> packagePrefix(frame).equals(packagePrefix(frames.get(frames.size() - 1))))
                .limit(MAX_FRAMES)
                .toList();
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
