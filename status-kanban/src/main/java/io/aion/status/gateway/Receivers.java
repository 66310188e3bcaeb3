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
     * @param client the address of its host or pod
     * @param stream completes once the stream is open; kanban may already be sent before that
     */
    record Receiver(Instance instance, InetAddress client, CompletableFuture<ReceiveStream> stream) {

        void whenOpen(Consumer<ReceiveStream> work) {
            stream.thenAccept(work);
        }
    }

    private final Map<String, List<Receiver>> byService = new ConcurrentHashMap<>();

    void add(Receiver receiver) {
        byService.merge(
                receiver.instance().service(),
                List.of(receiver),
                (all, added) -> Stream.concat(all.stream(), added.stream()).toList());
    }

    int size() {
        return byService.values().stream().mapToInt(List::size).sum();
    }

    /** Removes a receiver. Repeated calls have no effect. */
    void remove(Receiver receiver) {
        byService.computeIfPresent(receiver.instance().service(), (_, all) -> {
            List<Receiver> rest = new ArrayList<>(all);
            rest.remove(receiver);
            return rest.isEmpty() ? null : List.copyOf(rest);
        });
    }

    List<Receiver> of(Instance instance) {
        return of(instance.service())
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
     * @param named the instance that the output claims to come from
     * @param client the sender's address
     */
    Instance sender(Instance named, InetAddress client) {
        if (named.number() != 1
                || byService.getOrDefault(named.service(), List.of()).size() < 2) {
            return named;
        }
        List<Instance> atAddress = of(named.service())
                .filter(receiver -> receiver.client().equals(client))
                .map(Receiver::instance)
                .distinct()
                .toList();
        boolean elsewhere = !atAddress.contains(named) && !of(named).isEmpty();
        return elsewhere && atAddress.size() == 1 ? atAddress.getFirst() : named;
    }

    private Stream<Receiver> of(String service) {
        return byService.getOrDefault(service, List.of()).stream();
    }
}
