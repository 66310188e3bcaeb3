package io.aion.services.split;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.Ordered;
import io.aion.services.ServicesFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@code services.yml} as parts for the master and its workers.
 *
 * @param own what the master runs; empty if the file as a whole, or this part, has errors
 * @param ownText that as YAML; empty if it is the whole file
 * @param workers the part of each worker, by name; none without {@code own}. A part may have errors of its own
 * @param faults errors and warnings of the whole and of all parts, in the order of their lines
 */
public record SplitFile(
        Optional<ServicesFile> own, Optional<String> ownText, Map<String, DevicePart> workers, List<Fault> faults) {

    public SplitFile {
        workers = Ordered.copy(workers);
        faults = List.copyOf(faults);
    }

    /** A file that nobody can run. */
    public static SplitFile wrong(List<Fault> faults) {
        return new SplitFile(Optional.empty(), Optional.empty(), Map.of(), faults);
    }

    /** The same, with the master's part {@linkplain ServicesFile#following following} that file. */
    public SplitFile following(ServicesFile before) {
        return new SplitFile(own.map(file -> file.following(before)), ownText, workers, faults);
    }

    /** The microservices of all devices in one file, for an overview. Of a group it has the first worker's. */
    public ServicesFile overview() {
        ServicesFile master = own.orElse(ServicesFile.empty());
        Map<String, Microservice> all = new LinkedHashMap<>(master.microservices());
        workers.values().forEach(part -> part.file().microservices().forEach(all::putIfAbsent));
        return new ServicesFile(
                master.deviceName(),
                master.debug(),
                master.timeZone(),
                master.devices(),
                all,
                Map.of(),
                "",
                master.trouble(),
                Map.of());
    }
}
