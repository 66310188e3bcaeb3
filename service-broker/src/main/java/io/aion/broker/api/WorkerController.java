package io.aion.broker.api;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.master.OriginalWorkers;
import io.aion.fleet.master.WorkerStatus;
import io.aion.fleet.master.Workers;
import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import io.aion.spring.AionHome;
import io.aion.spring.AionVersion;
import io.aion.spring.SecretFiles;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.FileStatus;
import io.aion.spring.WorkerReport.Roster;
import io.aion.spring.programs.UpgradeFiles;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Exchanges configuration and status between a master device and the worker devices that it manages. Each worker runs
 * its own part of the master's services.yml. On each device, the local send-anything service calls this API and relays
 * the content to the other device.
 */
@RestController
public final class WorkerController {

    private final Workers workers;
    private final OriginalWorkers originalWorkers;
    private final DesiredFile file;
    private final ServicesDir servicesDir;
    private final SecretFiles secrets;
    private final UpgradeFiles upgrades;
    private final String aionVersion = AionVersion.current();

    public WorkerController(
            Workers workers,
            OriginalWorkers originalWorkers,
            DesiredFile file,
            ServicesDir servicesDir,
            AionHome home) {
        this.workers = workers;
        this.originalWorkers = originalWorkers;
        this.file = file;
        this.servicesDir = servicesDir;
        secrets = new SecretFiles(home.root().resolve("secrets"));
        upgrades = new UpgradeFiles(home.root());
    }

    /** Returns the status of each worker of this master, including whether the worker has its part of services.yml. */
    @GetMapping("/api/workers")
    public List<WorkerStatus> workers() {
        return Stream.concat(workers.status().stream(), originalWorkers.status().stream())
                .sorted(Comparator.comparing(WorkerStatus::name))
                .toList();
    }

    /** Accepts the workers' status reports on a master, and returns the parts of services.yml that they still need. */
    @PutMapping("/api/workers")
    public Map<String, Assignment> update(@RequestBody Roster roster) {
        return workers.update(roster);
    }

    /**
     * Holds (pins) a worker of this master at its current revision. The worker gets neither changes nor rollbacks until
     * it is released.
     */
    @PostMapping("/api/workers/{name}/hold")
    public WorkerStatus hold(@PathVariable String name) {
        return workers.setHeld(name, true);
    }

    /** Releases a held worker of this master, so that it gets its current part of services.yml. */
    @PostMapping("/api/workers/{name}/release")
    public WorkerStatus release(@PathVariable String name) {
        return workers.setHeld(name, false);
    }

    /** Returns the status that this worker reports to its master. */
    @GetMapping("/api/file/status")
    public FileStatus status() {
        byte[] text = file.validText();
        return new FileStatus(
                // An empty hash makes the master send this worker's services.yml again. That is needed if the file
                // could not be saved, a program is missing, or the required AION version is not running yet.
                file.isStored()
                                && servicesDir
                                        .missingPrograms(file.current().programs())
                                        .isEmpty()
                                && !upgrades.isPending(file.current())
                        ? ContentHash.of(text)
                        : "",
                // Whether the file came from a master.
                DevicePart.masterOf(new String(text, StandardCharsets.UTF_8)).isPresent(),
                secrets.names(),
                // Whether the last change was made on this device, not by the master.
                !file.author().via().equals("master"),
                aionVersion,
                upgrades.lastFailure().orElse(null));
    }
}
