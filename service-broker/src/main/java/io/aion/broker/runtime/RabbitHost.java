package io.aion.broker.runtime;

import io.aion.services.NamedQueues;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the host name {@code rabbitmq} in users' URLs, because it resolves only on Kubernetes. */
final class RabbitHost {

    private static final String SCHEME_REGEX = "amqps?://";
    /**
     * Matches a URL such as {@code amqp://user:pw@rabbitmq:5672/vhost}, and captures the text before the host and after
     * the port. The user info extends to the last '@' before the path, because an unencoded password may contain one.
     */
    private static final Pattern CLUSTER_URL = Pattern.compile(
            "(" + SCHEME_REGEX + "(?:[^/?]*@)?)rabbitmq(?::\\d*)?((?:[/?].*)?)", Pattern.CASE_INSENSITIVE);

    /** Matches any AMQP URL. Group 2 is its host and port. */
    private static final Pattern ACTUAL_URL = Pattern.compile("(" + SCHEME_REGEX + ")(?:[^/?]*@)?([^/?@]+).*");

    private RabbitHost() {}

    /**
     * Replaces the host and port of a URL if its host is {@code rabbitmq}. All other parts are kept.
     *
     * @param actualUrl the actual URL of RabbitMQ, or empty if it is not known yet
     */
    static String localize(String url, String actualUrl) {
        Matcher configured = CLUSTER_URL.matcher(url);
        Matcher actual = ACTUAL_URL.matcher(actualUrl);
        return configured.matches() && actual.matches()
                ? configured.group(1) + actual.group(2) + configured.group(2)
                : url;
    }

    /**
     * Makes the same replacement for a microservice that gets the host and port in the variables {@code RMQ_ADDRESS}
     * and {@code RMQ_PORT}. Returns their new values, or an empty map if the host stays the same.
     *
     * @param localizer replaces the host in a URL, as {@link #localize} does
     */
    static Map<String, String> localizeHostVariables(Map<String, String> env, UnaryOperator<String> localizer) {
        String configured = "amqp://" + env.getOrDefault(NamedQueues.ADDRESS_VARIABLE, "");
        String replaced = localizer.apply(configured);
        if (replaced.equals(configured)) {
            return Map.of();
        }
        // Split only at the colon before the port, since an IPv6 address contains colons too.
        String[] hostAndPort = replaced.replaceFirst(SCHEME_REGEX, "").split(":(?=\\d+$)", 2);
        return Map.of(
                NamedQueues.ADDRESS_VARIABLE,
                hostAndPort[0],
                "RMQ_PORT",
                hostAndPort.length > 1 ? hostAndPort[1] : "5672");
    }
}
