package io.aion.spring;

import io.aion.services.ServicesFile;
import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.programs.UpgradeFailure;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The status report of a worker. A worker is a device that gets its services.yml from a master, and that file is called
 * its <em>part</em>. The service send-anything carries the report from the worker's service broker to the master's.
 *
 * @param processId a random ID of the worker's process, which distinguishes two devices that use the same public key
 * @param master the address at which the worker reached the master
 * @param file the status of its {@code services.yml}
 * @param obeys whether it currently accepts files from this master
 * @param refusedVersion the version of the last part that it could not apply; empty if none
 * @param refusal the reason for that failure
 * @param health its health; null if no health check has run in the last few seconds
 */
public record WorkerReport(
        long processId,
        MasterAddress master,
        FileStatus file,
        boolean obeys,
        String refusedVersion,
        String refusal,
        @Nullable WorkerHealth health) {

    public WorkerReport {
        Objects.requireNonNull(master);
        Objects.requireNonNull(file);
        Objects.requireNonNull(refusedVersion);
        Objects.requireNonNull(refusal);
    }

    /** Returns a copy without the constantly changing health, so that two reports can be compared for other changes. */
    public WorkerReport withoutHealth() {
        return new WorkerReport(processId, master, file, obeys, refusedVersion, refusal, null);
    }

    /**
     * The response of {@code GET /api/file/status}.
     *
     * @param version the SHA-256 of the {@code services.yml} in effect
     * @param fromMaster whether that file came from a master
     * @param secrets the names of the files in {@code AION_HOME/secrets}
     * @param edited whether someone other than a master made the last change; null from an older release
     * @param aionVersion the running AION version; null from an older release
     * @param failedUpgrade the last upgrade from the master that failed; null if none
     */
    public record FileStatus(
            String version,
            boolean fromMaster,
            Set<String> secrets,
            @Nullable Boolean edited,
            @Nullable String aionVersion,
            @Nullable UpgradeFailure failedUpgrade) {

        public FileStatus {
            Objects.requireNonNull(version);
            secrets = Set.copyOf(secrets);
        }

        /**
         * Returns an error message if the worker has failed to switch to the AION version that the part selects. A part
         * without a version selects the installed package, whose ID is {@code installed}.
         */
        public Optional<String> upgradeError(ServicesFile part) {
            return Optional.ofNullable(failedUpgrade)
                    .filter(failure -> part.releaseId().orElse("installed").equals(failure.id()))
                    .map(failure -> "can't run the AION version from "
                            + (part.releaseId().isEmpty() ? "its package" : part.aionArchives()) + ": "
                            + failure.reason());
        }
    }

    /**
     * The body of {@code PUT /api/workers}, in which the master's send-anything reports its devices.
     *
     * @param joined the public key of each joined device, by name
     * @param connected the last report of each connected worker
     * @param duplicates maps a worker's name to the address of a second device that claims the same name
     * @param health the master's own health, which shows how the workers' kanban fare there; null if unknown
     */
    public record Roster(
            Map<String, String> joined,
            Map<String, WorkerReport> connected,
            Map<String, String> duplicates,
            @Nullable WorkerHealth health) {

        public Roster {
            joined = Map.copyOf(joined);
            connected = Map.copyOf(connected);
            duplicates = Map.copyOf(duplicates);
        }
    }

    /**
     * A part of services.yml to send to a worker, in the response of {@code PUT /api/workers}.
     *
     * @param version the SHA-256 of the text
     */
    public record Assignment(String version, String text) {}
}
