package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.ObservedNamedTopology.ObservedHost;
import io.aion.broker.named.ObservedNamedTopology.QueueBinding;
import io.aion.broker.named.ObservedNamedTopology.QueueInfo;
import io.aion.broker.topology.NamedPolicies;
import io.aion.broker.topology.Policy;
import io.aion.topology.Names;
import io.aion.topology.TracedRoute;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Models RabbitMQ for named queues. An assertion fails on any action that RabbitMQ would reject, or that would change
 * an existing object.
 */
final class NamedWorld {

    static final String SELF = "admin";
    static final String WORKER = "worker";

    static final String COPIES = TracedRoute.logCopyQueue("aion");

    private static final Set<String> AION_POLICIES = Set.of(
            Policy.NAMED,
            NamedPolicies.DEAD_LETTER_POLICY,
            NamedPolicies.BRIDGE_POLICY,
            NamedPolicies.logCopiesPolicyName(COPIES));

    record Ranked(Policy policy, int priority) {}

    static final class Vhost {
        /** Maps each queue's name to true if the queue has no arguments of its own. */
        final Map<String, Boolean> queues = new TreeMap<>();

        final Map<String, Ranked> policies = new TreeMap<>();
        String deadExchange = "";
        boolean deadBound;
        String tracedExchange = "";
        final Set<QueueBinding> traced = new HashSet<>();

        /** Returns the name of the policy that applies to the queue. */
        String inForce(String queue) {
            return policies.values().stream()
                    .filter(ranked -> Pattern.compile(ranked.policy().pattern())
                            .matcher(queue)
                            .find())
                    .max((a, b) -> Integer.compare(a.priority(), b.priority()))
                    .map(ranked -> ranked.policy().name())
                    .orElse("");
        }
    }

    final Map<String, Vhost> hosts = new TreeMap<>();
    final Map<String, String> users = new TreeMap<>();
    final Map<UserAccess, UserPermissions> rights = new TreeMap<>();
    /** The queues that AION has created. */
    final Set<QueueId> made = new TreeSet<>();

    /** Returns a random RabbitMQ with foreign objects. AION's own virtual host may not exist yet. */
    static NamedWorld random(Random random) {
        NamedWorld world = new NamedWorld();
        world.users.put(SELF, "x");
        if (random.nextBoolean()) {
            world.users.put(WORKER, "x");
        }
        for (String user : NamedFiles.USERS) {
            if (random.nextInt(3) == 0) {
                world.users.put(user, NamedFiles.pick(random, List.of("pw", "other")));
            }
        }
        for (String name : NamedFiles.HOSTS) {
            if (random.nextInt(3) != 0) {
                world.hosts.put(name, host(random));
                if (name.equals("aion") && random.nextInt(4) != 0) {
                    world.host(name).queues.put(Names.LOG_STREAM, false);
                }
                world.users.keySet().stream()
                        .filter(user -> random.nextInt(3) == 0)
                        .forEach(user -> world.rights.put(
                                new UserAccess(user, name),
                                user.equals(SELF)
                                        ? NamedFiles.pick(
                                                random,
                                                List.of(
                                                        UserPermissions.MANAGEMENT_USER,
                                                        UserPermissions.LEGACY_MANAGEMENT_USER))
                                        : NamedFiles.pick(
                                                random,
                                                List.of(
                                                        UserPermissions.PROGRAM_USER,
                                                        new UserPermissions("", "^$", "^q1$")))));
            }
        }
        if (world.hosts.containsKey("aion") && random.nextInt(4) != 0) {
            world.users.put("aion-aion", "secret");
            world.rights.put(
                    new UserAccess("aion-aion", "aion"),
                    NamedFiles.pick(
                            random,
                            List.of(
                                    UserPermissions.ofMicroservices(List.of()),
                                    UserPermissions.ofMicroservices(List.of("q1", "old")))));
        }
        return world;
    }

    private static Vhost host(Random random) {
        Vhost host = new Vhost();
        for (String queue : NamedFiles.QUEUES) {
            if (random.nextInt(4) == 0) {
                host.queues.put(queue, random.nextBoolean());
            }
        }
        for (String queue : List.of("to.s0.001.q1", "traced.aion")) {
            if (random.nextInt(8) == 0) {
                host.queues.put(queue, random.nextBoolean());
            }
        }
        host.tracedExchange = NamedFiles.pick(random, List.of("", "", "", "topic", "fanout"));
        host.deadExchange = NamedFiles.pick(random, List.of("", "", "fanout", "topic"));
        host.deadBound =
                host.deadExchange.equals("fanout") && host.queues.containsKey(Names.DEAD) && random.nextBoolean();
        if (random.nextInt(3) == 0) {
            host.policies.put("all", new Ranked(new Policy("all", ".*", Map.of("max-length", 5L)), 0));
        }
        if (random.nextInt(4) == 0) {
            host.policies.put("mine", new Ranked(new Policy("mine", "^q1$", Map.of("max-length", 5L)), 200));
        }
        return host;
    }

    ObservedNamedTopology observe(NamedTopology desired) {
        Map<String, StoredPassword> accounts = new HashMap<>();
        users.keySet().forEach(user -> accounts.put(user, new StoredPassword("", "unknown")));
        Map<String, ObservedHost> relevantHosts = new HashMap<>();
        hosts.forEach((name, host) -> {
            if (desired.virtualHosts().contains(name)
                    || host.policies.containsKey(Policy.NAMED)
                    || host.policies.containsKey(NamedPolicies.BRIDGE_POLICY)) {
                relevantHosts.put(name, observe(host));
            }
        });
        return new ObservedNamedTopology(SELF, WORKER, hosts.keySet(), accounts, rights, relevantHosts);
    }

    private static ObservedHost observe(Vhost host) {
        Map<String, QueueInfo> queues = new LinkedHashMap<>();
        host.queues.forEach((name, plain) -> queues.put(
                name,
                new QueueInfo(plain, host.inForce(name), Optional.of(0L), 0, Optional.empty(), Optional.empty())));
        Map<String, Policy> policies = new LinkedHashMap<>();
        host.policies.forEach((name, ranked) -> policies.put(name, ranked.policy()));
        return new ObservedHost(
                host.deadExchange.isEmpty() ? Optional.empty() : Optional.of(host.deadExchange),
                host.deadBound,
                host.tracedExchange.isEmpty() ? Optional.empty() : Optional.of(host.tracedExchange),
                host.traced,
                queues,
                policies);
    }

    void carryOut(NamedQueueAction action) {
        switch (action) {
            case NamedQueueAction.MakeVirtualHost(String name) -> {
                assertThat(hosts).doesNotContainKey(name);
                hosts.put(name, new Vhost());
                rights.put(new UserAccess(SELF, name), new UserPermissions(".*", ".*", ".*"));
            }
            case NamedQueueAction.MakeUser(String user, String password) -> {
                assertThat(users).as("no password is changed").doesNotContainKey(user);
                assertThat(password).isNotEmpty();
                users.put(user, password);
            }
            case NamedQueueAction.SetPermissions(UserAccess access, UserPermissions more) -> {
                assertThat(users).containsKey(access.user());
                assertThat(hosts).containsKey(access.virtualHost());
                assertThat(rights.containsKey(access)
                                && !access.user().equals("aion-aion")
                                && !UserPermissions.LEGACY_MANAGEMENT_USER.equals(rights.get(access)))
                        .as("rights of %s are there", access)
                        .isFalse();
                rights.put(access, more);
            }
            case NamedQueueAction.PutPolicy(String name, Policy policy) -> {
                assertThat(policy.name()).isIn(AION_POLICIES);
                writableHost(name).policies.put(policy.name(), new Ranked(policy, Policy.PRIORITY));
            }
            case NamedQueueAction.MakeExchange(String name, String exchange, String type)
            when exchange.equals(Names.DEAD) -> {
                assertThat(type).isEqualTo("fanout");
                assertThat(writableHost(name).deadExchange).isEmpty();
                writableHost(name).deadExchange = "fanout";
            }
            case NamedQueueAction.MakeQueue(QueueId id) -> {
                Vhost host = writableHost(id.virtualHost());
                assertThat(host.queues).doesNotContainKey(id.name());
                assertThat(host.inForce(id.name()))
                        .as("%s is never without its limits", id)
                        .isIn(policyOf(id.name()), "mine");
                host.queues.put(id.name(), true);
                made.add(id);
                assertBridgeForwards(id);
            }
            case NamedQueueAction.MakeExchange(String name, String exchange, String type) -> {
                assertThat(exchange).isEqualTo("traced");
                assertThat(type).isEqualTo("topic");
                assertThat(writableHost(name).tracedExchange).isEmpty();
                writableHost(name).tracedExchange = "topic";
            }
            case NamedQueueAction.Bind(String exchange, QueueId id, String key)
            when exchange.equals("traced") -> {
                Vhost host = writableHost(id.virtualHost());
                assertThat(host.tracedExchange).isEqualTo("topic");
                assertThat(host.queues).containsKey(id.name());
                assertThat(host.traced.add(new QueueBinding(id.name(), key))).isTrue();
            }
            case NamedQueueAction.Bind(String exchange, QueueId id, String _) -> {
                assertThat(exchange).isEqualTo(Names.DEAD);
                assertThat(id.name()).isEqualTo(Names.DEAD);
                Vhost host = writableHost(id.virtualHost());
                assertThat(host.deadExchange).isEqualTo("fanout");
                assertThat(host.queues).containsKey(Names.DEAD);
                assertThat(host.deadBound).isFalse();
                host.deadBound = true;
            }
        }
    }

    private static String policyOf(String queue) {
        if (queue.equals(Names.DEAD)) {
            return NamedPolicies.DEAD_LETTER_POLICY;
        }
        if (queue.equals(COPIES)) {
            return NamedPolicies.logCopiesPolicyName(COPIES);
        }
        return TracedRoute.parse(queue).isPresent() ? NamedPolicies.BRIDGE_POLICY : Policy.NAMED;
    }

    /** Checks that a bridge is created last, so that its messages have a route from the start. */
    private void assertBridgeForwards(QueueId id) {
        TracedRoute.parse(id.name()).ifPresent(traced -> {
            Vhost host = host(id.virtualHost());
            assertThat(host.tracedExchange).isEqualTo("topic");
            assertThat(host.traced)
                    .as("%s", id)
                    .contains(new QueueBinding(traced.target(), TracedRoute.bindingKeyFor(traced.target())));
            assertThat(host.queues).containsKey(traced.target());
        });
    }

    private Vhost writableHost(String name) {
        assertThat(rights).as("AION may make things in %s", name).containsKey(new UserAccess(SELF, name));
        return host(name);
    }

    Vhost host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    /** Returns a snapshot of everything that AION must not change. */
    Set<String> everything() {
        Set<String> all = new HashSet<>();
        users.forEach((user, password) -> all.add("user " + user + " " + password));
        rights.forEach((access, permissions) -> {
            if (!access.user().equals("aion-aion")) {
                all.add("rights " + access
                        + (permissions.equals(UserPermissions.LEGACY_MANAGEMENT_USER)
                                ? UserPermissions.MANAGEMENT_USER
                                : permissions));
            }
        });
        hosts.forEach((name, host) -> {
            all.add("host " + name);
            host.queues.forEach((queue, plain) -> all.add("queue " + name + " " + queue + " " + plain));
            if (!host.deadExchange.isEmpty()) {
                all.add("exchange " + name + " " + host.deadExchange);
            }
            if (!host.tracedExchange.isEmpty()) {
                all.add("traced " + name + " " + host.tracedExchange);
            }
            host.traced.forEach(binding -> all.add("tie " + name + binding));
            host.policies.forEach((policy, ranked) -> {
                if (!AION_POLICIES.contains(policy)) {
                    all.add("policy " + name + ranked);
                }
            });
        });
        return all;
    }
}
