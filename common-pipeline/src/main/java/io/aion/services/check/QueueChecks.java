package io.aion.services.check;

import io.aion.routes.InstanceRoutes;
import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.NamedQueues;
import io.aion.services.Spelling;
import io.aion.services.shape.ScalarReader;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the queues named in {@code env}, and warns about those that are written but never read. */
public final class QueueChecks implements ServicesCheck {

    private static final int MAX_NAME_BYTES = 255;

    /** Matches {@code ORDER_QUEUE} and {@code QUEUE_NAME}, but not a setting such as {@code QUEUE_SIZE}. */
    private static final Pattern QUEUE_VARIABLE =
            Pattern.compile("(?i)(.*_)?QUEUES?(_(NAMES?|ORIGIN|FROM|TO|IN|OUT|INPUT|OUTPUT)(_.*|\\d+)?)?");

    /** Matches a URL whose host is this device's RabbitMQ, or a variable that is assumed to name it. */
    private static final Pattern LOCAL_RABBITMQ_URL =
            Pattern.compile("(?i)(//|@)(rabbitmq|localhost|127\\.[\\d.]+|\\[::1]|\\$.*)([:/?]|$)");

    /** The name prefixes of the queues that AION manages itself. */
    private static final List<String> AION_QUEUE_PREFIXES = List.of(
            Names.BEFORE_PREFIX,
            Names.DEVICE_PREFIX,
            Names.TO_PREFIX,
            Names.ACTIVATE_PREFIX,
            Names.LOG_STREAM,
            Names.DEAD,
            Names.UNROUTED);

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        Map<Microservice, NamedQueues> queuesByService = new LinkedHashMap<>();
        draft.file()
                .microservices()
                .values()
                .forEach(service -> NamedQueues.of(service).ifPresent(queues -> queuesByService.put(service, queues)));
        Set<String> readQueueIds = new HashSet<>();
        Map<String, String> vhostsByReadQueue = new LinkedHashMap<>();
        queuesByService
                .values()
                .forEach(queues -> queues.inputQueues().forEach(queue -> {
                    readQueueIds.add(queueId(queues, queue));
                    vhostsByReadQueue.put(queue, vhost(queues));
                }));
        queuesByService.forEach((service, queues) -> {
            // Check the queues that the microservice reads, and then those that it writes. 'key' is the name of the
            // environment variable.
            queues.from()
                    .forEach((key, names) -> names.forEach(queue -> checkName(draft, service, key, queue, faults)));
            checkUrl(draft, service, queues, faults);
            checkDelivery(draft, service, queues, faults);
            queues.to()
                    .forEach((key, names) -> names.forEach(queue -> {
                        checkName(draft, service, key, queue, faults);
                        if (!readQueueIds.contains(queueId(queues, queue))
                                && AION_QUEUE_PREFIXES.stream().noneMatch(queue::startsWith)) {
                            warnUnread(draft, service, key, queue, queues, vhostsByReadQueue, faults);
                        }
                    }));
        });
        draft.file().microservices().values().forEach(service -> checkVariables(draft, service, faults));
    }

    /**
     * Warns about a variable that seems to name a queue, but is not one of the variables from which AION takes queue
     * names. Numbers, booleans, references to other queue variables and AION's own queues are exempt.
     */
    private static void checkVariables(ServicesDraft draft, Microservice service, Faults faults) {
        Set<String> recognizedValues = new HashSet<>();
        NamedQueues.of(service).ifPresent(queues -> {
            queues.from()
                    .keySet()
                    .forEach(key -> recognizedValues.add(service.env().get(key)));
            queues.to()
                    .keySet()
                    .forEach(key -> recognizedValues.add(service.env().get(key)));
        });
        service.env().forEach((key, value) -> {
            if (QUEUE_VARIABLE.matcher(key).matches()
                    && !recognizedValues.contains(value)
                    && !value.matches("(?i)\\d*|true|false|yes|no|\\$\\(\\w*QUEUE\\w*\\)")
                    && AION_QUEUE_PREFIXES.stream().noneMatch(value::startsWith)) {
                faults.warning(
                        draft.positionOf(service, "env", key),
                        "'" + key + "' looks like a queue name, but AION neither creates nor monitors that queue",
                        key.startsWith("RMQ_") && !service.env().containsKey(NamedQueues.ADDRESS_VARIABLE)
                                ? "also set RMQ_ADDRESS, RMQ_PORT, RMQ_USER, RMQ_PASS and RMQ_VHOST"
                                : "if the queue is on RabbitMQ, also put its name in "
                                        + (service.env().containsKey(NamedQueues.ADDRESS_VARIABLE)
                                                ? "RMQ_QUEUE_FROM or RMQ_QUEUE_TO_..."
                                                : "QUEUE_ORIGIN or QUEUE_TO_..."));
            }
        });
    }

    /**
     * Warns if a microservice is the target of a {@code nextService} entry, but AION can't reliably deliver to its
     * named queue.
     */
    private static void checkDelivery(ServicesDraft draft, Microservice service, NamedQueues queues, Faults faults) {
        boolean isRemote = queues.url().contains("://")
                && !LOCAL_RABBITMQ_URL.matcher(queues.url()).find();
        if (queues.workQueue().isEmpty()
                || InstanceRoutes.of(draft.file()).edges().stream()
                        .noneMatch(edge -> edge.target().equals(service.name()))) {
            return;
        }
        if (service.interval().isPresent()) {
            faults.warning(
                    draft.positionOf(service, "interval"),
                    "'" + service.name()
                            + "' is a 'nextService' target, but with 'interval' it receives kanban only if a run lasts longer than 15 s",
                    "use 'always: yes' instead of 'interval'");
        }
        if (isRemote) {
            faults.warning(
                    draft.positionOf(service, "env", urlVariable(service, queues)),
                    "'" + service.name()
                            + "' is a 'nextService' target, but AION can't deliver kanban to a queue on another RabbitMQ",
                    "use the host 'rabbitmq' for this device's RabbitMQ");
        }
    }

    /** Returns the variable that defines the microservice's RabbitMQ URL. */
    private static String urlVariable(Microservice service, NamedQueues queues) {
        return queues.url().equals(service.env().get(NamedQueues.URL_VARIABLE))
                ? NamedQueues.URL_VARIABLE
                : NamedQueues.ADDRESS_VARIABLE;
    }

    private static void warnUnread(
            ServicesDraft draft,
            Microservice service,
            String key,
            String queue,
            NamedQueues queues,
            Map<String, String> vhostsByReadQueue,
            Faults faults) {
        String readerVhost = vhostsByReadQueue.get(queue);
        Optional<String> similarQueue =
                Spelling.nearest(queue, vhostsByReadQueue.keySet()).filter(name -> Spelling.isTypoOf(queue, name));
        String hint = readerVhost != null
                ? "a queue of that name is read in the virtual host '" + readerVhost
                        + "', but this microservice writes to the virtual host '" + vhost(queues) + "'"
                : similarQueue
                        .map(ScalarReader::didYouMean)
                        .orElse("its messages wait until a microservice sets QUEUE_ORIGIN to this queue");
        faults.warning(
                draft.positionOf(service, "env", key),
                "no microservice of the file reads the queue '" + queue + "'",
                hint);
    }

    /**
     * Warns about a URL that can't be parsed. For such a URL, {@link NamedQueues#virtualHost()} is empty. A URL with a
     * secret reference is skipped, because the secret is known only at startup.
     */
    private static void checkUrl(ServicesDraft draft, Microservice service, NamedQueues queues, Faults faults) {
        if (!queues.url().isEmpty()
                && !queues.url().contains("${")
                && queues.virtualHost().isEmpty()) {
            String key = urlVariable(service, queues);
            faults.warning(
                    draft.positionOf(service, "env", key),
                    key.equals(NamedQueues.URL_VARIABLE)
                            ? "'RABBITMQ_URL' of '" + service.name() + "' is not a valid URL"
                            : "the RMQ_ variables of '" + service.name() + "' do not form a valid URL",
                    "as in: amqp://user:password@rabbitmq:5672/vhost, with special characters as %XX");
        }
    }

    private static void checkName(ServicesDraft draft, Microservice service, String key, String queue, Faults faults) {
        int length = queue.getBytes(StandardCharsets.UTF_8).length;
        if (length > MAX_NAME_BYTES) {
            faults.error(
                    draft.positionOf(service, "env", key),
                    "the queue name in '" + key + "' has " + length + " bytes; RabbitMQ allows " + MAX_NAME_BYTES);
        }
        if (queue.startsWith("amq.")) {
            faults.error(
                    draft.positionOf(service, "env", key),
                    "'" + queue + "' begins with 'amq.', which RabbitMQ reserves");
        }
    }

    /** Returns an ID that tells apart queues of the same name in different virtual hosts. */
    private static String queueId(NamedQueues queues, String queue) {
        return vhost(queues) + '\n' + queue;
    }

    private static String vhost(NamedQueues queues) {
        return queues.virtualHost().orElse("");
    }
}
