package io.aion.services;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The RabbitMQ queues that a microservice names in its {@code env} and uses directly. The variables follow the
 * conventions of aion-core, AION's predecessor.
 *
 * @param url its {@code RABBITMQ_URL} as written, or the URL formed from its {@code RMQ_*} variables, including the
 *     password; empty to use AION's RabbitMQ
 * @param virtualHost the virtual host in that URL; empty for AION's own, and also if the URL is invalid or contains a
 *     secret reference
 * @param from the queues that it reads, by variable
 * @param to the queues that it writes, by variable
 */
public record NamedQueues(
        String url, Optional<String> virtualHost, Map<String, List<String>> from, Map<String, List<String>> to) {

    /** The variable with the URL of RabbitMQ. */
    public static final String URL_VARIABLE = "RABBITMQ_URL";

    /** The variable for RabbitMQ's host in aion-core's SAP and data platform microservices. */
    public static final String ADDRESS_VARIABLE = "RMQ_ADDRESS";

    /** Names the queue on which a data platform microservice receives the replies to its requests. */
    private static final String REPLY_QUEUE_VARIABLE = "RMQ_SESSION_CONTROL_QUEUE";

    /** Matches the variables that name the output queues of aion-core's SAP and data platform microservices. */
    private static final String RMQ_OUTPUT_VARIABLES =
            "RMQ_QUEUE_TO(_.*)?|NESTJS_DATA_CONNECTION_REQUEST_CONTROL_MANAGER_CONSUME";

    public NamedQueues {
        from = OrderedMaps.copy(from);
        to = OrderedMaps.copy(to);
    }

    /** Returns the queue from which the microservice takes its work, or empty if it names none. */
    public Optional<String> workQueue() {
        return from.entrySet().stream()
                .filter(variable -> !variable.getKey().equals(REPLY_QUEUE_VARIABLE))
                .flatMap(variable -> variable.getValue().stream())
                .findFirst();
    }

    /** Returns all queues that the microservice reads. */
    public List<String> inputQueues() {
        return from.values().stream().flatMap(List::stream).toList();
    }

    /** Returns all queues that the microservice writes. */
    public List<String> outputQueues() {
        return to.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the queues that a microservice names, if any. */
    public static Optional<NamedQueues> of(Microservice service) {
        return of(service.env());
    }

    /** Returns the queues that an environment names, if any. The environment may be expanded or not. */
    public static Optional<NamedQueues> of(Map<String, String> env) {
        String url = env.getOrDefault(URL_VARIABLE, "");
        // aion-core's clients use QUEUE_* variables. Its SAP and data platform microservices use RMQ_* instead.
        var from = queuesByVariable(env, isSet(env, "QUEUE_ORIGIN") ? "QUEUE_ORIGIN" : "QUEUE_FROM");
        var to = queuesByVariable(env, "QUEUE_TO(_.*)?");
        if (from.isEmpty() && to.isEmpty() && isSet(env, ADDRESS_VARIABLE)) {
            url = buildRmqUrl(env);
            from = queuesByVariable(env, "RMQ_QUEUE_FROM|" + REPLY_QUEUE_VARIABLE);
            to = queuesByVariable(env, RMQ_OUTPUT_VARIABLES);
        }
        return from.isEmpty() && to.isEmpty()
                ? Optional.empty()
                : Optional.of(new NamedQueues(url, virtualHost(url), from, to));
    }

    /**
     * Builds a URL from the {@code RMQ_*} variables. The values are not escaped, because the microservices that use
     * these variables do not escape them either. The URL omits the port, because AION identifies a RabbitMQ server by
     * its host.
     */
    private static String buildRmqUrl(Map<String, String> env) {
        return "amqp://" + env.getOrDefault("RMQ_USER", "") + ":" + env.getOrDefault("RMQ_PASS", "") + "@"
                + env.get(ADDRESS_VARIABLE) + "/" + env.getOrDefault("RMQ_VHOST", "");
    }

    /**
     * Returns the queue names in each variable whose name matches the regex. Only {@code RMQ_QUEUE_TO*} may hold a
     * list.
     */
    private static Map<String, List<String>> queuesByVariable(Map<String, String> env, String variableRegex) {
        Map<String, List<String>> queues = new LinkedHashMap<>();
        env.forEach((key, value) -> {
            if (key.matches(variableRegex) && !value.isEmpty()) {
                Stream<String> names = key.startsWith("RMQ_QUEUE_TO")
                        ? Stream.of(value.split(",")).map(String::strip)
                        : Stream.of(value);
                queues.put(key, names.filter(name -> !name.isEmpty()).toList());
            }
        });
        return queues;
    }

    /**
     * Returns the virtual host of an AMQP URL. As in the clients, an empty path or a single slash means {@code /}.
     *
     * @return empty if the URL is empty, invalid or contains a secret reference
     */
    public static Optional<String> virtualHost(String url) {
        if (url.isEmpty() || url.contains("${")) {
            return Optional.empty();
        }
        try {
            URI uri = new URI(url);
            String path = uri.getPath();
            boolean isAmqp = "amqp".equals(uri.getScheme()) || "amqps".equals(uri.getScheme());
            if (!isAmqp || uri.getRawAuthority() == null) {
                return Optional.empty();
            }
            return Optional.of(path == null || path.length() <= 1 ? "/" : path.substring(1));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static boolean isSet(Map<String, String> env, String key) {
        return !env.getOrDefault(key, "").isEmpty();
    }

    /** Masks the credentials in the URL. */
    @Override
    public String toString() {
        return "NamedQueues[url=" + Secrets.mask(url) + ", virtualHost=" + virtualHost + ", from=" + from + ", to=" + to
                + "]";
    }
}
