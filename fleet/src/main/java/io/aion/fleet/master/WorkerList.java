package io.aion.fleet.master;

import io.aion.services.split.Worker;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the workers, the devices that this device manages, in a file. The file lets a {@code targetNode} in
 * services.yml name a worker that is offline, even after this device has restarted. A worker has either joined (paired
 * with) this device, or runs aion-core, the original AION.
 */
final class WorkerList {

    private static final Logger log = LoggerFactory.getLogger(WorkerList.class);

    private final Path file;
    private byte[] lastContent = {};
    private String lastError = "";
    private volatile List<Worker> workers = List.of();
    private volatile Set<String> joinedDevices = Set.of();

    WorkerList(Path folder) {
        file = folder.resolve("workers.json");
    }

    List<Worker> all() {
        return workers;
    }

    /** Returns the workers that run aion-core if the argument is true, and all other workers if it is false. */
    List<Worker> whereRunsOriginal(boolean runsOriginal) {
        return workers.stream()
                .filter(worker -> worker.runsOriginal() == runsOriginal)
                .toList();
    }

    /** Returns the names of all joined devices. Empty until the send-anything service has reported them. */
    Set<String> joinedDevices() {
        return joinedDevices;
    }

    /** Reads the file, which another service broker may have written. */
    synchronized void reload() {
        try {
            byte[] content = Files.readAllBytes(file);
            if (Arrays.equals(content, lastContent)) {
                return;
            }
            workers = List.of(JsonMapper.shared().readValue(content, Worker[].class));
            lastContent = content;
        } catch (NoSuchFileException e) {
            log.trace("no workers yet");
        } catch (IOException | JacksonException e) {
            if (!lastError.equals(e.toString())) {
                lastError = e.toString();
                log.error(
                        "could not read the list of workers in {}; AION will add each worker again when it connects: {}",
                        file,
                        lastError);
            }
        }
    }

    /**
     * Replaces the joined workers. The aion-core workers stay, unless a joined worker has the same name.
     *
     * @param joinedNames the names of all joined devices, including those that are not workers
     */
    synchronized void replaceJoined(Collection<Worker> joinedWorkers, Set<String> joinedNames) throws IOException {
        joinedDevices = Set.copyOf(joinedNames);
        mergeAndStore(joinedWorkers, whereRunsOriginal(true));
    }

    /** Replaces the aion-core workers. */
    synchronized void replaceOriginal(Collection<Worker> originalWorkers) throws IOException {
        mergeAndStore(originalWorkers, whereRunsOriginal(false));
    }

    /**
     * Merges the two lists and stores the result if it is new. If a name is in both lists, {@code updatedWorkers} wins.
     */
    private void mergeAndStore(Collection<Worker> updatedWorkers, List<Worker> others) throws IOException {
        Map<String, Worker> byName = new TreeMap<>();
        Stream.concat(others.stream(), updatedWorkers.stream()).forEach(worker -> byName.put(worker.name(), worker));
        Collection<Worker> merged = byName.values();
        if (!Set.copyOf(merged).equals(Set.copyOf(workers))) {
            AtomicFile.shared(file)
                    .write(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(merged));
            reload();
        }
    }
}
