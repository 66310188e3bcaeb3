package io.aion.status.gateway;

import io.aion.topology.Names.Instance;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tracks the open receive streams by instance and client address. */
final class Receivers {

    /**
     * A receiving client.
     *
     * @param clientAddress the address of its host or pod
     * @param stream completes once the stream is open; kanban may already be sent before that
     */
    record Receiver(Instance instance, InetAddress clientAddress, CompletableFuture<ReceiveStream> stream) {

        void whenOpen(Consumer<ReceiveStream> action) {
            stream.thenAccept(action);
        }
    }

    private final Map<String, List<Receiver>> byService = new ConcurrentHashMap<>();

    void add(Receiver receiver) {
        byService.merge(
                receiver.instance().service(),
                List.of(receiver),
                (existing, added) ->
                        Stream.concat(existing.stream(), added.stream()).toList());
    }

    int size() {
        return byService.values().stream().mapToInt(List::size).sum();
    }

    /** Removes a receiver. Repeated calls have no effect. */
    void remove(Receiver receiver) {
        byService.computeIfPresent(receiver.instance().service(), (_, existing) -> {
            List<Receiver> remaining = new ArrayList<>(existing);
            remaining.remove(receiver);
            return remaining.isEmpty() ? null : List.copyOf(remaining);
        });
    }

    List<Receiver> receiversOf(Instance instance) {
        return receiversOf(instance.service())
                .filter(receiver -> receiver.instance().equals(instance))
                .toList();
    }

    /**
     * Determines which instance really sent an output. By default, the clients of aion-core (this project's
     * predecessor) put instance number 1 into every output, even if they receive as instance 2. On Kubernetes, the
     * pod's address identifies the real sender.
     *
     * <p>The claim is overridden only if the claimed instance receives at another address, and exactly one instance of
     * the microservice receives at the sender's address.
     *
     * @param claimed the instance that the output claims to come from
     * @param clientAddress the sender's address
     */
    Instance resolveSender(Instance claimed, InetAddress clientAddress) {
        if (claimed.number() != 1
                || byService.getOrDefault(claimed.service(), List.of()).size() < 2) {
            return claimed;
        }
        List<Instance> instancesAtAddress = receiversOf(claimed.service())
                .filter(receiver -> receiver.clientAddress().equals(clientAddress))
                .map(Receiver::instance)
                .distinct()
                .toList();
        boolean claimedReceivesElsewhere =
                !instancesAtAddress.contains(claimed) && !receiversOf(claimed).isEmpty();
        return claimedReceivesElsewhere && instancesAtAddress.size() == 1 ? instancesAtAddress.getFirst() : claimed;
    }

    private Stream<Receiver> receiversOf(String service) {
        return byService.getOrDefault(service, List.of()).stream();
    }
}
