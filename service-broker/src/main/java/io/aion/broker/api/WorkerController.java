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

/** Master and workers over HTTP. send-anything makes these calls on both sides, and carries their content between the devices. */
@RestController
public final class WorkerController {

    private final Workers workers;
    private final OriginalWorkers original;
    private final DesiredFile file;
    private final ServicesDir place;
    private final SecretFiles secrets;
    private final UpgradeFiles upgrades;
    private final String aionVersion = AionVersion.current();

    public WorkerController(
            Workers workers, OriginalWorkers original, DesiredFile file, ServicesDir place, AionHome home) {
        this.workers = workers;
        this.original = original;
        this.file = file;
        this.place = place;
        secrets = new SecretFiles(home.root().resolve("secrets"));
        upgrades = new UpgradeFiles(home.root());
    }

    /** On a master: whether each worker has its part. */
    @GetMapping("/api/workers")
    public List<WorkerStatus> workers() {
        return Stream.concat(workers.status().stream(), original.status().stream())
                .sorted(Comparator.comparing(WorkerStatus::name))
                .toList();
    }

    /** On a master: takes the workers' reports, and answers the parts that they lack. */
    @PutMapping("/api/workers")
    public Map<String, Assignment> update(@RequestBody Roster roster) {
        return workers.update(roster);
    }

    /** On a master: keeps a worker at its revision. It gets no part until it is released, and no take-back either. */
    @PostMapping("/api/workers/{name}/hold")
    public WorkerStatus hold(@PathVariable String name) {
        return workers.hold(name, true);
    }

    /** On a master: ends a hold, so that the worker gets the part that is due. */
    @PostMapping("/api/workers/{name}/release")
    public WorkerStatus release(@PathVariable String name) {
        return workers.hold(name, false);
    }

    /** On a worker: what its master has to know. */
    @GetMapping("/api/file/status")
    public FileStatus status() {
        byte[] text = file.text();
        return new FileStatus(
                // If a program was deleted here, or the disk was too full, the master has to send the part again.
                // Nor does a part count before the AION runs that it asks for.
                file.isKept()
                                && place.lacking(file.current().programs()).isEmpty()
                                && !upgrades.isPending(file.current())
                        ? ContentHash.of(text)
                        : "",
                DevicePart.masterOf(new String(text, StandardCharsets.UTF_8)).isPresent(),
                secrets.names(),
                !file.author().via().equals("master"),
                aionVersion,
                upgrades.failure().orElse(null));
    }
}
