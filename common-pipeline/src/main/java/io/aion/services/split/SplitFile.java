package io.aion.services.split;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.OrderedMaps;
import io.aion.services.ServicesFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@code services.yml} split into parts for the master and for the devices that it manages, its workers.
 *
 * @param masterFile the master's part; empty if it or the whole file has errors
 * @param masterText the master's part as YAML; empty if the file was not split
 * @param workerParts each worker's part by name, which may have its own errors; empty if {@code masterFile} is empty
 * @param faults the errors and warnings of the whole file and all parts, sorted by line
 */
public record SplitFile(
        Optional<ServicesFile> masterFile,
        Optional<String> masterText,
        Map<String, DevicePart> workerParts,
        List<Fault> faults) {

    public SplitFile {
        workerParts = OrderedMaps.copy(workerParts);
        faults = List.copyOf(faults);
    }

    /** Creates the result for an invalid file. */
    public static SplitFile invalid(List<Fault> faults) {
        return new SplitFile(Optional.empty(), Optional.empty(), Map.of(), faults);
    }

    /**
     * Returns a copy whose master part also knows the renames of the previous file. A return to a former name then
     * counts as a rename.
     */
    public SplitFile withRenamesOf(ServicesFile before) {
        return new SplitFile(masterFile.map(file -> file.withRenamesOf(before)), masterText, workerParts, faults);
    }

    /**
     * Merges the microservices of all devices into one file for display. If a microservice runs on several workers, the
     * first worker's definition is used.
     */
    public ServicesFile overview() {
        ServicesFile master = masterFile.orElse(ServicesFile.empty());
        Map<String, Microservice> allServices = new LinkedHashMap<>(master.microservices());
        workerParts.values().forEach(part -> part.file().microservices().forEach(allServices::putIfAbsent));
        return new ServicesFile(
                master.deviceName(),
                master.debug(),
                master.timeZone(),
                master.devices(),
                allServices,
                Map.of(),
                "",
                master.trouble(),
                Map.of());
    }
}
