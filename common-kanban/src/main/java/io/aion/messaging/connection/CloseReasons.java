package io.aion.messaging.connection;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import com.rabbitmq.client.ShutdownSignalException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Interprets the reason that RabbitMQ gave for closing a channel or connection. */
public final class CloseReasons {

    private static final Pattern EXCHANGE_NAME_PATTERN = Pattern.compile("exchange '([^']*)'");

    private CloseReasons() {}

    /** Returns RabbitMQ's reply text, or else the cause's message. */
    public static String describe(ShutdownSignalException cause) {
        Method method = cause.getReason();
        if (method instanceof AMQP.Channel.Close close) {
            return close.getReplyText();
        }
        if (method instanceof AMQP.Connection.Close close) {
            return close.getReplyText();
        }
        Throwable inner = cause.getCause();
        return inner == null || inner.getMessage() == null ? "the connection ended" : inner.getMessage();
    }

    /** Returns whether the channel was closed because a queue or exchange does not exist. */
    static boolean isNotFound(Throwable failure) {
        return (failure instanceof ShutdownSignalException ? failure : failure.getCause())
                        instanceof ShutdownSignalException cause
                && cause.getReason() instanceof AMQP.Channel.Close close
                && close.getReplyCode() == AMQP.NOT_FOUND;
    }

    /** Returns whether RabbitMQ closed the channel to reject a message, such as one above {@code max_message_size}. */
    public static boolean isMessageRejected(ShutdownSignalException cause) {
        return cause.getReason() instanceof AMQP.Channel.Close close
                && close.getReplyCode() == AMQP.PRECONDITION_FAILED;
    }

    /** Formats the error for a rejected message, with advice. */
    public static String describeRejection(String reason) {
        return "RabbitMQ rejected the message (" + reason + ")"
                + (isMessageTooLarge(reason) ? "; put the data in a file and name it in fileList" : "");
    }

    /** Returns whether the reason is the message's size. */
    public static boolean isMessageTooLarge(String reason) {
        return reason.contains("message size");
    }

    /** Returns the missing or forbidden exchange that caused the channel to close, or an empty string. */
    public static String refusedExchange(ShutdownSignalException cause) {
        if (cause.getReason() instanceof AMQP.Channel.Close close
                && (close.getReplyCode() == AMQP.NOT_FOUND || close.getReplyCode() == AMQP.ACCESS_REFUSED)) {
            Matcher matcher = EXCHANGE_NAME_PATTERN.matcher(close.getReplyText());
            return matcher.find() ? matcher.group(1) : "";
        }
        return "";
    }
}
