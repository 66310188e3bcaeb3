package io.aion.sweeper.api;

import io.aion.spring.ResponseType;
import io.aion.spring.HealthFacts;
import io.aion.spring.ProblemException;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.files.KeptFiles.KeptPathException;
import io.aion.sweeper.rules.Usage;
import io.aion.sweeper.sweep.DiskWatch;
import io.aion.sweeper.sweep.SweepPlan;
import io.aion.sweeper.sweep.Sweeper;
import io.aion.sweeper.sweep.Swept;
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
public final class SweepController {

    private static final Logger log = LoggerFactory.getLogger(SweepController.class);

    private final Sweeper sweeper;
    private final KeptFiles kept;
    private final DiskWatch disks;

    public SweepController(Sweeper sweeper, KeptFiles kept, DiskWatch disks) {
        this.sweeper = sweeper;
        this.kept = kept;
        this.disks = disks;
    }

    /** Lists the most recent sweeps, newest first. */
    @GetMapping("/api/sweeps")
    List<Swept> sweeps() {
        return sweeper.history();
    }

    /** Returns the usage of each disk, and an estimate of when it will be full. */
    @GetMapping("/api/sweeps/disk")
    DiskWatch.Disks disk() {
        return disks.disks(sweeper.history());
    }

    /** Returns the disk figures that the health check evaluates. */
    @GetMapping("/api/facts/data-sweeper")
    HealthFacts.Disk facts() {
        List<DiskWatch.Disk> all = disk().disks();
        Stream<Double> full = all.stream()
                .filter(DiskWatch.Disk::staysFull)
                .map(disk -> Math.ceil(
                        new Usage(disk.bytes(), disk.freeBytes(), disk.inodes(), disk.freeInodes()).fullest()));
        Stream<Double> hours = all.stream().flatMap(disk -> Stream.ofNullable(disk.hoursUntilFull()));
        return new HealthFacts.Disk(
                full.max(Double::compare).orElse(null),
                hours.min(Double::compare).orElse(null));
    }

    /** Previews a sweep without deleting anything. */
    @GetMapping("/api/sweeps/plan")
    @ResponseType(SweepPlan.class)
    void plan(HttpServletResponse response) throws IOException {
        KeepAliveResponse.write(sweeper.plan(), response);
    }

    /** Runs a sweep, and responds when it is complete. */
    @PostMapping("/api/sweeps")
    @ResponseType(Swept.class)
    void sweep(HttpServletResponse response) throws IOException {
        KeepAliveResponse.write(sweeper.sweep(), response);
    }

    /** Lists the paths that users have protected from deletion. */
    @GetMapping("/api/sweeps/kept")
    Collection<String> kept() {
        return kept.all();
    }

    /** Protects a file or folder from all deletion rules. */
    @PutMapping("/api/sweeps/kept")
    Kept keep(@RequestParam("path") String path) {
        return change(() -> kept.keep(path));
    }

    /** Removes the protection of a path, so that the rules apply to it again. */
    @DeleteMapping("/api/sweeps/kept")
    Kept release(@RequestParam("path") String path) {
        return change(() -> kept.release(path));
    }

    /**
     * A protected path.
     *
     * @param path relative to AION's home
     */
    record Kept(String path) {}

    /** Adds or removes a protected path, and returns the normalized path. */
    private interface Change {
        String apply() throws KeptPathException, IOException;
    }

    private static Kept change(Change change) {
        try {
            return new Kept(change.apply());
        } catch (KeptPathException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            log.warn("the list of kept files can't be written: {}", e.toString());
            throw ProblemException.unavailable("the list of kept files can't be written: is the disk full?");
        }
    }
}
