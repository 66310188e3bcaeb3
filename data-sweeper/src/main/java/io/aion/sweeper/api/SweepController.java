package io.aion.sweeper.api;

import io.aion.spring.HealthFacts;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.KeptFiles.KeptPathException;
import io.aion.sweeper.rules.DiskUsage;
import io.aion.sweeper.sweep.DiskWatch;
import io.aion.sweeper.sweep.SweepPlan;
import io.aion.sweeper.sweep.SweepResult;
import io.aion.sweeper.sweep.Sweeper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API for previewing, running and listing sweeps, and for protecting files from deletion. */
@RestController
public record SweepController(Sweeper sweeper, KeptFiles keptFiles, DiskWatch diskWatch) {

    private static final Logger log = LoggerFactory.getLogger(SweepController.class);

    /** Lists the most recent sweeps, newest first. */
    @GetMapping("/api/sweeps")
    List<SweepResult> sweeps() {
        return sweeper.history();
    }

    /** Returns the usage of each disk, and an estimate of when it will be full. */
    @GetMapping("/api/sweeps/disk")
    DiskWatch.Disks disk() {
        return diskWatch.disks(sweeper.history());
    }

    /** Returns the disk figures that the health check evaluates. */
    @GetMapping("/api/facts/data-sweeper")
    HealthFacts.Disk facts() {
        List<DiskWatch.Disk> disks = disk().disks();
        Stream<Double> usedPercents = disks.stream()
                .filter(DiskWatch.Disk::staysFull)
                .map(disk -> Math.ceil(new DiskUsage(disk.bytes(), disk.freeBytes(), disk.inodes(), disk.freeInodes())
                        .maxUsedPercent()));
        Stream<Double> hoursUntilFull = disks.stream().flatMap(disk -> Stream.ofNullable(disk.hoursUntilFull()));
        return new HealthFacts.Disk(
                usedPercents.max(Double::compare).orElse(null),
                hoursUntilFull.min(Double::compare).orElse(null));
    }

    /** Previews a sweep without deleting anything. */
    @GetMapping("/api/sweeps/plan")
    @ResponseType(SweepPlan.class)
    void plan(HttpServletResponse response) throws IOException {
        KeepAliveResponse.write(sweeper.plan(), response);
    }

    /** Runs a sweep, and responds when it is complete. */
    @PostMapping("/api/sweeps")
    @ResponseType(SweepResult.class)
    void sweep(HttpServletResponse response) throws IOException {
        KeepAliveResponse.write(sweeper.sweep(), response);
    }

    /** Lists the paths that users have protected from deletion. */
    @GetMapping("/api/sweeps/kept")
    Collection<String> kept() {
        return keptFiles.all();
    }

    /** Protects a file or folder from all deletion rules. */
    @PutMapping("/api/sweeps/kept")
    KeptPath keep(@RequestParam("path") String path) {
        return applyChange(() -> keptFiles.protect(path));
    }

    /** Removes the protection of a path, so that the rules apply to it again. */
    @DeleteMapping("/api/sweeps/kept")
    KeptPath release(@RequestParam("path") String path) {
        return applyChange(() -> keptFiles.unprotect(path));
    }

    /**
     * A protected path.
     *
     * @param path relative to AION's home
     */
    record KeptPath(String path) {}

    /** Adds or removes a protected path, and returns the normalized path. */
    private interface Change {
        String apply() throws KeptPathException, IOException;
    }

    private static KeptPath applyChange(Change change) {
        try {
            return new KeptPath(change.apply());
        } catch (KeptPathException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            log.warn("could not save the list of files protected by 'aionctl keep': {}", e.toString());
            throw ProblemException.unavailable(
                    "could not save the list of files protected by 'aionctl keep'. Is the disk full?");
        }
    }
}
