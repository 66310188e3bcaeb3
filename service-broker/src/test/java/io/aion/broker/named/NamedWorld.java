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

/** A model of RabbitMQ, as far as named queues go. It refuses what RabbitMQ refuses, and whatever would change what is there. */
final class NamedWorld {

    static final String SELF = "admin";
    static final String WORKER = "worker";

    static final String COPIES = TracedRoute.logCopyQueue("aion");

    private static final Set<String> AIONS = Set.of(
            Policy.NAMED,
            NamedPolicies.DEAD_LETTER_POLICY,
            NamedPolicies.BRIDGE_POLICY,
            NamedPolicies.logCopiesPolicyName(COPIES));

    /** A policy with its priority. */
    record Ranked(Policy policy, int priority) {}

    /** A virtual host. */
    static final class Vhost {
        /** Name, and whether it is plain. */
        final Map<String, Boolean> queues = new TreeMap<>();

        final Map<String, Ranked> policies = new TreeMap<>();
        String deadExchange = "";
        boolean deadBound;
        String tracedExchange = "";
        final Set<QueueBinding> traced = new HashSet<>();

        /** Name of the policy in force. */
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
    /** What AION has made. */
    final Set<QueueId> made = new TreeSet<>();

    /** Somebody's, with AION's own virtual host in it or not yet. */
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
        Map<String, ObservedHost> concerned = new HashMap<>();
        hosts.forEach((name, host) -> {
            if (desired.virtualHosts().contains(name)
                    || host.policies.containsKey(Policy.NAMED)
                    || host.policies.containsKey(NamedPolicies.BRIDGE_POLICY)) {
                concerned.put(name, observe(host));
            }
        });
        return new ObservedNamedTopology(SELF, WORKER, hosts.keySet(), accounts, rights, concerned);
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
                assertThat(policy.name()).isIn(AIONS);
                changes(name).policies.put(policy.name(), new Ranked(policy, Policy.PRIORITY));
            }
            case NamedQueueAction.MakeExchange(String name, String exchange, String type)
            when exchange.equals(Names.DEAD) -> {
                assertThat(type).isEqualTo("fanout");
                assertThat(changes(name).deadExchange).isEmpty();
                changes(name).deadExchange = "fanout";
            }
            case NamedQueueAction.MakeQueue(QueueId id) -> {
                Vhost host = changes(id.virtualHost());
                assertThat(host.queues).doesNotContainKey(id.name());
                assertThat(host.inForce(id.name()))
                        .as("%s is never without its limits", id)
                        .isIn(policyOf(id.name()), "mine");
                host.queues.put(id.name(), true);
                made.add(id);
                assertPassesOn(id);
            }
            case NamedQueueAction.MakeExchange(String name, String exchange, String type) -> {
                assertThat(exchange).isEqualTo("traced");
                assertThat(type).isEqualTo("topic");
                assertThat(changes(name).tracedExchange).isEmpty();
                changes(name).tracedExchange = "topic";
            }
            case NamedQueueAction.Bind(String exchange, QueueId id, String key)
            when exchange.equals("traced") -> {
                Vhost host = changes(id.virtualHost());
                assertThat(host.tracedExchange).isEqualTo("topic");
                assertThat(host.queues).containsKey(id.name());
                assertThat(host.traced.add(new QueueBinding(id.name(), key))).isTrue();
            }
            case NamedQueueAction.Bind(String exchange, QueueId id, String _) -> {
                assertThat(exchange).isEqualTo(Names.DEAD);
                assertThat(id.name()).isEqualTo(Names.DEAD);
                Vhost host = changes(id.virtualHost());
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

    /** A bridge comes last: what is sent to it has a way at once. */
    private void assertPassesOn(QueueId id) {
        TracedRoute.parse(id.name()).ifPresent(traced -> {
            Vhost host = host(id.virtualHost());
            assertThat(host.tracedExchange).isEqualTo("topic");
            assertThat(host.traced)
                    .as("%s", id)
                    .contains(new QueueBinding(traced.target(), TracedRoute.bindingKeyFor(traced.target())));
            assertThat(host.queues).containsKey(traced.target());
        });
    }

    private Vhost changes(String name) {
        assertThat(rights).as("AION may make things in %s", name).containsKey(new UserAccess(SELF, name));
        return host(name);
    }

    Vhost host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    /** Everything that is not AION's to change, as it is now. */
    Set<String> everything() {
        Set<String> all = new HashSet<>();
        users.forEach((user, password) -> all.add("user " + user + " " + password));
        rights.forEach((access, may) -> {
            if (!access.user().equals("aion-aion")) {
                all.add("rights " + access
                        + (may.equals(UserPermissions.LEGACY_MANAGEMENT_USER) ? UserPermissions.MANAGEMENT_USER : may));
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
            host.traced.forEach(tie -> all.add("tie " + name + tie));
            host.policies.forEach((policy, ranked) -> {
                if (!AIONS.contains(policy)) {
                    all.add("policy " + name + ranked);
                }
            });
        });
        return all;
    }
}
