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
 * @param conflicts the queues that can't be created or used as configured, with the reason
 * @param readyBridges the bridges of traced microservices that are ready to forward messages
 */
public record NamedQueuePlan(
        List<NamedQueueAction> actions, SortedMap<QueueId, String> conflicts, SortedSet<QueueId> readyBridges) {

    public NamedQueuePlan {
        actions = List.copyOf(actions);
        conflicts = Collections.unmodifiableSortedMap(new TreeMap<>(conflicts));
        readyBridges = Collections.unmodifiableSortedSet(new TreeSet<>(readyBridges));
    }

    /**
     * Plans the next actions. The plan has none if nothing is left to do.
     *
     * @param sizeLimit the size limit for each named queue and bridge; empty keeps the current limit
     */
    public static NamedQueuePlan plan(
            NamedTopology desired,
            ObservedNamedTopology observed,
            TopologyLimits limits,
            Optional<QueueSize> sizeLimit) {
        List<NamedQueueAction> actions = new ArrayList<>();
        SortedMap<QueueId, String> conflicts = new TreeMap<>();
        SortedSet<QueueId> readyBridges = new TreeSet<>();
        // Create the missing virtual hosts, except AION's own. TopologyReconciler creates that one, and this plan skips
        // it until it exists.
        Set<String> hosts = new TreeSet<>(desired.virtualHosts());
        hosts.addAll(observed.hostDetails().keySet());
        for (String host : hosts) {
            if (!observed.virtualHosts().contains(host) && !desired.isOwnHost(host)) {
                actions.add(new NamedQueueAction.MakeVirtualHost(host));
            }
        }
        if (observed.mayManageUsers()) {
            planUsers(desired, observed, actions);
        }
        for (String host : hosts) {
            if (observed.virtualHosts().contains(host) || !desired.isOwnHost(host)) {
                VirtualHostPlan hostPlan = new VirtualHostPlan(desired, observed, host, limits);
                hostPlan.addActions(actions, sizeLimit);
                conflicts.putAll(hostPlan.conflicts());
                readyBridges.addAll(hostPlan.readyBridges());
            }
        }
        desired.queues()
                .forEach((id, queueUsers) -> findAccessError(desired, observed, id, queueUsers)
                        .ifPresent(reason -> conflicts.putIfAbsent(id, reason)));
        return new NamedQueuePlan(actions, conflicts, readyBridges);
    }

    private static void planUsers(
            NamedTopology desired, ObservedNamedTopology observed, List<NamedQueueAction> actions) {
        Set<String> availableUsers = new TreeSet<>(observed.users().keySet());
        desired.passwords().forEach((user, password) -> {
            if (!availableUsers.contains(user) && !desired.userErrors().containsKey(user)) {
                actions.add(new NamedQueueAction.MakeUser(user, password));
                availableUsers.add(user);
            } else if (observed.users().get(user) instanceof StoredPassword stored && stored.isMismatch(password)) {
                // The user may be someone else's, so it gets no permissions.
                availableUsers.remove(user);
            }
        });
        for (UserAccess access : desired.access()) {
            boolean isHostAvailable =
                    observed.virtualHosts().contains(access.virtualHost()) || !desired.isOwnHost(access.virtualHost());
            if (isHostAvailable
                    && availableUsers.contains(access.user())
                    && !observed.permissions().containsKey(access)) {
                actions.add(new NamedQueueAction.SetPermissions(access, UserPermissions.PROGRAM_USER));
            }
        }
        // Let the user that all microservices share read the named queues in AION's virtual host, unless someone has
        // customized its permissions.
        UserPermissions desiredPermissions = UserPermissions.ofMicroservices(desired.defaultUserInputs());
        for (String user : OwnRabbit.sharedUserNames(desired.ownRabbit().user())) {
            UserAccess sharedAccess = new UserAccess(user, desired.ownRabbit().virtualHost());
            UserPermissions current = observed.permissions().get(sharedAccess);
            if (current != null && current.isForMicroservices() && !current.equals(desiredPermissions)) {
                actions.add(new NamedQueueAction.SetPermissions(sharedAccess, desiredPermissions));
            }
        }
    }

    /**
     * Returns why the configured users can't access a queue, or empty if they can. The queue does not have to exist.
     */
    private static Optional<String> findAccessError(
            NamedTopology desired, ObservedNamedTopology observed, QueueId id, QueueUsers queueUsers) {
        Optional<String> userError = desired.findUserError(queueUsers);
        if (userError.isPresent()) {
            return userError;
        }
        for (String user : queueUsers.rabbitUsers()) {
            StoredPassword storedPassword = observed.users().get(user);
            String password = desired.passwords().get(user);
            if (storedPassword != null && password != null && storedPassword.isMismatch(password)) {
                return Optional.of("the password of the user '" + user
                        + "' differs between RabbitMQ and RABBITMQ_URL; nothing was changed. Correct one of them");
            }
            UserPermissions permissions = observed.permissions().get(new UserAccess(user, id.virtualHost()));
            if (permissions != null && !user.equals(desired.ownRabbit().user())) {
                boolean isReadOk = !queueUsers.readAs().contains(user) || permissions.mayRead(id.name());
                boolean isWriteOk = !queueUsers.writtenAs().contains(user) || permissions.mayWriteToQueues();
                if (!isReadOk || !isWriteOk) {
                    return Optional.of("the user '" + user + "' lacks the permission in the virtual host '"
                            + id.virtualHost() + "' to "
                            + (isReadOk ? "publish to queues through the default exchange" : "read this queue")
                            + "; nothing was changed. Grant this permission in RabbitMQ");
                }
            }
        }
        return Optional.empty();
    }
}
