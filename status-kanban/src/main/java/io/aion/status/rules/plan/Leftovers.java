package io.aion.status.rules.plan;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Where kanban may still wait after changes of the file. The host forgets each place when RabbitMQ no longer has its queue. For one thread. */
public final class Leftovers {

    /** In the place of a microservice: any of them may get the kanban. */
    public static final String ANY = "";

    private final Map<Instance, ServicesFile> removed = new LinkedHashMap<>();
    private final Map<String, String> detours = new HashMap<>();
    private ServicesFile file = ServicesFile.empty();

    /** Takes the next file. */
    public void follow(ServicesFile next) {
        ServicesFile before = file;
        file = next.following(before);
        MovedEdges.of(before, file).ifPresent(_ -> expectHold());
        Map<String, Microservice> renamed = file.renamed();
        for (Microservice was : before.microservices().values()) {
            boolean otherQueue = file.microservice(was.name())
                    .filter(is -> is.fast() != was.fast() || is.multiple() != was.multiple())
                    .isPresent();
            for (int number = 1; number <= was.scale(); number++) {
                if (renamed.containsKey(was.name())) {
                    detours.put(Names.beforeQueue(was.name(), number), was.name());
                } else if (otherQueue) {
                    detours.put(Names.secondQueue(was.name(), number), was.name());
                }
                if (was.isRule() && !was.has(Trait.SOURCE)) {
                    removed.put(new Instance(was.name(), number), before);
                }
            }
        }
        removed.keySet().removeIf(one -> renamed.containsKey(one.service()));
        detours.replaceAll((_, name) -> renamed.get(name) instanceof Microservice is ? is.name() : name);
        for (Microservice is : file.microservices().values()) {
            for (int number = 1; number <= is.scale(); number++) {
                removed.remove(new Instance(is.name(), number));
                detours.remove(Names.beforeQueue(is.name(), number));
            }
        }
    }

    /** The service broker may hold new kanban back, to move an edge. */
    public void expectHold() {
        detours.put(Names.HELD, ANY);
    }

    /** The last file, with the renames of all. */
    public ServicesFile file() {
        return file;
    }

    /** The instances of rules that it no longer has, each with the last file that had it. */
    public Map<Instance, ServicesFile> removed() {
        return new LinkedHashMap<>(removed);
    }

    /** The queues from which the service broker moves kanban, each with the microservice that gets them. */
    public Map<String, String> detours() {
        return Map.copyOf(detours);
    }

    /** This queue does not exist. */
    public void forget(String queue) {
        detours.remove(queue);
        removed.keySet()
                .removeIf(one -> Names.beforeQueue(one.service(), one.number()).equals(queue));
    }
}
