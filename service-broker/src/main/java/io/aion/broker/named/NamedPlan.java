package io.aion.broker.named;

import io.aion.broker.topology.QueueSize;
import io.aion.broker.topology.TopologyLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The actions that create the queues named in services.yml and give their users access. Nothing is deleted, and the
 * only existing objects that change are AION's own policies and permissions.
 *
 * <p>These named queues serve programs that use AMQP directly and name their queues in {@code env}. With {@code traced:
 * yes}, such a program publishes to a bridge instead: a queue from which RabbitMQ forwards each message, so that AION
 * can log it.
 *
 * @param actions the actions, in order
 * @param refused the queues that can't be created or used as configured, with the reason
 * @param standing the bridges of traced microservices that are ready to forward messages
 */
public record NamedPlan(List<NamedAction> actions, SortedMap<QueueId, String> refused, SortedSet<QueueId> standing) {

    public NamedPlan {
        actions = List.copyOf(actions);
        refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
        standing = Collections.unmodifiableSortedSet(new TreeSet<>(standing));
    }

    /**
     * Plans the next actions. The plan has none if nothing is left to do.
     *
     * @param limit the size limit for each named queue and bridge; empty keeps the current limit
     */
    public static NamedPlan plan(
            NamedTopology desired, ObservedNamedTopology observed, TopologyLimits limits, Optional<QueueSize> limit) {
        List<NamedAction> actions = new ArrayList<>();
        SortedMap<QueueId, String> refused = new TreeMap<>();
        SortedSet<QueueId> standing = new TreeSet<>();
        // Create the missing virtual hosts, except AION's own. TopologyReconciler creates that one, and this plan skips
        // it until it exists.
        Set<String> hosts = new TreeSet<>(desired.virtualHosts());
        hosts.addAll(observed.hosts().keySet());
        for (String host : hosts) {
            if (!observed.virtualHosts().contains(host) && !desired.isOwn(host)) {
                actions.add(new NamedAction.MakeVirtualHost(host));
            }
        }
        planUsers(desired, observed, actions);
        for (String host : hosts) {
            if (observed.virtualHosts().contains(host) || !desired.isOwn(host)) {
                HostPlan plan = new HostPlan(desired, observed, host, limits);
                plan.addActions(actions, limit);
                refused.putAll(plan.refused());
                standing.addAll(plan.readyBridges());
            }
        }
        desired.queues()
                .forEach((id, clients) ->
                        accessError(desired, observed, id, clients).ifPresent(why -> refused.putIfAbsent(id, why)));
        return new NamedPlan(actions, refused, standing);
    }

    private static void planUsers(NamedTopology desired, ObservedNamedTopology observed, List<NamedAction> actions) {
        Set<String> usable = new TreeSet<>(observed.users().keySet());
        desired.passwords().forEach((user, password) -> {
            if (!usable.contains(user) && !desired.faults().containsKey(user)) {
                actions.add(new NamedAction.MakeUser(user, password));
                usable.add(user);
            }
        });
        for (UserAccess access : desired.access()) {
            boolean hostAvailable =
                    observed.virtualHosts().contains(access.virtualHost()) || !desired.isOwn(access.virtualHost());
            if (hostAvailable
                    && usable.contains(access.user())
                    && !observed.rights().containsKey(access)) {
                actions.add(new NamedAction.Permit(access, Rights.USER));
            }
        }
        // Let the user that all microservices share read the named queues in AION's virtual host, unless someone has
        // customized its permissions.
        UserAccess own = new UserAccess(desired.own().user(), desired.own().virtualHost());
        Rights current = observed.rights().get(own);
        Rights wanted = Rights.ofMicroservices(desired.ownReads());
        if (current != null && current.ofMicroservices() && !current.equals(wanted)) {
            actions.add(new NamedAction.Permit(own, wanted));
        }
    }

    /**
     * Returns why the configured users can't access a queue, or empty if they can. The queue does not have to exist.
     */
    private static Optional<String> accessError(
            NamedTopology desired, ObservedNamedTopology observed, QueueId id, QueueUsers clients) {
        Optional<String> fault = desired.faultOf(clients);
        if (fault.isPresent()) {
            return fault;
        }
        for (String user : clients.users()) {
            Account account = observed.users().get(user);
            String password = desired.passwords().get(user);
            if (account != null && password != null && account.rejects(password)) {
                return Optional.of("the password of the user '" + user
                        + "' differs between RabbitMQ and RABBITMQ_URL; nothing was changed. Correct one of them");
            }
            Rights rights = observed.rights().get(new UserAccess(user, id.virtualHost()));
            if (rights != null && !user.equals(desired.own().user())) {
                boolean reads = !clients.readAs().contains(user) || rights.mayRead(id.name());
                boolean writes = !clients.writtenAs().contains(user) || rights.mayWriteToQueues();
                if (!reads || !writes) {
                    return Optional.of("the user '" + user + "' lacks the permission in the virtual host '"
                            + id.virtualHost() + "' to " + (reads ? "publish to queues by name" : "read this queue")
                            + "; nothing was changed. Grant it");
                }
            }
        }
        return Optional.empty();
    }
}
