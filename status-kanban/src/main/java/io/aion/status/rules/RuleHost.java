package io.aion.status.rules;

import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.catalog.Trait;
import io.aion.messaging.BrokerAddress;
import io.aion.rules.ListedAlarm;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.ServicesView;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Runs each instance of each rule of services.yml, and follows the file. Without a rule it has no connection to RabbitMQ. */
public final class RuleHost implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RuleHost.class);

    /**
     * Where rules run.
     *
     * @param deviceName counts if services.yml names none
     * @param cache holds the payloads that rules free
     */
    public record Settings(BrokerAddress broker, AionHome home, String deviceName, CacheSettings cache) {}

    /**
     * An alarm that is raised.
     *
     * @param service the name of its rule
     * @param since as in {@code alarm.since}
     * @param by the field of {@code by} with its value; empty for a rule without {@code by}
     */
    public record Alarm(String service, int number, String text, String since, Map<String, Object> by) {}

    private final Settings settings;
    private final ServicesView file;
    private final RuleStore store;
    private final Cache cache;
    private final Clock clock;
    private final Map<Instance, RuleInstance> instances = new ConcurrentHashMap<>();
    /** Stopping a rule can take seconds, which must not hold up the others who follow the file. */
    private final ExecutorService changes =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("rules").factory());

    private @Nullable RuleConnections connections;
    private volatile boolean running;
    private volatile boolean followed;

    /** Nothing happens before {@link #start}. */
    public RuleHost(Settings settings, ServicesView file, StringRedisTemplate redis, Clock clock) {
        this.settings = settings;
        this.file = file;
        this.clock = clock;
        store = new RuleStore(redis, settings.broker().virtualHost());
        cache = Cache.at(settings.cache());
    }

    /** Begins to follow the file, which has been looked at. Returns at once. */
    public void start() {
        running = true;
        followed = !file.any();
        file.onChange(changed -> {
            if (running && file.any()) {
                changes.execute(() -> follow(changed));
            }
        });
    }

    /** All raised alarms, oldest first; empty while the state of an alarm has not been read. */
    public Optional<List<Alarm>> alarms() {
        List<Alarm> alarms = new ArrayList<>();
        for (RuleInstance rule : instances.values()) {
            if (rule.definition.has(Trait.RAISES_ALARMS)) {
                Optional<List<ListedAlarm>> raised = rule.raised();
                if (raised.isEmpty()) {
                    return Optional.empty();
                }
                Instance instance = rule.definition.instance();
                raised.get()
                        .forEach(one -> alarms.add(
                                new Alarm(instance.service(), instance.number(), one.text(), one.since(), one.by())));
            }
        }
        alarms.sort(
                Comparator.comparing(Alarm::since).thenComparing(Alarm::service).thenComparingInt(Alarm::number));
        return followed ? Optional.of(alarms) : Optional.empty();
    }

    /** Looks at the state of an instance, without keeping or changing it. Empty if it is no rule, or its state has not been read. */
    public <T> Optional<T> read(Instance instance, BiFunction<Rule, RuleState, T> look) {
        return Optional.ofNullable(instances.get(instance)).flatMap(rule -> rule.read(look));
    }

    @Override
    public void close() {
        running = false;
        changes.close();
        stop(instances.values());
        if (connections != null) {
            connections.close();
        }
        cache.close();
    }

    private void follow(ServicesFile changed) {
        Map<Instance, RuleDefinition> wanted = RuleDefinition.of(changed, settings.deviceName());
        stop(instances.values().stream()
                .filter(rule -> !rule.definition.equals(wanted.get(rule.definition.instance())))
                .toList());
        instances.keySet().retainAll(wanted.keySet());
        wanted.forEach((instance, definition) -> {
            RuleInstance present = instances.get(instance);
            if (present == null || !present.definition.equals(definition)) {
                if (connections == null) {
                    connections = new RuleConnections(settings.broker());
                }
                instances.put(instance, new RuleInstance(definition, settings, connections, store, cache, clock));
            }
        });
        followed = true;
        deleteOtherStates(wanted.values());
    }

    private void deleteOtherStates(Collection<RuleDefinition> wanted) {
        List<Instance> kept = new ArrayList<>();
        for (RuleDefinition definition : wanted) {
            if (definition.hasState()) {
                kept.add(definition.instance());
                kept.add(new Instance(
                        definition.renamedFrom(), definition.instance().number()));
            }
        }
        try {
            store.retain(kept);
        } catch (DataAccessException e) {
            LOG.debug("the states of removed rules stay until the next change or start: {}", e.toString());
        }
    }

    /** All at once, as each may wait for RabbitMQ. */
    private static void stop(Collection<RuleInstance> rules) {
        try (ExecutorService closing = Executors.newVirtualThreadPerTaskExecutor()) {
            rules.forEach(rule -> closing.execute(rule::close));
        }
    }
}
