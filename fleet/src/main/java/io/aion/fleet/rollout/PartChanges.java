package io.aion.fleet.rollout;

import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.services.split.Worker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The workers whose part differs between two files. A first part is no such change: there is nothing that it could harm. */
public final class PartChanges {

    /**
     * One such worker.
     *
     * @param earlier the part that the worker keeps until its turn
     * @param version of the new part
     * @param toTry see {@link PartChange#toTry}
     */
    public record Entry(DevicePart earlier, String version, PartChange change, Set<String> toTry) {}

    private PartChanges() {}

    /** By the name of the worker. */
    public static Map<String, Entry> between(
            Map<String, DevicePart> earlier, Map<String, DevicePart> next, List<Worker> workers) {
        Map<String, Entry> all = new TreeMap<>();
        for (Worker worker : workers) {
            if (!worker.removed()
                    && earlier.get(worker.name()) instanceof DevicePart was
                    && next.get(worker.name()) instanceof DevicePart part
                    && !was.file().microservices().isEmpty()
                    && part.errors().isEmpty()
                    && !was.text().equals(part.text())) {
                String version = ContentHash.of(part.text());
                PartChange change = new PartChange(was.file(), part.file());
                all.put(worker.name(), new Entry(was, version, change, change.toTry()));
            }
        }
        return all;
    }
}
